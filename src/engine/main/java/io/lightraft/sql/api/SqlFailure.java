package io.lightraft.sql.api;

import io.lightraft.sql.command.SqlErrors;

/** A statement failed with SQLite's own message, or was refused. Within a transaction, that statement did nothing. */
public final class SqlFailure extends RuntimeException {

    private final int code;

    public SqlFailure(int code, String message) {
        super(message);
        this.code = code;
    }

    /** SQLite's extended result code, or a negative code for an error that is not SQLite's. */
    public int code() {
        return code;
    }

    /** Returns the message of any exception, unless it may quote a value; see {@link SqlErrors#forLog}. */
    public static String forLog(Exception e) {
        String message = String.valueOf(e.getMessage());
        return e instanceof SqlFailure failure ? SqlErrors.forLog(failure.code(), message) : message;
    }
}
