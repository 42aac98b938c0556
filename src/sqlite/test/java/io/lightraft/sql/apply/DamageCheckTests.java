package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.FlippedBits;
import io.lightraft.node.api.state.FailedEntryException;
import io.lightraft.node.api.state.StateDamage;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** Damaged pages lead to a finding. Nothing that a client can do to a sound file does. */
class DamageCheckTests {

    private static final SQLException MALFORMED =
            new SQLiteException("database disk image is malformed", SQLiteErrorCode.SQLITE_CORRUPT);

    @TempDir
    Path directory;

    private SqliteStateMachine open() {
        return SqliteStateMachine.open(directory.resolve("x.sqlite"), ClusterLimits.DEFAULT);
    }

    private SqliteStateMachine openDamaged(StateDamage.Remedy remedy) throws IOException {
        try (SqliteStateMachine machine = open()) {
            Log.run(machine, "CREATE TABLE t(a)", "INSERT INTO t VALUES('needle')");
            machine.copyTo(directory.resolve("sound"));
        }
        FlippedBits.inPageHeader(directory.resolve("x.sqlite"), "needle");
        SqliteStateMachine machine = open();
        machine.damage().setRemedy(remedy);
        return machine;
    }

    @Test
    void anEntryThatMeetsDamageWaitsForASoundCopy() throws IOException {
        try (SqliteStateMachine machine = openDamaged(StateDamage.Remedy.OTHER_NODE)) {
            assertThatThrownBy(() -> Log.run(machine, "INSERT INTO t VALUES(1)"))
                    .isInstanceOf(FailedEntryException.class);
            await().until(() -> machine.damage().finding().isPresent());

            machine.replaceWith(directory.resolve("sound"));

            assertThat(machine.damage().finding()).isEmpty();
            assertThat(Log.run(machine, "INSERT INTO t VALUES(1)")).containsExactly(new StatementResult.Changed(1, 2));
        }
    }

    @Test
    void withoutAnotherNodeClientsAreNotSentAwayAndTheFileCanBeExported() throws IOException {
        try (SqliteStateMachine machine = openDamaged(StateDamage.Remedy.NONE)) {
            machine.damage().divertIfDamaged(MALFORMED);
            await().until(() -> machine.damage().finding().isPresent());

            machine.exportTo(directory.resolve("export"));
            assertThat(directory.resolve("export")).isNotEmptyFile();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE VIRTUAL TABLE f USING fts5(a, content=t); INSERT INTO f(rowid, a) VALUES(7, 'x')",
                "CREATE VIRTUAL TABLE f USING fts5(a, content=t); DROP TABLE t",
                "CREATE VIRTUAL TABLE f USING fts4(a, content=t); INSERT INTO t VALUES('x')",
                "CREATE VIRTUAL TABLE f USING fts5(a); UPDATE f_data SET block = x'ffffffff'",
                "CREATE VIRTUAL TABLE r USING rtree(id, x, y); UPDATE r_node SET data = x'00'",
                "CREATE TABLE \"*** in database\"(a); ANALYZE; INSERT INTO sqlite_stat1 VALUES('t', 'x', 'y')",
                "CREATE TABLE \"if\"(a); CREATE TABLE \"IF\" AS SELECT 1"
            })
    void anErrorOnAFileThatOnlySqlHasChangedLeadsToNoFinding(String script) {
        try (SqliteStateMachine machine = open()) {
            Log.run(machine, "CREATE TABLE t(a)");
            Log.run(machine, script.split("; "));

            machine.damage().notice(MALFORMED);

            await().until(machine.damage()::takeSuspicion);
            assertThat(machine.damage().finding()).isEmpty();
        }
    }
}
