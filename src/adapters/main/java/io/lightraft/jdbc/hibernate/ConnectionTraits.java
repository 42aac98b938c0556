package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.metadata.SchemaNames;
import io.lightraft.jdbc.value.CompatibilityMode;
import io.lightraft.jdbc.value.TimeZoneSource;
import io.lightraft.jdbc.value.TypeMode;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import org.hibernate.JDBCException;
import org.jspecify.annotations.Nullable;

/**
 * What the generated SQL depends on, of the URL and of other persistence units.
 *
 * @param zone the zone in which the driver writes instants
 * @param millis whether it writes them as numbers instead
 * @param schemaNames those that other persistence units use for the cluster
 *
 */
record ConnectionTraits(
        ZoneId zone,
        boolean millis,
        SchemaNames schemaNames,
        TypeMode types,
        LockScope locks,
        CompatibilityMode mode,
        EarlierTimes earlierTimes) {
    boolean isPostgresql() {
        return mode.isPostgresql();
    }

    /** @param metadata null if Hibernate may not connect while it starts */
    static ConnectionTraits of(@Nullable DatabaseMetaData metadata) {
        if (metadata == null) {
            return new ConnectionTraits(
                    ZoneOffset.UTC,
                    false,
                    new SchemaNames(),
                    TypeMode.DECLARED,
                    LockScope.DATABASE,
                    CompatibilityMode.SQLITE,
                    EarlierTimes.ALL);
        }
        try {
            Connection connection = metadata.getConnection();
            ZoneId zone = connection.isWrapperFor(TimeZoneSource.class)
                    ? connection.unwrap(TimeZoneSource.class).zone()
                    : ZoneOffset.UTC;
            CompatibilityMode mode = unwrap(connection, CompatibilityMode.class, CompatibilityMode.SQLITE);
            return new ConnectionTraits(
                    zone,
                    writesMillis(connection),
                    unwrap(connection, SchemaNames.class, new SchemaNames()),
                    unwrap(connection, TypeMode.class, TypeMode.SQLITE),
                    metadata.getDefaultTransactionIsolation() == Connection.TRANSACTION_READ_COMMITTED
                            ? LockScope.ROWS
                            : LockScope.DATABASE,
                    mode,
                    mode.isPostgresql() ? EarlierTimes.read(connection) : EarlierTimes.ALL);
        } catch (SQLException e) {
            throw new JDBCException("Could not read the settings of the Lightraft connection", e);
        }
    }

    private static <T> T unwrap(Connection connection, Class<T> type, T otherwise) throws SQLException {
        return connection.isWrapperFor(type) ? connection.unwrap(type) : otherwise;
    }

    private static boolean writesMillis(Connection connection) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement("select typeof(?) = 'integer'")) {
            query.setObject(1, Instant.EPOCH);
            try (ResultSet row = query.executeQuery()) {
                return row.next() && row.getBoolean(1);
            }
        }
    }
}
