package io.lightraft.sql.schema;

import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs a {@link SchemaReader} for a client of the cluster, which has a session or a node's address instead of a file. */
public final class ClusterSchema {

    /** Sends a query or a pragma to the cluster, and returns its rows. */
    public interface Client {
        List<List<@Nullable Object>> rows(String sql, Object... parameters) throws IOException;
    }

    /** Something to find out about a schema. */
    public interface Lookup<T> {
        T in(SchemaReader schema) throws SQLException;
    }

    private ClusterSchema() {}

    /** Runs a lookup. Whatever the client throws is passed on unchanged. */
    public static <T> T read(Client client, Lookup<T> lookup) throws IOException {
        SchemaReader reader = new SchemaReader((sql, parameters) -> {
            try {
                return client.rows(sql, parameters);
            } catch (IOException e) {
                throw new SQLException(e);
            }
        });
        try {
            return lookup.in(reader);
        } catch (SQLException e) {
            throw e.getCause() instanceof IOException original ? original : new IOException(e.getMessage(), e);
        }
    }
}
