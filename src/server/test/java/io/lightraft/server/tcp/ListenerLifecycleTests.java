package io.lightraft.server.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

class ListenerLifecycleTests extends ListenerTestSupport {

    private static final Duration SHORT_GRACE = Duration.ofMillis(100);

    private final CountDownLatch started = new CountDownLatch(1);
    private final CompletableFuture<Void> finish = new CompletableFuture<>();

    /** Makes writes wait for {@link #finish} on their way to the log, where nothing cancels them. */
    private void holdWrites() {
        node.onProposal = () -> {
            started.countDown();
            finish.join();
        };
    }

    @Test
    void stoppingEndsIdleSessionsAtOnceAndTellsThem() throws IOException {
        QueryListener listener = listen();
        try (NcClient client = NcClient.connect(listener.port())) {
            client.send("INSERT INTO half");
            listener.stop(GRACE);
            assertThat(client.readToEnd())
                    .isEqualTo("\n" + error("this node is shutting down. Connect to another one."));
        }
        assertThatThrownBy(() -> NcClient.dial(listener.port())).isInstanceOf(IOException.class);
    }

    /** The test repeats, because the kernel keeps a port open as long as a thread is blocked in accept. */
    @RepeatedTest(25)
    void onceStoppedNobodyCanConnect() throws IOException {
        QueryListener listener = listen();
        NcClient.connect(listener.port()).close();
        listener.stop(GRACE);
        assertThatThrownBy(() -> NcClient.dial(listener.port())).isInstanceOf(ConnectException.class);
    }

    @Test
    void stoppingLetsARunningStatementFinishAndStartsNoOther() throws IOException {
        holdWrites();
        QueryListener listener = listen();
        try (NcClient client = NcClient.connect(listener.port())) {
            client.send("CREATE TABLE t (a); SELECT 2 AS a;\nSELECT 3 AS a;\n");
            await().until(() -> started.getCount() == 0);
            CompletableFuture<Void> stopped = CompletableFuture.runAsync(() -> stop(listener, GRACE));
            int port = listener.port();
            await().untilAsserted(
                            () -> assertThatThrownBy(() -> NcClient.dial(port)).isInstanceOf(ConnectException.class));
            assertThat(stopped).isNotDone();
            finish.complete(null);
            assertThat(client.readToEnd())
                    .isEqualTo("0 rows affected\n\n" + error("this node is shutting down. Connect to another one."));
            await().until(stopped::isDone);
        }
    }

    @Test
    void stoppingClosesTheConnectionOfAStatementThatTakesLongerThanTheGrace() throws IOException {
        holdWrites();
        QueryListener listener = listen();
        try (NcClient client = NcClient.connect(listener.port())) {
            client.send("CREATE TABLE t (a);\n");
            await().until(() -> started.getCount() == 0);
            CompletableFuture<Void> stopped = CompletableFuture.runAsync(() -> stop(listener, SHORT_GRACE));
            await().atMost(Duration.ofSeconds(5)).until(stopped::isDone);
            assertThat(client.readToEnd()).isEmpty();
        } finally {
            finish.complete(null);
            // The statement must end before its node is closed.
            await().until(() -> listener.sessions() == 0);
        }
    }

    @Test
    void stoppingCancelsAStatementThatTakesLongerThanTheGraceAndTellsItsClient() throws IOException {
        engine.hook(call -> call.run(row -> started.countDown()));
        QueryListener listener = listen();
        try (NcClient client = NcClient.connect(listener.port())) {
            client.send(WITH_ENDLESS_N + "SELECT i FROM n WHERE i = 1;\n");
            await().until(() -> started.getCount() == 0);
            CompletableFuture<Void> stopped = CompletableFuture.runAsync(() -> stop(listener, SHORT_GRACE));
            assertThat(client.readToEnd())
                    .endsWith(error("query timeout", 1) + NcClient.PROMPT + "\n"
                            + error("this node is shutting down. Connect to another one."));
            await().until(stopped::isDone);
        }
    }

    @Test
    void statementsRunUnderTheNodesIndexInTheLog() throws IOException {
        AtomicReference<String> index = new AtomicReference<>();
        node.onProposal = () -> index.set(MDC.get("node"));
        try (NcClient client = connect()) {
            client.ask("CREATE TABLE t (a)");
            assertThat(index).hasValue("1");
        }
    }

    private static void stop(QueryListener listener, Duration grace) {
        try {
            listener.stop(grace);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
