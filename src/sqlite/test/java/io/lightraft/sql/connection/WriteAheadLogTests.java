package io.lightraft.sql.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.apply.Log;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WriteAheadLogTests {

    @Tag("thorough")
    @Test
    void aLargeFileShrinksByOnePieceAfterEachBatchAndLosesNoCommit(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("db");
        Path wal = Path.of(file + "-wal");
        try (SqliteStateMachine machine = SqliteStateMachine.open(file, Log.ROOMY)) {
            Log.run(machine, "CREATE TABLE t(a)", "CREATE TABLE later(a)");
            Log.run(machine, "INSERT INTO t SELECT zeroblob(30000000) FROM (VALUES(1), (2), (3))");
            long length = Files.size(wal);
            assertThat(length).isGreaterThan(WriteAheadLog.LONG_BYTES + WriteAheadLog.PIECE_BYTES);
            assertThat(machine.makeDurable()).isTrue();

            Log.run(machine, "INSERT INTO later VALUES(1)");
            assertThat(wal).hasSize(length - WriteAheadLog.PIECE_BYTES);
            Log.run(machine, "INSERT INTO later VALUES(2)");
            assertThat(wal).hasSize(WriteAheadLog.LONG_BYTES);

            Path crashed = Files.copy(file, directory.resolve("crashed"));
            Files.copy(wal, Path.of(crashed + "-wal"));
            try (Connection connection = SqliteConnections.openScratchCopy(crashed)) {
                List<Long> rows = Queries.list(connection, "SELECT a FROM later", row -> row.getLong(1));
                assertThat(rows).containsExactly(1L, 2L);
            }
        }
    }

    @Test
    void aRolledBackWriteGivesBackOnePieceOrAllThatItsTimeAllows(@TempDir Path directory) throws Exception {
        Path file = directory.resolve("db");
        Path wal = Path.of(file + "-wal");
        try (WriteConnection writer = new WriteConnection(file, Log.ROOMY)) {
            writer.execute("CREATE TABLE t(a)");
            writer.execute("INSERT INTO t VALUES('kept')");
            long committed = Files.size(wal);
            writer.begin();
            writer.execute("INSERT INTO t SELECT zeroblob(29000000) FROM (VALUES(1), (2), (3), (4), (5))");
            writer.rollback();
            long length = Files.size(wal);

            WriteAheadLog.discardRolledBack(writer, Duration.ZERO);
            assertThat(wal).hasSize(length - WriteAheadLog.PIECE_BYTES);

            WriteAheadLog.discardRolledBack(writer, Duration.ofMinutes(1));
            assertThat(Files.size(wal)).isBetween(committed, WriteAheadLog.PIECE_BYTES);
            assertThat(writer.number("SELECT count(*) FROM t")).isEqualTo(1);
        }
    }
}
