package io.lightraft.node.snapshot;

import io.lightraft.node.api.Member;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.StateCopy;
import io.lightraft.node.api.state.StateFile;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.api.SnapshotMetadata;
import io.lightraft.raft.log.LogStorage.TemporarilyUnavailableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.UUID;

/**
 * Makes a node the only member of its cluster, after the majority was lost for good. Runs offline: nothing else may use
 * the node's data meanwhile.
 *
 * <p>All entries of the node's log count as committed, whether or not the node knew that they are. The result is a
 * snapshot at the index after the last of them, in a term that no lost node can have reached. It is installed like any
 * other snapshot (see {@link SnapshotInstaller}), so a crash leaves the old data or the new.
 */
public final class QuorumRecovery {

    /**
     * The lost nodes may have elected leaders that this one never heard of. The recovered cluster goes on in terms far
     * above theirs, so that no entry of theirs can be mistaken for one of its own.
     */
    private static final long TERMS_AHEAD = 1_000_000;

    private static final long BATCH_BYTES = 8 << 20;

    private final DurableLog log;
    private final SnapshotFiles files;
    private final StateFile state;
    private final StateMachine<?> machine;
    private final StateCopy copies;
    private final SnapshotInstaller installer;

    /**
     * What a recovery is going to do.
     *
     * @param committed the last entry that this node knows to be committed
     * @param before index, term and members of the state now
     * @param after the same after the recovery
     */
    public record Plan(
            long lastIndex,
            long lastTerm,
            long committed,
            StateMachine.AppliedPosition before,
            StateMachine.AppliedPosition after,
            UUID lineage) {}

    /**
     * Prepares a recovery. Like every start, it first finishes a snapshot installation that a crash has interrupted.
     *
     * @param log opened by {@link DurableLog#openOffline}
     * @param machine the same object as {@code state}
     * @throws StateLogMismatchException when log and state don't belong together
     */
    public QuorumRecovery(
            DurableLog log, SnapshotFiles files, StateFile state, StateMachine<?> machine, StateCopy copies) {
        this.log = log;
        this.files = files;
        this.state = state;
        this.machine = machine;
        this.copies = copies;
        installer = SnapshotInstaller.offline(files, log, state, machine);
        installer.recover();
        StateLogMismatchException.check(machine.applied(), log);
    }

    /** Whether the node is the only voter already. If a crash has interrupted the recovery's last step, does it now. */
    public boolean isDone(Member self) throws IOException {
        ConfState members = machine.applied().confState();
        boolean alone = members.voters().equals(List.of(self.raftId()))
                && members.votersOutgoing().isEmpty();
        if (alone) {
            files.deleteLeastIndexToVote();
        }
        return alone;
    }

    /** Works out what a recovery would do, without changing anything. */
    public Plan plan(Member self, UUID lineage) {
        StateMachine.AppliedPosition applied = machine.applied();
        long last = log.lastIndex();
        long term = Math.max(log.initialHardState().term(), log.term(last));
        return new Plan(
                last,
                log.term(last),
                Math.max(applied.index(), log.initialHardState().commit()),
                applied,
                alone(last, term, self),
                lineage);
    }

    /** Returns the index, term and members with which a node continues alone after the entry at {@code lastIndex}. */
    public static StateMachine.AppliedPosition alone(long lastIndex, long term, Member self) {
        return new StateMachine.AppliedPosition(
                lastIndex + 1, term + TERMS_AHEAD, ConfState.ofVoters(List.of(self.raftId())), List.of(self));
    }

    /**
     * Installs a restored database on a node without data.
     *
     * @param state the node's state, which is empty
     * @param restored the restored file, which is moved
     * @param first the index, term and members in that file
     */
    public static <S extends StateFile & StateMachine<?>> void install(
            SnapshotFiles files, DurableLog log, S state, Path restored, StateMachine.AppliedPosition first)
            throws IOException, InterruptedException {
        files.complete(restored, files.received(first.index(), first.term()));
        SnapshotMetadata metadata = new SnapshotMetadata(first.confState(), first.index(), first.term());
        SnapshotInstaller.offline(files, log, state, state).install(new Snapshot(metadata, new byte[0]));
    }

    /**
     * Carries out the recovery.
     *
     * @throws IOException when it failed before anything was changed
     * @throws UncheckedIOException when it failed later; the next start finishes it
     */
    public void carryOut(Plan plan) throws IOException, InterruptedException {
        StateMachine.AppliedPosition after = plan.after();
        Path recovered = files.received(after.index(), after.term());
        files.write("recovered", unfinished -> {
            StateMachine.AppliedPosition copied = state.copyTo(unfinished);
            copies.applyAndStartCluster(unfinished, () -> new Batches(copied.index() + 1), after, plan.lineage());
            StateMachine.AppliedPosition made = state.inspect(unfinished);
            if (!made.equals(after)) {
                throw new IOException("the recovered database is at log position " + made + " instead of " + after);
            }
            files.complete(unfinished, recovered);
            return recovered;
        });
        SnapshotMetadata metadata = new SnapshotMetadata(after.confState(), after.index(), after.term());
        installer.install(new Snapshot(metadata, new byte[0]));
        // The limit guards against voting twice in an election of the old cluster.
        files.deleteLeastIndexToVote();
    }

    /** The entries from an index to the end of the log. Changes of the members are left out: recovery sets the members. */
    private final class Batches implements Iterator<List<CommittedEntry>> {

        private long next;

        Batches(long first) {
            this.next = first;
        }

        @Override
        public boolean hasNext() {
            return next <= log.lastIndex();
        }

        @Override
        public List<CommittedEntry> next() {
            if (!hasNext()) {
                throw new NoSuchElementException();
            }
            List<CommittedEntry> batch = new ArrayList<>();
            for (Entry entry : read()) {
                boolean empty = entry.type() != EntryType.NORMAL || machine.skips(entry.index());
                batch.add(CommittedEntry.of(entry, empty));
                next = entry.index() + 1;
            }
            return batch;
        }

        private List<Entry> read() {
            try {
                return log.entries(next, log.lastIndex() + 1, BATCH_BYTES);
            } catch (TemporarilyUnavailableException asked) {
                // An offline log has loaded them by the time that it throws this.
                return log.entries(next, log.lastIndex() + 1, BATCH_BYTES);
            }
        }
    }
}
