package io.lightraft.raft;

import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Message.AppendEntries;
import io.lightraft.raft.api.Message.AppendEntriesResponse;
import io.lightraft.raft.api.Message.Heartbeat;
import io.lightraft.raft.api.Message.HeartbeatResponse;
import io.lightraft.raft.api.Message.InstallSnapshot;
import io.lightraft.raft.api.Message.ReadIndex;
import io.lightraft.raft.api.Message.ReadIndexResponse;
import io.lightraft.raft.api.Message.RequestPreVote;
import io.lightraft.raft.api.Message.RequestPreVoteResponse;
import io.lightraft.raft.api.Message.RequestVote;
import io.lightraft.raft.api.Message.RequestVoteResponse;
import io.lightraft.raft.api.Message.StorageAppendResponse;
import io.lightraft.raft.api.Message.StorageApplyResponse;
import io.lightraft.raft.api.Message.TimeoutNow;
import io.lightraft.raft.api.Message.TransferLeadership;
import io.lightraft.raft.api.RaftConfig.Feature;
import io.lightraft.raft.log.EntrySizes;
import io.lightraft.raft.log.InvariantViolation;
import io.lightraft.raft.role.RoleBehaviour;
import io.lightraft.raft.role.ServerState;
import java.util.List;

/** Passes each message to its handler, after it has compared the message's term with this server's (Raft §5.1). */
final class MessageDispatcher {

    private final ServerState state;

    MessageDispatcher(ServerState state) {
        this.state = state;
    }

    void step(Message message) {
        if (message.term() > state.term()) {
            if (isDisruptive(message)) {
                return;
            }
            adoptTerm(message);
        } else if (message.term() < state.term() && message.term() != 0) {
            onOldTerm(message);
            return;
        }
        dispatch(message);
    }

    /**
     * Whether the message asks for a vote while this node still hears from a leader. A server that was cut off or
     * removed must not depose that leader (thesis §4.2.3). A leadership transfer may.
     */
    private boolean isDisruptive(Message message) {
        boolean campaign =
                message instanceof RequestPreVote || (message instanceof RequestVote request && !request.transfer());
        return campaign
                && state.config.has(Feature.CHECK_QUORUM)
                && state.leaderId() != 0
                && !state.timer.isMinimumPassed();
    }

    private void adoptTerm(Message message) {
        boolean asked = message instanceof RequestPreVote
                || (message instanceof RequestPreVoteResponse response && !response.reject());
        if (asked) {
            // The message carries the term of an election that has not begun. No server is in that term yet.
            return;
        }
        boolean fromLeader =
                message instanceof AppendEntries || message instanceof Heartbeat || message instanceof InstallSnapshot;
        state.becomeFollower(message.term(), fromLeader ? message.from() : 0, "higher-term");
    }

    private void onOldTerm(Message message) {
        boolean stuckLeader = message instanceof Heartbeat || message instanceof AppendEntries;
        if (stuckLeader && (state.config.has(Feature.CHECK_QUORUM) || state.config.has(Feature.PRE_VOTE))) {
            // The stale leader may ignore this node's campaigns. This response shows it the newer term, so it steps
            // down.
            state.outbox.send(new AppendEntriesResponse(state.id(), message.from(), state.term(), 0, false, 0, 0));
        } else if (message instanceof RequestPreVote) {
            // Without an answer a candidate of an older term would never learn of the newer one.
            state.outbox.send(new RequestPreVoteResponse(state.id(), message.from(), state.term(), true));
        } else if (message instanceof StorageAppendResponse response
                && !response.snapshot().isEmpty()) {
            // The entries may have been replaced since; a snapshot is committed, whatever the term.
            state.snapshotInstalled(response.snapshot());
        }
    }

    private void dispatch(Message message) {
        RoleBehaviour role = state.behaviour();
        switch (message) {
            case AppendEntries append -> role.onAppendEntries(append);
            case AppendEntriesResponse response -> role.onAppendEntriesResponse(response);
            case StorageAppendResponse response -> onStored(response);
            case StorageApplyResponse response -> onApplied(response.entries());
            case Heartbeat heartbeat -> role.onHeartbeat(heartbeat);
            case HeartbeatResponse response -> role.onHeartbeatResponse(response);
            case ReadIndex read -> role.onReadIndex(read);
            case ReadIndexResponse response -> role.onReadIndexResponse(response);
            case RequestVote request -> state.elections.onRequestVote(request);
            case RequestVoteResponse response -> role.onVoteResponse(response.from(), !response.reject(), false);
            case RequestPreVote request -> state.elections.onRequestPreVote(request);
            case RequestPreVoteResponse response -> role.onVoteResponse(response.from(), !response.reject(), true);
            case InstallSnapshot install -> role.onInstallSnapshot(install);
            case TimeoutNow _ -> role.onTimeoutNow();
            case TransferLeadership transfer -> role.transferLeadership(transfer.transferee());
            case Message.Committed committed -> state.elections.onCommitted(committed);
            case Message.Propose proposal -> role.propose(proposal.from(), proposal.entries());
            default -> throw new InvariantViolation("no handler for message type ", message.getClass());
        }
    }

    private void onStored(StorageAppendResponse response) {
        if (response.index() != 0) {
            state.log.unstable.stableTo(response.index(), response.logTerm());
        }
        if (!response.snapshot().isEmpty()) {
            state.snapshotInstalled(response.snapshot());
        }
    }

    private void onApplied(List<Entry> entries) {
        if (!entries.isEmpty()) {
            long index = entries.get(entries.size() - 1).index();
            state.appliedTo(index, EntrySizes.sizeOf(entries), EntrySizes.payloadBytes(entries));
        }
    }
}
