package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.StatementResult.Changed;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.connection.ClusterLimits;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An index that doesn't match its table's rows came with a loaded file, so every node has the same damage. */
class DamagedIndexTests {

    @TempDir
    Path directory;

    @Test
    void isTheStatementsFailureAndIsMadeAnewByReindex() throws SQLException {
        Path file = directory.resolve("x.sqlite");
        try (SqliteStateMachine machine = SqliteStateMachine.open(file, ClusterLimits.DEFAULT)) {
            Log.run(machine, "CREATE TABLE t(a, b)", "CREATE INDEX i ON t(a)", "INSERT INTO t VALUES(1, 2), (3, 4)");
        }
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            for (String sql : List.of(
                    "PRAGMA writable_schema = 1",
                    "UPDATE sqlite_schema SET sql = 'CREATE INDEX i ON t(b)' WHERE name = 'i'")) {
                try (PreparedStatement statement = plain.prepareStatement(sql)) {
                    statement.execute();
                }
            }
        }
        try (SqliteStateMachine machine = SqliteStateMachine.open(file, ClusterLimits.DEFAULT)) {
            assertThat(Log.run(machine, "DELETE FROM t WHERE a = 1").get(0))
                    .isInstanceOfSatisfying(
                            Failed.class, failed -> assertThat(failed.message()).contains("REINDEX;"));
            assertThat(Log.run(machine, "INSERT INTO t VALUES(5, 6)").get(0)).isInstanceOf(Changed.class);
            assertThat(Log.run(machine, "REINDEX", "DELETE FROM t").get(1)).isEqualTo(new Changed(3, 3));
        }
    }
}
