package io.lightraft.jdbc.value;

import java.sql.SQLException;
import java.util.OptionalInt;

/** What a prepared statement offers to the Hibernate dialect, which derives the scale of each decimal expression. */
public interface DecimalScales {

    /** Returns the scale that the database declares for the one column of a query, which is not run. */
    OptionalInt declaredScale(String query) throws SQLException;

    /** Makes the next result give this scale to the decimals of a computed column, which counts from 1. */
    void setResultScale(int column, int scale);
}
