package io.lightraft.server.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.common.NodeId;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.TestUsers;
import io.lightraft.server.access.UserRole;
import io.lightraft.server.access.Users;
import io.lightraft.server.http.BrowserGuard;
import io.lightraft.server.http.HttpListener;
import io.lightraft.sql.SingleNode;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.api.ReadOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code GET /db/changes} on a real port of one node. */
class ChangesApiTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    private static final Duration STALL_TIME = Duration.ofMillis(500);
    private static final String EVENTS = "Accept: text/event-stream";

    @TempDir
    static Path directory;

    private static final Users users = TestUsers.of(null);
    private static final ClientWatch clients = new ClientWatch();
    private static SingleNode node;
    private static SqlSession sql;
    private static HttpListener listener;

    private final List<Socket> sockets = new ArrayList<>();
    private String token = "";

    private record Stream(int status, String head, BufferedReader body) {
        JsonNode next() throws IOException {
            return JsonMapper.shared().readTree(body.readLine());
        }

        /** Returns the next line that is no heartbeat. */
        JsonNode nextOther(String op) throws IOException {
            JsonNode line = next();
            return line.get("op").asString().equals(op) ? nextOther(op) : line;
        }

        String rest() {
            return String.join("\n", body.lines().toList());
        }
    }

    @BeforeAll
    static void start() throws IOException {
        node = new SingleNode(directory, 2);
        sql = new SqlSession(node.database, ReadOptions.DEFAULT);
        sql.run("CREATE TABLE t(id INTEGER PRIMARY KEY, v)");
        sql.run("PRAGMA watch='t'");
        users.save("root", UserRole.ADMIN, "the-password", TIMEOUT);
        Login login = new Login(users);
        listener = new HttpListener(
                new HttpListener.Binding("127.0.0.1", 0, null),
                NodeId.of(0),
                new BrowserGuard(List.of(), List.of(), node::status),
                login,
                clients,
                List.of(new ChangesApi(node.database.changes(), login, clients, STALL_TIME).route()));
        listener.start();
    }

    @AfterAll
    static void stop() {
        node.database.changes().stop();
        listener.close();
        clients.close();
        node.close();
    }

    @BeforeEach
    void logIn() {
        node.quorum = true;
        sql.run("DELETE FROM t");
        users.save("ann", UserRole.WRITE, null, TIMEOUT);
        token = users.newToken("ann", Duration.ofHours(1), TIMEOUT);
    }

    @AfterEach
    void hangUp() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    /** Asks in HTTP/1.0, whose responses have no chunks. */
    private Stream get(String arguments, String... headers) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), listener.port());
        sockets.add(socket);
        socket.setSoTimeout((int) TIMEOUT.toMillis());
        String request = "GET /db/changes?" + arguments + " HTTP/1.0\r\nAuthorization: Bearer " + token + "\r\n"
                + String.join("\r\n", headers) + "\r\n".repeat(headers.length == 0 ? 1 : 2);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        List<String> head = in.lines().takeWhile(line -> !line.isEmpty()).toList();
        return new Stream(Integer.parseInt(head.get(0).substring(9, 12)), String.join("\n", head), in);
    }

    private String now() throws IOException {
        return get("wait=0").next().get("position").asString();
    }

    @Test
    void sendsASnapshotThenItsPositionThenEachChangeAtOnce() throws IOException {
        sql.run("INSERT INTO t VALUES(1, 'old')");
        Stream stream = get("after=snapshot&wait=60s");

        assertThat(stream.head).contains("application/x-ndjson");
        assertThat(stream.next().toString()).contains("\"position\":null", "\"op\":\"r\"", "\"v\":\"old\"");
        assertThat(stream.next().toString()).isEqualTo("{\"position\":\"" + now() + "\",\"op\":\"position\"}");
        sql.run("UPDATE t SET v = 'new'");
        assertThat(stream.next().toString())
                .startsWith("{\"position\":\"" + now() + "\",\"index\":" + node.machine.appliedIndex() + ",\"time\":\"")
                .endsWith("Z\",\"last\":true,\"table\":\"t\",\"op\":\"u\",\"key\":[\"id\"],"
                        + "\"before\":{\"id\":1,\"v\":\"old\"},\"after\":{\"id\":1,\"v\":\"new\"}}");
    }

    @Test
    void aBrowserLogsInWithATokenInTheUrl() throws Exception {
        HttpClient browser = HttpClient.newHttpClient();
        String url = "http://127.0.0.1:" + listener.port() + "/db/changes?wait=0&access_token=";

        assertThat(browser.send(HttpRequest.newBuilder(URI.create(url + token)).build(), BodyHandlers.ofString())
                        .body())
                .contains(now());
        assertThat(browser.send(
                                HttpRequest.newBuilder(URI.create(url + "wrong"))
                                        .build(),
                                BodyHandlers.ofString())
                        .statusCode())
                .isEqualTo(401);
    }

    @Test
    void eventsHavePositionsAsIdsAndResumeAfterTheLastOne() throws IOException {
        sql.run("INSERT INTO t VALUES(1, 'seen')");
        String seen = now();
        assertThat(get("after=snapshot&wait=0", EVENTS).rest())
                .as("a snapshot's rows have no id")
                .startsWith("retry: 1000\ndata: {")
                .contains("\n\nevent: position\nid: " + seen + "\ndata: {");
        sql.run("INSERT INTO t VALUES(2, 'missed'), (3, 'beyond the limit')");

        Stream resumed = get("after=snapshot&limit=1", EVENTS, "Last-Event-ID: " + seen);

        assertThat(resumed.head).contains("text/event-stream");
        assertThat(resumed.rest())
                .containsPattern("\n\nid: (\\S+)\ndata: \\{\"position\":\"\\1\".*missed")
                .doesNotContain("\"seen\"", "beyond");
    }

    @Test
    void anErrorBeforeTheFirstLineIsTheStatus() throws IOException {
        assertThat(get("after=999999.00000000").status).isEqualTo(410);
        assertThat(get("", EVENTS, "Last-Event-ID: 999999.00000000").status).isEqualTo(410);
        Stream unknown = get("tables=nothing");
        assertThat(unknown.status).isEqualTo(400);
        assertThat(unknown.next().get("error").asString()).contains("no such table");
    }

    @Test
    void aNodeThatIsCutOffEndsItsStreamsInAWayThatBrowsersRetry() throws IOException {
        Stream stream = get("wait=20ms");
        node.quorum = false;

        assertThat(stream.nextOther("position").get("status").asInt()).isEqualTo(503);
        assertThat(stream.rest()).isEmpty();
        assertThat(get("").status).isEqualTo(503);
        Stream events = get("", EVENTS);
        assertThat(events.status).isEqualTo(200);
        assertThat(events.rest()).contains("event: error");
    }

    @Test
    void aStreamEndsBeforeTheNextChangeWhenItsRoleOrUserIsGone() throws IOException {
        Stream consumer = get("consumer=roles");
        Stream reader = get("");
        users.save("ann", UserRole.READ, null, TIMEOUT);
        sql.run("INSERT INTO t VALUES(1, 1)");
        assertThat(consumer.nextOther("position").get("status").asInt()).isEqualTo(403);
        assertThat(reader.nextOther("position").get("op").asString()).isEqualTo("c");
        assertThat(get("consumer=roles").status).isEqualTo(403);

        users.remove("ann", TIMEOUT);
        sql.run("INSERT INTO t VALUES(2, 2)");

        assertThat(reader.nextOther("position").get("status").asInt()).isEqualTo(401);
    }

    @Test
    void aStandbyTakesOverFromAClientThatHasLeft() throws IOException {
        assertThat(get("consumer=mail&wait=60s").next().get("stored").asString())
                .isEqualTo("-");
        Stream standby = get("consumer=mail&wait=60s");
        assertThat(standby.next().get("op").asString()).isEqualTo("standby");

        sockets.get(0).close();

        assertThat(standby.next().get("op").asString()).isEqualTo("position");
        await().atMost(TIMEOUT).until(() -> node.database.changes().waitingReaders() == 1);
    }

    @Test
    void aConsumerKeepsItsStreamOnlyWhileItStoresItsPosition() throws IOException {
        Stream stream = get("consumer=frozen&wait=100ms");
        sql.run("INSERT INTO t VALUES(1, 1)");
        String first = stream.nextOther("position").get("position").asString();
        sql.run("PRAGMA consumed='frozen - " + first + "'");
        for (int i = 0; i < 7; i++) {
            assertThat(stream.next().get("op").asString()).isEqualTo("position");
        }

        sql.run("INSERT INTO t VALUES(2, 2)");

        assertThat(stream.nextOther("position").get("op").asString()).isEqualTo("c");
        assertThat(stream.nextOther("position").get("error").asString()).contains("has stored no position");
    }
}
