package io.lightraft.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.cli.Commands;
import io.lightraft.common.NodeId;
import io.lightraft.common.tls.Authority;
import io.lightraft.common.tls.Tls;
import io.lightraft.common.tls.TlsFiles;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.TestUsers;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the commands {@code backup} and {@code load} of {@code java -jar lightraft.jar}. */
@Tag("thorough")
class RemoteCommandsTests extends HttpApiTestBase {

    @TempDir
    Path directory;

    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    /** Reserves a port on which nobody listens. */
    private final Socket unused = new Socket();

    private String nobody;

    @BeforeEach
    void holdAPort() throws IOException {
        unused.bind(new InetSocketAddress("127.0.0.1", 0));
        nobody = "127.0.0.1:" + unused.getLocalPort();
    }

    @AfterEach
    void releaseThePort() throws IOException {
        unused.close();
    }

    private int backup(String file) {
        return run("backup", address(), directory + "/" + file);
    }

    private int load(String file, String... options) {
        List<String> words = new ArrayList<>(List.of(options));
        words.addAll(List.of(address(), directory + "/" + file));
        return run("load", words.toArray(String[]::new));
    }

    private int run(String command, String... words) {
        PrintStream out = new PrintStream(errors, true, UTF_8);
        return Commands.run(
                out,
                out,
                name -> null,
                Stream.concat(Stream.of(command), Stream.of(words)).toArray(String[]::new));
    }

    private String address() {
        return "127.0.0.1:" + port;
    }

    @Test
    void whatIsBackedUpCanBeLoadedInEveryForm() throws IOException {
        Files.writeString(directory.resolve("first.sql"), "CREATE TABLE t(a);\nINSERT INTO t VALUES('here');\n");
        assertThat(load("first.sql", "--replace")).as(errors.toString(UTF_8)).isZero();
        for (String file : List.of("b.db", "b.sql", "b.db.gz", "b.sql.gz")) {
            assertThat(backup(file)).as(errors.toString(UTF_8)).isZero();
            assertThat(load(file, "--replace")).as(errors.toString(UTF_8)).isZero();
        }
        assertThat(backup("last.sql")).isZero();
        assertThat(Files.readString(directory.resolve("last.sql"))).contains("INSERT INTO \"t\" VALUES('here');");
        assertThat(errors.toString(UTF_8).lines()).allMatch(line -> line.contains("discard"));
    }

    @ParameterizedTest
    @CsvSource({"b.db", "b.sql", "b.db.gz", "b.sql.gz"})
    void aPlainBackupHasOnlySqlitesCollations(String file) throws IOException {
        Files.writeString(
                directory.resolve("first.sql"), "CREATE TABLE t(a COLLATE UNICODE_NOCASE); INSERT INTO t VALUES('é');");
        assertThat(load("first.sql", "--replace")).isZero();

        assertThat(run("backup", "--plain", address(), directory + "/" + file)).isZero();

        assertThat(errors.toString(UTF_8))
                .contains("only the case of A to Z: t")
                .doesNotContain("which no node has");
        assertThat(load(file, "--replace")).isZero();
        assertThat(backup("last.sql")).isZero();
        assertThat(Files.readString(directory.resolve("last.sql"))).contains("t(a COLLATE NOCASE)", "VALUES('é')");
    }

    @Test
    void importsAFileAndReportsABadRow() throws IOException {
        String file = Files.writeString(directory.resolve("Sales 2024.csv"), "7+1.234\n")
                .toString();

        assertThat(run("import", "--no-header", "--delimiter", "+", "--decimal", "comma", address(), file))
                .isZero();
        assertThat(run("import", "--no-header", address(), file)).isEqualTo(1);

        assertThat(errors.toString(UTF_8))
                .contains(
                        "1 row into the new table Sales_2024 (column1 INTEGER, column2 INTEGER)",
                        "line 1: expected 2 fields");
        assertThat(query("[\"SELECT * FROM Sales_2024\"]")).contains("[[7,1234]]");
    }

    @Test
    void aNodeWithACertificateOfAnOwnAuthorityIsTrustedByItsName() throws Exception {
        TlsFiles pem = new Authority().issue(directory.resolve("tls"), UnaryOperator.identity());
        try (ClientWatch clients = new ClientWatch();
                HttpListener encrypted = listener(clients, pem, "first password")) {
            encrypted.start();
            String address = "https://admin:first%20password@127.0.0.1:" + encrypted.port();
            String file = directory + "/encrypted.sql";

            assertThat(run("backup", "--ca", String.valueOf(pem.ca()), address, file))
                    .as(errors.toString(UTF_8))
                    .isZero();
            assertThat(run("load", "--replace", "--ca", String.valueOf(pem.ca()), address, file))
                    .as(errors.toString(UTF_8))
                    .isZero();
            Path password = Files.writeString(directory.resolve("admin.password"), "first password\n");
            for (String name : List.of("admin@", "", "admin:an%20old%20one@")) {
                assertThat(run(
                                "backup",
                                "--ca",
                                String.valueOf(pem.ca()),
                                "--password-file",
                                password.toString(),
                                "https://" + name + "127.0.0.1:" + encrypted.port(),
                                file))
                        .as(errors.toString(UTF_8))
                        .isZero();
            }
            assertThat(run("backup", address, file)).isEqualTo(1);
            assertThat(errors.toString(UTF_8).lines())
                    .singleElement()
                    .asString()
                    .contains("is not trusted")
                    .doesNotContain("first")
                    .endsWith("--ca CERTIFICATE");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "expired, its certificate has expired",
        "early, its certificate is not valid yet. Compare the clocks of both machines",
        "other, its certificate is from an unknown certificate authority. Check the CA certificate"
    })
    void whyACertificateIsRefusedIsTold(String fault, String reason) throws Exception {
        Instant now = Instant.now();
        Instant begin = now.plus(Duration.ofDays(fault.equals("expired") ? -2 : fault.equals("early") ? 1 : 0));
        TlsFiles pem = new Authority()
                .issue(
                        directory.resolve("tls"),
                        certificate -> certificate.validityInterval(
                                begin.toEpochMilli(),
                                begin.plus(Duration.ofDays(1)).toEpochMilli()));
        TlsFiles other = new Authority().issue(directory.resolve("other"), UnaryOperator.identity());
        String ca = String.valueOf(fault.equals("other") ? other.ca() : pem.ca());
        try (ClientWatch clients = new ClientWatch();
                HttpListener encrypted = listener(clients, pem, null)) {
            encrypted.start();
            assertThat(run("backup", "--ca", ca, "127.0.0.1:" + encrypted.port(), directory + "/x"))
                    .isEqualTo(1);
        }
        assertThat(errors.toString(UTF_8)).contains("is not trusted: " + reason);
    }

    @ParameterizedTest
    @CsvSource({"localhost, 0", "other, 1"})
    void checksTheHostNameEvenIfItIsOnlyTheCommonName(String name, int exitCode) throws Exception {
        TlsFiles pem = new Authority().issue(directory, issued -> new HeldCertificate.Builder().commonName(name));
        try (ClientWatch clients = new ClientWatch();
                HttpListener encrypted =
                        listener(clients, new TlsFiles(pem.certificate(), pem.privateKey(), null), null)) {
            encrypted.start();

            assertThat(run("backup", "--ca", pem.certificate(), "localhost:" + encrypted.port(), directory + "/x"))
                    .as(errors.toString(UTF_8))
                    .isEqualTo(exitCode);
        }
        assertThat(errors.toString(UTF_8).contains("is not trusted")).isEqualTo(exitCode == 1);
    }

    private HttpListener listener(ClientWatch clients, TlsFiles pem, String password) throws Exception {
        return new HttpListener(
                new HttpListener.Binding("127.0.0.1", 0, Tls.of(pem)),
                NodeId.of(0),
                new BrowserGuard(List.of(), List.of(), status),
                new Login(TestUsers.of(password)),
                clients,
                routes);
    }

    @Test
    void aPasswordIsNeverShown() {
        for (String password : List.of("secret word", "secret@word", "secret/word", "secret%word", "secret#word")) {
            errors.reset();
            String address = "http://ann:" + password + "@" + nobody;
            assertThat(run("backup", address, directory + "/x")).isEqualTo(1);
            assertThat(errors.toString(UTF_8))
                    .as(password)
                    .contains(nobody, "--password-file FILE")
                    .doesNotContain("secret", "word@");
        }
    }

    @Test
    void noMistakeInACommandShowsThePasswordOfItsAddress() {
        String file = directory + "/x";
        for (String scheme : List.of("", "http://", "https://", "ftp://", "http:/", "http:///")) {
            for (String password : List.of("secret", "secret word", "secret@word", "secret://word", "se:cret")) {
                String url = scheme + "ann:" + password + "@" + nobody;
                errors.reset();

                assertThat(run("backup", url, file)).isEqualTo(1);
                assertThat(run("backup", "--url=" + url, file)).isEqualTo(1);
                assertThat(run("load", address(), url)).isEqualTo(1); // the URL is taken as the file name

                assertThat(errors.toString(UTF_8)).as(url).doesNotContain("cret", "word@");
            }
        }
    }

    @Test
    void whereNoNodeIsNamedTheFirstOfTheFileThatAnswersIsAsked() throws IOException {
        int down = unused.getLocalPort();
        Path config = Files.writeString(directory.resolve("lightraft.toml"), """
                [cluster]
                name = "test"
                [[nodes]]
                clientBindPort = 1
                rpcBindPort = 2
                httpBindPort = %d
                [[nodes]]
                clientBindPort = 3
                rpcBindPort = 4
                httpBindPort = %d
                [driver]
                name = "sqlite"
                pathPrefix = "data/lightraft"
                """.formatted(down, port));
        Path file = Files.writeString(directory.resolve("some.sql"), "CREATE TABLE t(a);");

        assertThat(run("load", file.toString(), "--replace", "--lightraft.config=" + config))
                .as(errors.toString(UTF_8))
                .isZero();

        Files.writeString(config, Files.readString(config).replaceFirst("(?s)\\[\\[nodes]].*?(?=\\[\\[nodes]])", ""));
        Files.writeString(config, Files.readString(config).replace("httpBindPort = " + port, "httpBindPort = " + down));
        assertThat(run("backup", file.toString(), "--lightraft.config", config.toString()))
                .isEqualTo(1);
        assertThat(errors.toString(UTF_8).strip()).contains("Cannot connect to http://" + nobody);
    }

    @Test
    void replaceListsWhatItDiscards() throws IOException {
        Files.writeString(
                directory.resolve("old.sql"), "CREATE TABLE \"old rows\"(a); INSERT INTO \"old rows\" VALUES(1), (2);");
        Files.writeString(directory.resolve("new.sql"), "CREATE TABLE t(a);");
        assertThat(load("old.sql", "--replace")).isZero();
        errors.reset();

        assertThat(load("new.sql", "--replace")).isZero();

        assertThat(errors.toString(UTF_8)).contains("--replace discards", "table old rows with 2 rows", "undo");
    }

    @Test
    void replaceListsOnlyTheTablesOfTheUser() throws IOException {
        Files.writeString(directory.resolve("old.sql"), """
                CREATE TABLE note(id INTEGER PRIMARY KEY AUTOINCREMENT);
                CREATE VIRTUAL TABLE found USING fts5(body);
                CREATE VIEW broken AS SELECT * FROM gone;""");
        Files.writeString(directory.resolve("new.sql"), "CREATE TABLE t(a);");
        assertThat(load("old.sql", "--replace")).isZero();
        errors.reset();

        assertThat(load("new.sql", "--replace")).isZero();

        assertThat(errors.toString(UTF_8).lines().skip(1))
                .containsExactly("  discarding table found with 0 rows", "  discarding table note with 0 rows");
    }

    @Test
    void loadPrintsTheReportOfAScript() throws IOException {
        Files.writeString(directory.resolve("table.sql"), "CREATE TABLE t(a);");
        Files.writeString(
                directory.resolve("report.sql"),
                "INSERT INTO t VALUES('one'), ('two'); SELECT 'other'; SELECT a AS lightraft_report FROM t;");
        assertThat(load("table.sql", "--replace")).isZero();
        errors.reset();

        assertThat(load("report.sql")).isZero();

        assertThat(errors.toString(UTF_8).lines()).containsExactly("one", "two");
    }

    @Test
    void whatWentWrongIsToldInALine() throws IOException {
        Files.writeString(directory.resolve("wrong.sql"), "CREATE TABLE t(a);\nINSERT INTO u VALUES(1);");
        assertThat(load("wrong.sql", "--replace")).isEqualTo(1);
        assertThat(load("missing.sql")).isEqualTo(1);
        assertThat(run("backup", nobody, directory + "/x")).isEqualTo(1);
        assertThat(errors.toString(UTF_8))
                .hasLineCount(3)
                .containsSubsequence(
                        "load failed: no such table: u (line 2)",
                        directory + "/missing.sql",
                        "Cannot connect to " + nobody);
    }

    @Test
    void whoseNodeIsGoneBeforeItAnswersIsNotToldThatNothingWasLoaded() throws Exception {
        Files.writeString(directory.resolve("some.sql"), "CREATE TABLE t(a);");
        try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<Void> ended = CompletableFuture.runAsync(() -> {
                try (Socket client = node.accept()) {
                    String taken = "";
                    while (!taken.endsWith("CREATE TABLE t(a);")) {
                        taken += (char) client.getInputStream().read();
                    }
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            String address = "127.0.0.1:" + node.getLocalPort();
            assertThat(run("load", address, directory + "/some.sql")).isEqualTo(1);
            ended.join();
        }
        assertThat(errors.toString(UTF_8)).contains("outcome unknown");
    }
}
