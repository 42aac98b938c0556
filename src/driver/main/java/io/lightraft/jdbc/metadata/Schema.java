package io.lightraft.jdbc.metadata;

import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.value.CompatibilityMode;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs queries on the schema, and builds result sets in the form that JDBC specifies. */
public interface Schema {

    /** Runs a query without beginning a transaction, and returns its rows. */
    List<@Nullable Object[]> query(String sql, @Nullable Object... values) throws SQLException;

    ResultSet result(List<Column> columns, List<@Nullable Object[]> rows);

    /**
     * Builds a result set whose columns have no declared type.
     *
     * @param names the column names, separated by spaces
     */
    default ResultSet result(String names, List<@Nullable Object[]> rows) {
        List<Column> columns = new ArrayList<>();
        for (String name : names.split(" ")) {
            columns.add(new Column(name, null));
        }
        return result(columns, rows);
    }

    /** The isolation level of a new connection, as JDBC numbers it. */
    int defaultIsolation();

    CompatibilityMode compatibilityMode();

    /** Whether {@code getTables} shows a sequence as the table that it is stored in. */
    boolean listsSequencesAsTables();
}
