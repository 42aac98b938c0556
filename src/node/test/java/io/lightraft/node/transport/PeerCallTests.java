package io.lightraft.node.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.lightraft.common.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PeerCallTests {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final ExecutorService callers = Executors.newCachedThreadPool();
    private TestNode caller;
    private TestNode asked;

    @BeforeEach
    void connect(@TempDir Path directory) throws Exception {
        caller = TestNode.create(1, directory);
        asked = TestNode.create(2, directory);
        TestNode.connect(caller, asked);
    }

    @AfterEach
    void stop() {
        released.complete(true);
        callers.shutdown();
        caller.close();
        asked.close();
    }

    @Test
    void eachCallGetsItsAnswerThoughMoreWaitThanThePortHasThreadsFor() throws Exception {
        int calls = RpcListener.QUESTION_THREADS + 4;
        CountDownLatch arrived = new CountDownLatch(calls);
        asked.answers = (from, json) -> {
            arrived.countDown();
            return released.thenApply(done -> json).join();
        };

        List<Future<String>> answers = IntStream.range(0, calls)
                .mapToObj(i -> callers.submit(() -> call("[" + i + "]", TIMEOUT)))
                .toList();
        assertThat(arrived.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        released.complete(true);

        for (int i = 0; i < calls; i++) {
            assertThat(answers.get(i).get()).isEqualTo("[" + i + "]");
        }
    }

    @Test
    void aCallEndsAtItsTimeout() {
        asked.answers = (from, json) -> released.thenApply(done -> json).join();

        assertThatIOException().isThrownBy(() -> call("[]", Duration.ofMillis(50)));
    }

    @Test
    void aCallThatItsHandlerCannotReadIsRefused() {
        asked.answers = (from, json) -> {
            throw new IOException("malformed");
        };

        assertThatIOException().isThrownBy(() -> call("[", TIMEOUT)).withMessageContaining("answered 400");
    }

    private String call(String json, Duration timeout) throws IOException {
        byte[] answer = caller.transport.call(
                NodeId.ofRaftId(2), TestNode.QUESTIONS, json.getBytes(StandardCharsets.UTF_8), timeout);
        return new String(answer, StandardCharsets.UTF_8);
    }
}
