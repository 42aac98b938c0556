package io.lightraft.cli.source;

import io.lightraft.cli.source.SourceTable.Column;
import io.lightraft.sql.connection.NativeLibrary;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.function.AddedFunctions;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Consumer;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;

/** Copies one snapshot of a database to a SQLite file. It runs once. */
public final class DatabaseCopy {

    private final Source source;
    private final CopyOptions options;
    private final Consumer<String> progress;
    private final Report report = new Report();

    private interface TableStep {
        void run(SourceTable table) throws SQLException;
    }

    /** @param progress is told what is being done, about once a second */
    public DatabaseCopy(Source source, CopyOptions options, Consumer<String> progress) {
        this.source = source;
        this.options = options;
        this.progress = progress;
    }

    /**
     * Fills an empty file.
     *
     * @param takenNames the tables, views and indexes that the cluster already has
     * @throws IOException with a message for the user
     */
    public Report writeTo(Path file, Collection<String> takenNames) throws IOException {
        NativeLibrary.load(Path.of(System.getProperty("java.io.tmpdir")));
        try (Connection from = source.connect();
                SQLiteConnection to = SqliteConnections.open(file.toString(), scratchFile())) {
            from.setAutoCommit(false);
            for (String statement : source.dialect().begin()) {
                SqliteConnections.execute(from, statement);
            }
            AddedFunctions.define(to);
            to.setAutoCommit(false);
            copy(from, to, new ObjectNames(takenNames, report));
            to.commit();
            return report;
        } catch (SQLException e) {
            throw new IOException(withEnding(String.valueOf(e.getMessage())) + "Nothing was imported.", e);
        }
    }

    /** Ends a message so that another sentence can follow: with a period and a space, unless it ends with its line. */
    private static String withEnding(String message) {
        return message.endsWith("\n") ? message : message.replaceFirst("\\.?$", ". ");
    }

    /** After a failure the file is useless, so it needs neither a journal nor fsync. */
    private static SQLiteConfig scratchFile() {
        SQLiteConfig config = new SQLiteConfig();
        config.setJournalMode(SQLiteConfig.JournalMode.OFF);
        config.setSynchronous(SQLiteConfig.SynchronousMode.OFF);
        return config;
    }

    private void copy(Connection from, Connection to, ObjectNames names) throws SQLException {
        Dialect dialect = source.dialect();
        SourceCatalog catalog = new SourceCatalog(from, dialect, options, report);
        catalog.read();
        Collection<SourceTable> tables = catalog.tables().values();
        for (SourceTable table : tables) {
            names.reserve(table.name());
            remarkOnTypes(table);
        }
        SchemaWriter schema =
                new SchemaWriter(to, catalog.tables(), new DefaultTranslator(from, options.zone()), names, report);
        RowCopier rows = new RowCopier(from, dialect, to, options, progress);
        forEach(catalog.parentsFirst(), schema::create);
        forEach(tables, table -> report.addTable(table.name(), rows.copy(table)));
        rows.finish(report);
        new IdGenerators(from, to, catalog, names, report).copy();
        forEach(tables, schema::createIndexes);
        forEach(tables, schema::complete);
    }

    private void remarkOnTypes(SourceTable table) {
        boolean isUtc = options.zone().normalized().equals(ZoneOffset.UTC);
        for (Column column : table.columns()) {
            Optional<String> remark = column.type().remark();
            if (remark.isPresent()) {
                report.remark(table.nameOf(column), remark.get());
            } else if (column.type().kind() == ValueKind.DATE_TIME && isUtc) {
                report.remark(
                        table.nameOf(column),
                        "timestamps without a zone are unchanged, but a Date or Timestamp now reads them as UTC"
                                + " (see --zone)");
            }
        }
    }

    private static void forEach(Collection<SourceTable> tables, TableStep step) throws SQLException {
        for (SourceTable table : tables) {
            try {
                step.run(table);
            } catch (SQLException e) {
                throw new SQLException("table " + table.name() + ": " + e.getMessage(), e);
            }
        }
    }
}
