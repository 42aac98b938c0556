package io.lightraft.node.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.lightraft.common.HowTo;
import io.lightraft.common.NodeId;
import io.lightraft.common.PendingAnswer;
import io.lightraft.common.tls.Tls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** A call goes as a POST, or on an upgraded connection. */
@ParameterizedClass
@ValueSource(booleans = {false, true})
class PeerCallTests {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final ExecutorService callers = Executors.newCachedThreadPool();
    private TestNode caller;
    private TestNode asked;

    @Parameter
    boolean isEncrypted;

    @BeforeEach
    void connect(@TempDir Path directory) throws Exception {
        Tls tls = isEncrypted ? Tls.of("0123456789abcdef0123456789abcdef", HowTo.SERVER) : null;
        caller = TestNode.create(1, directory, tls);
        asked = TestNode.create(2, directory, tls);
        TestNode.connect(caller, asked);
        // A new stream closes the connections for calls.
        await().until(() -> caller.count("connected 2") >= 2 && asked.count("connected 1") >= 2);
    }

    @AfterEach
    void stop() {
        released.complete(true);
        callers.shutdown();
        caller.close();
        asked.close();
    }

    @Tag("thorough")
    @Test
    void eachCallGetsItsAnswerThoughMoreWaitThanThePortHasThreadsFor() throws Exception {
        CountDownLatch arrived = new CountDownLatch(RpcListener.CALL_SESSIONS + 1);
        asked.answers = (from, json) -> {
            arrived.countDown();
            return released.thenApply(done -> json).join();
        };
        List<PendingAnswer<byte[]>> direct = IntStream.range(0, RpcListener.CALL_SESSIONS)
                .mapToObj(i -> send("[" + i + "]"))
                .toList();
        Future<String> posted = callers.submit(() -> call("[]", TIMEOUT));

        assertThat(arrived.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        released.complete(true);

        assertThat(posted.get()).isEqualTo("[]");
        for (int i = 0; i < direct.size(); i++) {
            assertThat(answerOf(direct.get(i))).isEqualTo("[" + i + "]");
        }
    }

    @Tag("thorough")
    @Test
    void bothWaysGiveTheSameAnswerWhateverItsSize() throws Exception {
        asked.answers = (from, json) -> bytes("x".repeat(Integer.parseInt(text(json))));

        for (int size : List.of(0, 1, 8_191, 8_192, 70_000, 3_000_000, 2)) {
            assertThat(answerOf(send("" + size))).hasSize(size).isEqualTo(call("" + size, TIMEOUT));
        }
    }

    @Test
    void aCallerMayWaitForItsAnswerSeveralTimes() throws Exception {
        asked.answers = (from, json) -> released.thenApply(done -> json).join();
        PendingAnswer<byte[]> answer = send("[1]");

        assertThat(answer.await(Duration.ofMillis(10))).isEmpty();
        released.complete(true);

        assertThat(answerOf(answer)).isEqualTo("[1]");
    }

    @Test
    void nobodyGetsTheAnswerOfACallerThatHasGivenUp() throws Exception {
        asked.answers = (from, json) -> released.thenApply(done -> json).join();
        send("[1]").close();
        released.complete(true);

        assertThat(answerOf(send("[2]"))).isEqualTo("[2]");
    }

    @Test
    void aRequestThatCouldBlockItsSenderIsLeftToAPost() throws Exception {
        answerOf(send("[]"));

        assertThat(trySend("0".repeat(CallConnection.MAX_REQUEST_BYTES + 1))).isEmpty();
        assertThat(answerOf(send("0".repeat(CallConnection.MAX_REQUEST_BYTES))))
                .hasSize(CallConnection.MAX_REQUEST_BYTES);
    }

    @Test
    void anOpenConnectionEndsWhenItsSenderIsNoLongerAPeer() throws Exception {
        answerOf(send("[]"));

        asked.transport.setPeers(List.of(asked.peer()));

        assertThatIOException().isThrownBy(() -> answerOf(send("[]")));
    }

    @Test
    void anInterruptEndsTheWait() {
        asked.answers = (from, json) -> released.thenApply(done -> json).join();
        PendingAnswer<byte[]> answer = send("[]");

        Thread.currentThread().interrupt();

        assertThatExceptionOfType(InterruptedException.class).isThrownBy(() -> answerOf(answer));
    }

    @Test
    void aCallEndsAtItsTimeout() {
        asked.answers = (from, json) -> released.thenApply(done -> json).join();

        assertThatIOException().isThrownBy(() -> call("[]", Duration.ofMillis(50)));
    }

    @Tag("thorough")
    @Test
    void aCallThatItsHandlerCannotReadIsRefused() {
        asked.answers = (from, json) -> {
            throw new IOException("malformed");
        };

        assertThatIOException().isThrownBy(() -> call("[", TIMEOUT)).withMessageContaining("answered 400");
        assertThatIOException().isThrownBy(() -> answerOf(send("[")));
    }

    private String call(String json, Duration timeout) throws IOException {
        return text(caller.transport.call(NodeId.ofRaftId(2), TestNode.QUESTIONS, bytes(json), timeout));
    }

    private Optional<PendingAnswer<byte[]>> trySend(String json) {
        return caller.transport.trySend(NodeId.ofRaftId(2), TestNode.QUESTIONS, bytes(json));
    }

    /** Sends a request on an upgraded connection, once there is one. */
    private PendingAnswer<byte[]> send(String json) {
        return await().pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .atMost(TIMEOUT)
                .until(() -> trySend(json), Optional::isPresent)
                .orElseThrow();
    }

    private static String answerOf(PendingAnswer<byte[]> answer) throws IOException, InterruptedException {
        try (answer) {
            return text(answer.await(TIMEOUT).orElseThrow());
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
