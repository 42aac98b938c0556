package io.lightraft.raft.role;

import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.RaftConfig.Feature;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.api.SnapshotMetadata;
import io.lightraft.raft.confchange.ConfChange;
import io.lightraft.raft.confchange.ConfChangeException;
import io.lightraft.raft.confchange.Configuration;
import io.lightraft.raft.log.InvariantViolation;
import io.lightraft.raft.log.LogStorage;
import io.lightraft.raft.quorum.JointConfig;
import io.lightraft.raft.tracker.Progress;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;

/** Puts configurations into force: at the start, when a change is applied, when a snapshot arrives (Raft §6). */
public final class Membership {

    private final ServerState state;

    Membership(ServerState state) {
        this.state = state;
    }

    /** Whether a change could be applied to the configuration in force. */
    boolean allows(ConfChange change) {
        try {
            current().apply(change);
            return true;
        } catch (ConfChangeException e) {
            return false;
        }
    }

    /**
     * Whether this node is not a voter once its whole log is applied. Returns true if the entries can't be read right
     * now.
     */
    boolean losesVote() {
        Configuration next = current();
        try {
            for (Entry entry : state.log.unappliedConfChanges(state.log.lastIndex() + 1)) {
                next = next.apply(ConfChange.decode(entry));
            }
            return !JointConfig.of(next.confState()).contains(state.id());
        } catch (LogStorage.TemporarilyUnavailableException | ConfChangeException e) {
            return true;
        }
    }

    /**
     * Returns the voters of the configuration in force, and of all later ones in the log. If the entries can't be read
     * right now, any learner may be among them.
     */
    SortedSet<Long> possibleVoters() {
        SortedSet<Long> voters = state.tracker.voters().ids();
        Configuration next = current();
        try {
            for (Entry entry : state.log.unappliedConfChanges(state.log.lastIndex() + 1)) {
                next = next.apply(ConfChange.decode(entry));
                voters.addAll(JointConfig.of(next.confState()).ids());
            }
        } catch (LogStorage.TemporarilyUnavailableException | ConfChangeException e) {
            voters.addAll(next.confState().members());
        }
        return voters;
    }

    /**
     * Puts a committed change into effect. That happens on apply: at the same entry on every node, but not at the same
     * time.
     */
    public ConfState apply(ConfChange change) {
        try {
            return switchTo(current().apply(change));
        } catch (ConfChangeException e) {
            throw new InvariantViolation(
                    "a committed membership change can't be applied: ", String.valueOf(e.getMessage()));
        }
    }

    /**
     * Handles a snapshot from the leader. What happens depends on where it meets the log (Raft §7):
     *
     * <pre>
     *   log           1 2 3 4 5 6 7 8     committed up to 5
     *   snapshot at         4             nothing new: ignored
     *   snapshot at               7       entry 7 has the snapshot's term: commits up to 7, keeps 8
     *   snapshot at               7       entry 7 has another term: the log is dropped, and goes on at 8
     *   snapshot at                   9   the log is dropped, and goes on at 10
     * </pre>
     *
     * <p>The snapshot may have been made before this node was added: then the entries after it add the node.
     *
     * @return whether the snapshot is to be installed
     */
    boolean restore(Snapshot snapshot) {
        SnapshotMetadata metadata = snapshot.metadata();
        boolean named = state.config.has(Feature.LIVE_AFTER_CHANGES)
                || metadata.confState().members().contains(state.id());
        if (metadata.index() <= state.log.committed() || !named) {
            return false;
        }
        if (state.log.matches(metadata.index(), metadata.term())) {
            // The log has all that is in the snapshot, and only committed entries are in one.
            state.log.commitTo(metadata.index());
            return false;
        }
        state.log.restore(snapshot);
        rebuild(metadata.confState());
        return true;
    }

    /** Starts a new cluster on a node without data. */
    public void begin(Snapshot beginning) {
        state.log.restore(beginning);
        rebuild(beginning.metadata().confState());
    }

    /** Adopts the membership at startup or from a snapshot, and forgets the members' progress. */
    void rebuild(ConfState confState) {
        switchTo(configuration(confState, Collections.emptySortedMap()).restore());
    }

    private Configuration current() {
        return configuration(state.tracker.confState(), state.tracker.progress());
    }

    private Configuration configuration(ConfState confState, SortedMap<Long, Progress> progress) {
        return new Configuration(confState, progress, () -> state.tracker.newMember(state.log.lastIndex()));
    }

    private ConfState switchTo(Configuration next) {
        state.tracker.switchTo(next.confState(), next.progress());
        state.behaviour().onConfigurationChanged();
        return next.confState();
    }
}
