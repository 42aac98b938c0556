package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.Installation;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.node.storage.DurableLogOptions;
import io.lightraft.node.storage.segment.LogIdentity;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import io.lightraft.raft.api.SnapshotMetadata;
import io.lightraft.sql.apply.Log;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.watchdog.Watchdog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A process installs a snapshot while its database is open, with readers and a write-ahead log. It is stopped at each
 * system call that writes, syncs or names a file, so the disk holds what a kill would leave. A restart from there must
 * find the state, log and membership either all old or all new.
 */
@Tag("thorough")
class InstallCrashTests {

    private static final ConfState OLD = ConfState.ofVoters(List.of(1L, 2L, 3L));
    private static final ConfState NEW = ConfState.ofVoters(List.of(1L, 2L, 4L));
    private static final long OLD_INDEX = 3;
    private static final long NEW_INDEX = 20;
    private static final long LAST_IN_OLD_LOG = 9;
    private static final SnapshotMetadata SNAPSHOT = new SnapshotMetadata(NEW, NEW_INDEX, 2);

    @TempDir
    Path directory;

    /** The follower's process. */
    public static final class Follower {

        private Follower() {}

        public static void main(String[] args) throws Exception {
            Path directory = Path.of(args[0]);
            SqliteStateMachine state = state(directory, "follower");
            state.apply(List.of(new Log(OLD_INDEX - 1).entry("INSERT INTO t VALUES('old, in the -wal')")));
            ReaderPool readers = new ReaderPool(state, new Watchdog(state), 2);
            Duration soon = Duration.ofSeconds(10);
            readers.read(RequestContext.ofNode(soon, soon), reader -> null);
            DurableLog log = log(directory);
            StepByStep.begin();
            Installation.run(directory.resolve("snapshots"), directory.resolve("copy"), SNAPSHOT, state, log);
            StepByStep.end();
        }
    }

    @Test
    void aKillAtAnyStepLeavesTheOldOrTheNew() throws Exception {
        leaveData();
        List<Path> stops = StepByStep.run(Follower.class, directory.resolve("data"));
        List<String> outcomes = new ArrayList<>();
        for (Path stop : stops) {
            outcomes.add(outcome(stop));
        }
        System.out.println("stopped at " + stops.size() + " steps: " + outcomes.indexOf("new") + " times the old");
        assertThat(outcomes).contains("old", "new").isSortedAccordingTo((a, b) -> b.compareTo(a));
    }

    private void leaveData() throws IOException {
        Path data = Files.createDirectory(directory.resolve("data"));
        try (SqliteStateMachine leader = state(data, "leader")) {
            Log entries = new Log(0);
            leader.apply(List.of(entries.entry("CREATE TABLE t(a)"), entries.entry("INSERT INTO t VALUES('new')")));
            leader.apply(LongStream.rangeClosed(3, NEW_INDEX)
                    .mapToObj(index -> entries.empty(index == NEW_INDEX ? NEW : null))
                    .toList());
            leader.copyTo(data.resolve("copy"));
        }
        try (SqliteStateMachine follower = state(data, "follower");
                DurableLog log = log(data)) {
            follower.bootstrap(new StateMachine.AppliedPosition(1, 1, OLD));
            follower.apply(List.of(new Log(1).entry("CREATE TABLE t(a)", "INSERT INTO t VALUES('old')")));
            log.installSnapshot(new SnapshotMetadata(OLD, 1, 1));
            log.append(
                    new HardState(2, 1, OLD_INDEX),
                    LongStream.rangeClosed(2, LAST_IN_OLD_LOG)
                            .mapToObj(index -> Entry.empty(1, index))
                            .toList());
            log.sync();
        }
    }

    private static String outcome(Path data) throws IOException {
        try (SqliteStateMachine state = state(data, "follower");
                DurableLog log = log(data)) {
            StateMachine.AppliedPosition applied = Installation.recover(data.resolve("snapshots"), state, log);
            String rows = Log.run(state, "SELECT group_concat(a, '; ') FROM t").toString();
            assertThat(log.initialHardState().vote()).as("%s", data).isEqualTo(1);
            assertThat(log.initialHardState().term()).isEqualTo(2);
            if (applied.index() == OLD_INDEX) {
                assertThat(rows).as("%s", data).contains("old; old, in the -wal");
                assertThat(applied.confState()).isEqualTo(OLD);
                assertThat(log.lastIndex()).isEqualTo(LAST_IN_OLD_LOG);
                return "old";
            }
            assertThat(rows).as("%s", data).contains("[[new]]").doesNotContain("old");
            assertThat(applied).as("%s", data).isEqualTo(new StateMachine.AppliedPosition(NEW_INDEX, 2, NEW));
            assertThat(log.firstIndex()).isEqualTo(NEW_INDEX + 1);
            assertThat(log.lastIndex()).isEqualTo(NEW_INDEX);
            assertThat(log.term(NEW_INDEX)).isEqualTo(2);
            return "new";
        }
    }

    private static SqliteStateMachine state(Path data, String name) {
        return SqliteStateMachine.open(data.resolve(name + ".sqlite"), ClusterLimits.DEFAULT);
    }

    private static DurableLog log(Path data) {
        return DurableLog.open(
                data.resolve("follower.raft"),
                new LogIdentity("test", "0"),
                DurableLogOptions.DEFAULTS.withSegmentBytes(1 << 16));
    }
}
