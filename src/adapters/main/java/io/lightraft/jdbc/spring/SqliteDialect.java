package io.lightraft.jdbc.spring;

import io.lightraft.jdbc.value.CompatibilityMode;
import io.lightraft.jdbc.value.PgObjects;
import io.lightraft.jdbc.value.TimeZoneSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.data.jdbc.core.dialect.JdbcArrayColumns;
import org.springframework.data.jdbc.core.dialect.JdbcDialect;
import org.springframework.data.relational.core.dialect.AbstractDialect;
import org.springframework.data.relational.core.dialect.Dialect;
import org.springframework.data.relational.core.dialect.LimitClause;
import org.springframework.data.relational.core.dialect.LockClause;
import org.springframework.data.relational.core.sql.LockOptions;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcOperations;

/** The SQLite dialect for Spring Data JDBC. */
public final class SqliteDialect extends AbstractDialect implements JdbcDialect {

    /** SQLite's LIMIT clause. OFFSET needs a LIMIT before it, and -1 means no limit. */
    private static final LimitClause LIMIT = new LimitClause() {
        @Override
        public String getLimit(long limit) {
            return "LIMIT " + limit;
        }

        @Override
        public String getOffset(long offset) {
            return getLimitOffset(-1, offset);
        }

        @Override
        public String getLimitOffset(long limit, long offset) {
            return "LIMIT " + limit + " OFFSET " + offset;
        }

        @Override
        public Position getClausePosition() {
            return Position.AFTER_ORDER_BY;
        }
    };

    /** There is one write lock, so all lock modes are the same. */
    private static final LockClause LOCK = new LockClause() {
        @Override
        public String getLock(LockOptions options) {
            return "FOR UPDATE";
        }

        @Override
        public Position getClausePosition() {
            return Position.AFTER_ORDER_BY;
        }
    };

    private final ZoneId zone;
    private final CompatibilityMode mode;

    private SqliteDialect(Connection connection) throws SQLException {
        zone = connection.unwrap(TimeZoneSource.class).zone();
        mode = connection.unwrap(CompatibilityMode.class);
    }

    /** Returns this dialect if the connection is from this driver, and empty for other databases and drivers. */
    static Optional<Dialect> of(JdbcOperations operations) {
        return operations.execute(
                (ConnectionCallback<Optional<Dialect>>) connection -> connection.isWrapperFor(TimeZoneSource.class)
                        ? Optional.of(new SqliteDialect(connection))
                        : Optional.empty());
    }

    /** Spring Data 4.1 chooses the SQL of an upsert by this name. SQLite has PostgreSQL's ON CONFLICT. */
    @Override
    public String getName() {
        return "Postgres";
    }

    @Override
    public Collection<Object> getConverters() {
        List<Object> converters = new ArrayList<>(LocalTimes.converters(zone, mode));
        PgObjects.TYPE.map(PgObjectText::new).ifPresent(converters::add);
        return converters;
    }

    /** Otherwise Spring Data takes a {@code PGobject} for an entity. */
    @Override
    public Set<Class<?>> simpleTypes() {
        return PgObjects.TYPE.stream().collect(Collectors.toSet());
    }

    @Override
    public LimitClause limit() {
        return LIMIT;
    }

    @Override
    public LockClause lock() {
        return LOCK;
    }

    @Override
    public JdbcArrayColumns getArraySupport() {
        return mode.isPostgresql() ? JdbcArrayColumns.DefaultSupport.INSTANCE : JdbcArrayColumns.Unsupported.INSTANCE;
    }
}
