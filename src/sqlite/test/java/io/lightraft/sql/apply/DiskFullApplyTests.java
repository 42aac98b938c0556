package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.FailedEntryException;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.storage.SmallDisk;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.NodeFault;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A committed entry must be applied. On a full disk the node waits for space, and no result shows that it did. */
class DiskFullApplyTests {

    private static final int BATCH = 20;

    @TempDir
    Path directory;

    @Test
    @Tag("thorough")
    void aFullDiskIsWaitedForAndLeavesTheSameResultsAsARoomyOne() throws Exception {
        List<CommittedEntry> entries = entries();
        SqliteStateMachine roomy = open(directory.resolve("roomy.sqlite"));
        List<String> expected = play(roomy, entries);
        try (SmallDisk disk = SmallDisk.mount(directory.resolve("small"), 24)) {
            SqliteStateMachine small = open(disk.directory().resolve("small.sqlite"));
            AtomicInteger waits = new AtomicInteger();
            AtomicInteger found = new AtomicInteger();
            small.onFullDisk(waiter(waits, found, disk));
            List<String> seen = new ArrayList<>();
            for (int from = 0; from < entries.size(); from += BATCH) {
                if (from % (4 * BATCH) == 0) {
                    disk.fillUpTo(100_000);
                }
                seen.addAll(play(small, entries.subList(from, Math.min(entries.size(), from + BATCH))));
                if (disk.freeBytes() < 1 << 20) {
                    disk.clear();
                }
            }
            assertThat(found).hasPositiveValue();
            assertThat(waits).hasValueGreaterThan(found.get());
            assertThat(seen).isEqualTo(expected);
            assertThat(small.runningHash()).isEqualTo(roomy.runningHash());
            assertThat(small.applied()).isEqualTo(roomy.applied());
            small.close();
        }
        roomy.close();
    }

    @Test
    void withoutAnybodyWhoWaitsItIsAFaultOfTheNodeAndNothingIsApplied() throws Exception {
        try (SmallDisk disk = SmallDisk.mount(directory.resolve("small"), 8)) {
            SqliteStateMachine machine = open(disk.directory().resolve("small.sqlite"));
            Log.run(machine, "CREATE TABLE t(a)");
            disk.fillUpTo(0);
            StateMachine.AppliedPosition before = machine.applied();
            assertThatThrownBy(() -> Log.run(machine, "INSERT INTO t VALUES(zeroblob(900000))"))
                    .isInstanceOf(NodeFault.class)
                    .hasMessageContaining("full");
            assertThat(machine.applied()).isEqualTo(before);
            disk.clear();
            assertThat(Log.run(machine, "INSERT INTO t VALUES(zeroblob(900000))"))
                    .containsExactly(new StatementResult.Changed(1, 1));
            machine.close();
        }
    }

    @Test
    void whatHasNoRoomInTheFileStaysInTheWriteAheadLogAndIsNotCalledDurable() throws Exception {
        try (SmallDisk disk = SmallDisk.mount(directory.resolve("small"), 8)) {
            Path file = disk.directory().resolve("small.sqlite");
            SqliteStateMachine machine = open(file);
            Log.run(machine, "CREATE TABLE t(a)");
            assertThat(machine.makeDurable()).isTrue();
            disk.fillUpTo(1_500_000);
            Log.run(machine, "INSERT INTO t VALUES(zeroblob(1000000))");
            assertThat(machine.makeDurable()).isFalse();
            assertThatThrownBy(() -> machine.copyTo(disk.directory().resolve("copy")))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("not enough disk space in " + disk.directory());
            machine.close();
            disk.clear();
            SqliteStateMachine again = open(file);
            assertThat(again.makeDurable()).isTrue();
            Log.run(again, "DELETE FROM t WHERE length(a) = 1000000");
            again.close();
        }
    }

    @Tag("thorough")
    @Test
    void aFileIsOnlyRewrittenWhereTheNewOneHasRoom() throws Exception {
        try (SmallDisk disk = SmallDisk.mount(directory.resolve("small"), 40)) {
            SqliteStateMachine machine = open(disk.directory().resolve("small.sqlite"));
            Log.run(machine, "CREATE TABLE t(a)", "INSERT INTO t VALUES(zeroblob(900000)), (zeroblob(900000))");
            disk.fillUpTo((16 << 20) + 1_500_000);
            Path target = disk.directory().resolve("rewritten");
            assertThatThrownBy(() -> machine.rewriteTo(target))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("not enough disk space in " + disk.directory());
            assertThat(target).doesNotExist();
            Log.run(machine, "DELETE FROM t WHERE rowid = 1");
            machine.rewriteTo(target);
            assertThat(target).isNotEmptyFile();
            machine.close();
        }
    }

    /** Otherwise the node would report forever that it is waiting for disk space. */
    @Test
    void whatWaitedForRoomSaysSoAlsoWhenItFailsForAnotherReasonThen() throws Exception {
        List<String> told = new ArrayList<>();
        try (SqliteStateMachine machine = open(directory.resolve("small.sqlite"))) {
            Log log = new Log(0);
            Log.apply(machine, log.entry("CREATE TABLE t(a)"));
            machine.database().writer().execute("PRAGMA max_page_count = 20");
            machine.onFullDisk(new StateMachine.DiskSpaceWaiter() {
                @Override
                public boolean awaitDiskSpace(String what, boolean first) {
                    return told.add("waits");
                }

                @Override
                public void diskSpaceFound() {
                    told.add("goes on");
                }
            });
            CommittedEntry entry = log.entry("INSERT INTO t VALUES(zeroblob(1000000))");
            assertThatThrownBy(() -> Log.apply(machine, Log.withoutMemory(entry, () -> !told.isEmpty())))
                    .isInstanceOf(FailedEntryException.class);
        }
        assertThat(told).containsExactly("waits", "goes on");
    }

    private static StateMachine.DiskSpaceWaiter waiter(AtomicInteger waits, AtomicInteger found, SmallDisk disk) {
        return new StateMachine.DiskSpaceWaiter() {
            @Override
            public boolean awaitDiskSpace(String what, boolean first) {
                if (waits.incrementAndGet() % 3 == 0) {
                    try {
                        disk.clear();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                }
                return true;
            }

            @Override
            public void diskSpaceFound() {
                found.incrementAndGet();
            }
        };
    }

    /**
     * Returns entries for all kinds of batches: plain ones, some that lose their transaction, and some that need their
     * own.
     */
    private static List<CommittedEntry> entries() {
        Log log = new Log(0);
        List<CommittedEntry> entries = new ArrayList<>();
        entries.add(log.entry("CREATE TABLE t(a INTEGER PRIMARY KEY AUTOINCREMENT, b, c UNIQUE)"));
        entries.add(log.entry("CREATE TABLE d(a REFERENCES t(a) DEFERRABLE INITIALLY DEFERRED)"));
        entries.add(log.entry("DROP TABLE d"));
        for (int i = 0; i < 200; i++) {
            entries.add(
                    switch (i % 10) {
                        case 3 -> log.entry("INSERT OR ROLLBACK INTO t(c) VALUES(" + (i - 3) + ")");
                        case 5 ->
                            log.atomic(
                                    "INSERT INTO t(b, c) VALUES(randomblob(30000), " + i + ")",
                                    "UPDATE t SET b = last_insert_rowid() WHERE a = last_insert_rowid()");
                        case 8 -> log.entry("PRAGMA defer_foreign_keys", "DELETE FROM t WHERE a < " + (i - 40));
                        default -> log.entry("INSERT INTO t(b, c) VALUES(randomblob(30000), " + i + ")");
                    });
        }
        return entries;
    }

    private static List<String> play(SqliteStateMachine machine, List<CommittedEntry> entries) {
        return machine.apply(entries).stream().map(String::valueOf).toList();
    }

    private static SqliteStateMachine open(Path file) {
        return SqliteStateMachine.open(file, ClusterLimits.DEFAULT);
    }
}
