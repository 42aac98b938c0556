package io.lightraft.load;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.Session;
import io.lightraft.sql.StoredStatistics;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.Seed;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.NodeFault;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.function.DeterministicFunctions;
import io.lightraft.sql.function.LongTextFunctions;
import io.lightraft.sql.function.NodeFunctions;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.table.StatisticsTables;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlText;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.sqlite.SQLiteConnection;

/**
 * Prepares a SQLite file from elsewhere for the cluster. It repairs what could stop a node at a later entry, or refuses the
 * file, and reports what only makes a table unusable. Every node gets the file as it is afterwards. Confined to the
 * request.
 */
final class ForeignDatabase {

    private static final Logger log = LoggerFactory.getLogger(ForeignDatabase.class);

    private final Path file;
    private final Session session;
    private final ClusterLimits limits;
    private final Rules rules;
    private final List<String> notes = new ArrayList<>();
    private final List<DeterministicFunctions> functions = new ArrayList<>();

    /**
     * Creates the preparation for one file.
     *
     * @param session the session through which it can be cancelled
     * @param rules the rules in force on all nodes
     */
    ForeignDatabase(Path file, Session session, ClusterLimits limits, Rules rules) {
        this.file = file;
        this.session = session;
        this.limits = limits;
        this.rules = rules;
    }

    /**
     * Checks and repairs the file in place.
     *
     * @param isFromScript whether SQLite has just built the file from a script, so that its pages need no check
     * @return notes for the user on what was repaired and what can't be used
     * @throws ReplicaException.Rejected if the cluster could not run with this file
     */
    List<String> prepare(boolean isFromScript) {
        try {
            checkEncodingAndNames();
            try (SQLiteConnection connection = openWithFunctions()) {
                JdbcTemplate jdbc = SqliteConnections.jdbc(connection);
                new SchemaRepair(connection, jdbc, notes).run();
            }
            DatabaseCopies.removeInternalTables(file);
            adoptStatistics();
            if (!isFromScript) {
                new IntegrityCheck(this::openWithFunctions, notes).run();
            }
            openAsNodesDo();
            notes.replaceAll(note -> note.replaceAll("\\p{Cntrl}", "?")); // names may hold anything
            return notes;
        } catch (IOException | SQLException | DataAccessException e) {
            throw new ReplicaException.Rejected("the " + (isFromScript ? "SQL script" : "SQLite file")
                    + " can't be loaded: " + NodeFault.reason(e) + ". Nothing was changed.");
        } finally {
            session.setCanceller(null);
            closeFunctions();
        }
    }

    private void adoptStatistics() throws SQLException {
        try (SQLiteConnection connection = openWithFunctions()) {
            StatisticsTables.importReceipts(connection);
            List<String> tables = StoredStatistics.read(connection).editedTables().stream()
                    .filter(table -> !table.startsWith(SqlText.RESERVED_PREFIX))
                    .toList();
            if (!tables.isEmpty()) {
                notes.add(
                        "the statistics of " + tables.get(0) + (tables.size() > 1 ? " and other tables" : "")
                                + " are not updated automatically, as they may be set by hand. If they are not, run ANALYZE once");
            }
        }
    }

    private void closeFunctions() {
        for (DeterministicFunctions ofConnection : functions) {
            try {
                ofConnection.close();
            } catch (SQLException e) {
                log.warn("Can't remove the SQL functions of a connection: {}", SqlErrors.message(e));
            }
        }
    }

    private void checkEncodingAndNames() throws SQLException, IOException {
        try (SQLiteConnection connection = SqliteConnections.openCopy(file)) {
            JdbcTemplate jdbc = SqliteConnections.jdbc(connection);
            if (!"UTF-8".equals(jdbc.queryForObject("PRAGMA encoding", String.class))) {
                throw new IOException(
                        "UTF-16 databases are not supported. Export it with sqlite3's .dump, and load that");
            }
            boolean namesSecrets = SchemaReader.of(connection).objects().stream()
                    .filter(object -> !AsciiCase.lower(object.name()).startsWith(SqlText.RESERVED_PREFIX + "_"))
                    .anyMatch(object -> SqlText.namesSecrets(object.sql()));
            if (namesSecrets) {
                throw new IOException("its schema refers to _lightraft_registry, which is reserved");
            }
        }
    }

    /** Opens the file with the SQL functions that nodes use, since an index may hold their results. */
    private SQLiteConnection openWithFunctions() throws SQLException {
        SQLiteConnection connection = SqliteConnections.openNew(file, limits);
        try {
            addFunctions(connection);
            makeCancellable(connection);
            // The integrity check evaluates indexes, and SQLite's built-in functions can't be interrupted.
            LongTextFunctions.replaceAllButLike(connection, limits.maxValueBytes());
            LongTextFunctions.replaceLike(connection);
            return connection;
        } catch (SQLException | RuntimeException e) {
            try {
                connection.close();
            } catch (SQLException notClosed) {
                e.addSuppressed(notClosed);
            }
            throw e;
        }
    }

    private void addFunctions(SQLiteConnection connection) throws SQLException {
        DeterministicFunctions added = new DeterministicFunctions(connection, limits.maxValueBytes(), rules);
        functions.add(added);
        added.use(new Moment(System.currentTimeMillis(), Seed.Strong.generate()), 0);
    }

    private void makeCancellable(SQLiteConnection connection) {
        session.setCanceller(() -> SqliteConnections.interrupt(connection));
    }

    /**
     * Opens the file with a node's settings. A file that SQLite can't open that way would keep all nodes from starting.
     */
    private void openAsNodesDo() throws SQLException {
        try (WriteConnection writer = new WriteConnection(file, limits)) {
            addFunctions(writer.connection());
            makeCancellable(writer.connection());
            new NodeFunctions(writer.connection()); // registers them with the connection
            writer.settings().use(Settings.NONE);
            // SQLite parses all definitions again, and fails if it doesn't accept one with these settings.
            writer.execute("PRAGMA writable_schema = RESET");
            notes.addAll(SchemaReview.of(
                    writer.jdbc(), SchemaReader.of(writer.connection()).objects()));
        }
    }
}
