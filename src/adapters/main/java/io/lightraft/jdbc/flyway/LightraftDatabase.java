package io.lightraft.jdbc.flyway;

import io.lightraft.jdbc.postgres.Compatibility;
import io.lightraft.jdbc.postgres.SessionVariables;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.DatabaseType;
import org.flywaydb.core.internal.database.sqlite.SQLiteDatabase;
import org.flywaydb.core.internal.jdbc.JdbcConnectionFactory;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;
import org.flywaydb.core.internal.jdbc.StatementInterceptor;

/** SQLite with a {@link MigrationLock}, and a {@code clean} that can drop full-text tables and PostgreSQL's objects. */
final class LightraftDatabase extends SQLiteDatabase {

    private static final String VIRTUAL_TABLES = "SELECT name FROM sqlite_schema WHERE type = 'table' AND rootpage = 0";
    private static final String NAMES = "SELECT name FROM sqlite_schema WHERE type = ? AND name NOT GLOB 'sqlite_*'";

    /** Present with {@code compatibility=postgresql-15}. */
    private final Optional<SessionVariables> variables;

    private final String schemaBefore;

    private final MigrationLock lock;

    LightraftDatabase(
            Configuration configuration, JdbcConnectionFactory connections, StatementInterceptor interceptor) {
        super(configuration, connections, interceptor);
        Connection connection = rawMainJdbcConnection;
        try {
            variables = connection.isWrapperFor(Compatibility.class)
                    ? Optional.of(connection.unwrap(Compatibility.class).variables)
                    : Optional.empty();
            lock = new MigrationLock(connection, configuration);
        } catch (SQLException e) {
            throw new FlywayException("Could not read the settings of the Lightraft connection", e);
        }
        schemaBefore = variables.map(SessionVariables::defaultSchema).orElse("");
        Optional.ofNullable(configuration.getDefaultSchema())
                .or(() -> List.of(configuration.getSchemas()).stream().findFirst())
                .ifPresent(this::nameDefaultSchema);
    }

    private void nameDefaultSchema(String name) {
        variables.ifPresent(session -> session.nameDefaultSchema(name));
    }

    boolean isPostgresql() {
        return variables.isPresent();
    }

    /** Flyway calls this before each command. */
    @Override
    public void ensureSupported(Configuration settings) {
        super.ensureSupported(settings);
        lock.dropWithoutHistory();
    }

    /** Flyway's connection and table for SQLite can't be extended, so the lock goes around the work that asks them for one. */
    @Override
    public DatabaseType getDatabaseType() {
        return new LightraftDatabaseType(Optional.of(lock));
    }

    /** A virtual table takes its shadow tables with it. Flyway would list those, and then miss them. */
    @Override
    protected void doCleanPreSchemas() throws SQLException {
        JdbcTemplate sql = getMainConnection().getJdbcTemplate();
        for (String table : sql.queryForStringList(VIRTUAL_TABLES)) {
            sql.execute("DROP TABLE " + quote(table));
        }
        // A table takes its sequences with it too, and without CASCADE stays while another references it.
        for (String type : isPostgresql() ? List.of("view", "table") : List.<String>of()) {
            List<String> names = sql.queryForStringList(NAMES, type);
            if (!names.isEmpty()) {
                sql.execute(
                        names.stream().map(this::quote).collect(Collectors.joining(", ", "DROP " + type + " ", "")));
            }
        }
    }

    @Override
    public void close() {
        nameDefaultSchema(schemaBefore);
        super.close();
    }
}
