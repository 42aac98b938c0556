package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.ErrorCause;
import io.lightraft.jdbc.hrana.NodeException;
import io.lightraft.jdbc.hrana.RefusedException;
import io.lightraft.jdbc.hrana.ServerError;
import io.lightraft.jdbc.keys.RebuildScript;
import io.lightraft.jdbc.postgres.Failures;
import java.io.IOException;
import java.sql.BatchUpdateException;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLInvalidAuthorizationSpecException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLSyntaxErrorException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Turns errors into JDBC exceptions. The class and the SQLState tell a program what to do: retry the transaction,
 * correct a value, or first check whether the write happened. Pools discard a connection on 08xxx and 0A000, so only
 * connection errors get such a state.
 */
final class Errors {

    /** SQLite's code for SQL that it can't run. */
    static final int ERROR = 1;

    static final int BUSY = 5;
    private static final int INTERRUPT = 9;
    private static final int SCHEMA = 17;
    private static final int TOO_BIG = 18;
    private static final int CONSTRAINT = 19;

    /** The vendor code of an error that is not one of SQLite's. */
    private static final int NO_CODE = 0;

    /** The names of SQLite's primary result codes, in order, starting at code 1. */
    private static final List<String> PRIMARY = List.of(
            ("ERROR INTERNAL PERM ABORT BUSY LOCKED NOMEM READONLY INTERRUPT IOERR CORRUPT NOTFOUND FULL CANTOPEN PROTOCOL"
                            + " EMPTY SCHEMA TOOBIG CONSTRAINT MISMATCH MISUSE NOLFS AUTH FORMAT RANGE NOTADB")
                    .split(" "));

    /** The suffixes of SQLite's extended CONSTRAINT codes, in order, starting at 1. */
    private static final List<String> CONSTRAINTS =
            List.of("CHECK COMMITHOOK FOREIGNKEY FUNCTION NOTNULL PRIMARYKEY TRIGGER UNIQUE VTAB ROWID PINNED DATATYPE"
                    .split(" "));

    /** Another transaction has changed what this one has read. */
    static final class ConflictException extends SQLTransactionRollbackException {

        ConflictException(String message) {
            super(message, SqlStates.SERIALIZATION_FAILURE, BUSY);
        }
    }

    private static final Pattern MISSING_FUNCTION = Pattern.compile(
            "(?i)no such (?:function: |table: (?=unnest\\b|regexp_|jsonb?_(?:array_elements|each_text|object_keys|populate_|to_record|path_)))(\\w+)");

    private Errors() {}

    /** Whether SQLite could not parse the statement. It has no code for that, so only its message tells. */
    private static boolean isSyntaxError(SQLException e) {
        return e instanceof SQLSyntaxErrorException
                && String.valueOf(e.getMessage()).contains("syntax error");
    }

    /** Whether SQLite lacks a statement's syntax or one of its functions. */
    static boolean isUnknownSql(SQLException e) {
        String message = String.valueOf(e.getMessage());
        return isSyntaxError(e)
                || message.contains("unrecognized token")
                || missingFunction(e).isPresent();
    }

    /** Returns the name of the function that SQLite lacks. It reports one in FROM as a table. */
    static Optional<String> missingFunction(SQLException e) {
        return MISSING_FUNCTION
                .matcher(String.valueOf(e.getMessage()))
                .results()
                .findFirst()
                .map(found -> found.group(1));
    }

    /** Whether a node has refused a statement because it was rewritten for another schema. */
    static boolean isSchemaChanged(SQLException e) {
        return e.getErrorCode() == SCHEMA;
    }

    static SQLException of(ServerError error) {
        SQLException exception = classify(error);
        ErrorCause cause = error.cause();
        if (cause != null) {
            cause.attachTo(exception);
        }
        return exception;
    }

    /** Like {@link #of(ServerError)}, but names the call's deadline if that has ended a wait or the statement. */
    static SQLException of(ServerError error, Call call) {
        if (!error.mayBeTimeout() || !call.deadline().hasPassed()) {
            return of(error);
        }
        String message = error.message() + call.deadline().blame();
        return error.isLockNotAvailable()
                ? new SQLTimeoutException(message, SqlStates.QUERY_CANCELLED, INTERRUPT)
                : of(new ServerError(message, error.code(), error.extendedCode()));
    }

    private static SQLException classify(ServerError error) {
        String name = error.code().replaceFirst("^SQLITE_", "");
        int code = codeOf(name, PRIMARY);
        String message = error.message();
        if (error.isLockNotAvailable()) { // this class makes frameworks report a locking failure
            return new SQLTransactionRollbackException(message, SqlStates.LOCK_NOT_AVAILABLE, code);
        }
        if (error.isDeadlock()) {
            return new SQLTransactionRollbackException(message, SqlStates.DEADLOCK, code);
        }
        if (error.cause() == ErrorCause.REQUEST_TOO_LARGE) {
            return new SQLException(message, SqlStates.LIMIT_EXCEEDED, TOO_BIG);
        }
        if (error.isNodeUnavailable()) {
            return new SQLTransientConnectionException(message, SqlStates.UNABLE_TO_CONNECT);
        }
        return switch (name) {
            case "CONSTRAINT" -> constraint(message, error.extendedCode());
            case "BUSY", "LOCKED" -> busy(error, code);
            case ServerError.STREAM_EXPIRED -> busy(error, BUSY);
            case "OUTCOME_UNKNOWN" -> unknown(message, null);
            case "INTERRUPT" -> new SQLTimeoutException(message, SqlStates.QUERY_CANCELLED, code);
            case "READONLY", "AUTH" -> new SQLException(message, SqlStates.READ_ONLY_TRANSACTION, code);
            case "TOOBIG", "REQUEST_TOO_LONG", "HTTP_413" ->
                new SQLException(message, SqlStates.LIMIT_EXCEEDED, TOO_BIG);
            case "SCHEMA" -> new SQLTransactionRollbackException(message, SqlStates.SERIALIZATION_FAILURE, code);
            case "MISMATCH" -> new SQLDataException(message, SqlStates.DATA_EXCEPTION, code);
            case "FULL" -> new SQLException(message, SqlStates.DISK_FULL, code);
            case "NOMEM" -> new SQLException(message, SqlStates.OUT_OF_MEMORY, code);
            case "IOERR", "CANTOPEN" -> new SQLException(message, SqlStates.IO_ERROR, code);
            case "CORRUPT", "NOTADB" -> new SQLException(message, SqlStates.DATA_CORRUPTED, code);
            case "ARGS_INVALID", "RANGE" -> new SQLException(message, SqlStates.WRONG_PARAMETERS, code);
            case "UNAUTHORIZED", "HTTP_401", "TOO_MANY_GUESSES" ->
                new SQLInvalidAuthorizationSpecException(message, SqlStates.INVALID_AUTHORIZATION);
            case "FORBIDDEN" -> new SQLException(message, SqlStates.INSUFFICIENT_PRIVILEGE);
            default -> Failures.raisedIn(message, code).orElseGet(() -> invalidSql(message, code));
        };
    }

    /** Returns the position of a name among SQLite's, counted from 1, or {@link #NO_CODE}. */
    private static int codeOf(String name, List<String> names) {
        int index = names.indexOf(name);
        return index < 0 ? NO_CODE : index + 1;
    }

    private static SQLException busy(ServerError error, int code) {
        return error.isConflict()
                ? new ConflictException(error.message())
                : new SQLTransactionRollbackException(error.message(), SqlStates.SERIALIZATION_FAILURE, code);
    }

    /** SQLite has no code for a missing table, so only its message tells. */
    private static SQLException invalidSql(String message, int code) {
        String state = message.startsWith("no such table") ? SqlStates.TABLE_NOT_FOUND : SqlStates.SYNTAX_ERROR;
        return new SQLSyntaxErrorException(message, state, code);
    }

    private static SQLException constraint(String message, @Nullable String extendedCode) {
        String kind = extendedCode == null ? "" : extendedCode.replaceFirst("^SQLITE_CONSTRAINT_", "");
        String state = switch (kind) {
            case "UNIQUE", "PRIMARYKEY", "ROWID" -> SqlStates.UNIQUE_VIOLATION;
            case "FOREIGNKEY" -> SqlStates.FOREIGN_KEY_VIOLATION;
            case "NOTNULL" -> SqlStates.NOT_NULL_VIOLATION;
            case "CHECK" ->
                message.endsWith(RebuildScript.VIOLATES_KEY)
                        ? SqlStates.FOREIGN_KEY_VIOLATION
                        : SqlStates.CHECK_VIOLATION;
            default -> SqlStates.CONSTRAINT_VIOLATION;
        };
        int variant = codeOf(kind, CONSTRAINTS);
        int code = CONSTRAINT | (variant << Byte.SIZE); // the primary code is the low byte of an extended one
        return new SQLIntegrityConstraintViolationException(message, state, code);
    }

    /** Returns a violation with another message. It replaces the given one, because programs read the root cause. */
    static SQLException reworded(SQLException violation, String message) {
        String state = violation.getSQLState();
        int code = violation.getErrorCode();
        SQLException reworded = new SQLIntegrityConstraintViolationException(message, state, code);
        return violation instanceof BatchUpdateException batch
                ? new BatchUpdateException(message, state, code, batch.getLargeUpdateCounts(), reworded)
                : reworded;
    }

    /** Returns the exception for a request that certainly had no effect: it got no answer, or was refused entirely. */
    static SQLException notDone(IOException e) {
        if (e instanceof RefusedException refused) {
            return of(refused.error());
        } else if (hasReason(e, NodeException.Reason.TIMED_OUT)) {
            return timedOut(e, String.valueOf(e.getMessage()));
        } else if (hasReason(e, NodeException.Reason.CANCELLED)) {
            return cancelled(e);
        }
        return new SQLTransientConnectionException(
                "Connection failed. Nothing was done: " + e.getMessage(), SqlStates.UNABLE_TO_CONNECT, e);
    }

    private static boolean hasReason(IOException e, NodeException.Reason reason) {
        return e instanceof NodeException failure && failure.reason() == reason;
    }

    static SQLException cancelled(IOException e) {
        return new SQLTimeoutException(ServerError.CANCELLED.message(), SqlStates.QUERY_CANCELLED, INTERRUPT, e);
    }

    static SQLException timedOut(IOException e, String why) {
        return new SQLTimeoutException("The statement " + why + ".", SqlStates.QUERY_CANCELLED, INTERRUPT, e);
    }

    /** Returns the exception for a query whose answer broke off. The program may already have some of its rows. */
    static SQLException cutOff(IOException e) {
        return hasReason(e, NodeException.Reason.BROKEN)
                ? new SQLTransientConnectionException(
                        "Connection lost while reading the result set: " + e.getMessage() + ". Run the query again.",
                        SqlStates.UNABLE_TO_CONNECT,
                        e)
                : notDone(e);
    }

    static SQLException interrupted(InterruptedException e) {
        return new SQLTransientConnectionException(
                "The thread was interrupted before the statement ran. Nothing was done.",
                SqlStates.UNABLE_TO_CONNECT,
                e);
    }

    static SQLException unknown(String message, @Nullable Throwable cause) {
        return new SQLNonTransientConnectionException(message, SqlStates.OUTCOME_UNKNOWN, cause);
    }

    /** Returns the exception for a write whose answer was lost, so that its outcome is unknown. */
    static SQLException unanswered(IOException e) {
        return unknown(
                "Outcome unknown: " + e.getMessage() + ". Check whether the write was applied before retrying.", e);
    }

    /** Returns the exception for a transaction whose connection to the node has failed. */
    static SQLException lost(IOException e) {
        if (hasReason(e, NodeException.Reason.TIMED_OUT) || hasReason(e, NodeException.Reason.CANCELLED)) {
            return notDone(e); // a retry would end the same way
        }
        return lost(String.valueOf(e.getMessage()), e);
    }

    /** Returns the exception for a transaction that can't continue. */
    static SQLException lost(String why, @Nullable Throwable cause) {
        return new SQLTransactionRollbackException(
                "The transaction was rolled back: " + why + ". Call rollback(), then retry the transaction.",
                SqlStates.SERIALIZATION_FAILURE,
                BUSY,
                cause);
    }

    static SQLException connectionClosed() {
        return new SQLNonTransientConnectionException("The connection is closed.", SqlStates.CONNECTION_CLOSED);
    }

    static SQLException closed(String what) {
        return new SQLException(what + " is closed.", SqlStates.INVALID_CURSOR_STATE);
    }
}
