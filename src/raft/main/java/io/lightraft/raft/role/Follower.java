package io.lightraft.raft.role;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Message.AppendEntriesResponse;
import io.lightraft.raft.api.ProposeResult;
import io.lightraft.raft.api.ProposeResult.Outcome;
import io.lightraft.raft.api.RaftConfig.Feature;
import io.lightraft.raft.api.ReadState;
import io.lightraft.raft.api.SnapshotMetadata;
import io.lightraft.raft.log.RaftLog;
import java.util.List;

/** A server that copies the leader's log, and campaigns when it hears from no leader (Raft §5.2, §5.3). */
final class Follower extends RoleBehaviour {

    private final ServerState state;

    Follower(ServerState state) {
        this.state = state;
    }

    @Override
    public void tick() {
        state.elections.tick();
    }

    @Override
    public int silentTicks() {
        return state.leaderId() == 0 ? 0 : state.timer.elapsedTicks();
    }

    @Override
    public ProposeResult propose(long from, List<Entry> entries) {
        if (state.leaderId() == 0) {
            return ProposeResult.of(Outcome.DROPPED_NO_LEADER);
        }
        if (!state.config.has(Feature.PROPOSAL_FORWARDING)) {
            return ProposeResult.of(Outcome.DROPPED_NOT_LEADER);
        }
        state.outbox.send(new Message.Propose(from, state.leaderId(), 0, entries));
        return ProposeResult.of(Outcome.FORWARDED);
    }

    @Override
    public void onAppendEntries(Message.AppendEntries append) {
        state.follow(append.from());
        RaftLog log = state.log;
        if (append.prevLogIndex() < log.committed()) {
            // Committed entries match the leader's log. Later ones were not checked, so they are not acknowledged.
            append.entries().forEach(entry -> log.checkCommitted(entry.index(), entry.term()));
            accept(append.from(), log.committed());
            return;
        }
        long matched = log.maybeAppend(append.prevLogIndex(), append.prevLogTerm(), append.entries(), append.commit());
        if (matched >= 0) {
            accept(append.from(), matched);
        } else {
            reject(append);
        }
    }

    private void accept(long leader, long index) {
        state.outbox.send(new AppendEntriesResponse(state.id(), leader, state.term(), index, false, 0, 0));
    }

    /** Rejects an append, with a hint where the logs may match. See {@link RaftLog#findConflictByTerm} (Raft §5.3). */
    private void reject(Message.AppendEntries append) {
        RaftLog log = state.log;
        long hint = log.findConflictByTerm(Math.min(append.prevLogIndex(), log.lastIndex()), append.prevLogTerm());
        long hintTerm = Math.max(log.termAt(hint), 0);
        state.outbox.send(new AppendEntriesResponse(
                state.id(), append.from(), state.term(), append.prevLogIndex(), true, hint, hintTerm));
    }

    @Override
    public void onHeartbeat(Message.Heartbeat heartbeat) {
        state.follow(heartbeat.from());
        state.log.commitTo(heartbeat.commit());
        state.outbox.send(
                new Message.HeartbeatResponse(state.id(), heartbeat.from(), state.term(), heartbeat.context()));
    }

    @Override
    public void onInstallSnapshot(Message.InstallSnapshot install) {
        state.follow(install.from());
        SnapshotMetadata metadata = install.snapshot().metadata();
        state.log.checkCommitted(metadata.index(), metadata.term());
        boolean restored = state.membership.restore(install.snapshot());
        accept(install.from(), restored ? state.log.lastIndex() : state.log.committed());
    }

    @Override
    public void onReadIndex(Message.ReadIndex read) {
        if (state.leaderId() != 0) {
            state.outbox.send(new Message.ReadIndex(read.from(), state.leaderId(), 0, read.context()));
        }
    }

    @Override
    public void onReadIndexResponse(Message.ReadIndexResponse response) {
        state.outbox.confirmRead(new ReadState(response.index(), response.context()));
    }

    @Override
    public void onTimeoutNow() {
        state.elections.campaignForTransfer();
    }

    @Override
    public void transferLeadership(long target) {
        if (state.leaderId() != 0) {
            state.outbox.send(new Message.TransferLeadership(state.id(), state.leaderId(), state.term(), target));
        }
    }

    /**
     * Forgets the leader, unless reads use leases: a forgotten leader could be voted out while it still answers reads.
     */
    @Override
    public void forgetLeader() {
        if (!state.config.has(Feature.LEASE_BASED_READS)) {
            state.forgetLeader();
        }
    }
}
