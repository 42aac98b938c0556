package io.lightraft.raft.role;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.ProposeResult;
import io.lightraft.raft.api.ProposeResult.Outcome;
import io.lightraft.raft.api.RaftConfig.Feature;
import io.lightraft.raft.confchange.ConfChange;
import io.lightraft.raft.log.EntrySizes;
import java.util.ArrayList;
import java.util.List;

/** Appends proposals to the leader's log, within the limit of uncommitted bytes, and one membership change at a time. */
final class LeaderProposals {

    private final ServerState state;

    /**
     * No membership change may be appended until this index is applied. A new leader starts with its last index,
     * because any of its uncommitted entries may be a change.
     */
    private long pendingConfIndex;

    /** Whether the log may hold an unapplied change after which this node is no longer a voter. */
    private boolean ownRemovalInLog;

    /** The unapplied payload in the log. An estimate that is never too high. */
    private long uncommittedBytes;

    LeaderProposals(ServerState state) {
        this.state = state;
        this.pendingConfIndex = state.log.lastIndex();
        this.ownRemovalInLog = state.membership.losesVote();
    }

    ProposeResult append(List<Entry> proposed) {
        long bytes = EntrySizes.payloadBytes(proposed);
        // A single proposal always fits, however large. So do entries without payload, which the leader itself needs.
        if (uncommittedBytes > 0
                && bytes > 0
                && uncommittedBytes + bytes > state.config.limits().maxUncommittedBytes()) {
            return ProposeResult.of(Outcome.DROPPED_LIMIT);
        }
        long first = state.log.lastIndex() + 1;
        Outcome outcome = Outcome.APPENDED;
        List<Entry> entries = new ArrayList<>(proposed.size());
        for (Entry entry : proposed) {
            long index = first + entries.size();
            if (entry.type() == EntryType.NORMAL) {
                entries.add(Entry.normal(state.term(), index, entry.data()));
            } else if (isAllowed(entry)) {
                pendingConfIndex = index;
                entries.add(new Entry(state.term(), index, entry.type(), entry.data()));
            } else {
                outcome = Outcome.CONF_CHANGE_REFUSED;
                entries.add(Entry.empty(state.term(), index));
            }
        }
        uncommittedBytes += bytes;
        state.log.append(entries);
        if (pendingConfIndex >= first) {
            ownRemovalInLog = state.membership.losesVote();
        }
        long last = state.log.lastIndex();
        // The leader's own disk counts toward the majority once this response comes back from the storage.
        state.outbox.send(new Message.AppendEntriesResponse(state.id(), state.id(), state.term(), last, false, 0, 0));
        return new ProposeResult(outcome, state.term(), first);
    }

    /**
     * Whether a membership change may be appended now. Overlapping changes could create two disjoint majorities (thesis
     * §4.1).
     */
    private boolean isAllowed(Entry entry) {
        ConfChange change;
        try {
            change = ConfChange.decode(entry);
        } catch (IllegalArgumentException e) {
            return false;
        }
        if (state.config.has(Feature.UNCHECKED_CONF_CHANGES)) {
            return true;
        }
        boolean wantsToLeave = change.changes().isEmpty();
        return pendingConfIndex <= state.log.applied()
                && state.tracker.voters().isJoint() == wantsToLeave
                && state.membership.allows(change);
    }

    /** Whether this node is no longer a voter, or will stop being one when its log is applied. */
    boolean isLeaving() {
        if (isConfChangeApplied()) {
            return !state.tracker.voters().contains(state.id());
        }
        return ownRemovalInLog;
    }

    /** Whether the newest membership change, if there is one, is in force. */
    boolean isConfChangeApplied() {
        return state.log.applied() >= pendingConfIndex;
    }

    void onApplied(long payloadBytes) {
        uncommittedBytes = Math.max(0, uncommittedBytes - payloadBytes);
    }
}
