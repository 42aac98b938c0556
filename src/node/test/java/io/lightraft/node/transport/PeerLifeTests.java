package io.lightraft.node.transport;

import static io.lightraft.node.transport.TestNode.heartbeat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.Fastest;
import io.lightraft.LongRunning;
import io.lightraft.TestOutput;
import io.lightraft.node.transport.peer.Peer;
import io.lightraft.node.transport.peer.TransportConfig;
import io.lightraft.node.transport.stream.StreamFailure;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.NoRouteToHostException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;

/** Peers that come, go, come back, refuse or fall silent. */
@Tag("thorough")
@ExtendWith(TestOutput.class)
@LongRunning
class PeerLifeTests {

    @TempDir
    Path directory;

    private TestNode one;
    private TestNode two;

    @BeforeEach
    void create() throws Exception {
        one = TestNode.create(1, directory);
        two = TestNode.create(2, directory);
    }

    @AfterEach
    void close() throws Exception {
        one.close();
        two.close();
    }

    @Test
    void aDeadPeerIsToldOfOnce() throws Exception {
        connectBoth();
        two.die();
        await().atMost(Duration.ofSeconds(2)).until(() -> one.events.contains("dead 2"));
        await().during(Duration.ofMillis(500)).until(() -> one.count("dead 2") == 1);
        assertThat(one.events).contains("unreachable 2");
        // While the peer is down, it is reported as unreachable at most once per lane.
        assertThat(one.count("unreachable 2")).isLessThanOrEqualTo(2);
    }

    @Test
    void aPeerThatWasNeverThereIsNotPresumedDead() throws Exception {
        int port = two.port();
        two.die();
        one.start(List.of(one.peer(), new Peer(2, "127.0.0.1", port)));
        await().until(() -> one.count("unreachable 2") == 2);
        await().during(Duration.ofMillis(300)).until(() -> !one.events.contains("dead 2"));
    }

    @Tag("timing")
    @Test
    void aRestartedPeerIsFoundAtOnce() throws Exception {
        connectBoth();
        Duration atOnce = Duration.ofMillis(500);
        assertThat(Fastest.of(atOnce, this::restartTwo)).isLessThan(atOnce);
        long deaths = one.count("dead 2");
        one.transport.send(2, heartbeat(1, 2, 1));
        two.transport.send(1, heartbeat(2, 1, 1));
        await().until(() -> two.received.size() == 1 && one.received.size() == 1);
        two.die();
        await().until(() -> one.count("dead 2") == deaths + 1);
    }

    /** Restarts node 2, and returns how long it took until both streams to it were up. */
    private Duration restartTwo() throws Exception {
        List<Peer> peers = List.of(one.peer(), two.peer());
        int port = two.port();
        long deaths = one.count("dead 2");
        two.die();
        await().until(() -> one.count("dead 2") == deaths + 1);
        int before = one.events.size();
        two = TestNode.create(TestNode.config(2), port, directory);
        long start = System.nanoTime();
        two.start(peers);
        await().pollInterval(Duration.ofMillis(2))
                .until(() -> one.events.stream()
                                .skip(before)
                                .filter("connected 2"::equals)
                                .count()
                        == 2);
        Duration time = Duration.ofNanos(System.nanoTime() - start);
        assertThat(one.events.get(before)).isEqualTo("unreachable 2");
        return time;
    }

    // OkHttp wraps the exception, and the system's message is in the language of the machine.
    @Test
    void aClosedPortIsKnownInEveryLanguage() {
        ConnectException german = new ConnectException("Verbindungsaufbau abgelehnt");
        assertThat(StreamFailure.isConnectionRefused(german)).isTrue();
        assertThat(StreamFailure.isConnectionRefused(new IOException("Failed to connect", german)))
                .isTrue();
        assertThat(StreamFailure.isConnectionRefused(new SocketTimeoutException("connect timed out")))
                .isFalse();
        assertThat(StreamFailure.isConnectionRefused(new NoRouteToHostException("refused")))
                .isFalse();
    }

    @Test
    void aRefusalIsSeenAtOnceAndEndsWithItsCause() throws Exception {
        two.close();
        TransportConfig other = TransportConfig.of("other", 2, "1.0", UUID.randomUUID(), 1000);
        two = TestNode.create(other, 0, directory);
        List<Peer> peers = List.of(one.peer(), two.peer());
        two.start(peers);
        one.start(peers);
        await().atMost(Duration.ofSeconds(1)).until(() -> one.count("unreachable 2") == 2);
        int port = two.port();
        two.close();
        two = TestNode.create(TestNode.config(2), port, directory);
        two.start(peers);
        await().until(() -> one.count("connected 2") == 2);
        assertThat(two.received).isEmpty();
    }

    // The peer's socket still accepts writes, so its silence is the only sign of trouble.
    @Test
    void aPeerThatIsNotHeardIsConnectedAnew() throws Exception {
        try (DumbPeer dumb = new DumbPeer("HTTP/1.1 100 Continue\r\n\r\n")) {
            one.start(List.of(one.peer(), new Peer(2, "127.0.0.1", dumb.port())));
            await().atMost(Duration.ofSeconds(3)).until(() -> one.count("connected 2") == 4);
            assertThat(one.count("unreachable 2")).isEqualTo(4);
            // Reconnects get rarer, as new streams do not help a peer that can't reach us.
            await().during(Duration.ofMillis(1200)).until(() -> one.count("connected 2") == 4);
        }
    }

    /** This happens when a node's address has changed: it is heard, but frames to its old address are lost. */
    @Test
    void aStreamToNowhereIsOpenedAnewThoughThePeerIsHeard() throws Exception {
        try (CuttingProxy way = new CuttingProxy(two.port())) {
            two.start(List.of(one.peer(), two.peer()));
            one.start(List.of(one.peer(), new Peer(2, "127.0.0.1", way.port())));
            await().until(() -> one.count("connected 2") == 2 && two.count("connected 1") == 2);
            way.silence();

            await().atMost(Duration.ofSeconds(8)).until(() -> {
                one.transport.send(2, heartbeat(1, 2, 1));
                return !two.received.isEmpty();
            });
        }
    }

    // As with a stopped process: the kernel accepts the connection and the stream's head, but nobody answers.
    @Test
    void aPeerThatDoesNotAnswerTheHeadIsNoConnectedPeer() throws Exception {
        try (DumbPeer dumb = new DumbPeer("")) {
            one.start(List.of(one.peer(), new Peer(2, "127.0.0.1", dumb.port())));
            await().atMost(Duration.ofSeconds(3)).until(() -> one.count("unreachable 2") == 2);
            await().during(Duration.ofMillis(1500)).until(() -> one.events.size() == 2);
        }
    }

    // Tomcat answers 408 on a stream whose keep-alives arrived while its process was frozen.
    @Test
    void aPeerThatWaitedInVainIsConnectedAnewAtOnce() throws Exception {
        try (DumbPeer dumb = new DumbPeer("HTTP/1.1 408 \r\nContent-Length: 0\r\n\r\n")) {
            one.start(List.of(one.peer(), new Peer(2, "127.0.0.1", dumb.port())));
            // Both lanes reconnect at least every 100 ms. After a refusal they would wait a second.
            await().atMost(Duration.ofSeconds(10)).until(() -> dumb.sockets.size() > 40);
        }
    }

    @Test
    void eachReasonWhyThereIsNoStreamIsLoggedOnce(CapturedOutput log) throws Exception {
        try (DumbPeer dumb = new DumbPeer(
                "HTTP/1.1 500 first\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 502 second\r\nContent-Length: 0\r\n\r\n")) {
            one.start(List.of(one.peer(), new Peer(2, "127.0.0.1", dumb.port())));
            await().until(() -> dumb.sockets.size() > 60);
        }
        assertThat(log.getOut().lines().filter(line -> line.contains("can't be opened yet: 50")))
                .hasSize(2)
                .anyMatch(line -> line.contains(": 500"))
                .anyMatch(line -> line.contains(": 502"));
    }

    @Test
    void aRefusalThatComesAfterTheTimeoutLeavesNoConnectionOpen() throws Exception {
        int timeoutMillis = 50;
        int connections = 60;
        TransportConfig config = TransportConfig.of(TestNode.CLUSTER, 3, "1.0", UUID.randomUUID(), timeoutMillis);
        AtomicInteger closed = new AtomicInteger();
        AtomicInteger leftOpen = new AtomicInteger();
        try (ServerSocket slow = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                TestNode three = TestNode.create(config, 0, directory)) {
            DumbPeer.inThread(() -> {
                for (int i = 0; i < connections; i++) {
                    Socket socket = slow.accept();
                    DumbPeer.inThread(() -> {
                        try (socket) {
                            boolean isClosed = closesWithin(socket, timeoutMillis * 3 / 2) || refuse(socket);
                            (isClosed ? closed : leftOpen).incrementAndGet();
                        }
                    });
                }
            });
            three.start(List.of(three.peer(), new Peer(2, "127.0.0.1", slow.getLocalPort())));

            await().atMost(Duration.ofSeconds(60)).until(() -> closed.get() + leftOpen.get() == connections);
        }
        assertThat(leftOpen).hasValue(0);
    }

    /** Answers as a node that is starting, and returns whether the other end then closes the connection. */
    private static boolean refuse(Socket socket) throws IOException {
        String refusal = "HTTP/1.1 503 \r\nContent-Length: 8\r\n\r\nstarting";
        try {
            socket.getOutputStream().write(refusal.getBytes(StandardCharsets.US_ASCII));
        } catch (SocketException reset) {
            return true;
        }
        return closesWithin(socket, 15_000);
    }

    private static boolean closesWithin(Socket socket, int millis) throws IOException {
        socket.setSoTimeout(millis);
        try {
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
            return true;
        } catch (SocketTimeoutException open) {
            return false;
        } catch (SocketException reset) {
            return true;
        }
    }

    /** Accepts every connection, sends a fixed response (or several in turn), and then reads for ever. */
    private static final class DumbPeer implements AutoCloseable {

        private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        private final List<Socket> sockets = new CopyOnWriteArrayList<>();

        DumbPeer(String... greetings) throws IOException {
            inThread(() -> {
                while (true) {
                    Socket socket = server.accept();
                    String greeting = greetings[sockets.size() % greetings.length];
                    sockets.add(socket);
                    socket.getOutputStream().write(greeting.getBytes(StandardCharsets.US_ASCII));
                    inThread(() -> socket.getInputStream().transferTo(OutputStream.nullOutputStream()));
                }
            });
        }

        int port() {
            return server.getLocalPort();
        }

        @Override
        public void close() throws IOException {
            server.close();
            for (Socket socket : sockets) {
                socket.close();
            }
        }

        private interface Action {
            void run() throws IOException;
        }

        private static void inThread(Action action) {
            Thread thread = new Thread(() -> {
                try {
                    action.run();
                } catch (IOException closed) {
                    // The test is over, or the transport has ended the stream.
                }
            });
            thread.setDaemon(true);
            thread.start();
        }
    }

    private void connectBoth() {
        TestNode.connect(one, two);
        await().until(() -> one.count("connected 2") == 2 && two.count("connected 1") == 2);
        one.events.clear();
        two.events.clear();
    }
}
