package io.lightraft.server.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lightraft.cli.Commands;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands behind a proxy that serves the node below a path, and gives every response a proper end. */
@Tag("thorough")
class ProxiedCommandsTests extends HttpApiTestBase {

    private static final String PREFIX = "/staging";
    private static final List<String> FORMS = List.of("b.db", "b.sql", "b.db.gz", "b.sql.gz");

    @TempDir
    Path directory;

    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final HttpClient client = HttpClient.newHttpClient();
    private final List<String> outsideThePath = new CopyOnWriteArrayList<>();
    private volatile UnaryOperator<byte[]> change = UnaryOperator.identity();
    private volatile boolean passesDigest = true;
    private HttpServer proxy;

    @BeforeEach
    void startProxy() throws IOException {
        execute(
                "[\"CREATE TABLE t AS SELECT 'a' || char(10) || 'COMMIT;' || char(10) || hex(randomblob(9000)) AS a\"]");
        proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        proxy.createContext(PREFIX + "/", this::relay);
        proxy.createContext("/", exchange -> {
            outsideThePath.add(exchange.getRequestURI().toString());
            exchange.getRequestBody().readAllBytes();
            exchange.getResponseHeaders().add("Location", "/elsewhere");
            exchange.sendResponseHeaders(302, -1);
            exchange.close();
        });
        proxy.start();
    }

    @AfterEach
    void stopProxy() {
        proxy.stop(0);
    }

    private void relay(HttpExchange exchange) throws IOException {
        try (exchange) {
            String target = exchange.getRequestURI().toString().substring(PREFIX.length());
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + target))
                    .method(
                            exchange.getRequestMethod(),
                            BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()))
                    .build();
            HttpResponse<byte[]> answer =
                    client.sendAsync(request, BodyHandlers.ofByteArray()).join();
            if (passesDigest) {
                answer.headers()
                        .firstValue("Repr-Digest")
                        .ifPresent(digest -> exchange.getResponseHeaders().add("Repr-Digest", digest));
            }
            exchange.sendResponseHeaders(answer.statusCode(), 0);
            exchange.getResponseBody().write(change.apply(answer.body()));
        }
    }

    private String url(String path) {
        return "http://127.0.0.1:" + proxy.getAddress().getPort() + path;
    }

    private int run(String... words) {
        PrintStream out = new PrintStream(said, true, UTF_8);
        return Commands.run(out, out, name -> null, words);
    }

    private void assertKeepsTheOldFile(String name, String message) throws IOException {
        Path file = Files.writeString(directory.resolve(name), "yesterday");
        for (String plain : List.of("--plain", "--")) {
            said.reset();

            assertThat(run("backup", plain, url(PREFIX), file.toString())).isOne();

            assertThat(said.toString(UTF_8)).contains(message);
            assertThat(file).hasContent("yesterday");
            assertThat(directory).isDirectoryNotContaining("glob:**.part");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {PREFIX, PREFIX + "/"})
    void everyRequestFollowsThePath(String path) throws IOException {
        Path csv = Files.writeString(directory.resolve("city.csv"), "name,size\nRome,3\n");

        for (String form : FORMS) {
            assertThat(run("backup", url(path), directory + "/" + form))
                    .as("%s", said)
                    .isZero();
            assertThat(run("load", "--replace", url(path), directory + "/" + form))
                    .as("%s", said)
                    .isZero();
        }
        assertThat(run("import", url(path), csv.toString())).as("%s", said).isZero();

        assertThat(query("[\"SELECT name FROM city, t\"]")).contains("Rome");
        assertThat(outsideThePath).isEmpty();
    }

    @Test
    void aRedirectIsReportedAndNotFollowed() {
        assertThat(run("backup", url("/moved"), directory + "/b.db")).isOne();

        assertThat(said.toString(UTF_8)).contains("302", "redirect");
        assertThat(outsideThePath).containsExactly("/moved/db/backup?fmt=binary");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCutBackupLeavesTheOldFile(boolean withDigest) throws IOException {
        passesDigest = withDigest;
        for (int missing : List.of(1, 4096)) {
            change = whole -> Arrays.copyOf(whole, whole.length - missing);
            for (String form : FORMS) {
                assertKeepsTheOldFile(form, "incomplete");
            }
        }
    }

    @Test
    void soDoesADumpThatIsCutAfterAValueThatLooksLikeItsEnd() {
        change = whole ->
                Arrays.copyOf(whole, new String(whole, ISO_8859_1).indexOf("COMMIT;\n") + "COMMIT;\n".length());

        assertThat(run("backup", url(PREFIX), directory + "/b.sql")).isOne();

        assertThat(directory).isEmptyDirectory();
    }

    @ParameterizedTest
    @ValueSource(strings = {"<html><body><h1>We are down for maintenance, and back soon.</h1></body></html>\n", "{}\n"})
    void aProxysOwnPageIsNoSuccess(String page) throws IOException {
        change = whole -> page.getBytes(UTF_8);
        Path sql = Files.writeString(directory.resolve("more.sql"), "CREATE TABLE u(a);");
        Path csv = Files.writeString(directory.resolve("city.csv"), "name,size\nRome,3\n");

        for (String form : FORMS) {
            assertKeepsTheOldFile(form, "not a backup");
        }
        assertThat(run("load", url(PREFIX), sql.toString())).isNotZero();
        assertThat(run("import", url(PREFIX), csv.toString())).isNotZero();
    }
}
