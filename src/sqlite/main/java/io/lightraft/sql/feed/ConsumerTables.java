package io.lightraft.sql.feed;

import io.lightraft.sql.connection.Queries;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tables that a named consumer last asked for, kept in the cluster's registry. They only serve to report whether it
 * has missed changes: each read is checked against the tables that it names.
 */
public final class ConsumerTables {

    private ConsumerTables() {}

    public static String registryName(String consumer) {
        return "consumer-tables/" + consumer;
    }

    /** Returns the registry's value; null for a consumer of all tables. */
    public static @Nullable String encode(List<String> tables) {
        return tables.isEmpty() ? null : Base64.getEncoder().encodeToString(RowCodec.encodeNames(tables));
    }

    /** Returns an empty list if the consumer reads all tables, or has not said. */
    public static List<String> read(Connection connection, String consumer) throws SQLException {
        List<String> values = Queries.list(
                connection,
                "SELECT value FROM main._lightraft_registry WHERE name = ?",
                row -> row.getString(1),
                registryName(consumer));
        return values.isEmpty()
                ? List.of()
                : RowCodec.decodeNames(Base64.getDecoder().decode(values.get(0)));
    }
}
