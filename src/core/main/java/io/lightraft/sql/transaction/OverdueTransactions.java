package io.lightraft.sql.transaction;

import io.lightraft.common.Disks;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Replicator;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the transactions that have exceeded a limit, would fill the disk, or hold others up for a lost client. */
final class OverdueTransactions {

    private static final Logger log = LoggerFactory.getLogger(OverdueTransactions.class);

    private final Replicator<?> replicator;
    private final SqliteStateMachine machine;
    private final TransactionLimits limits;
    private final long minFreeBytes;

    OverdueTransactions(
            Replicator<?> replicator, SqliteStateMachine machine, TransactionLimits limits, long minFreeBytes) {
        this.replicator = replicator;
        this.machine = machine;
        this.limits = limits;
        this.minFreeBytes = minFreeBytes;
    }

    void endAmong(Collection<ServedTransaction> open, long nowNanos) {
        if (open.isEmpty()) {
            return;
        }
        boolean isDiskShort = isDiskShort();
        Set<NodeId> gone = open.stream().anyMatch(ServedTransaction::holdsOthersUp) ? unreachable() : Set.of();
        for (ServedTransaction served : open) {
            try {
                String reason = reasonToEnd(served, nowNanos, isDiskShort, gone);
                if (reason != null) {
                    served.live.close(reason);
                }
            } catch (RuntimeException e) { // the others must still be checked
                log.error("a transaction could not be ended", e);
            }
        }
    }

    private @Nullable String reasonToEnd(
            ServedTransaction served, long nowNanos, boolean isDiskShort, Set<NodeId> gone) {
        if (isDiskShort && served.isWorking()) {
            return "it would have filled the leader's disk";
        } else if (served.holdsOthersUp() && gone.contains(served.origin)) {
            return "the node that its client uses became unreachable while other writers were waiting";
        }
        return served.overdue(nowNanos, limits, machine.writeGate()::isApplierWaiting);
    }

    private Set<NodeId> unreachable() {
        return replicator.status().members().stream()
                .filter(member -> Boolean.FALSE.equals(member.reachable()))
                .map(member -> member.member().nodeId())
                .collect(Collectors.toSet());
    }

    /**
     * Whether the disk is nearly full. This is the only limit on what one statement writes, and it keeps space free for
     * the log and for others.
     */
    private boolean isDiskShort() {
        long freeBytes = Disks.freeBytesBeside(machine.file());
        boolean isKnown = freeBytes > 0;
        return isKnown && freeBytes < minFreeBytes;
    }
}
