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
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Chooses how a serializable transaction begins, and holds all that the driver guesses and learns for that.
 *
 * <p>Programs repeat themselves, so the first statement predicts the rest: it identifies
 * the transaction's {@link TransactionKind}. The first row that applies decides:
 *
 * <table>
 * <caption>Begin modes</caption>
 * <tr><th>the transaction</th><th>begin=auto</th><th>begin=concurrent</th></tr>
 * <tr><td>is a thread's retry</td><td>IMMEDIATE</td><td>IMMEDIATE</td></tr>
 * <tr><td>is of a kind that often conflicts, and is not a probe</td><td>IMMEDIATE</td><td>IMMEDIATE</td></tr>
 * <tr><td>begins with FOR UPDATE NOWAIT</td><td>DEFERRED</td><td>CONCURRENT</td></tr>
 * <tr><td>writes first, or is of a kind that writes soon</td><td>IMMEDIATE</td><td>CONCURRENT</td></tr>
 * <tr><td>any other</td><td>DEFERRED</td><td>CONCURRENT</td></tr>
 * </table>
 *
 * <p>A wrong guess costs time or a retry, never correctness. Shared by all connections to a cluster, and thread-safe.
 */
public final class AutoBeginPolicy {

    private static final int MAX_KINDS = 1_000;

    private static final Map<Set<Host>, AutoBeginPolicy> CLUSTERS = new ConcurrentHashMap<>();

    private final LongSupplier clock;

    /** By the hash of the first statement, which may be megabytes long. A collision is only a wrong guess. */
    private final Map<Integer, TransactionKind> kinds = new ConcurrentHashMap<>();

    /** The key of the kind that this thread is about to retry. */
    private final ThreadLocal<@Nullable Integer> retry = new ThreadLocal<>();

    public static AutoBeginPolicy of(List<Host> cluster) {
        return CLUSTERS.computeIfAbsent(Set.copyOf(cluster), hosts -> new AutoBeginPolicy(System::nanoTime));
    }

    AutoBeginPolicy(LongSupplier clock) {
        this.clock = clock;
    }

    /** Chooses for {@code begin=auto}. May wait to see what another transaction with the same first statement does. */
    public Choice chooseAuto(String firstSql) {
        return choose(firstSql, kind -> locksAtBegin(firstSql, kind) ? BeginMode.IMMEDIATE : BeginMode.DEFERRED);
    }

    /** Chooses for {@code begin=concurrent}. */
    public Choice chooseConcurrent(String firstSql) {
        return choose(firstSql, kind -> BeginMode.CONCURRENT);
    }

    private Choice choose(String firstSql, Function<TransactionKind, BeginMode> withoutConflicts) {
        int key = Pragmas.withoutPositions(firstSql).hashCode();
        TransactionKind kind = kind(key);
        boolean probe = kind.isContended(); // a contended kind only gets past the next test as a probe
        if (isRetry(key) || (probe && !kind.claimProbe())) {
            return new Choice(key, kind, BeginMode.IMMEDIATE, false);
        }
        return new Choice(key, kind, withoutConflicts.apply(kind), probe);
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

    /** The mode of one transaction, and where to report how it went. */
    public final class Choice {

        final TransactionKind kind;
        public final BeginMode mode;
        private final int key;
        private final boolean probe;
        private @Nullable Runnable endTurn;

        /** Whether the transaction has begun, and it is still to be learned how soon it writes. */
        private boolean timed;

        private long beganNanos;

        /** The time from the answer to the first statement until the first write, or -1 if there was no write yet. */
        private long nanosToWrite = -1;

        private boolean ranForUpdate;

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

        void began() {
            timed = true;
            beganNanos = clock.getAsLong();
        }

        void willWriteOrLock(SqlKind statement) {
            nanosToWrite = nanosToWrite < 0 ? clock.getAsLong() - beganNanos : nanosToWrite;
            ranForUpdate |= statement == SqlKind.LOCKING_READ;
        }

        /** A write counts only once it is answered, or the transactions that wait to learn from it could get ahead. */
        void answered() {
            if (nanosToWrite >= 0) {
                learn();
            }
        }

        private void learn() {
            if (timed) {
                kind.wroteAfter(nanosToWrite);
            }
            timed = false;
        }

        /** Whether a transaction of this kind has deadlocked before. */
        boolean nests() {
            return kind.nests();
        }

        /** Records that the transaction had to release the write lock for a nested one. */
        void releasedLock() {
            kind.markNesting(ranForUpdate);
        }

        /** Records that the transaction has ended or failed, or did not begin. May be called repeatedly. */
        public void finish() {
            learn();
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
