package io.lightraft.load.source;

import io.lightraft.backup.dump.PlainDatabase;
import io.lightraft.load.source.SourceTable.Column;
import io.lightraft.sql.connection.NativeLibrary;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.function.AddedFunctions;
import io.lightraft.sql.schema.ClusterSchema;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteConnection;

/** Copies one snapshot of a database to a SQLite file. It runs once. */
public final class DatabaseCopy {

    private final Source source;
    private final CopyOptions options;
    private final Consumer<String> progress;
    private final Report report = new Report();

    /** What a copy gives besides the file. */
    public record Result(Report report, Baseline baseline) {}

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
     * @param cluster reads the database that the file will be added to
     * @throws IOException with a message for the user
     */
    public Result writeTo(Path file, ClusterSchema.Client cluster) throws IOException {
        ObjectNames names = new ObjectNames(namesIn(cluster), report);
        NativeLibrary.load(Path.of(System.getProperty("java.io.tmpdir")));
        try (Connection from = source.connect();
                SQLiteConnection to = SqliteConnections.open(file.toString(), scratchFile())) {
            Dialect dialect = source.dialect(from);
            from.setAutoCommit(false);
            for (String statement : dialect.begin()) {
                SqliteConnections.execute(from, statement);
            }
            AddedFunctions.define(to);
            to.setAutoCommit(false);
            report.advise(
                    "Add compatibility=postgresql-15 to the JDBC URL, for row locks, exact decimals and PostgreSQL's DDL. With --baseline, the import writes a migration for empty databases.");
            report.advise("Review native SQL, which is SQLite's now: " + dialect.queryDifferences()
                    + ". An integer column keeps a fraction, so round() what you store. See docs/postgresql.md.");
            Migrations migrations = new Migrations(to, copy(from, dialect, to, cluster, names));
            migrations.clearChecksums(report);
            if (!PlainDatabase.isPlain(to)) {
                report.advise(
                        "The tables use a collation or functions that sqlite3 lacks. For a file that it can use, run: lightraft backup --plain FILE");
            }
            to.commit();
            return new Result(report, migrations.baseline(report.sequences()));
        } catch (SQLException e) {
            throw new IOException(withEnding(String.valueOf(e.getMessage())) + "Nothing was imported.", e);
        }
    }

    /** Asked first, so that a wrong login or a name that is taken shows before the long part. */
    private static List<String> namesIn(ClusterSchema.Client cluster) throws IOException {
        return ClusterSchema.read(cluster, SchemaReader::objects).stream()
                .filter(object -> object.type() != SchemaObject.Type.TRIGGER)
                .map(SchemaObject::name)
                .toList();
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

    /** Returns the tables that it has copied. */
    private Collection<SourceTable> copy(
            Connection from, Dialect dialect, Connection to, ClusterSchema.Client cluster, ObjectNames names)
            throws SQLException {
        SourceCatalog catalog = new SourceCatalog(from, dialect, options, report);
        catalog.read();
        Collection<SourceTable> tables = catalog.tables().values();
        for (SourceTable table : tables) {
            names.reserve(table.name());
            remarkOnTypes(table);
        }
        SchemaWriter schema = new SchemaWriter(
                to,
                new ForeignKeys(to, catalog.tables(), cluster, report),
                new ExpressionTranslator(dialect, options.zone()),
                new DefaultTranslator(from, options.zone()),
                names,
                options.zone(),
                report);
        RowCopier rows = new RowCopier(from, dialect, to, options, progress);
        forEach(catalog.parentsFirst(), schema::create);
        forEach(tables, table -> report.addTable(table.name(), rows.copy(table)));
        rows.finish(report);
        new IdGenerators(from, to, catalog, names, report).copy();
        forEach(tables, schema::createIndexes);
        forEach(tables, schema::complete);
        schema.finish();
        return tables;
    }

    private void remarkOnTypes(SourceTable table) {
        for (Column column : table.columns()) {
            ColumnRemarks.of(table, column, options.zone())
                    .forEach(remark -> report.remark(table.nameOf(column), remark));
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
