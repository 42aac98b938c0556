package io.lightraft.sql.command;

import io.lightraft.node.api.ReplicaException;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteErrorCode;

/**
 * The causes of failures that programs tell apart, and the names of all codes as clients get them. A cause refines a
 * general code of {@link SqlErrors}, the way SQLite's extended codes refine its primary ones, so a client that doesn't
 * know it still handles the failure. The numbers are stored with results, and the names are API: neither may change.
 */
public enum ErrorCode {
    /** {@code FOR UPDATE NOWAIT} found the write lock taken. */
    LOCK_NOT_AVAILABLE(1),
    /** A consumer of the change feed is not at the position that {@code PRAGMA consumed} expects. */
    POSITION_MOVED(2),
    /** A position of the change feed was trimmed, or belongs to another history. */
    POSITION_UNAVAILABLE(3),
    /** The statement needs rules that are not in force yet. */
    UPGRADE_PENDING(4),
    READ_ONLY_USER(5),
    NO_LEADER(6),
    NODE_STOPPED(7),
    STALE_READ(8);

    /** Greater than any general code. */
    private static final int UNIT = 1 << 16;

    private static final int PRIMARY_BITS = 0xFF;

    private final int number;

    ErrorCode(int number) {
        this.number = number;
    }

    /** Returns the code of a failure with this cause. */
    public int refine(int general) {
        return general + Integer.signum(general) * number * UNIT;
    }

    /** Returns a code without its cause. */
    public static int general(int code) {
        return code % UNIT;
    }

    /** Returns the cause in a code, or null if it has none that this release knows. */
    public static @Nullable ErrorCode causeOf(int code) {
        for (ErrorCode cause : values()) {
            if (cause.number == Math.abs(code / UNIT)) {
                return cause;
            }
        }
        return null;
    }

    /** Returns the code for a request that the replica could not complete. */
    public static int of(ReplicaException failure) {
        if (failure instanceof ReplicaException.OutcomeUnknown) {
            return SqlErrors.OUTCOME_UNKNOWN;
        } else if (failure instanceof ReplicaException.StaleRead) {
            return STALE_READ.refine(SqlErrors.REFUSED);
        } else if (failure instanceof ReplicaException.Rejected) {
            return SqlErrors.REFUSED;
        } else if (failure instanceof ReplicaException.NoLeader) {
            return NO_LEADER.refine(SqlErrors.NOT_DONE);
        } else if (failure instanceof ReplicaException.Stopped) {
            return NODE_STOPPED.refine(SqlErrors.NOT_DONE);
        }
        return SqlErrors.NOT_DONE;
    }

    /** Returns the most specific name of a code, such as {@code POSITION_MOVED} or {@code SQLITE_CONSTRAINT_UNIQUE}. */
    public static String nameOf(int code) {
        ErrorCode cause = causeOf(code);
        if (cause != null) {
            return cause.name();
        }
        return switch (general(code)) {
            case SqlErrors.KEY_REUSED -> "IDEMPOTENCY_KEY_REUSED";
            case SqlErrors.RESULT_NOT_KEPT -> "RESULT_NOT_KEPT";
            default -> general(code) > PRIMARY_BITS ? SqlErrors.name(general(code)) : generalNameOf(code);
        };
    }

    /** Returns the name of a code's class, such as {@code BLOCKED} or {@code SQLITE_CONSTRAINT}. */
    public static String generalNameOf(int code) {
        return switch (general(code)) {
            case SqlErrors.REFUSED -> "BLOCKED";
            case SqlErrors.NOT_DONE -> SqlErrors.name(SqlErrors.BUSY);
            case SqlErrors.OUTCOME_UNKNOWN -> "OUTCOME_UNKNOWN";
            case SqlErrors.TIMED_OUT -> SqlErrors.name(SqlErrors.INTERRUPT);
            case SqlErrors.RANGE -> "ARGS_INVALID";
            default -> SqlErrors.name(code > 0 ? code & PRIMARY_BITS : SqlErrors.ERROR);
        };
    }

    /** Returns a code with these names, for a client that gets them from a node. */
    public static int parse(String generalName, String name) {
        int general = switch (generalName) {
            case "BLOCKED" -> SqlErrors.REFUSED;
            case "SQLITE_BUSY", "NO_LEADER", "NODE_STOPPED", "STREAM_EXPIRED" ->
                name.equals("SQLITE_BUSY_SNAPSHOT") ? SqlErrors.BUSY_SNAPSHOT : SqlErrors.NOT_DONE;
            case "OUTCOME_UNKNOWN" -> SqlErrors.OUTCOME_UNKNOWN;
            case "SQLITE_INTERRUPT" -> SqlErrors.TIMED_OUT;
            case "ARGS_INVALID" -> SqlErrors.RANGE;
            default -> parseOfSqlite(generalName, name);
        };
        for (ErrorCode cause : values()) {
            if (cause.name().equals(name)) {
                return cause.refine(general);
            }
        }
        return general;
    }

    private static int parseOfSqlite(String generalName, String name) {
        int code = SqlErrors.ERROR;
        for (SQLiteErrorCode known : SQLiteErrorCode.values()) {
            if (known.name().equals(name)) {
                return known.code;
            } else if (known.name().equals(generalName)) {
                code = known.code;
            }
        }
        return switch (name) {
            case "IDEMPOTENCY_KEY_REUSED" -> SqlErrors.KEY_REUSED;
            case "RESULT_NOT_KEPT" -> SqlErrors.RESULT_NOT_KEPT;
            default -> code;
        };
    }
}
