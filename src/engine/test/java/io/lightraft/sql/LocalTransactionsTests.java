package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.Seeds;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.transaction.TransactionLimits;
import io.lightraft.sql.transaction.protocol.TransactionStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A READ COMMITTED transaction runs on its session's own node until it writes or locks. */
class LocalTransactionsTests {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
    private static final String SESSION = "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ COMMITTED";
    private static final List<String> OK = List.of("columns []", "end");
    private static final List<String> SCHEMA = List.of(
            "CREATE TABLE t(id INTEGER PRIMARY KEY, name TEXT CHECK(name <> 'bad'))",
            "CREATE TABLE child(id INTEGER PRIMARY KEY, parent REFERENCES t)",
            "CREATE TABLE pin(id INTEGER PRIMARY KEY)",
            "INSERT INTO pin VALUES(1)",
            "INSERT INTO t VALUES(1, 'Ann')");

    @TempDir
    Path directory;

    private final List<SingleNode> nodes = new ArrayList<>();
    private final Session session = new Session();
    private SingleNode node;

    @BeforeEach
    void open() throws IOException {
        node = newNode(TransactionLimits.DEFAULT);
    }

    @AfterEach
    void close() {
        nodes.forEach(SingleNode::close);
    }

    private SingleNode newNode(TransactionLimits limits) throws IOException {
        SingleNode created = new SingleNode(directory.resolve("node" + nodes.size()), 2, ClusterLimits.DEFAULT, limits);
        nodes.add(created);
        for (String sql : SCHEMA) {
            run(created, new Session(), sql, ReadOptions.DEFAULT);
        }
        return created;
    }

    private static List<String> run(SingleNode on, Session by, String sql, ReadOptions options) throws IOException {
        RecordingSink sink = new RecordingSink();
        on.database.run(by, Statement.of(sql), options, sink);
        return sink.lines;
    }

    private List<String> run(String sql) throws IOException {
        return run(node, session, sql, ReadOptions.DEFAULT);
    }

    @ParameterizedTest
    @ValueSource(strings = {BEGIN, BEGIN + " WITH LEASE", "BEGIN", "SAVEPOINT first"})
    void oneThatOnlyReadsNeverReachesTheLeader(String begin) throws IOException {
        run(SESSION);
        int proposals = node.proposals;
        run(begin);

        for (String sql : List.of(
                "SELECT * FROM t",
                "SAVEPOINT a",
                "PRAGMA recursive_triggers = ON",
                "SELECT 1; EXPLAIN SELECT 2; PRAGMA table_info(t)",
                "ROLLBACK TO a",
                "RENEW LEASE",
                "SET TRANSACTION CONCURRENT",
                "RELEASE a")) {
            assertThat(run(sql)).as(sql).endsWith("end");
            assertThat(node.transactions.openTransactions()).as(sql).isZero();
            assertThat(session.transactionStatus()).isEqualTo(TransactionStatus.READING);
            assertThat(session.isInLeaderTransaction()).isFalse();
        }

        assertThat(run("COMMIT")).isEqualTo(OK);
        assertThat(node.proposals).isEqualTo(proposals);
    }

    @ParameterizedTest
    @ValueSource(strings = {"DELETE FROM t", "SELECT * FROM t FOR UPDATE", "SELECT 1; DELETE FROM t", "DROP TABLE pin"})
    void aWriteOrALockMovesItToTheLeader(String sql) throws IOException {
        run(BEGIN);
        run("SELECT * FROM t");

        run(sql);

        assertThat(node.transactions.openTransactions()).isOne();
        assertThat(session.isInLeaderTransaction()).isTrue();
    }

    @Test
    void eachQuerySeesWhatWasCommittedBeforeItWhateverTheLevel() throws IOException {
        ReadOptions stale = new ReadOptions(ReadLevel.NONE, null, Duration.ofSeconds(10), false);
        run(BEGIN);
        assertThat(run(node, session, "SELECT count(*) FROM t", stale)).contains("row [1]");

        node.commitElsewhere("INSERT INTO t(name) VALUES('Bob')");

        assertThat(run(node, session, "SELECT count(*) FROM t", stale)).contains("row [2]");
    }

    @Test
    void staysOpenIfAQueryFindsNoLeader() throws IOException {
        run(BEGIN);
        node.quorum = false;
        assertThatThrownBy(() -> run("SELECT * FROM t")).isInstanceOf(ReplicaException.NoLeader.class);

        node.quorum = true;

        assertThat(run("SELECT name FROM t")).contains("row [Ann]");
        assertThat(run("COMMIT")).isEqualTo(OK);
    }

    @Test
    void staysOpenIfAQueryTimesOut() throws IOException {
        ReadOptions brief = new ReadOptions(ReadLevel.LINEARIZABLE, null, Duration.ofMillis(100), true);
        run(BEGIN);

        List<String> answer = run(
                node,
                session,
                "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i FROM n) SELECT max(i) FROM n",
                brief);

        assertThat(answer).last().asString().contains("query timeout");
        assertThat(run("SELECT name FROM t")).contains("row [Ann]");
    }

    @Test
    void streamsMoreRowsThanFitIntoAnAnswerOfTheLeader() throws IOException {
        node.database.commands().changeSettings(Map.of("returnedBytes", 1_000_000L), Duration.ofSeconds(10));
        run(BEGIN);

        List<String> answer = run("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 3000)"
                + " SELECT zeroblob(1000) FROM n");

        assertThat(answer).hasSize(3_002).endsWith("end");
    }

    @ParameterizedTest
    @ValueSource(strings = {"transactionIdleMs", "transactionMs"})
    void endsAtATimeLimit(String limit) throws IOException {
        long hour = Duration.ofHours(1).toMillis();
        boolean isIdle = limit.equals("transactionIdleMs");
        node = newNode(new TransactionLimits(isIdle ? 5 : hour, hour, isIdle ? hour : 5, hour, 1 << 20));
        run(BEGIN);
        run("SELECT 1");

        await().pollDelay(Duration.ofMillis(10))
                .untilAsserted(() -> assertThat(run("SELECT 1").get(0)).contains("rolled back", limit));

        assertThat(run("DELETE FROM t")).singleElement().asString().contains("not run");
        assertThat(run("ROLLBACK")).isEqualTo(OK);
        assertThat(run("SELECT count(*) FROM t")).contains("row [1]");
    }

    @Test
    void keepsItsSavepointsIfTheFirstWriteIsNotDone() throws IOException {
        run(BEGIN);
        run("SAVEPOINT a");
        node.othersWrite = new CompletableFuture<>();
        ReadOptions brief = new ReadOptions(ReadLevel.LINEARIZABLE, null, Duration.ofMillis(100), false);
        assertThat(run(node, session, "CREATE TABLE u(a)", brief).get(0)).contains("busy");
        node.othersWrite.complete(null);

        run("DELETE FROM t");

        assertThat(run("ROLLBACK TO a")).isEqualTo(OK);
        assertThat(run("RELEASE a")).isEqualTo(OK);
        assertThat(run("RELEASE a")).containsExactly("failed 1 no such savepoint: a");
        assertThat(run("SELECT count(*) FROM t")).contains("row [1]");
    }

    @Test
    void movesToTheLeaderWithMoreSavepointsThanFitIntoARequest() throws IOException {
        run(BEGIN);
        for (int i = 0; i <= 1_000; i++) {
            assertThat(run("SAVEPOINT s" + i)).isEqualTo(OK);
        }
        assertThat(session.isInLeaderTransaction()).isTrue();

        run("DELETE FROM t");

        assertThat(run("ROLLBACK TO s0")).isEqualTo(OK);
        assertThat(run("SELECT count(*) FROM t")).contains("row [1]");
    }

    @Test
    void doesNotBeginWithASavepointThatSqliteRejects() throws IOException {
        run(SESSION);

        assertThat(run("SAVEPOINT select")).singleElement().asString().contains("syntax error");

        assertThat(session.isInTransaction()).isFalse();
    }

    static long[] seeds() {
        return Seeds.upTo(200);
    }

    /** A lock right after BEGIN makes the leader run all statements of the second node's transactions. */
    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("seeds")
    void answersAsTheLeaderAndPlainSqliteDo(long seed) throws IOException, SQLException {
        Random random = new Random(seed);
        SingleNode leader = newNode(TransactionLimits.DEFAULT);
        Session atLeader = new Session();
        List<String> history = new ArrayList<>();
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite::memory:")) {
            SCHEMA.forEach(sql -> answer(plain, sql));
            for (String sql : List.of("PRAGMA foreign_keys = ON", "REPLACE INTO pin VALUES(1)")) {
                answer(plain, sql);
                run(sql);
                run(leader, atLeader, sql, ReadOptions.DEFAULT);
            }
            run(SESSION);
            run(leader, atLeader, SESSION, ReadOptions.DEFAULT);
            while (history.size() < 300) {
                boolean begins = !session.isInTransaction();
                String sql = begins ? pick(random, "BEGIN", "BEGIN", "SAVEPOINT a") : statement(random);
                history.add(sql);

                List<String> expected = answer(plain, sql.replace(" FOR UPDATE", ""));

                assertThat(essence(run(sql)))
                        .as("locally, seed %d: %s", seed, history)
                        .isEqualTo(expected);
                assertThat(essence(run(leader, atLeader, sql, ReadOptions.DEFAULT)))
                        .as("on the leader, seed %d: %s", seed, history)
                        .isEqualTo(expected);
                if (begins) {
                    run(leader, atLeader, "SELECT id FROM pin FOR KEY SHARE", ReadOptions.DEFAULT);
                }
            }
        }
    }

    /** Most statements leave a transaction on its own node. Rows get their keys here, as generated ones have gaps. */
    private static String statement(Random random) {
        String savepoint = pick(random, "a", "A", "b", "\"odd \"\" name\"", "[b]");
        int id = random.nextInt(6);
        return switch (random.nextInt(10)) {
            case 0, 1 -> "SAVEPOINT " + pick(random, savepoint, savepoint, savepoint, "select");
            case 2 -> pick(random, "RELEASE ", "ROLLBACK TO ") + savepoint;
            case 3 ->
                "PRAGMA " + pick(random, "case_sensitive_like", "ignore_check_constraints", "foreign_keys") + " = "
                        + random.nextInt(2);
            case 4, 5, 6 ->
                pick(
                        random,
                        "SELECT * FROM t ORDER BY id",
                        "SELECT * FROM child ORDER BY id",
                        "SELECT count(*) FROM t WHERE name LIKE 'a%'",
                        "SELECT last_insert_rowid(), changes()",
                        "PRAGMA foreign_keys",
                        "SELECT 1 WHERE 0; SELECT max(id) FROM t",
                        "SELECT missing FROM t");
            case 7, 8 ->
                pick(
                        random,
                        "INSERT INTO t VALUES(" + id + ", '" + pick(random, "ann", "Al", "bad") + "')",
                        "INSERT INTO child VALUES(" + random.nextInt(50) + ", " + id + ")",
                        "UPDATE t SET name = name || '!' WHERE id = " + id,
                        "DELETE FROM t WHERE id = " + id,
                        "SELECT name FROM t WHERE id = " + id + " FOR UPDATE");
            default -> pick(random, "COMMIT", "ROLLBACK");
        };
    }

    private static String pick(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Returns the rows of an answer, or that it has failed. */
    private static List<String> essence(List<String> lines) {
        return lines.stream()
                .map(line -> line.startsWith("failed") ? "failed" : line)
                .filter(line -> line.startsWith("row") || line.equals("failed"))
                .toList();
    }

    /** Returns the {@link #essence} of SQLite's answer to the last statement. */
    private static List<String> answer(Connection plain, String sql) {
        try (java.sql.Statement statement = plain.createStatement()) {
            List<String> lines = new ArrayList<>();
            ResultSet rows = statement.execute(sql.substring(sql.indexOf(';') + 1)) ? statement.getResultSet() : null;
            while (rows != null && rows.next()) {
                List<Object> row = new ArrayList<>();
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    row.add(rows.getObject(i));
                }
                lines.add("row " + row);
            }
            return lines;
        } catch (SQLException e) {
            return List.of("failed");
        }
    }
}
