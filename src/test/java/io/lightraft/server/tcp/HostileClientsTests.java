package io.lightraft.server.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.server.RequestMemory;
import io.lightraft.sql.Session;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Statement;
import io.lightraft.tls.Authority;
import io.lightraft.tls.Tls;
import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever one client sends or fails to read, the other clients notice nothing. */
class HostileClientsTests extends ListenerTestSupport {

    private static final String ENDLESS_ROWS = "SELECT 1";

    /** An engine that produces rows for as long as the client reads them. */
    private final class EndlessEngine extends SqliteFileEngine {

        final AtomicLong rows = new AtomicLong();
        final AtomicReference<IOException> end = new AtomicReference<>();

        EndlessEngine() {
            super(directory);
        }

        @Override
        public void run(Session session, Statement statement, ReadOptions options, ResultSink sink) throws IOException {
            if (!statement.sql().equals(ENDLESS_ROWS)) {
                super.run(session, statement, options, sink);
                return;
            }
            sink.columns(List.of(new Column("a", null)));
            try {
                while (true) {
                    sink.row(new Object[] {rows.incrementAndGet()});
                }
            } catch (IOException e) {
                end.set(e);
                throw e;
            }
        }
    }

    @Test
    void anEndlessStatementIsCutOffWithAMessage() throws IOException {
        QueryListener listener = listen();
        try (NcClient client = NcClient.connect(listener.port())) {
            client.send("x".repeat(10_001));
            assertThat(client.readToEnd())
                    .isEqualTo("\n"
                            + error("the statement in line 1 is longer than 10000 bytes. Nothing of it was run; for"
                                    + " longer ones, raise lineBytes in the [limits] of lightraft.toml."
                                    + " The session ends."));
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
        EndlessEngine engine = new EndlessEngine();
        QueryListener listener = listen(engine, OPTIONS);
        try (NcClient deaf = NcClient.dial(listener.port());
                NcClient other = NcClient.connect(listener.port())) {
            deaf.send(ENDLESS_ROWS + ";\n");
            await().until(() -> engine.rows.get() > 1000);
            while (engine.end.get() == null) {
                assertThat(other.ask("SELECT 2 AS a")).contains("| 2 |");
            }
            assertThat(engine.end.get()).isInstanceOf(SocketException.class);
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
        EndlessEngine engine = new EndlessEngine();
        try (NcClient client = NcClient.connect(listen(engine, OPTIONS).port())) {
            client.send(ENDLESS_ROWS + ";\n");
            client.readUntil("| 500 |\n");
        }
        await().until(() -> engine.end.get() != null);
    }

    /** An engine whose statement returns no rows and runs until it is cancelled. */
    private final class SilentEngine extends SqliteFileEngine {

        final CountDownLatch cancelled = new CountDownLatch(1);
        final CountDownLatch ended;

        SilentEngine() {
            this(1);
        }

        SilentEngine(int statements) {
            super(directory);
            ended = new CountDownLatch(statements);
        }

        @Override
        public void run(Session session, Statement statement, ReadOptions options, ResultSink sink) throws IOException {
            session.setCanceller(cancelled::countDown);
            try {
                boolean interrupted = cancelled.await(options.timeout().toMillis(), TimeUnit.MILLISECONDS);
                sink.failed(9, interrupted ? "interrupted" : "too long");
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            } finally {
                ended.countDown();
            }
        }
    }

    @Test
    void aStatementEndsWhenItsClientHasGoneThoughItHasNothingToTell() throws IOException {
        SilentEngine engine = new SilentEngine();
        NcClient client = NcClient.connect(listen(engine, OPTIONS).port());
        client.send("SELECT silent;\n");
        client.close();
        await().atMost(Duration.ofSeconds(8)).until(() -> engine.ended.getCount() == 0);
        assertThat(engine.cancelled.getCount()).isZero();
    }

    @Test
    void aClientThatHasOnlyEndedItsInputIsWaitedForAndSeesNothingOfIt() throws IOException {
        QueryListenerOptions options = new QueryListenerOptions(10_000, 2, 500, 3_000, 5_000);
        SilentEngine engine = new SilentEngine();
        try (NcClient client = NcClient.connect(listen(engine, options).port())) {
            client.send("SELECT silent;\n");
            client.endInput();
            assertThat(client.readToEnd()).isEqualTo(error("too long", 1) + "lightraft=# \n");
        }
    }

    /** The pager less reads late, and so does a program that is busy with something else. */
    @ParameterizedTest
    @CsvSource({"false, true", "true, false"})
    @Tag("thorough")
    void aClientThatReadsItsAnswersLaterSeesNothingOfIt(boolean encrypted, boolean endsInput) throws Exception {
        Tls tls = Tls.of(new Authority().issue(directory.resolve("tls"), UnaryOperator.identity()));
        SSLSocketFactory sockets = encrypted ? tls.context().getSocketFactory() : null;
        SilentEngine engine = new SilentEngine(2);
        QueryListener listener = new QueryListener(
                "127.0.0.1",
                0,
                engine,
                RequestMemory.ofHeap(1),
                () -> STATUS,
                new QueryListenerOptions(10_000, 2, 500, 3_000, 5_000),
                NOBODY,
                sockets);
        listener.start();
        try (NcClient client =
                encrypted ? NcClient.connect(listener.port(), sockets) : NcClient.dial(listener.port())) {
            client.send("SELECT silent;\nSELECT silent;\n" + (endsInput ? "" : ".quit\n"));
            if (endsInput) {
                client.endInput();
            }
            await().atMost(Duration.ofSeconds(20)).until(() -> engine.ended.getCount() == 0);
            assertThat(client.readToEnd())
                    .contains(error("too long", 1), error("too long", 2))
                    .doesNotContain("\0");
        } finally {
            listener.stop();
        }
    }

    @Test
    void badBytesSpoilTheirStatementOnly() throws IOException {
        try (NcClient client = connect()) {
            client.ask("CREATE TABLE t (a)");
            assertThat(client.ask("SELECT 1\0; SELECT 2 AS a"))
                    .startsWith(error("a NUL character. Nothing of it was run."))
                    .contains("| 2 |");
            // What telnet sends for an interrupt: IAC IP IAC DO TIMING-MARK.
            client.send(new byte[] {(byte) 0xFF, (byte) 0xF4, (byte) 0xFF, (byte) 0xFD, 6, '\r', '\n'});
            assertThat(client.ask("DROP TABLE t")).contains("not UTF-8, but byte 0xFF");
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
            assertThat(browser.readToEnd()).contains("this port takes no HTTP").doesNotContain("row");
            assertThat(client.ask("SELECT count(*) AS n FROM t")).contains("| 0 |");
        }
    }

    @Test
    @Tag("thorough")
    void aHundredThousandRowsPassThroughWithoutBeingHeld() throws IOException {
        long rows = 100_000;
        AtomicLong mostUsed = new AtomicLong();
        Runtime runtime = Runtime.getRuntime();
        System.gc();
        long before = runtime.totalMemory() - runtime.freeMemory();
        SqliteFileEngine engine = new SqliteFileEngine(directory) {
            @Override
            public void run(Session session, Statement statement, ReadOptions options, ResultSink sink)
                    throws IOException {
                super.run(session, statement, options, new ForwardingSink(sink) {
                    private long seen;

                    @Override
                    public void row(@Nullable Object[] values) throws IOException {
                        super.row(values);
                        if (++seen == rows) {
                            // Whatever survives this collection is held by the session.
                            System.gc();
                            mostUsed.set(runtime.totalMemory() - runtime.freeMemory());
                        }
                    }
                });
            }
        };
        try (NcClient client = NcClient.connect(listen(engine, OPTIONS).port())) {
            client.send("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < " + rows + ")"
                    + " SELECT i, printf('%0500d', i) AS padded FROM n;\n.quit\n");
            assertThat(client.skipToEnd()).isGreaterThan(rows * 500);
        }
        assertThat(mostUsed.get() - before).isLessThan(10_000_000);
    }

    @Test
    void fiveHundredSessionsAtOnceAllAreServed() throws IOException {
        QueryListenerOptions patient = new QueryListenerOptions(10_000, 600, 10_000, 10_000, 5_000);
        QueryListener listener = listen(new SqliteFileEngine(directory), patient);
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
        QueryListenerOptions options = new QueryListenerOptions(10_000, 2, 500, 10_000, 5_000);
        QueryListener listener = listen(new SqliteFileEngine(directory), options);
        try (NcClient first = NcClient.connect(listener.port())) {
            try (NcClient second = NcClient.connect(listener.port())) {
                try (NcClient third = NcClient.dial(listener.port())) {
                    assertThat(third.readToEnd())
                            .isEqualTo(
                                    error(
                                            "this node has as many sessions as it takes, 2. Try again later, or another node."));
                }
                assertThat(second.ask("SELECT 2 AS a")).contains("| 2 |");
            }
            await().untilAsserted(() -> {
                try (NcClient fourth = NcClient.connect(listener.port())) {
                    assertThat(fourth.ask("SELECT 4 AS a")).contains("| 4 |");
                }
            });
            assertThat(first.ask("SELECT 1 AS a")).contains("| 1 |");
        }
    }

    @Test
    void thousandsOfConnectionsThatDoNothingHarmNobody() throws IOException {
        QueryListenerOptions options = new QueryListenerOptions(10_000, 50, 500, 10_000, 5_000);
        QueryListener listener = listen(new SqliteFileEngine(directory), options);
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
