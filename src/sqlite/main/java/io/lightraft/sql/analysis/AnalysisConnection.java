package io.lightraft.sql.analysis;

import io.lightraft.sql.command.Settings;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.ConnectionSettings;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.StatementCache;
import io.lightraft.sql.schema.SchemaCatalog;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Set;
import org.sqlite.SQLiteConnection;

/**
 * The connection that compiles statements for the analyzer. No other would do: a reader doesn't load triggers, and on a
 * writer EXPLAIN would reset {@code changes()}. Used by one thread at a time.
 */
final class AnalysisConnection implements AutoCloseable {

    private final SQLiteConnection connection;
    private final ClusterLimits limits;
    private final ConnectionSettings settings;
    private final StatementCache statements;
    private Set<String> tableFunctions = Set.of();

    AnalysisConnection(Path file, ClusterLimits limits) throws SQLException {
        this.limits = limits;
        connection = SqliteConnections.openChecker(file, limits);
        settings = new ConnectionSettings(connection);
        statements = new StatementCache(connection);
    }

    ClusterLimits limits() {
        return limits;
    }

    /** Reads the current schema. That also makes SQLite notice another connection's DDL, which EXPLAIN doesn't. */
    SchemaCatalog readCatalog() throws SQLException {
        SchemaCatalog catalog = SchemaCatalog.read(connection);
        tableFunctions = ProgramTables.tableFunctions(connection, catalog);
        return catalog;
    }

    /** Returns the version of the file's current schema, which only ever rises. */
    long schemaVersion() throws SQLException {
        return statements.number("PRAGMA main.schema_version");
    }

    ProgramTables compile(SchemaCatalog catalog, Settings wanted, String sql) throws SQLException {
        settings.use(wanted);
        return ProgramTables.of(connection, catalog, tableFunctions, sql);
    }

    @Override
    public void close() throws SQLException {
        SqliteConnections.close(connection);
    }
}
