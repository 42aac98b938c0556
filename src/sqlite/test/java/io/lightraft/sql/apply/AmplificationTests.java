package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.lightraft.node.api.state.ApplyActivity;
import io.lightraft.node.api.state.FailedEntryException;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.storage.SmallDisk;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An entry that amplifies its input changes nothing, so that it can run on the leader first. */
class AmplificationTests {
    private static final String COUNT = "WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n LIMIT %d) ";

    @TempDir
    Path directory;

    private SqliteStateMachine machine;

    @BeforeEach
    void open() {
        machine = SqliteStateMachine.open(directory.resolve("db"), ClusterLimits.DEFAULT.withForeignKeys(true));
        Log.run(
                machine,
                "CREATE TABLE t(a)",
                "CREATE TABLE n300(i INTEGER PRIMARY KEY)",
                COUNT.formatted(300) + "INSERT INTO n300 SELECT i FROM n",
                "CREATE TABLE doc(body)",
                "INSERT INTO doc VALUES(json_object('a', hex(zeroblob(60000))))",
                "CREATE VIEW joined AS SELECT 1 AS a",
                "CREATE TRIGGER fill INSTEAD OF INSERT ON joined BEGIN INSERT INTO t SELECT 1 FROM n300 a, n300 b; END",
                "CREATE TABLE patched(a)",
                "CREATE TRIGGER patch AFTER INSERT ON patched BEGIN UPDATE doc SET body = json_patch('{}', body); END");
    }

    @AfterEach
    void close() {
        machine.close();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO t SELECT a.i FROM n300 a, n300 b",
                "INSERT INTO joined VALUES(1)",
                "WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n LIMIT 9000) INSERT INTO t SELECT i FROM n",
                "INSERT INTO t SELECT json_patch('{}', body) FROM doc",
                "INSERT INTO t SELECT JSONB_PATCH('{}', replace(body, 'a', 'b')) FROM doc",
                "INSERT INTO t SELECT json_patch(trim(body, ' '), '{}') FROM doc",
                "INSERT INTO patched VALUES(1)",
                "INSERT INTO t SELECT regexp_replace(body, '0*x|0', '') FROM doc"
            })
    void isTooHeavyAndLeavesTheLimitsAsTheyWere(String sql) {
        for (int attempt = 0; attempt < 2; attempt++) { // the first one may have replaced functions
            assertThat(Log.run(machine, sql)).containsExactly(StatementRunner.TOO_HEAVY);
        }
        assertThat(Log.run(machine, "INSERT INTO t SELECT body FROM doc"))
                .containsExactly(new StatementResult.Changed(1, 1));
    }

    @Test
    void aSmallPatchIsOneEntry() {
        assertThat(Log.run(machine, "INSERT INTO t VALUES(json_patch('{}', '{\"a\":1}'))"))
                .containsExactly(new StatementResult.Changed(1, 1));
    }

    @Test
    void theBudgetGrowsWithTokensButNotWithLongValues() {
        assertThat(Log.run(machine, "INSERT INTO t VALUES(0)" + ",(1)".repeat(19_999)))
                .containsExactly(new StatementResult.Changed(20_000, 20_000));
        assertThat(Log.run(machine, "DELETE FROM t WHERE a <> '" + "1,".repeat(20_000) + "'"))
                .containsExactly(StatementRunner.TOO_HEAVY);
    }

    @Test
    void aCancelledEntryLeavesNothingAndTheNextOneRuns() {
        long index = machine.applied().index() + 1;
        CompletableFuture<?> slow = CompletableFuture.runAsync(() -> Log.run(
                machine,
                "INSERT INTO t VALUES(1)",
                COUNT.formatted(1000) + "INSERT INTO t SELECT length(printf('%.*c', 30000000 + i, 'x')) FROM n"));
        await().pollInterval(Duration.ofMillis(5)).until(() -> {
            machine.cancel(index);
            return slow.isDone();
        });

        assertThatThrownBy(slow::join).hasCauseInstanceOf(FailedEntryException.class);
        assertThat(machine.activity()).isNull();
        assertThat(Log.run(machine, "INSERT INTO t VALUES(1)")).containsExactly(new StatementResult.Changed(1, 1));
    }

    @Test
    void anEntryThatFillsTheDiskIsBlamedAloneAndItsSpaceIsFreed() throws IOException {
        try (SmallDisk disk = SmallDisk.mount(directory.resolve("small"), 32);
                SqliteStateMachine small =
                        SqliteStateMachine.open(disk.directory().resolve("db"), ClusterLimits.DEFAULT)) {
            List<ApplyActivity> seen = new ArrayList<>();
            small.onFullDisk(new StateMachine.DiskSpaceWaiter() {
                @Override
                public boolean awaitDiskSpace(String what, boolean first) {
                    ApplyActivity now = Objects.requireNonNull(small.activity());
                    small.cancel(now.index());
                    return seen.add(now);
                }

                @Override
                public void diskSpaceFound() {}
            });
            Log.run(small, "CREATE TABLE t(a)");
            Log log = new Log(1);

            assertThat(Log.apply(
                            small,
                            log.entry("INSERT INTO t VALUES(1)"),
                            log.entry(COUNT.formatted(100) + "INSERT INTO t SELECT zeroblob(1000000) FROM n"),
                            log.entry("INSERT INTO t VALUES(3)")))
                    .hasSize(1);
            assertThat(seen)
                    .extracting(ApplyActivity::index, ApplyActivity::obstacle)
                    .containsExactly(tuple(3L, ApplyActivity.Obstacle.OWN_OUTPUT));
            assertThat(disk.freeBytes()).isGreaterThan(30L << 20);
            assertThat(Log.run(small, "INSERT INTO t VALUES(2)")).containsExactly(new StatementResult.Changed(1, 2));
        }
    }
}
