package io.lightraft.node.api;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;

/**
 * The lock that an interactive transaction holds on the leader. Until it is released, the leader appends no other
 * command. When it is granted, all earlier entries are applied on the leader. It ends with the leader's term.
 *
 * <p>The lock only avoids conflicts. Correctness does not depend on it, as each transaction checks when it commits that
 * no other write came in between. Thread-safe.
 *
 * @param <R> the result of a command
 */
public interface WriteLock<R> {

    /** The term of the leader that granted the lock. */
    long term();

    /**
     * Appends a command to this leader's log if the lock is still held.
     *
     * @param last ends the lock with this command; other writes go on once it is applied here
     * @return the result from this node's own state machine. Fails with {@link ReplicaException.OutcomeUnknown} when the
     *     command may or may not be applied. All other failures mean that it certainly is not: {@link
     *     ReplicaException.Busy} and {@link ReplicaException.Rejected} when it was not appended, and the lock is still
     *     held; {@link ReplicaException.NoLeader} when the lock had ended, or another leader has overwritten the entry
     */
    CompletableFuture<R> append(byte[] command, boolean last);

    /**
     * Appends several commands as consecutive entries, all or none of them, and releases the lock.
     *
     * @param commands each makes its command from the index of the entry before it, on the replica's thread
     * @return for each command, what {@link #append} returns
     */
    List<CompletableFuture<R>> appendAll(List<LongFunction<byte[]>> commands);

    /**
     * After {@link #appendAll}, takes the lock again without waiting until those commands are applied. The next commands
     * then follow them directly, and their author must know that they don't depend on the state that those leave.
     *
     * @return empty if others wait for the lock, another entry was appended since, or the commands are applied
     */
    CompletableFuture<Optional<WriteLock<R>>> lockNext();

    /** Whether others wait for the lock. */
    boolean isContended();

    /** Whether the lock was released, or lost with the leadership. */
    boolean isOver();

    /** Releases the lock. Does nothing if it has already ended. */
    void release();
}
