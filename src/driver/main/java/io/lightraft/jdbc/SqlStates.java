package io.lightraft.jdbc;

/** The SQLStates of connections and statements. Where the SQL standard has none, they are PostgreSQL's or ODBC's. */
final class SqlStates {

    static final String NO_DATA = "02000";
    static final String WRONG_PARAMETERS = "07001";
    static final String QUERY_IN_BATCH = "07005";
    static final String INVALID_INDEX = "07009";
    static final String UNABLE_TO_CONNECT = "08001";
    static final String CONNECTION_CLOSED = "08003";
    static final String OUTCOME_UNKNOWN = "08007";
    static final String NOT_SUPPORTED = "0A000";
    static final String DATA_EXCEPTION = "22000";
    static final String INVALID_ARGUMENT = "22023";
    static final String CONSTRAINT_VIOLATION = "23000";
    static final String NOT_NULL_VIOLATION = "23502";
    static final String FOREIGN_KEY_VIOLATION = "23503";
    static final String UNIQUE_VIOLATION = "23505";
    static final String CHECK_VIOLATION = "23514";
    static final String INVALID_CURSOR_STATE = "24000";
    static final String INVALID_TRANSACTION_STATE = "25000";
    static final String ACTIVE_TRANSACTION = "25001";
    static final String READ_ONLY_TRANSACTION = "25006";
    static final String NO_ACTIVE_TRANSACTION = "25P01";
    static final String FAILED_TRANSACTION = "25P02";
    static final String INVALID_AUTHORIZATION = "28000";
    static final String INVALID_SAVEPOINT = "3B001";
    static final String SERIALIZATION_FAILURE = "40001";
    static final String DEADLOCK = "40P01";
    static final String SYNTAX_ERROR = "42000";
    static final String INSUFFICIENT_PRIVILEGE = "42501";
    static final String TABLE_NOT_FOUND = "42S02";
    static final String DISK_FULL = "53100";
    static final String OUT_OF_MEMORY = "53200";
    static final String LIMIT_EXCEEDED = "54000";
    static final String LOCK_NOT_AVAILABLE = "55P03";
    static final String QUERY_CANCELLED = "57014";
    static final String IO_ERROR = "58030";
    static final String DATA_CORRUPTED = "XX001";

    private SqlStates() {}
}
