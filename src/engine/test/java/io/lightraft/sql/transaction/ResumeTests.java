package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.command.CommandCodec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A transaction continues on a later state exactly if all its answers would be the same there. */
class ResumeTests {

    private static final String CONCURRENT = "BEGIN CONCURRENT";
    private static final String WRITE = "INSERT INTO other VALUES(1)";

    @TempDir
    Path directory;

    private ScriptedLeader leader;

    @BeforeEach
    void open() {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create(
                "CREATE TABLE t(id INTEGER PRIMARY KEY, v)",
                "CREATE TABLE other(x)",
                "INSERT INTO t VALUES(1, 10), (2, 20)");
    }

    @AfterEach
    void close() {
        leader.close();
    }

    /** Returns the answer to the COMMIT of a transaction that ran a statement before somebody else's write. */
    private String commitAfter(String statement, String write) {
        Client client = leader.client(CONCURRENT, WRITE);
        client.ask(statement);
        leader.client(write);
        return client.commit();
    }

    @Test
    void valuesOfDifferentTypesAreDifferentAnswers() {
        leader.client("UPDATE t SET v = NULL");
        for (String value : List.of("0", "''", "x''", "0.0", "NULL", "''", "'1'", "x'31'", "1", "1.0")) {
            assertThat(commitAfter("SELECT v FROM t", "UPDATE t SET v = " + value))
                    .as(value)
                    .startsWith(Answer.CONFLICT);
        }
    }

    @Test
    void theOrderOfRowsCountsAndErrorsArePartOfTheAnswer() {
        assertThat(commitAfter("SELECT id FROM t ORDER BY v", "UPDATE t SET v = -v"))
                .startsWith(Answer.CONFLICT)
                .contains("SELECT id FROM t ORDER BY v");
        assertThat(commitAfter("UPDATE t SET v = 0", "INSERT INTO t VALUES(3, 30)"))
                .startsWith(Answer.CONFLICT);
        assertThat(commitAfter("INSERT INTO t VALUES(3, 0)", "DELETE FROM t WHERE id = 3"))
                .startsWith(Answer.CONFLICT);
    }

    @Test
    void transactionsThatTakeTurnsSeeNothingOfEachOther() {
        leader.create(
                "CREATE TABLE counted(id INTEGER PRIMARY KEY AUTOINCREMENT, v UNIQUE)",
                "CREATE VIRTUAL TABLE words USING fts5(v)");
        String state = "SELECT (SELECT sum(v) FROM t), (SELECT count(*) FROM sqlite_sequence),"
                + " (SELECT count(*) FROM words('first'))";
        String untouched = leader.client().rows(state);
        Client first = leader.client(CONCURRENT, WRITE);
        Client second = leader.client(CONCURRENT, "INSERT INTO other VALUES(2)");

        for (String write : List.of(
                "UPDATE t SET v = v + 1",
                "SAVEPOINT own",
                "INSERT INTO counted VALUES(1, 1)",
                "INSERT INTO words(rowid, v) VALUES(1, 'first')",
                "INSERT OR ROLLBACK INTO counted VALUES(2, 1)")) {
            first.ask(write);
            second.ask("UPDATE other SET x = x + 1");

            assertThat(second.rows(state)).as(write).isEqualTo(untouched);
        }
        assertThat(second.commit()).isEqualTo(Answer.OK);
    }

    @Test
    void anIncrementDoesNotConflict() {
        assertThat(commitAfter("UPDATE t SET v = v + 1", "UPDATE t SET v = v + 100"))
                .isEqualTo(Answer.OK);
        assertThat(leader.client().rows("SELECT v FROM t")).isEqualTo("111 121");
    }

    @Test
    void eachStatementIsRepeatedWithItsOwnClockAndRandomValues() {
        Client client = leader.client(CONCURRENT, WRITE, "SELECT random(), unixepoch('subsec')");
        String stored = client.rows("UPDATE t SET v = random() || julianday() WHERE id = 1 RETURNING v");
        leader.client("DELETE FROM t WHERE id = 2");

        assertThat(client.commit()).isEqualTo(Answer.OK);
        assertThat(client.rows("SELECT v FROM t WHERE id = 1")).isEqualTo(stored);
    }

    @Test
    void aNewSchemaOrNewStatisticsAreAConflict() {
        for (String change : List.of("CREATE INDEX i ON t(v)", "ANALYZE")) {
            assertThat(commitAfter("SELECT 1", change))
                    .startsWith(Answer.CONFLICT)
                    .contains("the schema");
        }
    }

    @Test
    void aDefinitionThatLeavesTheSchemaAsItIsIsNoConflict() {
        for (String sql :
                List.of("CREATE TABLE IF NOT EXISTS t(x)", "DROP TABLE IF EXISTS absent", "CREATE TEMP TABLE s(x)")) {
            Client client = leader.client("BEGIN CONCURRENT", WRITE);
            leader.client("BEGIN", sql, "COMMIT");

            assertThat(client.commit()).as(sql).isEqualTo(Answer.OK);
        }
    }

    @Test
    void aSettingInAnotherTransactionIsNoConflict() {
        for (String setting : List.of("defer_foreign_keys", "case_sensitive_like")) {
            Client client = leader.client("BEGIN CONCURRENT", WRITE);
            leader.client("BEGIN", "PRAGMA " + setting + " = ON", "UPDATE t SET v = 0", "COMMIT");

            assertThat(client.commit()).as(setting).isEqualTo(Answer.OK);
        }
    }

    @Test
    void readsStayOutOfTheLog() {
        leader.client(CONCURRENT, "SELECT 1", "DELETE FROM other", "SELECT 2", "SELECT * FROM other", "COMMIT");

        List<CommittedEntry> log = leader.log.entries();
        List<String> logged = new ArrayList<>();
        CommandCodec.decode(log.get(log.size() - 1).command()).forEachStatement(one -> logged.add(one.sql()));
        assertThat(logged).containsExactly("DELETE FROM other");
    }

    /** Its session may have been told "rolled back" as soon as an entry of the next term was applied. */
    @Test
    void aTransactionEndsWithTheTermOfItsFirstWriteAlthoughTheSameNodeLeadsAgain() {
        Client committing = leader.client(CONCURRENT, WRITE);
        Client locking = leader.client(CONCURRENT, WRITE);
        Client reading = leader.client(CONCURRENT, "SELECT * FROM t");
        leader.log.beginNextTerm();

        assertThat(committing.commit()).contains("rolled back: the leader changed");
        assertThat(locking.ask("SELECT 1 FOR UPDATE")).contains("rolled back: the leader changed");
        assertThat(reading.run(WRITE).commit()).isEqualTo(Answer.OK);
        assertThat(reading.rows("SELECT count(*) FROM other")).isEqualTo("1");
    }

    @Test
    void aStaleSnapshotIsCheckedInsteadOfRefused() {
        Client client = leader.client("BEGIN", "SELECT v FROM t WHERE id = 1");
        leader.client("UPDATE t SET v = 21 WHERE id = 2");

        assertThat(client.run(WRITE).rows("SELECT v FROM t")).isEqualTo("10 21");
        assertThat(client.commit()).isEqualTo(Answer.OK);
    }

    @Test
    void aReaderWithManyReadsAScanAndALargeResultCanStillWrite() {
        Client client = leader.client(
                "BEGIN",
                "SELECT zeroblob(1000000)",
                "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 300000) SELECT max(i) FROM n");
        for (int i = 0; i < 1_200; i++) {
            client.run("SELECT v FROM t WHERE id = 1");
        }
        leader.client(WRITE);

        assertThat(client.run(WRITE).commit()).isEqualTo(Answer.OK);
    }

    @Test
    void afterAFailedCheckADeferredTransactionStillReadsItsSnapshot() {
        Client client = leader.client("BEGIN", "SELECT v FROM t");
        leader.client("UPDATE t SET v = 0");

        assertThat(client.ask(WRITE)).startsWith(Answer.CONFLICT);
        assertThat(client.ask(WRITE)).startsWith(Answer.CONFLICT);
        assertThat(client.rows("SELECT v FROM t")).isEqualTo("10 20");
        assertThat(client.commit()).isEqualTo(Answer.OK);
    }

    @Test
    void forUpdateTakesTheWriteLock() {
        for (String begin : List.of("BEGIN", CONCURRENT)) {
            Client client = leader.client(begin, "SELECT v FROM t FOR UPDATE");

            assertThat(leader.log.isLocked()).isTrue();
            client.run("COMMIT");
        }
    }

    @Test
    void aHolderThatBecomesConcurrentLetsANestedTransactionCommit() {
        Client outer = leader.client("BEGIN", "INSERT INTO t(v) VALUES(30)", "SET TRANSACTION CONCURRENT");

        assertThat(leader.log.isLocked()).isFalse();
        leader.client("BEGIN", "INSERT INTO t(v) VALUES(40)", "COMMIT");
        assertThat(outer.commit()).isEqualTo(Answer.OK);
        assertThat(outer.rows("SELECT * FROM t WHERE id > 2")).isEqualTo("3:30 4:40");
    }

    @Test
    void whatIsExpensiveToRepeatTakesTheWriteLock() {
        for (String expensive : List.of("CREATE INDEX i ON t(v)", "SELECT zeroblob(1100000)")) {
            Client client = leader.client(CONCURRENT, WRITE, expensive, WRITE);

            assertThat(leader.log.isLocked()).as(expensive).isTrue();
            assertThat(client.commit()).isEqualTo(Answer.OK);
        }
    }

    /** What it wrote would be missing on the other nodes, as reads are not logged. */
    @Test
    void aReadCannotWrite() {
        String segments = "SELECT count(*) FROM f_segdir";
        leader.client("CREATE VIRTUAL TABLE f USING fts4(a)", "INSERT INTO f VALUES('x')", "INSERT INTO f VALUES('y')");
        for (String begin : List.of("BEGIN", "BEGIN IMMEDIATE", CONCURRENT)) {
            Client client = leader.client(begin).run(begin.equals("BEGIN") ? "SELECT 1" : WRITE);

            assertThat(client.ask("SELECT optimize(f) FROM f LIMIT 1")).startsWith(Answer.FAILED);
            assertThat(client.rows(segments)).isEqualTo("2");
            client.run("COMMIT");
        }
    }

    @Test
    void autoincrementNeverHandsOutAKeyTwice() {
        leader.client("CREATE TABLE ticket(id INTEGER PRIMARY KEY AUTOINCREMENT)");
        String next = "INSERT INTO ticket DEFAULT VALUES RETURNING id";
        Client slow = leader.client(CONCURRENT);
        assertThat(slow.rows(next)).isEqualTo("1");

        assertThat(leader.client().rows(next)).isEqualTo("1");
        leader.client("DELETE FROM ticket");

        assertThat(slow.commit()).startsWith(Answer.CONFLICT).contains("reserved");
    }

    /** Such a read adds a statement to the log, whose result has the count of the write before it. */
    @Test
    void aReadWithALongPatternAfterAWriteThatWasLeftOutIsNoConflict() {
        Client client = leader.client(CONCURRENT, WRITE);
        leader.client(CONCURRENT, "DELETE FROM t", "ROLLBACK");
        client.run("SELECT 'a' LIKE '" + "%x".repeat(2_000) + "'");
        leader.client("DELETE FROM t");

        assertThat(client.commit()).isEqualTo(Answer.OK);
    }

    @Test
    void aLoneTransactionDoesNotConflictWithItself() {
        for (String read : List.of(
                "SELECT changes(), last_insert_rowid()",
                "PRAGMA data_version",
                "PRAGMA page_count",
                "PRAGMA table_info(t)",
                "PRAGMA foreign_keys",
                "EXPLAIN QUERY PLAN SELECT * FROM t",
                "EXPLAIN SELECT * FROM t",
                "SELECT 'a' LIKE '" + "%x".repeat(2_000) + "'")) {
            Client client = leader.client(CONCURRENT, WRITE);
            String answer = client.ask(read);
            if (!leader.log.isLocked()) {
                leader.park();
            }

            assertThat(client.ask(WRITE)).as("after %.100s", answer).startsWith("changed 1");
            assertThat(client.commit()).as("after %.100s", answer).isEqualTo(Answer.OK);
        }
    }
}
