package io.lightraft.sql.transaction.outcome;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.SqlErrors;

/** Why a transaction is over. All but the first two mean that it was rolled back. */
public enum EndReason {
    COMMITTED("it was committed"),
    /** Its entry may be in the log, and only the log can tell. */
    OUTCOME_UNKNOWN("%s"),
    CLOSED_BY_SESSION("the client's session closed it"),
    ENDED_BY_OPERATOR("an operator ended it"),
    ROLLED_BACK_BY_STATEMENT("a statement rolled it back"),
    KEY_ALREADY_USED("a request with the same idempotency key was already applied"),
    CONFLICT("it had a conflict with another write"),
    DEADLOCK("deadlock detected: %s", ErrorCode.DEADLOCK.refine(SqlErrors.BUSY)),
    COMMIT_REFUSED("it could not be committed: %s"),
    COMMIT_TIMED_OUT("it timed out waiting for other writers"),

    STATEMENT_TIMED_OUT(
            "execute timeout: nothing was done, as it took longer than %s ms (workMs, or the client's timeout)",
            SqlErrors.TIMED_OUT),
    TOO_LARGE(
            "its statements exceed %s bytes (transactionBytes). Split it into smaller transactions", SqlErrors.TOO_BIG),
    HEAP_TOO_SMALL(
            "it needs more memory than the leader has. Split it into smaller transactions, or raise -Xmx",
            SqlErrors.TOO_BIG),
    HEAP_IN_USE("the leader has no memory left for its statements (if this recurs, split it, or raise -Xmx)"),
    TOO_OLD("it lasted longer than %s ms (transactionMs)"),
    IDLE("it was idle for more than %s ms (transactionIdleMs)"),
    LEASE_EXPIRED("its client did not renew the lease on its locks for %s ms"),
    IDLE_WITH_LOCK("it was idle for more than %s ms while others waited to write (transactionIdleContendedMs). %s"),
    CLIENT_NODE_UNREACHABLE("the node that its client uses became unreachable while other writers were waiting"),

    LEADER_CHANGED("the leader changed"),
    LEADER_UNCONFIRMED("the leader changed, or can't reach a majority"),
    LEADER_BEHIND("the leader was still applying earlier writes at the deadline"),
    LEADER_STOPPING("the leader is shutting down"),
    FILE_REPLACED("the leader's database file was replaced"),
    ENTRY_WAITING("another log entry, such as a membership change, had to be applied first"),
    DISK_FULL(
            "it would have filled the leader's disk (write or delete fewer rows at a time, or free some space)",
            ErrorCode.DISK_FULL.refine(SqlErrors.NOT_DONE)),
    LOW_DISK_SPACE(
            "disk full on node %s, the leader, so it takes only writes that free space. Free some disk space there, or"
                    + " DELETE rows or DROP a table",
            ErrorCode.DISK_FULL.refine(SqlErrors.NOT_DONE)),
    TOO_MANY_FILES("the leader has reached its limit on open files (ulimit -n)"),
    TOO_MANY_STUCK("too many full-text or json_patch statements are stuck on the leader and can't be interrupted"),
    REPLY_LOST("a response was lost, and the leader did not have enough memory to keep a copy"),
    SQLITE_FAILED("SQLite failed on the leader: %s"),
    INTERNAL_ERROR("the leader failed (%s); see its log");

    private final String message;
    private final int errorCode;

    EndReason(String message) {
        this(message, SqlErrors.NOT_DONE);
    }

    EndReason(String message, int errorCode) {
        this.message = message;
        this.errorCode = errorCode;
    }

    /** Returns the reason for a claim that the leader's heap budget has refused. */
    public static EndReason ofRefusedHeap(ReplicaException refusal) {
        return refusal instanceof ReplicaException.Rejected ? HEAP_TOO_SMALL : HEAP_IN_USE;
    }

    /** The code that the client gets. {@link SqlErrors#NOT_DONE} tells it that a retry may succeed. */
    public int errorCode() {
        return errorCode;
    }

    /** Returns this reason with its message, given one detail for each of its placeholders. */
    public Ending ending(Object... details) {
        return new Ending(this, details.length == 0 ? message : message.formatted(details));
    }

    /** Returns the exception for {@link #ending}. */
    public TransactionEndedException exception(Object... details) {
        return new TransactionEndedException(ending(details));
    }
}
