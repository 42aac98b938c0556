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
    /** A lock was taken, and the statement could not wait any longer. Its transaction goes on. */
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
    STALE_READ(8),
    /** A transaction was rolled back for lack of disk space. A retry fails too, until somebody frees some. */
    DISK_FULL(9),
    /** Transactions waited for each other, and this one was rolled back. */
    DEADLOCK(16);

    /** Greater than any general code. A refined code is the general one, moved away from zero by a multiple of this. */
    private static final int UNIT = 1 << 16;

    private static final String KEY_REUSED_NAME = "IDEMPOTENCY_KEY_REUSED";
    private static final String RESULT_NOT_KEPT_NAME = "RESULT_NOT_KEPT";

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
        int general = general(code);
        boolean isExtended = general > SqlErrors.PRIMARY_BITS;
        return switch (general) {
            case SqlErrors.KEY_REUSED -> KEY_REUSED_NAME;
            case SqlErrors.RESULT_NOT_KEPT -> RESULT_NOT_KEPT_NAME;
            default -> isExtended ? SqlErrors.name(general) : generalNameOf(code);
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
            default -> SqlErrors.name(code > 0 ? code & SqlErrors.PRIMARY_BITS : SqlErrors.ERROR);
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
            default ->
                switch (name) {
                    case KEY_REUSED_NAME -> SqlErrors.KEY_REUSED;
                    case RESULT_NOT_KEPT_NAME -> SqlErrors.RESULT_NOT_KEPT;
                    default -> parseOfSqlite(generalName, name);
                };
        };
        for (ErrorCode cause : values()) {
            if (cause.name().equals(name)) {
                return cause.refine(general);
            }
        }
        return general;
    }

    /** Returns SQLite's code with the specific name, or else with the general one, or else {@link SqlErrors#ERROR}. */
    private static int parseOfSqlite(String generalName, String name) {
        int code = SqlErrors.ERROR;
        for (SQLiteErrorCode known : SQLiteErrorCode.values()) {
            if (known.name().equals(name)) {
                return known.code;
            } else if (known.name().equals(generalName)) {
                code = known.code;
            }
        }
        return code;
    }
}
