package io.lightraft.jdbc.transaction;

import io.lightraft.jdbc.hrana.ClusterAddress.Host;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.text.LockingClause;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.text.Pragmas;
import io.lightraft.jdbc.text.SqlKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Chooses how a transaction begins. Programs repeat themselves, so the first statement predicts the rest: it identifies
 * the transaction's {@link TransactionKind}. The first row that applies decides:
 *
 * <table>
 * <caption>Begin modes</caption>
 * <tr><th>the transaction</th><th>begin=auto</th><th>begin=concurrent</th></tr>
 * <tr><td>is a thread's retry</td><td>IMMEDIATE</td><td>IMMEDIATE</td></tr>
 * <tr><td>is of a kind that often conflicts, and is not a probe</td><td>IMMEDIATE</td><td>IMMEDIATE</td></tr>
 * <tr><td>is of a kind that nests, without recent conflicts</td><td>CONCURRENT</td><td>CONCURRENT</td></tr>
 * <tr><td>begins with FOR UPDATE NOWAIT</td><td>DEFERRED</td><td>CONCURRENT</td></tr>
 * <tr><td>writes first, or is of a kind that writes soon</td><td>IMMEDIATE</td><td>CONCURRENT</td></tr>
 * <tr><td>any other</td><td>DEFERRED</td><td>CONCURRENT</td></tr>
 * </table>
 *
 * <p>A wrong guess costs time or a retry, never correctness. Shared by all connections to a cluster, and thread-safe.
 */
public final class BeginModes {

    private static final int MAX_KINDS = 1_000;

    /** How long to assume that the cluster still lacks BEGIN CONCURRENT. It may be in the middle of an upgrade. */
    private static final long UNSUPPORTED_NANOS = TimeUnit.SECONDS.toNanos(10);

    private static final Map<Set<Host>, BeginModes> CLUSTERS = new ConcurrentHashMap<>();

    private final LongSupplier clock;

    /** By the hash of the first statement, which may be megabytes long. A collision is only a wrong guess. */
    private final Map<Integer, TransactionKind> kinds = new ConcurrentHashMap<>();

    /** The key of the kind that this thread is about to retry. */
    private final ThreadLocal<@Nullable Integer> retry = new ThreadLocal<>();

    private volatile long supportedFromNanos;

    public static BeginModes of(List<Host> cluster) {
        return CLUSTERS.computeIfAbsent(Set.copyOf(cluster), hosts -> new BeginModes(System::nanoTime));
    }

    BeginModes(LongSupplier clock) {
        this.clock = clock;
        supportedFromNanos = clock.getAsLong();
    }

    private static boolean nestsWithoutConflicts(TransactionKind kind) {
        return kind.nests() && !kind.hasConflictedRecently();
    }

    /**
     * Chooses the mode of a transaction. May wait to see what another one with the same first statement does.
     *
     * @param concurrent true for {@code begin=concurrent}, false for {@code begin=auto}
     */
    public Choice choose(String firstSql, boolean concurrent) {
        int key = Pragmas.withoutPositions(firstSql).hashCode();
        TransactionKind kind = kind(key);
        boolean probe = kind.isContended(); // a contended kind only gets past the next test as a probe
        if (isRetry(key) || (probe && !kind.claimProbe())) {
            return new Choice(key, kind, BeginMode.IMMEDIATE, false);
        }
        boolean supported = clock.getAsLong() - supportedFromNanos >= 0;
        if (supported && (concurrent || nestsWithoutConflicts(kind))) {
            return new Choice(key, kind, BeginMode.CONCURRENT, probe);
        }
        return new Choice(key, kind, locksAtBegin(firstSql, kind) ? BeginMode.IMMEDIATE : BeginMode.DEFERRED, probe);
    }

    private static boolean locksAtBegin(String firstSql, TransactionKind kind) {
        SqlKind first = ParsedSql.of(firstSql).kind();
        if (first == SqlKind.LOCKING_READ) {
            return !LockingClause.isNoWait(firstSql);
        }
        return first == SqlKind.WRITE || kind.writesSoon();
    }

    private boolean isRetry(int key) {
        Integer failed = retry.get();
        if (failed == null) {
            return false;
        }
        retry.remove();
        return failed == key;
    }

    private TransactionKind kind(int key) {
        TransactionKind kind = kinds.get(key);
        if (kind == null) {
            if (kinds.size() >= MAX_KINDS) {
                forgetUnusedKinds();
            }
            return kinds.computeIfAbsent(key, absent -> new TransactionKind(clock));
        } else if (!kind.used) {
            kind.used = true;
        }
        return kind;
    }

    /** Keeps only the kinds that were used since the last call. */
    private void forgetUnusedKinds() {
        kinds.values().removeIf(kind -> !kind.used);
        kinds.values().forEach(kind -> kind.used = false);
    }

    /** Records that a node has refused BEGIN CONCURRENT. For a while, modes are chosen as for {@code begin=auto}. */
    public void concurrentIsUnsupported() {
        supportedFromNanos = clock.getAsLong() + UNSUPPORTED_NANOS;
    }

    /** The mode of one transaction, and where to report how it went. */
    public final class Choice {

        final TransactionKind kind;
        public final BeginMode mode;
        private final int key;
        private final boolean probe;
        private @Nullable Runnable endTurn;

        private Choice(int key, TransactionKind kind, BeginMode mode, boolean probe) {
            this.key = key;
            this.kind = kind;
            this.mode = mode;
            this.probe = probe;
        }

        /** Waits for others of its kind, if the transaction relies on a lock that it will probably have to release. */
        public void awaitTurn(Deadline deadline) {
            if (kind.nests() && reliesOnLock()) {
                endTurn = kind.turns.await(deadline);
            }
        }

        private boolean reliesOnLock() {
            return mode == BeginMode.IMMEDIATE || kind.releasesForUpdate();
        }

        /** Records that the transaction has ended or failed, or did not begin. May be called repeatedly. */
        public void finish() {
            kind.forgetFirst();
            if (endTurn != null) {
                endTurn.run();
            }
            endTurn = null;
        }

        /** Records that the transaction failed with SQLITE_BUSY, so that this thread will probably retry it. */
        void failed(boolean conflict) {
            retry.set(key);
            if (conflict) {
                kind.conflicted(probe);
            }
        }

        void committed() {
            // Success under the lock says nothing about conflicts, unless the kind takes the lock in any case.
            if (probe || !kind.isContended()) {
                kind.committed(probe);
            }
        }
    }
}
