package io.lightraft.node.transport;

import static io.lightraft.node.transport.TestNode.append;
import static io.lightraft.node.transport.TestNode.heartbeat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.LongRunning;
import io.lightraft.common.HowTo;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.peer.Lineage;
import io.lightraft.node.transport.peer.Peer;
import io.lightraft.node.transport.peer.PeerRefusedException;
import io.lightraft.node.transport.peer.TransportConfig;
import io.lightraft.node.transport.stream.Lane;
import io.lightraft.node.transport.stream.StreamHead;
import io.lightraft.raft.api.Message;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("thorough")
@LongRunning
class HttpTransportTests {

    @TempDir
    Path directory;

    private TestNode one;
    private TestNode two;

    @BeforeEach
    void create() throws Exception {
        // New threads inherit this loader, which tells them from those of other tests.
        Thread.currentThread().setContextClassLoader(new ClassLoader(getClass().getClassLoader()) {});
        one = TestNode.create(1, directory);
        two = TestNode.create(2, directory);
    }

    @AfterEach
    void close() throws Exception {
        one.close();
        two.close();
        Thread.currentThread().setContextClassLoader(getClass().getClassLoader());
    }

    /** Refusing a peer as unknown is logged as a configuration mistake, and costs a pause of a second. */
    @Test
    void aPeerThatComesWhileTheTransportStartsIsPutOffAndNotCalledUnknown() throws Exception {
        TransportConfig config = TransportConfig.of("test", 1, "test", UUID.randomUUID(), 1000);
        for (int i = 0; i < 200; i++) {
            HttpTransport transport = new HttpTransport(config, null, HowTo.SERVER);
            transport.setPeers(List.of(new Peer(2, "127.0.0.1", 1)));
            StreamHead head = new StreamHead("test", 2, 1, Lane.CONTROL, i, UUID.randomUUID(), "test", 1, "");
            CountDownLatch ready = new CountDownLatch(1);
            Thread starter = new Thread(() -> {
                ready.countDown();
                transport.start(one);
            });
            starter.start();
            ready.await();
            boolean taken = false;
            while (!taken) {
                try {
                    transport.open(head, Lineage.ORIGINAL);
                    taken = true;
                } catch (PeerRefusedException e) {
                    assertThat(e.status()).as(e.reason()).isEqualTo(503);
                }
            }
            starter.join();
            transport.close();
        }
    }

    @Test
    void framesOfALaneArriveInOrder() {
        connectBoth();
        for (long i = 1; i <= 3000; i++) {
            one.transport.send(2, append(1, 2, i, 300));
        }
        await().until(() -> two.received.size() == 3000);
        assertThat(two.received.stream().mapToLong(TestNode::numberOf).toArray())
                .isEqualTo(LongStream.rangeClosed(1, 3000).toArray());
    }

    /** An answer is written by the thread that received the question, the other frames by the sender. */
    @Test
    void answersKeepTheirPlaceAmongTheOtherFrames() {
        connectBoth();
        AtomicLong numbers = new AtomicLong();
        Runnable sendNext = () -> {
            synchronized (numbers) {
                two.transport.send(1, heartbeat(2, 1, numbers.incrementAndGet()));
            }
        };
        two.onFrame(question -> sendNext.run());

        for (long i = 1; i <= 500; i++) {
            one.transport.send(2, heartbeat(1, 2, i));
            sendNext.run();
        }

        await().until(() -> one.received.size() == 1000);
        assertThat(one.received.stream().mapToLong(TestNode::numberOf).toArray())
                .isEqualTo(LongStream.rangeClosed(1, 1000).toArray());
    }

    /** Every other node keeps two streams to the hub open permanently. */
    @Test
    void aNodeOfALargeClusterHearsAllOthers() throws Exception {
        List<TestNode> others = new ArrayList<>();
        try (TestNode hub = TestNode.create(3, directory)) {
            for (long id = 4; id < 28; id++) {
                others.add(TestNode.create(id, directory));
            }
            hub.start(Stream.concat(others.stream(), Stream.of(hub))
                    .map(TestNode::peer)
                    .toList());
            others.forEach(other -> other.start(List.of(hub.peer(), other.peer())));
            await().atMost(Duration.ofSeconds(60))
                    .untilAsserted(() -> assertThat(others.stream().map(other -> other.count("connected 3")))
                            .allMatch(streams -> streams >= 2));
        } finally {
            others.forEach(TestNode::close);
        }
    }

    /** The sender threads must survive running out of memory, because nothing restarts them. */
    @Test
    void aStreamComesBackThoughMemoryWasShortWhenItBroke() throws Exception {
        connectBoth();
        one.shortOfMemory = 2; // both lanes
        int port = two.port();
        two.die();
        await().until(() -> one.shortOfMemory == 0);
        two = TestNode.create(TestNode.config(2), port, directory);
        two.start(List.of(one.peer(), two.peer()));

        await().atMost(Duration.ofSeconds(30)).until(() -> one.count("connected 2") >= 4);
    }

    @Test
    void framesSentWhileTheFirstStreamIsBeingOpenedArrive() {
        TestNode.connect(two, one);
        one.transport.send(2, heartbeat(1, 2, 1));
        await().until(() -> two.received.size() == 1);
        assertThat(one.events).doesNotContain("unreachable 2");
    }

    @Test
    void proposalsVerdictsAndMessagesArriveAsTheyWereSent() {
        connectBoth();
        RandomFrames random = new RandomFrames(42);
        List<Frame> sent = new ArrayList<>();
        for (int kind = 0; kind < random.kinds(); kind++) {
            Frame frame = random.next(kind);
            if (!(frame instanceof Frame.Raft)) {
                sent.add(frame);
                one.transport.send(2, frame);
            }
        }
        sent.add(new Frame.Raft(new Message.TimeoutNow(1, 2, 5)));
        one.transport.send(2, sent.get(sent.size() - 1));
        await().until(() -> two.received.size() == sent.size());
        assertThat(two.received)
                .usingRecursiveFieldByFieldElementComparator()
                .containsExactlyInAnyOrderElementsOf(sent);
    }

    @Test
    void anEntryOfSeveralMegabytesArrives() {
        connectBoth();
        Frame large = append(1, 2, 1, 8 << 20);
        one.transport.send(2, large);
        await().until(() -> two.received.equals(List.of(large)));
    }

    @Test
    void aBlockedBulkLaneDoesNotDelayControl() throws Exception {
        CountDownLatch release = new CountDownLatch(1);
        two.onFrame(frame -> {
            if (Lane.of(frame) == Lane.BULK) {
                awaitQuietly(release);
            }
        });
        connectBoth();
        try {
            for (long i = 1; i <= 20; i++) {
                one.transport.send(2, append(1, 2, i, 1 << 20));
            }
            long[] micros = new long[200];
            for (int i = 0; i < micros.length; i++) {
                int expected = i + 1;
                long start = System.nanoTime();
                one.transport.send(2, heartbeat(1, 2, expected));
                await().pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofMillis(1))
                        .until(() -> two.received.size() == expected);
                micros[i] = (System.nanoTime() - start) / 1000;
            }
            Arrays.sort(micros);
            assertThat(micros[micros.length / 10])
                    .as("the fastest tenth, as a busy machine makes the others slow")
                    .isLessThan(50_000);
        } finally {
            release.countDown();
        }
    }

    // Without TCP_NODELAY each line of this size waits 44 ms for a delayed acknowledgement.
    @Test
    void linesOf22KilobytesAreNotStalled() throws Exception {
        LinkedBlockingQueue<Frame> arrived = new LinkedBlockingQueue<>();
        two.onFrame(arrived::offer);
        connectBoth();
        int rounds = 100;
        long[] micros = new long[rounds];
        for (int i = 0; i < rounds; i++) {
            long start = System.nanoTime();
            one.transport.send(2, append(1, 2, i + 1, 16_000));
            assertThat(arrived.poll(5, TimeUnit.SECONDS)).isNotNull();
            micros[i] = (System.nanoTime() - start) / 1000;
        }
        Arrays.sort(micros);
        assertThat(micros[rounds / 10])
                .as("the fastest tenth of %s, as a busy machine makes the others slow", Arrays.toString(micros))
                .isLessThan(20_000);
    }

    @Test
    void anIdleStreamStandsForLongerThanEveryTimeout() {
        connectBoth();
        int timeout = 4 * TestNode.ELECTION_TIMEOUT_MILLIS;
        await().during(Duration.ofMillis(timeout))
                .atMost(Duration.ofMillis(2L * timeout))
                .until(() -> !one.events.contains("unreachable 2") && !two.events.contains("unreachable 1"));
        assertThat(one.count("connected 2")).isEqualTo(2);
    }

    @Test
    void aSlowReceiverIsToldOfOnceAndTheQueueStaysBounded() throws Exception {
        one.close();
        // The timeout is long enough that the sender doesn't give up the stream meanwhile.
        TransportConfig patient = TransportConfig.of(TestNode.CLUSTER, 1, "1.0", UUID.randomUUID(), 60_000);
        one = TestNode.create(TestNode.withLimits(patient, 50, 4 << 20, 64 << 20), 0, directory);
        CountDownLatch release = new CountDownLatch(1);
        two.onFrame(frame -> awaitQuietly(release));
        connectBoth();
        try {
            // Some frames end up in the sockets, at most 50 in the queue, and the rest are dropped.
            for (long i = 1; i <= 3000; i++) {
                one.transport.send(2, append(1, 2, i, 64 << 10));
            }
            assertThat(one.count("unreachable 2")).isEqualTo(1);
        } finally {
            release.countDown();
        }
        await().until(() -> !two.received.isEmpty());
        one.transport.send(2, heartbeat(1, 2, 1));
        await().until(() -> two.received.contains(heartbeat(1, 2, 1)));
        assertThat(two.received.size()).isLessThan(2000);
    }

    @Test
    void aWriterBlockedForAnElectionTimeoutGivesUpAndConnectsAgain() {
        CountDownLatch release = new CountDownLatch(1);
        two.onFrame(frame -> awaitQuietly(release));
        connectBoth();
        try {
            for (long i = 1; i <= 20; i++) {
                one.transport.send(2, append(1, 2, i, 1 << 20));
            }
            await().atMost(Duration.ofSeconds(4)).until(() -> one.events.contains("unreachable 2"));
        } finally {
            release.countDown();
        }
        await().until(() -> one.count("connected 2") >= 3);
        assertThat(one.events.subList(one.events.lastIndexOf("connected 2") - 1, one.events.size()))
                .containsExactly("unreachable 2", "connected 2");
    }

    @Test
    void aFrameLargerThanALineMayBeIsDroppedAndTheStreamGoesOn() throws Exception {
        one.close();
        one = TestNode.create(TestNode.withLimits(TestNode.config(1), 100, 64 << 20, 100_000), 0, directory);
        connectBoth();
        one.transport.send(2, append(1, 2, 1, 100_000));
        one.transport.send(2, append(1, 2, 2, 50_000));
        await().until(() -> two.received.size() == 1);
        assertThat(TestNode.numberOf(two.received.get(0))).isEqualTo(2);
        assertThat(one.events).contains("unreachable 2").hasSize(3);
    }

    @Test
    void aSenderThatRanOutOfMemoryGoesOn() {
        connectBoth();
        Thread here = Thread.currentThread();
        List<byte[]> commands = new AbstractList<>() {
            @Override
            public byte[] get(int index) {
                if (Thread.currentThread() != here) {
                    throw new OutOfMemoryError("as for a few huge commands at once");
                }
                return new byte[1];
            }

            @Override
            public int size() {
                return 1;
            }
        };
        one.transport.send(2, new Frame.Proposals(UUID.randomUUID(), 1, 1, 0, List.of(0L), commands));
        await().until(() -> one.events.contains("unreachable 2"));
        await().until(() -> {
            one.transport.send(2, append(1, 2, 1, 1));
            return !two.received.isEmpty();
        });
    }

    @Test
    void anUnknownAddresseeAndOneThatWasRemovedAreDroppedSilently() {
        connectBoth();
        assertThat(senderThreads(0)).isNotEmpty();
        one.transport.send(9, heartbeat(1, 9, 1));
        one.transport.setPeers(List.of(one.peer()));
        one.transport.send(2, heartbeat(1, 2, 1));
        await().until(() -> senderThreads(0).isEmpty());
        assertThat(two.received).isEmpty();
    }

    @Test
    void whoIsNotKnownIsToldHowFarTheOtherHasCome() {
        two.appliedIndex = 42;
        two.start(List.of(two.peer()));
        one.start(List.of(one.peer(), two.peer()));
        await().until(() -> one.count("not a member as of 42") > 0);
        assertThat(one.count("connected 2")).isZero();
    }

    @Test
    void peersMayBeAddedLater() throws Exception {
        connectBoth();
        try (TestNode three = TestNode.create(3, directory)) {
            List<Peer> all = List.of(one.peer(), two.peer(), three.peer());
            three.start(all);
            one.transport.setPeers(all);
            await().until(() -> one.count("connected 3") == 2);
            await().until(() -> three.count("connected 1") == 2);
            three.transport.send(1, heartbeat(3, 1, 7));
            await().until(() -> one.received.contains(heartbeat(3, 1, 7)));
            assertThat(one.count("connected 2")).isEqualTo(2);
            assertThat(three.count("connected 2")).isZero();
        }
    }

    @Tag("timing")
    @Test
    void closeEndsWithinASecondAndLeavesNoThread() {
        CountDownLatch release = new CountDownLatch(1);
        two.onFrame(frame -> awaitQuietly(release));
        connectBoth();
        try {
            IntStream.range(0, 20).forEach(i -> one.transport.send(2, append(1, 2, i + 1, 1 << 20)));
            long start = System.nanoTime();
            one.transport.close();
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(1));
            assertThat(senderThreads(0)).isEmpty();
            one.transport.close();
            one.transport.send(2, heartbeat(1, 2, 1));
        } finally {
            release.countDown();
        }
    }

    @Test
    void afterCloseThePeersStreamsEndSoThatTheWebServerNeedNotWait() {
        connectBoth();
        one.transport.close();
        // The servlet ends at the next keep-alive, which the peer sees as a lost stream.
        await().atMost(Duration.ofSeconds(2)).until(() -> two.events.contains("unreachable 1"));
        await().atMost(Duration.ofSeconds(2))
                .until(() -> streamThreads(one.port()).isEmpty());
    }

    private void connectBoth() {
        TestNode.connect(one, two);
        await().until(() -> one.count("connected 2") == 2 && two.count("connected 1") == 2);
        one.events.removeIf(event -> event.startsWith("unreachable"));
        two.events.removeIf(event -> event.startsWith("unreachable"));
    }

    private static List<String> senderThreads(int index) {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread ->
                        thread.getContextClassLoader() == Thread.currentThread().getContextClassLoader())
                .map(Thread::getName)
                .filter(name -> name.startsWith("n" + index + "-"))
                .toList();
    }

    /** Returns the threads of a port that are reading a stream right now. */
    private static List<String> streamThreads(int port) {
        return Thread.getAllStackTraces().entrySet().stream()
                .filter(thread -> thread.getKey().getName().contains("-" + port + "-exec-"))
                .filter(thread -> Arrays.stream(thread.getValue())
                        .anyMatch(frame -> frame.getClassName().equals(RaftStreamServlet.class.getName())))
                .map(thread -> thread.getKey().getName())
                .toList();
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await(20, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void aThreadThatWritesToAFrozenPeerItselfIsFreedAgain(@TempDir Path own) throws Exception {
        try (ServerSocket frozen = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                TestNode node = TestNode.create(1, own)) {
            node.start(List.of(new Peer(2, "127.0.0.1", frozen.getLocalPort())));
            Queue<Socket> streams = new ConcurrentLinkedQueue<>();
            new Thread(() -> acceptAndNeverRead(frozen, streams)).start();
            try {
                await().until(() -> node.events.contains("connected 2"));
                Frame large = new Frame.Raft(new Message.Heartbeat(1, 2, 1, 0, "x".repeat(100_000)));

                CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                    for (int i = 0; i < 200; i++) {
                        node.transport.sendNow(2, List.of(large));
                    }
                });

                await().atMost(Duration.ofSeconds(30)).until(() -> {
                    node.transport.send(2, TestNode.heartbeat(1, 2, 0));
                    return writer.isDone();
                });
                assertThat(writer).isCompleted();
            } finally {
                for (Socket stream : streams) {
                    stream.close();
                }
            }
        }
    }

    /** Accepts streams until the port is closed. A sender that was kept waiting for a second connects again. */
    private static void acceptAndNeverRead(ServerSocket port, Queue<Socket> streams) {
        while (!port.isClosed()) {
            try {
                Socket stream = port.accept();
                streams.add(stream);
                stream.getOutputStream().write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            } catch (IOException e) {
                // The sender has given this stream up, or the test is over.
            }
        }
    }
}
