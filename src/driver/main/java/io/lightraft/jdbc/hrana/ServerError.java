package io.lightraft.jdbc.hrana;

import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An error that a node has reported.
 *
 * @param message the message, from SQLite or from Lightraft
 * @param code a code such as {@code SQLITE_CONSTRAINT} or {@code OUTCOME_UNKNOWN}
 * @param extendedCode a more specific code, such as {@code SQLITE_CONSTRAINT_UNIQUE} or {@code POSITION_MOVED}, or null
 */
public record ServerError(
        String message, String code, @Nullable String extendedCode) {

    /** The stream no longer exists. The request that gets this error had no effect. */
    public static final String STREAM_EXPIRED = "STREAM_EXPIRED";

    /** The node has no contact with a leader. The request had no effect, and another node may run it. */
    private static final String NO_LEADER = "NO_LEADER";

    /** The node is stopping or has to be healed. The request had no effect, and another node may run it. */
    private static final String NODE_STOPPED = "NODE_STOPPED";

    /** The node has not received the users yet, so it can't check a login. Another node may run the request. */
    private static final String NO_DATA = "NO_DATA";

    /** The write may or may not have been done. */
    public static final String UNKNOWN = "OUTCOME_UNKNOWN";

    /** Another transaction is writing, or has written since this one began to read. */
    public static final String BUSY = "SQLITE_BUSY";

    /** The program has cancelled the statement. */
    public static final ServerError CANCELLED =
            new ServerError("The statement was cancelled.", "SQLITE_INTERRUPT", null);

    /** The node wants a login, and the URL has none. */
    static final ServerError NO_LOGIN = new ServerError(
            "authentication required: add user=NAME&password=PASSWORD or token=TOKEN to the URL, or set them as properties.",
            "UNAUTHORIZED",
            null);

    /** What a node answers to such a text, which a socket can't carry to it. */
    public static final ServerError UNPAIRED_SURROGATE =
            new ServerError("text contains an unpaired surrogate, and can't be stored as UTF-8", "BLOCKED", null);

    /** Whether the error is specific to this node, so that another node may run the request. */
    public boolean isNodeUnavailable() {
        return is(NO_LEADER) || is(NODE_STOPPED) || is(NO_DATA);
    }

    /** Whether the error is due to this stream or its node. */
    public boolean mayPassOnNewStream() {
        return isNodeUnavailable() || is(STREAM_EXPIRED);
    }

    /** Whether the transaction was rolled back because it closed a cycle of waits. */
    public boolean isDeadlock() {
        return "DEADLOCK".equals(extendedCode);
    }

    /** Whether another transaction has changed what this one has read. */
    public boolean isConflict() {
        return "SQLITE_BUSY_SNAPSHOT".equals(extendedCode);
    }

    /** Whether a lock was taken, and the statement could wait no longer. The transaction stays open. */
    public boolean isLockNotAvailable() {
        return cause() == ErrorCause.LOCK_NOT_AVAILABLE;
    }

    /** Whether a node reports this when the request's time is up. */
    public boolean mayBeTimeout() {
        return is("SQLITE_INTERRUPT") || is(UNKNOWN) || is(NO_LEADER) || (is(BUSY) && !isDeadlock() && !isConflict());
    }

    /** Returns the extended code if there is one, and otherwise the code. */
    public String specificCode() {
        return extendedCode == null ? code : extendedCode;
    }

    public @Nullable ErrorCause cause() {
        return ErrorCause.of(this);
    }

    public boolean is(String someCode) {
        return code.equals(someCode);
    }

    static ServerError of(@Nullable Object json) {
        Map<?, ?> fields = json instanceof Map<?, ?> map ? map : Map.of();
        Object extended = fields.get("extended_code");
        return new ServerError(
                String.valueOf(fields.get("message")),
                Objects.toString(fields.get("code"), ""),
                extended == null ? null : extended.toString());
    }
}
