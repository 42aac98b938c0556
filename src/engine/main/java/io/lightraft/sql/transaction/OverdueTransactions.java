package io.lightraft.sql.transaction;

import io.lightraft.common.Disks;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Replicator;
import io.lightraft.sql.apply.Deletions;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.memory.HeapBudget;
import io.lightraft.sql.transaction.connection.SharedWriter;
import io.lightraft.sql.transaction.leader.LeaderServices;
import io.lightraft.sql.transaction.leader.LeaderTransaction;
import io.lightraft.sql.transaction.leader.TransactionState;
import io.lightraft.sql.transaction.leader.TransactionState.Exclusive;
import io.lightraft.sql.transaction.leader.TransactionState.Optimistic;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.outcome.Ending;
import io.lightraft.sql.transaction.protocol.TransactionRequest;
import io.lightraft.sql.transaction.protocol.TransactionRequest.TimeoutScope;
import io.lightraft.sql.transaction.report.TransactionReport;
import io.lightraft.sql.transaction.report.TransactionReport.State;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends the transactions that have exceeded a limit, would fill the disk, or hold others up for a lost client. */
final class OverdueTransactions {

    /** More than the log grows by during an application's start, whose statements must not be stopped. */
    private static final long FILLING_BYTES = 1 << 20;

    private static final Logger log = LoggerFactory.getLogger(OverdueTransactions.class);

    /** Lets a request whose wait has ended at the deadline say so, which leaves its transaction open. */
    private static final long REPLY_MILLIS = 100;

    private static final long LEASE_MILLIS = TransactionLimits.LEASE.toMillis();

    /** What the disk still has space for. */
    private enum DiskRoom {
        ALL,
        DELETIONS,
        READS;

        boolean allows(TransactionRequest request) {
            return switch (this) {
                case ALL -> true;
                case DELETIONS -> Deletions.addsNothing(request.command());
                case READS -> Deletions.onlyReads(request.command());
            };
        }
    }

    private final Replicator<?> replicator;
    private final SqliteStateMachine machine;
    private final SharedWriter writer;
    private final TransactionLimits limits;
    private final long minFreeBytes;
    /** Since when nodes have been unreachable. It is kept only while somebody waits. */
    private final Map<NodeId, Long> goneSinceNanos = new HashMap<>();

    /** The most free disk space since the disk was last seen filling; 0 while no transaction is open. */
    private long mostFreeBytes;

    OverdueTransactions(LeaderServices leader, TransactionLimits limits) {
        replicator = leader.replicator();
        machine = leader.machine();
        writer = leader.writer();
        this.limits = limits;
        minFreeBytes = leader.minFreeBytes();
    }

    synchronized void endAmong(Collection<ServedTransaction> open, long nowNanos) {
        if (open.isEmpty()) {
            goneSinceNanos.clear();
            mostFreeBytes = 0;
            return;
        }
        DiskRoom room = diskRoom();
        Set<NodeId> gone = open.stream().anyMatch(this::isAwaited) ? unreachable() : Set.of();
        goneSinceNanos.keySet().retainAll(gone);
        gone.forEach(node -> goneSinceNanos.putIfAbsent(node, nowNanos));
        for (ServedTransaction served : open) {
            try {
                served.yieldIfIdle(Duration.ofMillis(limits.contendedIdleMillis()));
                reasonToEnd(served, open, nowNanos, room).ifPresent(served.transaction::abort);
            } catch (RuntimeException e) { // the others must still be checked
                log.error("a transaction could not be ended", e);
            }
        }
    }

    private Optional<Ending> reasonToEnd(
            ServedTransaction served, Collection<ServedTransaction> open, long nowNanos, DiskRoom room) {
        Optional<TransactionRequest> request =
                served.request().filter(one -> one.options().locking() != TransactionRequest.Locking.RENEW);
        if (request.isPresent() && !room.allows(request.get()) && served.activity() != State.COMMITTING) {
            return Optional.of(EndReason.DISK_FULL.ending());
        } else if (hasLostItsNode(served, nowNanos)) {
            return Optional.of(EndReason.CLIENT_NODE_UNREACHABLE.ending());
        } else if (request.isEmpty() && holdsTablesForRunningWrite(served, open)) {
            return obstacleToCommit(served.transaction).map(EndReason::ending);
        }
        return obstacleToCommit(served.transaction)
                .map(EndReason::ending)
                .or(() -> request.isPresent()
                        ? exceededWork(served, request.get(), nowNanos)
                        : exceededWhileIdle(served, nowNanos));
    }

    /** It is not idle then, as the write has a time limit of its own. */
    private static boolean holdsTablesForRunningWrite(ServedTransaction served, Collection<ServedTransaction> open) {
        return served.onlyLocksTables
                && open.stream()
                        .anyMatch(write -> write.purpose == TransactionRequest.Purpose.HEAVY_WRITE
                                && write.origin.equals(served.origin)
                                && !write.hasEnded());
    }

    /** Returns why a COMMIT that has yet to start could not succeed. */
    private Optional<EndReason> obstacleToCommit(LeaderTransaction transaction) {
        TransactionState state = transaction.state();
        Optional<EndReason> obstacle = Optional.empty();
        if (state instanceof Optimistic && !replicator.leadership().leadsIn(state.term())) {
            obstacle = Optional.of(EndReason.LEADER_CHANGED);
        } else if (state instanceof Exclusive exclusive
                && exclusive.held().lock().isOver()) {
            obstacle = Optional.of(EndReason.LEADER_CHANGED);
        } else if (state instanceof Exclusive && machine.writeGate().isApplierWaiting()) {
            obstacle = Optional.of(EndReason.ENTRY_WAITING);
        } else if (state instanceof Exclusive && HeapBudget.OF_PROCESS.isOverdrawnByOneTransaction()) {
            obstacle = Optional.of(EndReason.HEAP_TOO_SMALL); // only the holder of the lock can be that large
        }
        return transaction.state() == state ? obstacle : Optional.empty(); // it may just have released its lock
    }

    private static Optional<Ending> exceededWork(ServedTransaction served, TransactionRequest request, long nowNanos) {
        if (served.activity() != State.RUNNING) {
            return Optional.empty();
        }
        long workMillis = request.work().toMillis();
        long ranMillis = served.millisSinceProgress(nowNanos);
        boolean isPastDeadline = request.options().timeoutScope() == TimeoutScope.WAITS_AND_WORK
                && nowNanos - served.usedNanos() > request.timeout().toNanos();
        long allowedMillis = isPastDeadline ? Math.min(workMillis, REPLY_MILLIS) : workMillis;
        return ranMillis > allowedMillis
                ? Optional.of(EndReason.STATEMENT_TIMED_OUT.ending(workMillis))
                : Optional.empty();
    }

    private Optional<Ending> exceededWhileIdle(ServedTransaction served, long nowNanos) {
        long idleMillis = served.millisSinceProgress(nowNanos);
        if (served.millisSinceRenewal(nowNanos) > LEASE_MILLIS && served.isLeased()) {
            return Optional.of(EndReason.LEASE_EXPIRED.ending(LEASE_MILLIS));
        } else if (idleMillis > limits.idleMillis() && !served.isLeased()) {
            return Optional.of(EndReason.IDLE.ending(limits.idleMillis()));
        } else if (TimeUnit.NANOSECONDS.toMillis(nowNanos - served.startNanos) > limits.totalMillis()) {
            return Optional.of(EndReason.TOO_OLD.ending(limits.totalMillis()));
        } else if (idleMillis > limits.contendedIdleMillis() && holdsOthersUp(served)) {
            return served.transaction
                    .state()
                    .writeLock()
                    .map(held -> EndReason.IDLE_WITH_LOCK.ending(limits.contendedIdleMillis(), advice(held.cause())));
        }
        return Optional.empty();
    }

    /** Tells an idle holder how to do without the write lock. Another mode helps only if its mode was the reason. */
    private static String advice(TransactionReport.LockCause cause) {
        return switch (cause.reason()) {
            case FIRST_WRITE ->
                "With isolation=read-committed or begin=concurrent in a JDBC URL, or BEGIN CONCURRENT,"
                        + " a write doesn't make all others wait";
            case BEGIN_IMMEDIATE ->
                "It began with BEGIN IMMEDIATE, which even begin=concurrent sends after conflicts."
                        + " With isolation=read-committed, a write locks only its rows";
            default -> "It held the write lock because " + cause.explanation() + ": " + cause.statement();
        };
    }

    /** A holder of rows outlasts a pause of its node, such as a garbage collection: its job would otherwise run twice. */
    private boolean hasLostItsNode(ServedTransaction served, long nowNanos) {
        Long sinceNanos = goneSinceNanos.get(served.origin);
        if (sinceNanos == null) {
            return false;
        }
        boolean isLongGone = TimeUnit.NANOSECONDS.toMillis(nowNanos - sinceNanos) > limits.contendedIdleMillis();
        return isLongGone ? isAwaited(served) : holdsOthersUp(served);
    }

    boolean isAwaited(ServedTransaction served) {
        return holdsOthersUp(served)
                || (!served.transaction.state().isCommitting() && served.transaction.blocksOthers());
    }

    private boolean holdsOthersUp(ServedTransaction served) {
        return served.transaction.state() instanceof Exclusive exclusive
                && (exclusive.held().lock().isContended() || writer.hasWaiting());
    }

    private Set<NodeId> unreachable() {
        return replicator.status().members().stream()
                .filter(member -> Boolean.FALSE.equals(member.reachable()))
                .map(member -> member.member().nodeId())
                .collect(Collectors.toSet());
    }

    /**
     * Measures the disk. This is the only limit on what one statement writes, and it keeps space free for
     * the log and for others. While the disk gets no fuller, nobody is stopped before COMMIT.
     */
    private DiskRoom diskRoom() {
        long freeBytes = Disks.freeBytesBeside(machine.file());
        boolean isFilling = freeBytes > 0 && mostFreeBytes - freeBytes > FILLING_BYTES;
        mostFreeBytes = isFilling ? freeBytes : Math.max(mostFreeBytes, freeBytes);
        if (!isFilling || !Disks.isShort(freeBytes, minFreeBytes, machine::reusableBytes)) {
            return DiskRoom.ALL;
        }
        return freeBytes < minFreeBytes / 4 ? DiskRoom.READS : DiskRoom.DELETIONS;
    }
}
