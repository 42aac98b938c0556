package io.lightraft.node.proposal;

import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.node.health.NodeHealth;
import io.lightraft.node.transport.frame.Frame.ProposalReply;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.ProposeResult;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * Appends commands to the leader's log. Each gets a header with the values that must be the same on all nodes: the
 * cluster's time, and a seed. Owned by the raft loop.
 */
public record CommandAppender(Raft raft, NodeHealth health, LongSupplier wallClockMillis, SplittableRandom random)
        implements ProposalIntake.Appender {

    @Override
    public boolean judgesEachCommand() {
        return health.takesOnlyDeletions();
    }

    @Override
    public ProposalReply append(UUID source, long firstNumber, List<byte[]> commands) {
        if (health.refusesWrites() && commands.stream().anyMatch(health::refuses)) {
            // While another node may be taking over, the writes wait for the successor.
            return raft.leadTransferPending() || raft.isLeaving()
                    ? ProposalReply.TRANSFERRING
                    : ProposalReply.DISK_FULL;
        }
        long clockMillis = wallClockMillis.getAsLong();
        List<byte[]> entries = new ArrayList<>(commands.size());
        for (int i = 0; i < commands.size(); i++) {
            entries.add(
                    new EntryHeader(EntryHeader.FORMAT_VERSION, clockMillis, random.nextLong(), source, firstNumber + i)
                            .prepend(commands.get(i)));
        }
        ProposeResult result = raft.propose(entries);
        return switch (result.outcome()) {
            case APPENDED -> ProposalReply.APPENDED;
            case DROPPED_TRANSFER, DROPPED_LEAVING, DROPPED_NOT_MEMBER -> ProposalReply.TRANSFERRING;
            case DROPPED_LIMIT, DROPPED_NO_LEADER, DROPPED_NOT_LEADER, FORWARDED, CONF_CHANGE_REFUSED ->
                ProposalReply.BUSY;
        };
    }
}
