package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RandomNumbersTests {

    @TempDir
    Path directory;

    @Test
    void statementsOfOneEntryDrawDifferentKeys() {
        String insert = "INSERT INTO t(v) VALUES(1), (2), (3)";
        try (SqliteStateMachine machine = SqliteStateMachine.open(directory.resolve("db"), ClusterLimits.DEFAULT)) {
            Log.run(machine, "CREATE TABLE t(id TEXT PRIMARY KEY DEFAULT (hex(randomblob(16))), v)");

            List<StatementResult> results =
                    Log.run(machine, Collections.nCopies(20, insert).toArray(String[]::new));

            assertThat(results).hasSize(20).allMatch(StatementResult.Changed.class::isInstance);
        }
    }
}
