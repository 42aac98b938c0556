package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.WriteConnection;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A write of many rows in a transaction may run without the update hook. That must never show. */
class BulkWriteTests {

    private static final List<String> VERBS =
            List.of("INSERT", "INSERT OR IGNORE", "INSERT OR FAIL", "INSERT OR ROLLBACK", "REPLACE");
    private static final List<String> ROWS =
            List.of("(NULL, 1)", "(5, random())", "('text', 2)", "(" + Long.MAX_VALUE + ", 1)");
    private static final String CONTENT = "SELECT group_concat(id || ':' || v) FROM t";

    @TempDir
    Path directory;

    private SqliteStateMachine node;

    @BeforeEach
    void open() {
        node = SqliteStateMachine.open(directory.resolve("node"), ClusterLimits.DEFAULT);
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void rowsAreReportedOnlyIfAListenerNeedsThem() throws Exception {
        Log.run(node, "CREATE TABLE t(id INTEGER PRIMARY KEY, v)");
        try (WriteConnection writer = new WriteConnection(node.file(), node.limits());
                CommandExecutor executor = new CommandExecutor(writer)) {
            List<Long> reported = new ArrayList<>();
            writer.onRowWritten((table, rowid) -> reported.add(rowid));
            writer.begin();
            executor.start(SessionValues.NONE, 0);

            executor.step(recorded("INSERT INTO t SELECT 1, 0"));
            executor.redo(recorded("WITH n(i) AS (VALUES(2)) INSERT INTO t SELECT i, 0 FROM n"));
            writer.requireRowsOf("t"::equals);
            executor.step(recorded("INSERT INTO T SELECT 3, 0"));

            assertThat(reported).containsExactly(3L);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(id INTEGER PRIMARY KEY, v)",
                "(id INTEGER PRIMARY KEY, v UNIQUE, rowid)",
                "(id INTEGER PRIMARY KEY CHECK(id % 2), v)",
                "(id INTEGER PRIMARY KEY, v UNIQUE ON CONFLICT REPLACE)",
                "(id INTEGER PRIMARY KEY, v UNIQUE ON CONFLICT ROLLBACK)",
                "(id INTEGER PRIMARY KEY AUTOINCREMENT, v UNIQUE)",
                "(id PRIMARY KEY, v) WITHOUT ROWID"
            })
    void resultsCountsAndRowsAreTheSameWithAndWithoutTheHook(String definition) throws SQLException {
        Log.run(node, "CREATE TABLE t" + definition);
        try (WriteConnection writer = new WriteConnection(node.file(), node.limits());
                CommandExecutor executor = new CommandExecutor(writer)) {
            for (String sql : inserts()) {
                writer.requireRowsOf(table -> true);
                List<Object> expected = outcome(writer, executor, sql);
                writer.requireRowsOf(table -> false);

                assertThat(outcome(writer, executor, sql)).as(sql).isEqualTo(expected);
            }
        }
    }

    @Test
    void theLargestRowidIsRefusedEvenIfTheStatementThenFailsForAnotherReason() throws SQLException {
        Log.run(node, "CREATE TABLE t(id INTEGER PRIMARY KEY, v UNIQUE)");
        try (WriteConnection writer = new WriteConnection(node.file(), node.limits());
                CommandExecutor executor = new CommandExecutor(writer)) {
            String sql = "INSERT INTO t SELECT " + Long.MAX_VALUE + ", 1 UNION ALL SELECT NULL, 1";

            assertThat(outcome(writer, executor, sql))
                    .singleElement()
                    .isInstanceOfSatisfying(
                            StatementResult.Failed.class,
                            failure -> assertThat(failure.code()).isEqualTo(SqlErrors.REFUSED));
        }
    }

    @Test
    void aReplayedUpdateReportsNoRowsUnlessATriggerOrAKeyPassesItOn() throws Exception {
        Log.run(
                node,
                "CREATE TABLE plain(id INTEGER PRIMARY KEY, v)",
                "CREATE TABLE parent(id INTEGER PRIMARY KEY, v)",
                "CREATE TABLE child(id INTEGER PRIMARY KEY REFERENCES parent ON UPDATE CASCADE)",
                "CREATE TABLE watched(id INTEGER PRIMARY KEY, v)",
                "CREATE TRIGGER noop AFTER UPDATE ON watched BEGIN SELECT 1; END",
                "INSERT INTO plain VALUES(1, 0)",
                "INSERT INTO parent VALUES(1, 0)",
                "INSERT INTO watched VALUES(1, 0)");
        try (WriteConnection writer = new WriteConnection(node.file(), node.limits());
                CommandExecutor executor = new CommandExecutor(writer)) {
            List<String> reported = new ArrayList<>();
            writer.onRowWritten((table, rowid) -> reported.add(table));
            writer.begin();
            executor.start(SessionValues.NONE, 0);
            for (String table : List.of("plain", "parent", "watched")) {
                executor.redo(recorded("UPDATE " + table + " SET v = 1"));
            }

            assertThat(reported).containsExactly("parent", "watched");
            assertThat(writer.number("PRAGMA cache_size"))
                    .as("the usual cache is back")
                    .isEqualTo(-16_384);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"(id INTEGER PRIMARY KEY, v UNIQUE)", "(id INTEGER PRIMARY KEY AUTOINCREMENT, v)", "(id, v)"})
    void aReplayedUpdateOrDeleteGivesWhatItsFirstRunGaveOrIsInconclusive(String definition) throws SQLException {
        Log.run(node, "CREATE TABLE t" + definition, "INSERT INTO t VALUES(1, 1), (2, 2), (3, 3)");
        List<String> writes =
                new ArrayList<>(List.of("DELETE FROM t", "DELETE FROM t WHERE v > 1", "DELETE FROM t WHERE 0"));
        for (String verb : List.of("UPDATE", "UPDATE OR IGNORE", "UPDATE OR FAIL", "UPDATE OR REPLACE")) {
            for (String change : List.of("v = random()", "v = 9", "rowid = rowid + 9", "rowid = " + Long.MAX_VALUE)) {
                writes.add(verb + " t SET " + change);
                writes.add(verb + " t SET " + change + " WHERE v = 2");
            }
        }
        try (WriteConnection writer = new WriteConnection(node.file(), node.limits());
                CommandExecutor executor = new CommandExecutor(writer)) {
            for (String sql : writes) {
                List<Object> expected = outcome(writer, executor, sql);
                writer.cache().clear();
                writer.begin();
                executor.start(new SessionValues(7L, 3, null), 0);
                try {
                    assertThat(List.of(
                                    executor.redo(recorded(sql)),
                                    executor.counts(),
                                    writer.cache().row(CONTENT)))
                            .as(sql)
                            .isEqualTo(expected);
                } catch (TransactionLost lost) {
                    assertThat(expected.get(0)).as(sql).isInstanceOf(StatementResult.Failed.class);
                }
                writer.rollback();
            }
        }
    }

    private static List<String> inserts() {
        List<String> inserts = new ArrayList<>();
        for (String verb : VERBS) {
            for (String first : ROWS) {
                for (String second : ROWS) {
                    inserts.add(verb + " INTO t(id, v) SELECT * FROM (VALUES" + first + ", " + second + ")");
                }
            }
        }
        return inserts;
    }

    /** Returns all that a transaction can see of a statement, or the failure that has ended it. */
    private static List<Object> outcome(WriteConnection writer, CommandExecutor executor, String sql)
            throws SQLException {
        writer.begin();
        try {
            executor.start(new SessionValues(7L, 3, null), 0);
            return List.of(
                    executor.step(recorded(sql)),
                    executor.counts(),
                    writer.cache().row(CONTENT));
        } catch (TransactionLost lost) {
            return List.of(lost.failure);
        } finally {
            writer.rollback();
        }
    }

    private static RecordedStatement recorded(String sql) {
        return new RecordedStatement(Statement.of(sql), new RecordedStatement.Moment(0, 1));
    }
}
