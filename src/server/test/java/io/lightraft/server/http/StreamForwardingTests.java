package io.lightraft.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Leadership;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import io.lightraft.server.BodyReader;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.NodeClient;
import io.lightraft.server.RequestMemory;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.TestUsers;
import io.lightraft.server.hrana.HranaApi;
import io.lightraft.sql.SingleNode;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requests for a stream of node 1 arrive at node 0. Node 1 begins its answer and then goes silent. */
class StreamForwardingTests {

    private static final int ROWS_BYTES = 30_000;

    private final TestStatus status = new TestStatus();
    private final ClientWatch clients = new ClientWatch();
    private SingleNode node;
    private ServerSocket other;
    private CompletableFuture<Void> hungUp;
    private HttpListener listener;
    /** Whether node 1 hangs up after a few bytes instead of going silent. */
    private volatile boolean breaksEarly;

    /** The name under which the client knows node 0. */
    private String host = "localhost";

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        node = new SingleNode(directory, 1);
        other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        hungUp = CompletableFuture.runAsync(this::answerHalf);
        reachable(true);
        HranaApi hrana = new HranaApi(
                new HranaApi.Node(
                        NodeId.of(0), status, () -> Leadership.UNKNOWN, Duration.ofSeconds(5), client -> false),
                node.database,
                new BodyReader(100_000, new RequestMemory(150_000)),
                clients,
                new NodeClient(null),
                new Login(TestUsers.of(null)));
        listener = new HttpListener(
                new HttpListener.Binding("127.0.0.1", 0, null),
                NodeId.of(0),
                new BrowserGuard(List.of(), List.of("db_1"), status),
                new Login(TestUsers.of(null)),
                clients,
                hrana.routes());
        listener.start();
    }

    @AfterEach
    void stop() throws Exception {
        listener.stop(Duration.ZERO);
        clients.close();
        other.close();
        node.close();
    }

    /** Plays node 1: sends half an answer, and returns when the other side hangs up. */
    private void answerHalf() {
        try (Socket socket = other.accept()) {
            InputStream in = socket.getInputStream();
            while (in.read() != '}') {} // the end of the request
            String head = "HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\nContent-Length: " + 2 * ROWS_BYTES;
            if (breaksEarly) {
                in.skipNBytes(1); // unread input would reset the connection
                socket.getOutputStream().write((head + "\r\n\r\nxxxxx").getBytes(UTF_8));
                return;
            }
            socket.getOutputStream().write((head + "\r\n\r\n" + "x".repeat(ROWS_BYTES)).getBytes(UTF_8));
            in.readAllBytes();
        } catch (IOException e) {
            // The connection is reset, because the rest of the answer is not wanted.
        }
    }

    private void reachable(boolean reachable) {
        Member here = new Member(NodeId.of(0), "a:1", "a:2", "a:3");
        Member there = new Member(NodeId.of(1), "b:1", "b:2", "127.0.0.1:" + other.getLocalPort());
        status.set(new ReplicaStatus(
                NodeId.of(0),
                NodeRole.LEADER,
                7,
                NodeId.of(0),
                40,
                39,
                42,
                10,
                9,
                true,
                null,
                null,
                null,
                ReplicaStatus.Counts.NONE,
                List.of(
                        new MemberStatus(here, true, true, 42L, 0L, true),
                        new MemberStatus(there, true, false, 42L, 0L, reachable))));
    }

    private Socket ask(String query, String headers) throws IOException {
        Socket client = new Socket(InetAddress.getLoopbackAddress(), listener.port());
        client.setSoTimeout(20_000);
        String body = "{\"baton\":\"1.x\",\"batch\":{\"steps\":[]}}";
        client.getOutputStream()
                .write(("POST /v3/cursor" + query + " HTTP/1.1\r\nHost: " + host + "\r\n" + headers + "Content-Length: "
                                + body.length() + "\r\n\r\n" + body)
                        .getBytes(UTF_8));
        return client;
    }

    private Socket askAndReadTheBeginning(String query) throws IOException {
        Socket client = ask(query, "");
        assertThat(client.getInputStream().readNBytes(5_000)).asString(UTF_8).startsWith("HTTP/1.1 200");
        return client;
    }

    @Test
    void theOtherNodeIsLeftAloneWhenTheClientHasGone() throws Exception {
        askAndReadTheBeginning("").close();
        await().atMost(Duration.ofSeconds(20)).until(hungUp::isDone);
    }

    @Test
    void theClientIsLeftAloneWhenTheOtherNodeIsLost() throws Exception {
        try (Socket client = askAndReadTheBeginning("")) {
            reachable(false);
            assertThat(client.getInputStream().readAllBytes()).hasSizeLessThan(2 * ROWS_BYTES);
        }
    }

    @Test
    void everyCharacterThatThePortTakesInAQueryIsForwarded() throws Exception {
        askAndReadTheBeginning("?authToken=\"<>[\\]^`{|}").close();
    }

    @Test
    void anErrorHasNothingOfTheAnswerThatBrokeOff() throws Exception {
        breaksEarly = true;
        try (Socket client = ask("", "Connection: close\r\n")) {
            assertThat(client.getInputStream().readAllBytes())
                    .asString(UTF_8)
                    .contains("base_url")
                    .doesNotContain("xxxxx");
        }
    }

    @Test
    void aRequestToAHostWhoseNameHasUnderscoresIsForwarded() throws Exception {
        host = "db_1:4001";
        askAndReadTheBeginning("").close();
    }

    @Test
    void theNextUrlHasAHostWhoseNameHasUnderscores() throws Exception {
        String body = "{\"requests\":[]}";
        RawHttp.Reply reply = new RawHttp(listener.port())
                .exchange("POST /v3/pipeline?baton=0.x HTTP/1.1\r\nHost: db_1:4001\r\nContent-Length: " + body.length()
                        + "\r\n\r\n" + body);
        assertThat(reply.body()).contains("\"base_url\":\"http://db_1:4001");
    }
}
