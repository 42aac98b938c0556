package io.lightraft.jdbc.flyway;

import io.lightraft.jdbc.Driver;
import io.lightraft.jdbc.postgres.Compatibility;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.ResourceProvider;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.sqlite.SQLiteDatabase;
import org.flywaydb.core.internal.database.sqlite.SQLiteDatabaseType;
import org.flywaydb.core.internal.jdbc.JdbcConnectionFactory;
import org.flywaydb.core.internal.jdbc.JdbcTemplate;
import org.flywaydb.core.internal.jdbc.StatementInterceptor;
import org.flywaydb.core.internal.parser.Parser;
import org.flywaydb.core.internal.parser.ParsingContext;

/** Lightraft as Flyway sees it: SQLite with another driver, and a {@code clean} that can drop full-text tables. */
public final class LightraftDatabaseType extends SQLiteDatabaseType {

    private static final Pattern SECRETS = Pattern.compile("[?&](?i:password|token)=([^&]*)");
    private static final String VIRTUAL_TABLES = "SELECT name FROM sqlite_schema WHERE type = 'table' AND rootpage = 0";
    private static final String NAMES = "SELECT name FROM sqlite_schema WHERE type = ? AND name NOT GLOB 'sqlite_*'";

    @Override
    public String getName() {
        return "Lightraft";
    }

    @Override
    public boolean handlesJDBCUrl(String url) {
        return url.startsWith("jdbc:lightraft:");
    }

    @Override
    public String getDriverClass(String url, ClassLoader classLoader) {
        return Driver.class.getName();
    }

    @Override
    public boolean handlesDatabaseProductNameAndVersion(String name, String version, Connection connection) {
        try {
            return super.handlesDatabaseProductNameAndVersion(name, version, connection)
                    && connection.getMetaData().getDriverName().startsWith("Lightraft");
        } catch (SQLException e) {
            throw new FlywayException("Could not read the name of the JDBC driver", e);
        }
    }

    /** Flyway's own type for SQLite would take the connection too. */
    @Override
    public int getPriority() {
        return super.getPriority() + 1;
    }

    @Override
    public SQLiteDatabase createDatabase(
            Configuration configuration, JdbcConnectionFactory connections, StatementInterceptor interceptor) {
        return new SQLiteDatabase(configuration, connections, interceptor) {
            /** A virtual table takes its shadow tables with it. Flyway would list those, and then miss them. */
            @Override
            protected void doCleanPreSchemas() throws SQLException {
                JdbcTemplate sql = getMainConnection().getJdbcTemplate();
                for (String table : sql.queryForStringList(VIRTUAL_TABLES)) {
                    sql.execute("DROP TABLE " + quote(table));
                }
                // A table takes its sequences with it too, and without CASCADE stays while another references it.
                if (sql.getConnection().isWrapperFor(Compatibility.class)) {
                    for (String view : sql.queryForStringList(NAMES, "view")) {
                        sql.execute("DROP VIEW IF EXISTS " + quote(view) + " CASCADE");
                    }
                    List<String> tables = sql.queryForStringList(NAMES, "table");
                    if (!tables.isEmpty()) {
                        sql.execute(
                                tables.stream().map(this::quote).collect(Collectors.joining(", ", "DROP TABLE ", "")));
                    }
                }
            }
        };
    }

    @Override
    public Parser createParser(Configuration configuration, ResourceProvider resources, ParsingContext context) {
        return new ScriptParser(configuration, context);
    }

    /** Flyway hides these when it logs the URL. */
    @Override
    public Pattern getJDBCCredentialsPattern() {
        return SECRETS;
    }
}
