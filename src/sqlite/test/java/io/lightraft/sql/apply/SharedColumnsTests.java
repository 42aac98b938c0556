package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SharedColumnsTests {

    @Test
    void theResultsOfOneWriteKeepEachColumnOnce(@TempDir Path directory) {
        try (SqliteStateMachine machine =
                SqliteStateMachine.open(directory.resolve("x.sqlite"), ClusterLimits.DEFAULT)) {
            Log.run(machine, "CREATE TABLE t(a, b)");

            List<List<Column>> columns =
                    Log.run(machine, "SELECT * FROM t", "SELECT *, 1 FROM t", "DELETE FROM t RETURNING *").stream()
                            .map(result -> ((StatementResult.Rows) result).columns())
                            .toList();

            assertThat(columns.get(1)).extracting(Column::name).containsExactly("a", "b", "1");
            assertThat(columns.get(1).get(0)).isSameAs(columns.get(0).get(0));
            assertThat(columns.get(2)).isSameAs(columns.get(0));
        }
    }
}
