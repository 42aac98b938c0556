package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.apply.DatabaseCopies;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.ProgressHandler;

/** Whole lives of tables. After each round of the leader, no query takes many more steps than without any statistics. */
@Tag("thorough")
class TableLivesTests {

    private static final String SCHEMA = """
            CREATE TABLE product(id INTEGER PRIMARY KEY, sku TEXT, kind INTEGER);
            CREATE INDEX product_sku ON product(sku);
            CREATE INDEX product_kind ON product(kind);
            CREATE TABLE kind(id INTEGER PRIMARY KEY, name TEXT);
            CREATE TABLE mail(id INTEGER PRIMARY KEY, state TEXT, body TEXT);
            CREATE INDEX mail_state ON mail(state);
            CREATE TABLE upload(sku TEXT, qty INTEGER);
            CREATE INDEX upload_sku ON upload(sku);
            CREATE TABLE raw(sku TEXT);
            CREATE TABLE signal(state TEXT);
            CREATE TRIGGER on_signal AFTER INSERT ON signal BEGIN UPDATE mail SET state = new.state; END""";

    private static final List<String> QUERIES = List.of(
            "SELECT count(body) FROM mail WHERE state = 'new'",
            // The poll of a queue. Behind a long backlog it needs a hint; see docs/indexes.md.
            "SELECT * FROM mail WHERE state = 'new' AND (SELECT count(*) FROM mail WHERE state = 'new') < 1000"
                    + " ORDER BY id LIMIT 10",
            "SELECT count(*) FROM mail WHERE state = 'failed'",
            "SELECT * FROM upload WHERE sku = 's7'",
            "SELECT sum((SELECT sum(qty) FROM upload u WHERE u.sku = p.sku)) FROM product p WHERE id < 2000",
            "SELECT count(qty) FROM upload u JOIN product p ON p.sku = u.sku",
            "SELECT count(*) FROM raw r JOIN product p ON p.sku = r.sku",
            "SELECT count(*) FROM raw a JOIN raw b ON a.sku = b.sku",
            "SELECT max(sku) FROM kind k JOIN product p ON p.kind = k.id WHERE k.name = 'k3'");

    /** A job's rows, which no round has seen. */
    private static final List<String> JOB = List.of(
            rows(2_000) + "INSERT INTO upload SELECT 's' || i, 1 FROM n",
            rows(2_000) + "INSERT INTO raw SELECT 's' || i FROM n");

    private static final String FILL_QUEUE = rows(20_000) + "INSERT INTO mail(state) SELECT 'new' FROM n";
    private static final String DRAIN_QUEUE = "UPDATE mail SET state = 'sent'";

    private static final List<String> EVENTS = List.of(
            FILL_QUEUE,
            DRAIN_QUEUE,
            "BEGIN; " + DRAIN_QUEUE + "; COMMIT",
            "INSERT INTO signal VALUES('new')",
            "INSERT INTO signal VALUES('failed')",
            "DELETE FROM mail",
            "DELETE FROM mail WHERE id % 100 > 0",
            "INSERT INTO upload VALUES('s1', 1); INSERT INTO raw VALUES('s1')",
            rows(300) + "INSERT INTO upload SELECT 'same', 1 FROM n",
            "DELETE FROM upload; DELETE FROM raw",
            "ANALYZE");

    private static final int STEPS_PER_CALL = 100;

    @TempDir
    Path directory;

    private SingleNode node;
    private SqlSession sql;

    private static String rows(int count) {
        return "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT " + count + ") ";
    }

    private void start() throws IOException {
        node = new SingleNode(directory, 2);
        sql = new SqlSession(node.database, ReadOptions.DEFAULT);
    }

    @BeforeEach
    void create() throws IOException {
        start();
        sql.run(SCHEMA);
        sql.run(rows(100_000) + "INSERT INTO product SELECT i, 's' || i, i % 10 FROM n");
        sql.run(rows(10) + "INSERT INTO kind SELECT i, 'k' || i FROM n");
    }

    @AfterEach
    void stop() {
        sql.close();
        node.close();
    }

    private void round() throws IOException {
        node.database.upkeep().updateStatistics();
    }

    private void assertNoWorseThanNone(String history) throws IOException, SQLException {
        Path copy = directory.resolve("copy.sqlite");
        DatabaseCopies.delete(copy);
        node.machine.copyTo(copy);
        List<Long> with = steps(copy, List.of());
        List<Long> without = steps(copy, List.of("DELETE FROM sqlite_stat1", "DELETE FROM sqlite_stat4"));
        for (int i = 0; i < with.size(); i++) {
            assertThat(with.get(i))
                    .as("steps of %s after %s", QUERIES.get(i % QUERIES.size()), history)
                    .isLessThanOrEqualTo(3 * without.get(i) + 10 * STEPS_PER_CALL);
        }
    }

    /** Returns the steps of each query, and then of each within the job. */
    private static List<Long> steps(Path file, List<String> preparation) throws SQLException {
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            for (String statement : preparation) {
                plain.createStatement().executeUpdate(statement);
            }
        }
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            plain.setAutoCommit(false);
            plain.createStatement().executeUpdate("DELETE FROM raw WHERE 0"); // loading the statistics takes steps too
            List<Long> steps = new ArrayList<>(stepsOfQueries(plain));
            for (String statement : JOB) {
                plain.createStatement().executeUpdate(statement);
            }
            steps.addAll(stepsOfQueries(plain));
            plain.rollback();
            return steps;
        }
    }

    private static List<Long> stepsOfQueries(Connection plain) throws SQLException {
        AtomicLong counted = new AtomicLong();
        ProgressHandler.setHandler(plain, STEPS_PER_CALL, new ProgressHandler() {
            @Override
            protected int progress() {
                counted.addAndGet(STEPS_PER_CALL);
                return 0;
            }
        });
        List<Long> steps = new ArrayList<>();
        for (String query : QUERIES) {
            try (ResultSet result = plain.createStatement().executeQuery(query)) {
                while (result.next()) {
                    counted.incrementAndGet();
                }
            }
            steps.add(counted.getAndSet(0));
        }
        ProgressHandler.clearHandler(plain);
        return steps;
    }

    static long[] seeds() {
        return Seeds.upTo(20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anyLifeKeepsItsLookups(long seed) throws IOException, SQLException {
        Random random = new Random(seed);
        List<String> history = new ArrayList<>(List.of("seed " + seed));
        for (int i = 0; i < 8; i++) {
            String event = i == 0 ? FILL_QUEUE : EVENTS.get(random.nextInt(EVENTS.size()));
            history.add(event);
            sql.run(event);
            round();
            assertNoWorseThanNone(history.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                DRAIN_QUEUE,
                "BEGIN; UPDATE MAIL SET state = 'sent'; COMMIT",
                "BEGIN ISOLATION LEVEL READ COMMITTED; UPDATE mail SET state = 'sent'; COMMIT",
                "INSERT INTO signal VALUES('sent')",
                "BEGIN ISOLATION LEVEL READ COMMITTED; INSERT INTO signal VALUES('sent'); COMMIT",
                "REPLACE INTO mail SELECT id, 'sent', body FROM mail",
                "DELETE FROM product; " + DRAIN_QUEUE
            })
    void aDrainedQueueIsMeasuredAgainHoweverItWasWritten(String drain) throws IOException, SQLException {
        sql.run(rows(3_000) + "INSERT INTO mail(state) SELECT 'new' FROM n");
        round();
        sql.run(drain);
        round();
        assertNoWorseThanNone(drain);
    }

    @Test
    void aPollThatCallsItsStateUnlikelyKeepsItsIndexWhateverTheBacklog() throws IOException {
        sql.run(FILL_QUEUE);
        for (int sent = 0; sent <= 20_000; sent += 5_000) {
            sql.run(DRAIN_QUEUE + " WHERE id <= " + sent);
            round();
            assertThat(sql.rows(
                            "EXPLAIN QUERY PLAN SELECT * FROM mail WHERE unlikely(state = 'new') ORDER BY id LIMIT 10"))
                    .as("with %d sent", sent)
                    .asString()
                    .contains("USING INDEX");
        }
    }

    @Test
    void aQueueThatWasDrainedBeforeARestartIsMeasuredAgain() throws IOException, SQLException {
        sql.run(FILL_QUEUE);
        round();
        sql.run(DRAIN_QUEUE);
        stop();
        start();
        round();
        assertNoWorseThanNone("a restart");
    }

    @Test
    void writesToLessThanATenthOfATableStoreNothing() throws IOException {
        round();
        sql.run("UPDATE product SET kind = 77 WHERE id <= 6000");
        int proposals = node.proposals;
        round();
        sql.run("PRAGMA optimize");
        assertThat(node.proposals).isEqualTo(proposals);

        sql.run("UPDATE product SET kind = 78 WHERE id <= 6000");
        round();
        assertThat(sql.rows("SELECT stat FROM sqlite_stat1 WHERE idx = 'product_kind'"))
                .containsExactly(List.of("100000 9091"));
    }

    @Test
    void aRoundTakesAsManyEntriesForManyTablesAsForOne() throws IOException {
        round();
        for (int i = 0; i < 30; i++) {
            sql.run("CREATE TABLE t" + i + "(a UNIQUE, b, PRIMARY KEY(b, a))" + (i % 2 == 0 ? " WITHOUT ROWID" : ""));
        }
        int proposals = node.proposals;
        round();
        assertThat(node.proposals).as("a write and a reload").isEqualTo(proposals + 2);
        round();
        assertThat(node.proposals).isEqualTo(proposals + 2);
    }
}
