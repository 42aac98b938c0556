package io.lightraft.server.dialect;

import io.lightraft.sql.command.SqlErrors;
import java.sql.SQLException;
import java.util.List;

/** An error of the driver, as the application would get it. */
public final class DriverFailure extends Exception {

    private static final String OUTCOME_UNKNOWN = "08007";

    /** The classes of SQLState for a connection or transaction that has failed, and the state of a lock that was taken. */
    private static final List<String> NOT_DONE = List.of("08", "40", "55P03");

    private final String sqlState;
    private final int vendorCode;

    DriverFailure(SQLException cause) {
        super(cause.getMessage(), cause);
        sqlState = String.valueOf(cause.getSQLState());
        vendorCode = cause.getErrorCode();
    }

    public String sqlState() {
        return sqlState;
    }

    /** Returns one of {@link SqlErrors}, which tells the failures of the cluster from those of the statement. */
    public int code() {
        if (sqlState.equals(OUTCOME_UNKNOWN)) {
            return SqlErrors.OUTCOME_UNKNOWN;
        } else if (NOT_DONE.stream().anyMatch(sqlState::startsWith)) {
            return SqlErrors.NOT_DONE;
        }
        return vendorCode == SqlErrors.INTERRUPT ? SqlErrors.TIMED_OUT : Math.max(vendorCode, SqlErrors.ERROR);
    }
}
