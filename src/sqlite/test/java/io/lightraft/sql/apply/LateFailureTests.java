package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A full-text index writes an INSERT's data only at the next savepoint or at COMMIT. If that write to its shadow tables
 * fails, the INSERT must fail the same way on every node, and the other statements continue.
 */
class LateFailureTests {

    private static final String INSERT = "INSERT INTO f VALUES('three')";

    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void damageAnIndex() throws Exception {
        file = directory.resolve("a.sqlite");
        try (SqliteStateMachine machine = open()) {
            Log.run(
                    machine,
                    "CREATE TABLE t(a)",
                    "CREATE VIRTUAL TABLE f USING fts5(x)",
                    "INSERT INTO f VALUES('one')");
        }
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            plain.createStatement().execute("INSERT INTO f_idx VALUES(2, x'', 2)");
        }
    }

    private SqliteStateMachine open() {
        return SqliteStateMachine.open(file, ClusterLimits.DEFAULT);
    }

    @Test
    void isTheStatementsOwnResult() {
        try (SqliteStateMachine machine = open()) {
            List<StatementResult> results =
                    Log.run(machine, "INSERT INTO t VALUES(1)", INSERT, "INSERT INTO t VALUES(2)");
            assertThat(results.get(1)).isInstanceOf(StatementResult.Failed.class);
            assertThat(Log.run(machine, "SELECT count(*) FROM t").toString()).contains("[[2]]");
        }
    }

    @Test
    void undoesAnAtomicEntry() {
        try (SqliteStateMachine machine = open()) {
            Log log = new Log(machine.applied().index());
            List<StatementResult> results = Log.apply(machine, log.atomic("INSERT INTO t VALUES(1)", INSERT))
                    .get(0);
            assertThat(results).last().isInstanceOf(StatementResult.Failed.class);
            assertThat(Log.run(machine, "SELECT count(*) FROM t").toString()).contains("[[0]]");
        }
    }
}
