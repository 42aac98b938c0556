package io.lightraft.server.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.common.tls.Authority;
import io.lightraft.common.tls.Tls;
import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever one client sends or fails to read, the other clients notice nothing. */
@Tag("thorough")
class HostileClientsTests extends ListenerTestSupport {

    private static final String ENDLESS_ROWS = WITH_ENDLESS_N + "SELECT i FROM n;\n";

    /** Returns no rows, and runs until it is cancelled or its time is up. */
    private static final String SILENT = WITH_ENDLESS_N + "SELECT count(*) FROM n;\n";

    /** Long enough for the listener to check whether the client of a silent statement is still there. */
    private static final Duration LONG_SILENCE = Duration.ofSeconds(3);

    private final AtomicLong rowsSent = new AtomicLong();
    private final AtomicReference<IOException> sendFailure = new AtomicReference<>();

    private void watchRows() {
        engine.hook(call -> {
            try {
                call.run(row -> rowsSent.incrementAndGet());
            } catch (IOException e) {
                sendFailure.set(e);
                throw e;
            }
        });
    }

    @Test
    void anEndlessStatementIsCutOffWithAMessage() throws IOException {
        QueryListener listener = listen();
        try (NcClient client = NcClient.connect(listener.port())) {
            client.send("x".repeat(10_001));
            assertThat(client.readToEnd())
                    .contains("line 1 is longer than 10000 bytes", "lineBytes", "The session ends");
        }
        try (NcClient other = NcClient.connect(listener.port())) {
            assertThat(other.ask("SELECT 1 AS a")).contains("| 1 |");
        }
    }

    @Test
    void aClientThatGoesOnSendingAfterTheCutStillReadsTheMessageAndIsLetGo() throws IOException {
        try (NcClient client = connect()) {
            client.send("x".repeat(1_000_000));
            assertThat(client.readToEnd()).contains("is longer than 10000 bytes.");
        }
    }

    @Test
    void aClientThatNeverReadsLosesItsSessionAndNobodyElseNotices() throws IOException {
        watchRows();
        QueryListener listener = listen();
        try (NcClient deaf = NcClient.dial(listener.port());
                NcClient other = NcClient.connect(listener.port())) {
            deaf.send(ENDLESS_ROWS);
            await().until(() -> rowsSent.get() > 1000);
            while (sendFailure.get() == null) {
                assertThat(other.ask("SELECT 2 AS a")).contains("| 2 |");
            }
            assertThat(sendFailure.get()).isInstanceOf(SocketException.class);
        }
    }

    @Test
    void aClientThatReadsSlowlyKeepsItsSession() throws IOException {
        QueryListener listener = listen();
        try (NcClient client = NcClient.connect(listener.port())) {
            // More than the sockets' buffers hold, so that the server has to wait for this client.
            client.send("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 60)"
                    + " SELECT hex(zeroblob(100000)) FROM n;\n.quit\n");
            byte[] sip = new byte[1 << 20];
            AtomicLong read = new AtomicLong();
            long begun = System.nanoTime();
            await().pollInterval(Duration.ofMillis(50))
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> {
                        int length = client.socket.getInputStream().read(sip);
                        read.addAndGet(Math.max(0, length));
                        return length < 0;
                    });
            assertThat(read.get()).isGreaterThan(12_000_000);
            assertThat(System.nanoTime() - begun)
                    .isGreaterThan(Duration.ofMillis(500).toNanos());
        }
    }

    @Test
    void aClientThatLeavesInMidQueryEndsTheQuery() throws IOException {
        watchRows();
        try (NcClient client = connect()) {
            client.send(ENDLESS_ROWS);
            client.readUntil("| 500 |\n");
        }
        await().until(() -> sendFailure.get() != null);
    }

    @Test
    @EnabledOnOs(OS.LINUX) // the node finds closed connections in /proc
    void aStatementEndsWhenItsClientHasGoneThoughItHasNothingToTell() throws IOException {
        CountDownLatch ended = engine.endOfCall();
        NcClient client = connect();
        client.send(SILENT);
        client.close();
        await().atMost(Duration.ofSeconds(8)).until(() -> ended.getCount() == 0);
    }

    @Test
    void aClientThatHasOnlyEndedItsInputIsWaitedForAndSeesNothingOfIt() throws IOException {
        limitWork(LONG_SILENCE);
        try (NcClient client = connect()) {
            long begun = System.nanoTime();
            client.send(SILENT);
            client.endInput();
            assertThat(client.readToEnd()).isEqualTo(error("query timeout", 1) + "lightraft=# \n");
            assertThat(Duration.ofNanos(System.nanoTime() - begun))
                    .as("it was not cancelled")
                    .isGreaterThanOrEqualTo(LONG_SILENCE);
        }
    }

    /** The pager less reads late, and so does a program that is busy with something else. */
    @ParameterizedTest
    @CsvSource({"false, true", "true, false"})
    void aClientThatReadsItsAnswersLaterSeesNothingOfIt(boolean encrypted, boolean endsInput) throws Exception {
        Tls tls = Tls.of(new Authority().issue(directory.resolve("tls"), UnaryOperator.identity()));
        SSLSocketFactory sockets = encrypted ? tls.context().getSocketFactory() : null;
        limitWork(LONG_SILENCE);
        CountDownLatch ended = engine.endOfCall();
        QueryListener listener = listen(OPTIONS, NOBODY, sockets);
        try (NcClient client =
                encrypted ? NcClient.connect(listener.port(), sockets) : NcClient.dial(listener.port())) {
            long begun = System.nanoTime();
            client.send(SILENT + SILENT + (endsInput ? "" : ".quit\n")); // they arrive together, and are one call
            if (endsInput) {
                client.endInput();
            }
            await().atMost(Duration.ofSeconds(20)).until(() -> ended.getCount() == 0);
            assertThat(client.readToEnd())
                    .contains(error("query timeout", 1), error("query timeout", 2))
                    .doesNotContain("\0");
            assertThat(Duration.ofNanos(System.nanoTime() - begun))
                    .as("neither was cancelled")
                    .isGreaterThanOrEqualTo(LONG_SILENCE.multipliedBy(2));
        }
    }

    @Test
    void badBytesSpoilTheirStatementOnly() throws IOException {
        try (NcClient client = connect()) {
            client.ask("CREATE TABLE t (a)");
            assertThat(client.ask("SELECT 1\0; SELECT 2 AS a"))
                    .contains("a NUL character", "was not run")
                    .contains("| 2 |");
            // What telnet sends for an interrupt: IAC IP IAC DO TIMING-MARK.
            client.send(new byte[] {(byte) 0xFF, (byte) 0xF4, (byte) 0xFF, (byte) 0xFD, 6, '\r', '\n'});
            assertThat(client.ask("DROP TABLE t")).contains("not UTF-8: invalid byte 0xFF");
            assertThat(client.ask("SELECT count(*) AS n FROM t")).contains("| 0 |");
        }
    }

    @Test
    void anotherProtocolGetsAnErrorAndNoHarm() throws IOException {
        try (NcClient client = connect()) {
            client.send("GET / HTTP/1.1\r\nHost: x\r\n\r\n");
            client.endInput();
            assertThat(client.readToEnd()).contains("the input ended before its semicolon: GET / HTTP/1.1 Host: x");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "POST / HTTP/1.1\r\nHost: localhost:6453\r\nContent-Length: 16\r\n\r\n;\nDROP TABLE t;\n",
                "GET /;DROP/**/TABLE/**/t; HTTP/1.1\r\nHost: localhost:6453\r\n\r\n",
                "OPTIONS /';DROP/**/TABLE/**/t;' HTTP/1.1\r\nHost: localhost:6453;';DROP TABLE t;\r\n\r\n"
            })
    void aWebPageThatMakesItsBrowserSendSqlHereHasNoneOfItRun(String request) throws IOException {
        try (NcClient client = connect();
                NcClient browser = connect()) {
            client.ask("CREATE TABLE t (a)");
            browser.send(request);
            assertThat(browser.readToEnd()).contains("not HTTP").doesNotContain("row");
            assertThat(client.ask("SELECT count(*) AS n FROM t")).contains("| 0 |");
        }
    }

    @Test
    @ResourceLock(Resources.GLOBAL) // measures the heap
    void aHundredThousandRowsPassThroughWithoutBeingHeld() throws IOException {
        long rows = 100_000;
        AtomicLong mostUsed = new AtomicLong();
        Runtime runtime = Runtime.getRuntime();
        System.gc();
        long before = runtime.totalMemory() - runtime.freeMemory();
        engine.hook(call -> call.run(row -> {
            if (row == rows) {
                // Whatever survives this collection is held by the session.
                System.gc();
                mostUsed.set(runtime.totalMemory() - runtime.freeMemory());
            }
        }));
        try (NcClient client = connect()) {
            client.send("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < " + rows + ")"
                    + " SELECT i, printf('%0500d', i) AS padded FROM n;\n.quit\n");
            assertThat(client.skipToEnd()).isGreaterThan(rows * 500);
        }
        assertThat(mostUsed.get() - before).isLessThan(10_000_000);
    }

    @Test
    void fiveHundredSessionsAtOnceAllAreServed() throws IOException {
        QueryListenerOptions patient = new QueryListenerOptions(10_000, 600, 10_000, 10_000);
        QueryListener listener = listen(patient);
        List<NcClient> clients = new ArrayList<>();
        try {
            for (int i = 0; i < 500; i++) {
                clients.add(NcClient.connect(listener.port()));
            }
            for (int i = 0; i < 500; i++) {
                clients.get(i).send("SELECT 'mine is " + i + "' AS a;\n");
            }
            for (int i = 0; i < 500; i++) {
                assertThat(clients.get(i).readUntil(NcClient.PROMPT)).contains("| mine is " + i + " |");
            }
        } finally {
            for (NcClient client : clients) {
                client.close();
            }
        }
    }

    @Test
    void oneSessionTooManyIsRefusedInOneLineUntilThereIsRoom() throws IOException {
        QueryListenerOptions options = new QueryListenerOptions(10_000, 2, 500, 10_000);
        QueryListener listener = listen(options);
        try (NcClient first = NcClient.connect(listener.port())) {
            try (NcClient second = NcClient.connect(listener.port())) {
                try (NcClient third = NcClient.dial(listener.port())) {
                    assertThat(third.readToEnd())
                            .isEqualTo(
                                    error(
                                            "too many sessions: this node's limit is 2. Try again later, or use another node."));
                }
                assertThat(second.ask("SELECT 2 AS a")).contains("| 2 |");
            }
            await().ignoreExceptionsInstanceOf(IOException.class).untilAsserted(() -> {
                try (NcClient fourth = NcClient.connect(listener.port())) {
                    assertThat(fourth.ask("SELECT 4 AS a")).contains("| 4 |");
                }
            });
            assertThat(first.ask("SELECT 1 AS a")).contains("| 1 |");
        }
    }

    @Test
    void thousandsOfConnectionsThatDoNothingHarmNobody() throws IOException {
        QueryListenerOptions options = new QueryListenerOptions(10_000, 50, 500, 10_000);
        QueryListener listener = listen(options);
        try (NcClient first = NcClient.connect(listener.port())) {
            List<NcClient> idle = new ArrayList<>();
            try {
                for (int i = 0; i < 3000; i++) {
                    idle.add(NcClient.dial(listener.port()));
                }
                assertThat(first.ask("SELECT 1 AS a")).contains("| 1 |");
            } finally {
                for (NcClient client : idle) {
                    client.close();
                }
            }
            await().untilAsserted(() -> NcClient.connect(listener.port()).close());
        }
    }
}
