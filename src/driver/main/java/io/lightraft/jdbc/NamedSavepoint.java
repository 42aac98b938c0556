package io.lightraft.jdbc;

import java.sql.SQLException;
import java.sql.Savepoint;
import org.jspecify.annotations.Nullable;

/**
 * A savepoint in a transaction.
 *
 * @param name the name that the program gave it, or null if the driver makes one up from the id
 */
record NamedSavepoint(int id, @Nullable String name) implements Savepoint {

    @Override
    public int getSavepointId() throws SQLException {
        if (name != null) {
            throw new SQLException("A named savepoint has no id. Use getSavepointName().", "3B001");
        }
        return id;
    }

    @Override
    public String getSavepointName() throws SQLException {
        if (name == null) {
            throw new SQLException("An unnamed savepoint has no name. Use getSavepointId().", "3B001");
        }
        return name;
    }

    String sql() {
        return '"' + (name == null ? "savepoint " + id : name.replace("\"", "\"\"")) + '"';
    }
}
