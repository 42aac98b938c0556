package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.Disks;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.connection.ClusterLimits;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The way out of a disk that is almost full. */
class DeletionsTests {

    private static final long MINIMUM = 1 << 20;

    private SqliteStateMachine machine;

    @BeforeEach
    void open(@TempDir Path directory) {
        machine = SqliteStateMachine.open(directory.resolve("node.sqlite"), ClusterLimits.DEFAULT);
    }

    @AfterEach
    void close() {
        machine.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            delete from t                                    | true
            WITH old AS (SELECT 1) DELETE FROM t             | true
            /* first */ DROP INDEX i; SELECT 1; DROP TABLE t | true
            DELETE FROM t; INSERT INTO t VALUES(1)           | false
            ALTER TABLE t DROP COLUMN c                      | false
            UPDATE t SET c = NULL                            | false
            SELECT 1                                         | false
            PRAGMA defer_foreign_keys = 1; DELETE FROM t     | true
            PRAGMA user_version = 1; DELETE FROM t           | false
            """)
    void aCommandCountsIfItWritesNothingElse(String statements, boolean counts) {
        assertThat(machine.onlyDeletes(CommandCodec.encode(Log.command(true, statements.split(";")))))
                .isEqualTo(counts);
    }

    @ParameterizedTest
    @CsvSource({"BEGIN, false", "EXTEND, false", "ABANDON, true", "CLEAN_UP, true"})
    void anUnfinishedIndexCanBeRemovedButNotContinued(Command.BuildIndex.Step step, boolean counts) {
        Command command = new Command.BuildIndex(step, "CREATE INDEX i ON t(a)", new Command.BuildIndex.Size(1, 2, 1));

        assertThat(machine.onlyDeletes(CommandCodec.encode(command))).isEqualTo(counts);
    }

    @ParameterizedTest
    @CsvSource({"turn/0, true", "user/ann, false"})
    void anApplicationCanTakeTheSchemaLockToStart(String name, boolean counts) {
        assertThat(machine.onlyDeletes(CommandCodec.encode(new Command.Register(name, "1 1"))))
                .isEqualTo(counts);
    }

    @Test
    void thePagesOfDeletedRowsCountAsSpaceWhileHalfOfTheMinimumIsFree() {
        Log.run(machine, "CREATE TABLE t(b)", "INSERT INTO t VALUES(zeroblob(2000000))");
        assertThat(Disks.isShort(MINIMUM, MINIMUM, machine::reusableBytes)).isFalse();
        assertThat(Disks.isShort(MINIMUM - 1, MINIMUM, machine::reusableBytes)).isTrue();

        Log.run(machine, "DELETE FROM t");

        assertThat(Disks.isShort(MINIMUM / 2, MINIMUM, machine::reusableBytes)).isFalse();
        assertThat(Disks.isShort(MINIMUM / 2 - 1, MINIMUM, machine::reusableBytes))
                .isTrue();
    }
}
