package io.lightraft.sql.apply;

import io.lightraft.node.api.state.FailedEntryException;
import io.lightraft.node.api.state.UnappliableEntryException;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.NodeFault;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Set;
import org.springframework.core.NestedExceptionUtils;
import org.sqlite.SQLiteErrorCode;

/**
 * Chooses the exception to throw when an entry fails for a reason local to this node. A failure of the disk or the file
 * stops the node. Anything else, such as too small a heap, fails only that entry and leaves the node as it was.
 */
final class ApplyFailures {

    private static final long MIB = 1 << 20;

    private static final Set<SQLiteErrorCode> OF_DISK = Set.of(
            SQLiteErrorCode.SQLITE_PERM,
            SQLiteErrorCode.SQLITE_BUSY,
            SQLiteErrorCode.SQLITE_READONLY,
            SQLiteErrorCode.SQLITE_IOERR,
            SQLiteErrorCode.SQLITE_CORRUPT,
            SQLiteErrorCode.SQLITE_FULL,
            SQLiteErrorCode.SQLITE_CANTOPEN,
            SQLiteErrorCode.SQLITE_PROTOCOL,
            SQLiteErrorCode.SQLITE_NOTADB);

    private ApplyFailures() {}

    /**
     * Returns the exception to throw for a failure.
     *
     * @param index the index of the entry that was being applied
     */
    static RuntimeException of(Throwable failure, long index, Path file) {
        if (failure instanceof NodeFault || failure instanceof UnappliableEntryException) {
            return (RuntimeException) failure;
        }
        Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
        if (cause instanceof SQLException sql && isOfDisk(sql)) {
            return new NodeFault(
                    "SQLite failed on this node at index " + index + " while applying the log to " + file + ": "
                            + SqlErrors.message(sql) + ". " + advice(sql),
                    failure);
        }
        return new FailedEntryException(index, reason(cause), failure);
    }

    private static boolean isOfDisk(SQLException e) {
        int code = SqlErrors.code(e);
        return code != SQLiteErrorCode.SQLITE_IOERR_NOMEM.code
                && OF_DISK.stream().anyMatch(kind -> code >= 0 && (code & 0xFF) == kind.code);
    }

    /**
     * Returns advice for the operator. It never says to delete the node's data: if all nodes stop at the same entry,
     * their data is all that is left.
     */
    private static String advice(SQLException e) {
        return SqlErrors.isDamagedFile(e)
                ? "The file is damaged, by the disk or by another program. No other voter has a sound"
                        + " copy. Check the disk, then restart this node, or restore a backup."
                : "Check the disk and the file's permissions, then restart this node. If every node"
                        + " fails at this index, see docs/recovery.md.";
    }

    private static String reason(Throwable cause) {
        boolean isSql = cause instanceof SQLException;
        String message = isSql ? SqlErrors.message((SQLException) cause) : cause.toString();
        if (cause instanceof OutOfMemoryError
                || message.contains(OutOfMemoryError.class.getSimpleName())
                || isSql && isOutOfMemory((SQLException) cause)) {
            return "it needs more memory than this node has (" + message + "); try a larger heap (-Xmx is "
                    + Runtime.getRuntime().maxMemory() / MIB + " MiB now)";
        }
        return message;
    }

    private static boolean isOutOfMemory(SQLException e) {
        return SqlErrors.isPrimary(e, SQLiteErrorCode.SQLITE_NOMEM.code)
                || SqlErrors.code(e) == SQLiteErrorCode.SQLITE_IOERR_NOMEM.code;
    }
}
