package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.StatementResult.Changed;
import io.lightraft.sql.command.StatementResult.Failed;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A table may have a column named rowid that is not its rowid. */
class RowidColumnTests {

    private static final String INSERT = "INSERT INTO t(rowid, a) VALUES(9223372036854775807, 1)";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {"rowid INTEGER, a", "rowid, oid, a", "rowid INTEGER PRIMARY KEY, a) WITHOUT ROWID; SELECT (1"})
    void mayHoldTheLargestNumber(String columns) throws Exception {
        try (TwinNodes nodes = new TwinNodes(directory)) {
            nodes.run(("CREATE TABLE t(" + columns + ")").split("; "));
            assertThat(nodes.run(INSERT, "INSERT INTO t(rowid, a) VALUES(1, 1)"))
                    .allMatch(Changed.class::isInstance);
        }
    }

    @Test
    void saysNothingOfTheRowidsOfItsTable() throws Exception {
        try (TwinNodes nodes = new TwinNodes(directory)) {
            nodes.run("CREATE TABLE t(rowid, a INTEGER PRIMARY KEY)");
            assertThat(nodes.run("INSERT INTO t VALUES(1, 9223372036854775807)").get(0))
                    .isInstanceOf(Failed.class);
        }
    }
}
