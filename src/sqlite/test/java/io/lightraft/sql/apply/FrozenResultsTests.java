package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.state.StateMachine;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.sqlite.SQLiteConnection;

/** Statements whose results were corrected with version 6 of the rules, and must stay as they were before it. */
class FrozenResultsTests {

    private static final String DONE = "done";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            WITH replace AS (SELECT * FROM t) DELETE FROM f_docsize  | done    | BLOCKED
            WITH replace AS (SELECT * FROM f_docsize) DELETE FROM t  | BLOCKED | done
            PRAGMA consumed='c 1.00000000 -'                         | BLOCKED | POSITION_MOVED
            PRAGMA consumed='c - 99.00000000'                        | BLOCKED | POSITION_UNAVAILABLE
            """)
    void theResultChangesWithTheRules(String sql, String underVersion5, String underVersion6, @TempDir Path directory) {
        try (SqliteStateMachine node = SqliteStateMachine.open(directory.resolve("node"), ClusterLimits.DEFAULT)) {
            node.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L, 2L))));
            node.apply(List.of(new Log(1).entry(new Command.RaiseRules(5))));
            Log.run(node, "CREATE TABLE t(a)", "CREATE VIRTUAL TABLE f USING fts5(a)");

            assertThat(outcome(node, sql)).isEqualTo(underVersion5);

            node.apply(List.of(new Log(node.appliedIndex()).entry(new Command.RaiseRules(6))));
            assertThat(outcome(node, sql)).isEqualTo(underVersion6);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CREATE TABLE c(a REFERENCES F_data(block))       | BLOCKED
            ALTER TABLE t ADD COLUMN b REFERENCES f_idx      | BLOCKED
            CREATE VIRTUAL TABLE g USING fts5(a)             | BLOCKED
            ALTER TABLE f RENAME TO g                        | BLOCKED
            CREATE TABLE c(a REFERENCES other_data)          | done
            """)
    void aForeignKeyToAShadowTableIsRefusedFromVersion6(String sql, String underVersion6, @TempDir Path directory) {
        for (int rules : List.of(5, 6)) {
            try (SqliteStateMachine node =
                    SqliteStateMachine.open(directory.resolve("node" + rules), ClusterLimits.DEFAULT)) {
                node.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L, 2L))));
                node.apply(List.of(new Log(1).entry(new Command.RaiseRules(rules))));
                Log.run(node, "CREATE TABLE t(a REFERENCES g_data)", "CREATE VIRTUAL TABLE f USING fts5(a)");

                assertThat(outcome(node, sql)).isEqualTo(rules == 6 ? underVersion6 : DONE);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"5, [-0]", "6, [0]"})
    void aVectorsNegativeZeroKeepsItsSignInWritesAndHashesOfVersion5(int rules, String text, @TempDir Path directory)
            throws SQLException {
        Path file = directory.resolve("node");
        try (SqliteStateMachine node = SqliteStateMachine.open(file, ClusterLimits.DEFAULT)) {
            node.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L, 2L))));
            node.apply(List.of(new Log(1).entry(new Command.RaiseRules(rules))));

            assertThat(Log.run(
                            node,
                            "CREATE TABLE t(a CHECK(a = '" + text + "'))",
                            "INSERT INTO t VALUES(vector_extract('[-0]'))"))
                    .noneMatch(StatementResult.Failed.class::isInstance);
        }
        try (SQLiteConnection reader = SqliteConnections.openReader(file, ClusterLimits.DEFAULT)) {
            ContentHash.prepare(reader, ClusterLimits.DEFAULT, new Rules(rules));

            assertThat(Queries.list(reader, "SELECT vector_extract('[-0]')", row -> row.getString(1)))
                    .containsExactly(text);
        }
    }

    private static String outcome(SqliteStateMachine node, String sql) {
        StatementResult result = Log.run(node, sql).get(0);
        return result instanceof StatementResult.Failed failed ? ErrorCode.nameOf(failed.code()) : DONE;
    }
}
