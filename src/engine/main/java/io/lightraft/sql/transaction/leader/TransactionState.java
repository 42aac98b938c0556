package io.lightraft.sql.transaction.leader;

import io.lightraft.sql.transaction.outcome.Conflict;
import io.lightraft.sql.transaction.outcome.Ending;
import io.lightraft.sql.transaction.report.HeldLock;
import java.util.Optional;

/**
 * The states of a transaction on the leader, each with the resources that it holds.
 *
 * <pre>
 * Starting ──► Reading ──► Stale
 *    └─────┬──────┘
 *          ├──► Optimistic ──► Queued ──┐
 *          │       ▲ ▼                  ▼
 *          └──► Exclusive ────────► Committing
 *
 * every state ──► Ended
 * </pre>
 */
public sealed interface TransactionState {

    /** The term of a transaction that has only read. Raft's terms begin at 1. */
    long NO_TERM = 0;

    /** It has run nothing yet. */
    record Starting() implements TransactionState {}

    /** It has only read, in one snapshot on its own connection. */
    record Reading(ConnectionLease connection) implements Connected {}

    /** It tried to write, but what it had read has changed. As in SQLite, it can go on reading its snapshot. */
    record Stale(ConnectionLease connection, Conflict conflict) implements Connected {}

    /** It writes without the write lock, and has no connection: the shared writer replays it when that is needed. */
    record Optimistic(long term) implements TransactionState {}

    /** It holds the write lock, and its writes are on its own connection. */
    record Exclusive(ConnectionLease connection, HeldLock held) implements Connected {
        @Override
        public long term() {
            return held.lock().term();
        }

        @Override
        public Optional<HeldLock> writeLock() {
            return Optional.of(held);
        }
    }

    /** Its COMMIT waits to be checked with a group. */
    record Queued(long term) implements TransactionState {}

    /** It was handed to the log, which now decides its outcome. Its rowids stay reserved until then. */
    record Committing(long term, Optional<HeldLock> writeLock) implements TransactionState {}

    /** It is committed or rolled back, and holds nothing. */
    record Ended(long term, Ending ending) implements TransactionState {}

    /** Whether a move is legal. {@link LeaderTransaction} makes no other. */
    default boolean mayBecome(TransactionState next) {
        if (next instanceof Reading) {
            return this instanceof Starting;
        } else if (next instanceof Stale) {
            return this instanceof Reading;
        } else if (next instanceof Optimistic) {
            return this instanceof Starting || this instanceof Reading || this instanceof Exclusive;
        } else if (next instanceof Exclusive) {
            return this instanceof Starting || this instanceof Reading || this instanceof Optimistic;
        } else if (next instanceof Queued) {
            return this instanceof Optimistic;
        } else if (next instanceof Committing) {
            return this instanceof Queued || this instanceof Exclusive;
        }
        return next instanceof Ended && !(this instanceof Ended);
    }

    /** The states in which it has a connection of its own. */
    sealed interface Connected extends TransactionState {
        ConnectionLease connection();
    }

    /** The term of its first write, the only one in which it can be committed. */
    default long term() {
        return NO_TERM;
    }

    default Optional<HeldLock> writeLock() {
        return Optional.empty();
    }

    /** Whether it can still be rolled back. */
    default boolean isOpen() {
        return !(this instanceof Committing || this instanceof Ended);
    }

    /** Whether its COMMIT is under way. */
    default boolean isCommitting() {
        return this instanceof Queued || this instanceof Committing;
    }
}
