package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Schemas of earlier releases, and of loaded files, may have LIKE in an index or a generated column. */
class LikeInSchemaTests {

    @TempDir
    Path directory;

    @Test
    void aFileOfAnEarlierReleaseOpensWholeAndIsWrittenTo() throws SQLException {
        Path file = directory.resolve("lightraft-0.sqlite");
        SqliteStateMachine.open(file, ClusterLimits.DEFAULT).close();
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement sql = plain.createStatement()) {
            sql.execute("CREATE TABLE t(a, b AS (a LIKE 'x%') STORED)");
            sql.execute("CREATE INDEX i ON t(a) WHERE a LIKE 'x%'");
            sql.execute("INSERT INTO t(a) VALUES('xy'), ('z')");
            sql.execute("DROP TABLE _lightraft_recent_keys"); // new in 4
            sql.execute("UPDATE _lightraft_state SET format_version = 3");
        }
        try (SqliteStateMachine machine = SqliteStateMachine.open(file, ClusterLimits.DEFAULT)) {
            assertThat(Log.run(machine, "INSERT INTO t(a) VALUES('xz')"))
                    .containsExactly(new StatementResult.Changed(1, 3));
            assertThat(Log.run(machine, "DELETE FROM t WHERE a LIKE 'x%'"))
                    .containsExactly(new StatementResult.Changed(2, 3));
            assertThat(Log.run(machine, "CREATE TABLE other(a)"))
                    .hasSize(1)
                    .noneMatch(StatementResult.Failed.class::isInstance);
        }
    }
}
