package io.lightraft.sql.api;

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
}
