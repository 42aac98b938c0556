package io.lightraft.sql.command;

import java.sql.SQLException;
import java.util.Set;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** Knows SQLite's errors: their codes and messages, and which of them are the same on every node. */
public final class SqlErrors {

    /** Lightraft's own code: the idempotency key belongs to another request. */
    public static final int KEY_REUSED = -2;

    /** Lightraft's own code: the write came before with the same key, and its result was too large to be kept. */
    public static final int RESULT_NOT_KEPT = -3;

    /** Lightraft's own code: it refused a statement that SQLite would have run. */
    public static final int REFUSED = -10;

    /** Lightraft's own code: the statement was not run, because there was no leader or others were writing. */
    public static final int NOT_DONE = -11;

    /** Lightraft's own code: the statement may or may not take effect. */
    public static final int OUTCOME_UNKNOWN = -12;

    /** Lightraft's own code: the statement ran for too long and was stopped. Nothing of it was done. */
    public static final int TIMED_OUT = -13;

    /** Lightraft's own code: the command must run as a transaction instead. Never shown to a client. */
    public static final int TOO_HEAVY = -20;

    // SQLite's primary codes.
    public static final int ERROR = 1;
    /** SQLITE_ABORT. A full-text table also reports it when a statement writes to it while reading its vocabulary. */
    public static final int ABORT = 4;

    public static final int BUSY = 5;
    /** A statement reads a table while it writes to it or drops it. */
    static final int LOCKED = 6;

    public static final int NO_MEMORY = 7;
    public static final int READONLY = 8;
    public static final int INTERRUPT = 9;
    public static final int IO_ERROR = 10;
    public static final int CORRUPT = 11;
    public static final int FULL = 13;
    public static final int TOO_BIG = 18;
    public static final int CONSTRAINT = 19;
    public static final int MISMATCH = 20;
    /** Reported by full-text search when one of its own tables has an index or a trigger. */
    static final int MISUSE = 21;

    public static final int RANGE = 25;
    static final int NOT_A_DATABASE = 26;

    // SQLite's extended codes.
    /** Reported for misuse of full-text search. Despite its name, it is an ordinary error. */
    static final int CORRUPT_VTAB = 267;
    /** A transaction wants to write, but its snapshot is stale. */
    public static final int BUSY_SNAPSHOT = 517;
    /** A statement reads an R-tree while it writes to it. */
    static final int LOCKED_VTAB = 518;
    /** An index doesn't match its table, which REINDEX repairs. The fault came with the data, so every node has it. */
    static final int CORRUPT_INDEX = 779;
    /** A foreign key is violated. A deferred one reports that at COMMIT. */
    public static final int FOREIGN_KEY = 787;
    /** The index of the write-ahead log can't be enlarged. */
    static final int IOERR_SHMSIZE = 4874;

    /** The bits of an extended code that hold its primary code. */
    static final int PRIMARY_BITS = 0xFF;

    private static final int OF_DRIVER = -1;

    /** The primary codes of errors that depend only on the statement and the data. */
    private static final Set<Integer> RESULTS = Set.of(ERROR, TOO_BIG, CONSTRAINT, MISMATCH, RANGE);

    /**
     * Exact codes that also depend only on the statement and the data, although other errors with the same primary code
     * are faults of the node. BUSY is included because an entry locks the database before its first statement runs.
     * Only the statement itself can then be in its way, as with optimize() of a full-text table in an INSERT.
     */
    private static final Set<Integer> EXACT_RESULTS =
            Set.of(ABORT, BUSY, LOCKED, LOCKED_VTAB, CORRUPT_VTAB, CORRUPT_INDEX, MISUSE);

    /** Extended codes that depend on the connection's state, although their primary code is in {@link #RESULTS}. */
    private static final Set<Integer> NEVER_RESULTS =
            Set.of(SQLiteErrorCode.SQLITE_ERROR_RETRY.code, SQLiteErrorCode.SQLITE_ERROR_SNAPSHOT.code);

    private static final Set<Integer> WITHOUT_VALUES =
            Set.of(NOT_DONE, OUTCOME_UNKNOWN, TIMED_OUT, NO_MEMORY, INTERRUPT, IO_ERROR, CORRUPT, FULL, TOO_BIG);

    private SqlErrors() {}

    /**
     * Whether the error is Lightraft's own, not SQLite's. Later statements may then depend on work that is missing.
     * {@link #KEY_REUSED} and {@link #RESULT_NOT_KEPT} don't count: they answer a whole write, not one statement.
     */
    public static boolean isOfLightraft(int code) {
        return code <= REFUSED;
    }

    /** Returns SQLite's name for a code, such as {@code SQLITE_CONSTRAINT_UNIQUE}; {@code SQLITE_ERROR} if unknown. */
    public static String name(int code) {
        SQLiteErrorCode known = SQLiteErrorCode.getErrorCode(code);
        return known == SQLiteErrorCode.UNKNOWN_ERROR ? SQLiteErrorCode.SQLITE_ERROR.name() : known.name();
    }

    /** Returns SQLite's extended result code, or -1 for an error that comes from the driver. */
    public static int code(SQLException e) {
        return e instanceof SQLiteException sqlite ? sqlite.getResultCode().code : OF_DRIVER;
    }

    /** Returns the primary code of an extended one. Negative codes are not SQLite's, and are returned as they are. */
    public static int primary(int code) {
        return code < 0 ? code : code & PRIMARY_BITS;
    }

    /** Whether an extended result code is that of a violated constraint, or of RAISE in a trigger. */
    public static boolean isConstraint(int code) {
        return primary(code) == CONSTRAINT;
    }

    public static boolean isPrimary(SQLException e, int primaryCode) {
        int code = code(e);
        return code >= 0 && primary(code) == primaryCode;
    }

    /** Returns SQLite's own message, without the text that the driver puts around it. */
    public static String message(SQLException e) {
        String message = String.valueOf(e.getMessage());
        if (e instanceof SQLiteException sqlite) {
            String wrapping = sqlite.getResultCode() + " (";
            if (message.startsWith(wrapping) && message.endsWith(")")) {
                return message.substring(wrapping.length(), message.length() - 1);
            }
        }
        return message;
    }

    /** Returns what the log may say of a statement's failure. Many messages quote a value, as of a bad JSON path. */
    public static String forLog(int code, String message) {
        int general = ErrorCode.general(code);
        boolean hasNoValues =
                WITHOUT_VALUES.contains(primary(general)) || general == SQLiteErrorCode.SQLITE_CONSTRAINT_UNIQUE.code;
        return hasNoValues ? message : ErrorCode.nameOf(code) + " (its message may quote a value, and is left out)";
    }

    /** Whether every node gets this error from the same statement on the same data. */
    public static boolean isDeterministic(SQLException e) {
        int code = code(e);
        boolean isResultByPrimaryCode = RESULTS.contains(primary(code)) && !NEVER_RESULTS.contains(code);
        return EXACT_RESULTS.contains(code) || isResultByPrimaryCode;
    }

    /** Whether SQLite can't parse the schema. SQLite may have written it that way itself, as for a table named IF. */
    public static boolean isUnreadableSchema(SQLException e) {
        return message(e).startsWith("malformed database schema");
    }

    /** Whether a RELEASE or ROLLBACK TO found no such savepoint. SQLite has no code for that. */
    public static boolean isMissingSavepoint(SQLException e) {
        return message(e).startsWith("no such savepoint");
    }

    /** Whether a COMMIT or ROLLBACK found no open transaction. SQLite has no code for that. */
    public static boolean isMissingTransaction(SQLException e) {
        return message(e).contains("no transaction is active");
    }

    /** Whether SQLite ran out of disk space, for the database file or the files next to it. */
    public static boolean isDiskFull(SQLException e) {
        return isPrimary(e, FULL) || code(e) == IOERR_SHMSIZE;
    }

    /** Whether SQLite found that pages of the file are not what it wrote. */
    public static boolean isDamagedFile(SQLException e) {
        boolean hasCorruptPages = isPrimary(e, CORRUPT) && code(e) != CORRUPT_VTAB && code(e) != CORRUPT_INDEX;
        return isPrimary(e, NOT_A_DATABASE) || hasCorruptPages;
    }

    /** Whether a code says that an index or a virtual table doesn't match its rows. Damage or a client may be the cause. */
    public static boolean isMismatchedIndex(int code) {
        return code == CORRUPT_VTAB || code == CORRUPT_INDEX;
    }

    public static StatementResult.Failed failed(SQLException e) {
        String advice = code(e) == CORRUPT_INDEX
                ? ": an index doesn't fit its table. REINDEX; makes all indexes anew, and no row is lost by it"
                : "";
        return new StatementResult.Failed(code(e), message(e) + advice);
    }
}
