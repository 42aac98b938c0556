package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new generation aborts concurrent transactions, so only a change of what statements mean may start one. */
class RegistryTests {

    private static final String INSERT = "INSERT INTO t VALUES(1)";

    @TempDir
    Path directory;

    private SqliteStateMachine node;

    @BeforeEach
    void open() {
        node = SqliteStateMachine.open(directory.resolve("db"), ClusterLimits.DEFAULT);
        Log.run(node, "CREATE TABLE t(a)");
    }

    @AfterEach
    void close() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"user/ann", "token/1", "lock/0"})
    void anOrdinaryNameIsVisibleAtOnceAndKeepsTheGeneration(String name) {
        int generation = node.writeGate().generation();

        register(name, "first");
        assertThat(node.registry()).containsEntry(name, "first");
        register(name, null);
        assertThat(node.registry()).doesNotContainKey(name);

        assertThat(node.writeGate().generation()).isEqualTo(generation);
    }

    @Test
    void allowingARefusedStatementStartsANewGeneration() {
        node.applyAsFailed(new Log(node.appliedIndex()).entry(INSERT));
        assertThat(Log.run(node, INSERT).get(0)).isInstanceOf(StatementResult.Failed.class);
        int generation = node.writeGate().generation();

        node.registry().keySet().stream().filter(RefusedStatements::isRefusal).forEach(name -> register(name, null));

        assertThat(node.writeGate().generation()).isGreaterThan(generation);
        assertThat(Log.run(node, INSERT)).containsExactly(new StatementResult.Changed(1, 1));
    }

    @Test
    void autoAnalyzeKeepsTheMeaningOfThePreviousReleasesName() {
        assertThat(node.limits().settingsByName()).containsEntry("autoAnalyze", 1L);

        register("off/autoAnalyze", "1");
        assertThat(node.limits().settingsByName()).containsEntry("autoAnalyze", 0L);
        node.close();
        node = SqliteStateMachine.open(directory.resolve("db"), ClusterLimits.DEFAULT);
        assertThat(node.limits().settingsByName()).containsEntry("autoAnalyze", 0L);

        register("off/autoAnalyze", null);
        assertThat(node.limits().settingsByName()).containsEntry("autoAnalyze", 1L);
    }

    @Test
    void autoAnalyzeChangesInOneEntryWithOtherSettings() {
        Command change = new Command.ChangeSettings(Map.of("autoAnalyze", 0L, "foreignKeys", 1L));

        Log.apply(node, new Log(node.appliedIndex()).entry(change));

        assertThat(node.limits().settingsByName())
                .containsEntry("autoAnalyze", 0L)
                .containsEntry("foreignKeys", 1L);
        assertThat(node.registry()).containsKey("off/autoAnalyze");
    }

    private void register(String name, @Nullable String value) {
        Log.apply(node, new Log(node.appliedIndex()).entry(new Command.Register(name, value)));
    }
}
