package io.lightraft.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.cli.Commands;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.ClusterAddress;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.HranaStream;
import io.lightraft.jdbc.hrana.NodeResponse;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.ServerError;
import io.lightraft.jdbc.hrana.SingleNodeStream;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.server.access.Login;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An error has the same code in every protocol, and the phrase that the manual lists. */
@Timeout(120)
class ErrorCodesTests {

    private static final String PASSWORD = "a-long-password";

    private static OneNode node;
    private static int httpPort;
    private static int ncPort;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Path password = Files.writeString(directory.resolve("admin.password"), PASSWORD);
        node = new OneNode(directory, "adminPasswordFile = '" + password + "'", "");
        httpPort = URI.create(node.url.substring("jdbc:".length())).getPort();
        ncPort = Integer.parseInt(Pattern.compile("clientBindPort = (\\d+)")
                .matcher(Files.readString(directory.resolve("lightraft.toml")))
                .results()
                .findAny()
                .orElseThrow()
                .group(1));
        try (Connection connection = node.connect("?user=admin&password=" + PASSWORD)) {
            for (String sql : List.of("CREATE TABLE t(a UNIQUE)", "INSERT INTO t VALUES(1)", "PRAGMA watch='t'")) {
                connection.createStatement().execute(sql);
            }
        }
        post("/admin/users", "{\"name\":\"reader\",\"role\":\"read\",\"password\":\"" + PASSWORD + "\"}");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            INSERT INTO t VALUES(1)            | SQLITE_CONSTRAINT_UNIQUE | UNIQUE constraint failed
            PRAGMA watch='missing'             | SQLITE_ERROR             | no such table
            ATTACH 'x' AS x                    | BLOCKED                  | attached file
            PRAGMA consumed='c 1.00000000 -'   | POSITION_MOVED           | consumer position has moved
            PRAGMA consumed='c - 99.00000000'  | POSITION_UNAVAILABLE     | position is no longer available
            PRAGMA changes='after=99.00000000' | POSITION_UNAVAILABLE     | position is no longer available
            """)
    void ofAStatement(String sql, String code, String phrase) throws IOException {
        assertInSessions("admin", code, phrase, sql);

        String body = JsonMapper.shared().writeValueAsString(List.of(sql));
        assertThat(post("/db/request?error_codes", body).at("/results/0/code").asString())
                .isEqualTo(code);
        assertThat(post("/db/request", body).at("/results/0").propertyNames())
                .contains("error")
                .doesNotContain("code");
    }

    @Test
    void ofAUserWhoMayOnlyRead() throws IOException {
        assertInSessions("reader", "READ_ONLY_USER", "may only read", "PRAGMA watch='t'");
        assertInSessions("reader", "READ_ONLY_USER", "may only read", "PRAGMA changes='consumer=c'");
    }

    @Test
    void ofAStatementThatTheShellHoldsBack() throws IOException {
        String printed = nc("admin", ".errorcodes on\nPRAGMA consumed='c 1.00000000 -';\nDELETE FROM t;\n");

        assertThat(printed).contains("[POSITION_MOVED] ", "[BLOCKED] not run");
    }

    @Test
    void ofALockThatIsTaken() throws IOException {
        try (HranaStream holder = HranaStream.to(address("admin"), "linearizable")) {
            assertThat(errors(holder, "BEGIN IMMEDIATE")).isEmpty();

            assertInSessions("admin", "LOCK_NOT_AVAILABLE", "(NOWAIT)", "BEGIN", "SELECT a FROM t FOR UPDATE NOWAIT");

            assertThat(errors(holder, "ROLLBACK")).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /db/query?timeout=never&q=SELECT+1        | admin  | HTTP_400
            /db/backup?fmt=none                       | admin  | HTTP_400
            /admin/users                              | reader | FORBIDDEN
            """)
    void ofARequestThatFailsWithAStatus(String path, String user, String code) throws IOException {
        try (SingleNodeStream stream = new SingleNodeStream(address(user));
                NodeResponse response = stream.download(path, new Call(Deadline.NONE))) {
            assertThat(response.isOk()).isFalse();
            assertThat(response.header("Lightraft-Error-Code")).isEqualTo(code);
        }
    }

    @Test
    void ofTheFeedsStream() throws IOException {
        try (SingleNodeStream stream = new SingleNodeStream(address("admin"))) {
            byte[] body = stream.get("/db/changes?after=99.00000000", new Call(Deadline.NONE))
                    .body();

            assertThat(JsonMapper.shared().readTree(body).path("code").asString())
                    .isEqualTo("POSITION_UNAVAILABLE");
        }
    }

    @Test
    void errorsThatNeedAnAilingClusterKeepTheirPhrasesToo() {
        assertThat(ReplicaException.OutcomeUnknown.withKey()).hasMessageStartingWith("outcome unknown");
        assertThat(new ReplicaException.StaleRead()).hasMessage("stale read");
    }

    /** Checks the error of the last statement in binary frames, in Hrana's JSON, over nc and in the shell. */
    private static void assertInSessions(String user, String code, String phrase, String... statements)
            throws IOException {
        try (HranaStream frames = HranaStream.to(address(user), "linearizable");
                HranaStream json = new SingleNodeStream(address(user))) {
            for (HranaStream stream : List.of(frames, json)) {
                assertThat(errors(stream, statements)).singleElement().satisfies(error -> {
                    assertThat(error.specificCode()).isEqualTo(code);
                    assertThat(error.message()).contains(phrase);
                });
            }
        }
        String script = String.join(";\n", statements) + ";\n";
        assertThat(nc(user, ".errorcodes on\n" + script)).contains("[" + code + "] ", phrase);
        assertThat(nc(user, script)).contains(phrase).doesNotContain(code);
        assertThat(shell(user, script)).contains("[" + code + "] ", phrase);
    }

    private static List<ServerError> errors(HranaStream stream, String... statements) throws IOException {
        List<ServerError> errors = new ArrayList<>();
        for (String sql : statements) {
            Call call = new Call(Deadline.NONE);
            stream.connect(!stream.isNew(), call);
            ReplyReader reply = stream.run(List.of(new Step(Step.When.ALWAYS, sql)), true, null, call);
            while (reply.nextStep()) {
                if (reply.error() != null) {
                    errors.add(reply.error());
                }
            }
        }
        return errors;
    }

    private static String nc(String user, String script) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", ncPort)) {
            socket.getOutputStream()
                    .write((".login " + user + " " + PASSWORD + "\n" + script + ".quit\n").getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private static String shell(String user, String script) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, UTF_8);
        String url = "http://" + user + ":" + PASSWORD + "@127.0.0.1:" + httpPort;
        Commands.run(out, out, name -> null, "sql", url, ".errorcodes on", script);
        return printed.toString(UTF_8);
    }

    private static JsonNode post(String path, String json) throws IOException {
        byte[] body = json.getBytes(UTF_8);
        try (SingleNodeStream stream = new SingleNodeStream(address("admin"));
                NodeResponse response =
                        stream.upload(path, new ByteArrayInputStream(body), body.length, new Call(Deadline.NONE))) {
            assertThat(response.status()).isBetween(200, 299);
            return JsonMapper.shared().readTree(response.body().readAllBytes());
        }
    }

    private static ClusterAddress address(String user) {
        ClusterAddress.Host host = new ClusterAddress.Host("127.0.0.1", httpPort);
        return new ClusterAddress(List.of(host), null, Login.basicHeader(user, PASSWORD), 60_000, null);
    }
}
