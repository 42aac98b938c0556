package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.node.api.state.StateMachine;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules 3 answer {@code substr(x'', 1, 4)} with NULL, and later ones with an empty blob. */
class EngineChangeTests {

    private static final String OLD = "3.53.4.0 amd64";
    private static final String NEW = "3.55.0.0 amd64";

    @TempDir
    Path directory;

    private SqliteStateMachine machine;
    private final List<Long> hashed = new CopyOnWriteArrayList<>();

    private void begin(int rules, String... statements) {
        machine = SqliteStateMachine.open(directory.resolve("node.sqlite"), ClusterLimits.DEFAULT);
        machine.hashes().onContent((index, hash) -> hashed.add(index));
        machine.bootstrap(new StateMachine.AppliedPosition(1, 1, ConfState.ofVoters(List.of(1L))));
        raise(rules, OLD);
        assertThat(Log.run(machine, statements)).noneMatch(StatementResult.Failed.class::isInstance);
    }

    @AfterEach
    void close() {
        machine.close();
    }

    private long raise(int rules, String engines) {
        Log.apply(
                machine,
                new Log(machine.appliedIndex()).entry(machine.rules().raise().command(rules, engines)));
        return machine.appliedIndex();
    }

    private void beginWithIndexesOfRules3() {
        begin(
                3,
                "CREATE TABLE f(b, head AS (substr(b, 1, 4)) UNIQUE)",
                "CREATE INDEX of_expression ON f(substr(b, 1, 4))",
                "CREATE INDEX of_some ON f(b) WHERE substr(b, 1, 4) IS NOT NULL",
                "INSERT INTO f VALUES(x''), (x'01')");
    }

    private String integrity() {
        return String.join(
                "\n", machine.database().writer().jdbc().queryForList("PRAGMA integrity_check", String.class));
    }

    @Test
    void rebuildsIndexesThatVersion4LeftStale() {
        beginWithIndexesOfRules3();
        raise(4, NEW);
        assertThat(integrity()).contains("of_expression", "of_some", "sqlite_autoindex_f_1");

        long index = raise(5, NEW);

        assertThat(integrity()).isEqualTo("ok");
        await().until(() -> hashed.contains(index));
    }

    @Test
    void findsTheIndexesEvenIfATableHidesAPragma() {
        beginWithIndexesOfRules3();
        Log.run(machine, "CREATE TABLE pragma_index_list(a)");
        raise(4, NEW);
        raise(5, NEW);

        assertThat(integrity()).isEqualTo("ok");
    }

    @Test
    void anUpgradeFromVersion3TakesTwoCommands() {
        beginWithIndexesOfRules3();
        raise(5, NEW);
        assertThat(machine.rules().isPreparedFor().test(NEW)).isFalse();
        raise(5, NEW);
        assertThat(machine.rules().isPreparedFor().test(NEW)).isTrue();
        assertThat(integrity()).isEqualTo("ok");
    }

    @ParameterizedTest
    @ValueSource(strings = {NEW, ""})
    void fromVersion8OneCommandRebuildsThemEvenIfTheEnginesAreUnknown(String engines) {
        beginWithIndexesOfRules3();

        raise(8, engines);

        assertThat(integrity()).isEqualTo("ok");
        assertThat(machine.rules().isPreparedFor().test(NEW)).isEqualTo(!engines.isEmpty());
        assertThat(Log.run(machine, "DELETE FROM f")).noneMatch(StatementResult.Failed.class::isInstance);
    }

    @Test
    void rebuildsIndexesWithTheRegularExpressionsOfVersion6() {
        begin(
                5,
                "CREATE TABLE t(a)",
                "CREATE INDEX i ON t(regexp_replace(a, '(x)', '${1}0'))",
                "INSERT INTO t VALUES('x')");
        raise(6, OLD);
        assertThat(machine.rules().isPreparedFor().test(OLD)).isFalse();
        raise(6, OLD);
        assertThat(machine.rules().isPreparedFor().test(OLD)).isTrue();
        assertThat(integrity()).isEqualTo("ok");
    }

    @Test
    void comparesContentOnlyWhenTheEnginesChange() {
        begin(5, "CREATE TABLE t(a)");
        assertThat(machine.rules().isPreparedFor().test(OLD)).isTrue();
        assertThat(machine.rules().isPreparedFor().test(NEW)).isFalse();
        raise(5, OLD);
        long index = raise(5, NEW);
        await().until(() -> hashed.contains(index));
        assertThat(hashed).containsExactly(index);
    }

    @Test
    void anIndexThatCannotBeRebuiltStopsNoOther() {
        begin(
                3,
                "CREATE TABLE f(b)",
                "CREATE UNIQUE INDEX a_unique ON f(substr(b, 1, 4))",
                "CREATE INDEX b_plain ON f(substr(b, 1, 4))",
                "INSERT INTO f VALUES(x''), (x'')");
        raise(4, NEW);
        raise(5, NEW);
        assertThat(integrity()).contains("a_unique").doesNotContain("b_plain");
        assertThat(machine.rules().isPreparedFor().test(NEW)).isTrue();
    }

    @Test
    void sqlitesOwnTablesGetNoRowidNearTheLargest() throws SQLException {
        List<String> writes = List.of(
                "UPDATE sqlite_sequence SET rowid = " + (Long.MAX_VALUE - 1),
                "REPLACE INTO sqlite_stat1(rowid, tbl, stat) VALUES(" + (Long.MAX_VALUE - 1) + ", 'a', '1')");
        begin(
                4,
                "CREATE TABLE a(id INTEGER PRIMARY KEY AUTOINCREMENT)",
                "INSERT INTO a DEFAULT VALUES",
                "ANALYZE",
                writes.get(0),
                writes.get(1));

        raise(5, NEW);

        for (String write : writes) {
            assertThat(Log.run(machine, write).get(0))
                    .isInstanceOfSatisfying(
                            StatementResult.Failed.class,
                            failed -> assertThat(failed.message()).contains("a rowid above"));
        }
        assertThat(machine.database().writer().number("SELECT max(rowid) FROM sqlite_sequence"))
                .isEqualTo(1);
        assertThat(machine.database().writer().number("SELECT max(rowid) FROM sqlite_stat1"))
                .isBetween(1L, 100L);
    }
}
