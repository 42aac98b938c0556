package io.lightraft.sql.analysis;

import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.connection.FileUser;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.text.QueryCost;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.TextCache;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Analyzes each statement once per schema generation, for the whole node. A known statement costs a hash lookup; new
 * ones are compiled one at a time, on a connection of the analyzer's own. Thread-safe.
 *
 * <p>A generation begins only after its schema was committed, so the file may already have the next schema. A result
 * therefore counts only if the file still has the {@code schema_version} that the generation began with. Otherwise, and
 * whenever the file can't be read, a statement uses every table.
 */
public final class StatementAnalyzer implements FileUser, AutoCloseable {

    /** The generation to pass for a transaction with TEMP objects or DDL of its own. Its statements use every table. */
    public static final int OWN_SCHEMA = -1;

    /** The number of the generation before the first. No caller passes it. */
    private static final int NO_GENERATION = -2;

    private static final long NO_SCHEMA_VERSION = -1;

    private static final Logger log = LoggerFactory.getLogger(StatementAnalyzer.class);

    private static final class Generation {
        final int number;
        final long schemaVersion;
        final Map<Settings, TextCache<StatementAnalysis>> statements = new ConcurrentHashMap<>();
        volatile @Nullable AnalyzedSchema schema;

        Generation(int number, long schemaVersion) {
            this.number = number;
            this.schemaVersion = schemaVersion;
        }
    }

    private final Path file;
    private final Supplier<ClusterLimits> limits;
    private volatile Generation current = new Generation(NO_GENERATION, NO_SCHEMA_VERSION);

    /** Guarded by this, like the following fields. */
    private @Nullable AnalysisConnection connection;

    private volatile AnalyzedSchema lastRead = new AnalyzedSchema(SchemaCatalog.EMPTY);
    private @Nullable Generation lastReadFor;
    private long lastReadVersion;
    private boolean suspended;

    public StatementAnalyzer(Path file, Supplier<ClusterLimits> limits) {
        this.file = file;
        this.limits = limits;
    }

    /** Forgets everything, and begins a generation whose schema has the given {@code PRAGMA schema_version}. */
    public void beginGeneration(int generation, long schemaVersion) {
        current = new Generation(generation, schemaVersion);
    }

    /** Returns the analysis of a statement if it was compiled before, and otherwise null. */
    public @Nullable StatementAnalysis cached(int generation, Settings settings, SqlText text) {
        Generation known = current;
        if (known.number != generation || !hasProgram(text)) {
            return null;
        }
        TextCache<StatementAnalysis> statements = known.statements.get(relevant(settings, text));
        return statements == null ? null : statements.get(text.sql());
    }

    /**
     * Returns the analysis of a statement.
     *
     * @param generation that of the schema in which it runs. In any but the current one, it uses every table
     * @param settings those that it runs with
     */
    public StatementAnalysis analyze(int generation, Settings settings, SqlText text) {
        StatementAnalysis analysis = cached(generation, settings, text);
        if (analysis != null) {
            return analysis;
        }
        Generation known = current;
        AnalyzedSchema schema = schema(known);
        QueryCost cost = schema.cost(text.sql());
        boolean isKnownSchema = known.number == generation && known.schema != null;
        if (isKnownSchema && hasProgram(text) && isQuickToPrepare(schema, text)) {
            analysis = compile(known, relevant(settings, text), text);
        }
        return analysis != null ? analysis : StatementAnalysis.withoutProgram(text, cost);
    }

    /**
     * Returns the current schema, which is the same object throughout a generation. While the file can't be read, it
     * returns the last one that could.
     */
    public AnalyzedSchema schema() {
        return schema(current);
    }

    /** See {@link SchemaCatalog#mentions}. It never waits, as it asks the schema that was read last. */
    public boolean isInSchema(String name) {
        return lastRead.catalog().mentions(name);
    }

    /** Returns the catalog of a generation. Empty if that is over, or while the file can't be read. */
    Optional<SchemaCatalog> catalogOf(int generation) {
        Generation known = current;
        AnalyzedSchema schema = schema(known);
        return known.number == generation && schema.equals(known.schema)
                ? Optional.of(schema.catalog())
                : Optional.empty();
    }

    /** Returns the schema with that {@code schema_version}, if it is the current one and was read before. */
    public @Nullable AnalyzedSchema cachedSchema(long schemaVersion) {
        Generation known = current;
        return known.schemaVersion == schemaVersion ? known.schema : null;
    }

    private AnalyzedSchema schema(Generation generation) {
        AnalyzedSchema schema = generation.schema;
        return schema != null ? schema : readSchema(generation);
    }

    private synchronized AnalyzedSchema readSchema(Generation generation) {
        AnalyzedSchema known = generation.schema;
        if (known != null) {
            return known;
        }
        try {
            AnalysisConnection open = connection();
            long version = open.schemaVersion();
            if (generation != lastReadFor || version != lastReadVersion) {
                lastRead = new AnalyzedSchema(open.readCatalog());
                lastReadFor = generation;
                lastReadVersion = version;
            }
            if (hasSchemaOf(open, generation)) {
                generation.schema = lastRead;
            }
        } catch (SQLException e) {
            failed(e);
        }
        return lastRead;
    }

    /** Returns null if the statement can't be compiled against the generation's schema any more. */
    private synchronized @Nullable StatementAnalysis compile(Generation generation, Settings settings, SqlText text) {
        AnalyzedSchema schema = schema(generation);
        try {
            AnalysisConnection open = connection();
            ProgramTables tables = open.compile(schema.catalog(), settings, text.sql());
            if (!hasSchemaOf(open, generation)) {
                return null;
            }
            TableSet writes = text.kind() == SqlText.Kind.WRITE ? tables.writes() : TableSet.NONE;
            return generation
                    .statements
                    .computeIfAbsent(settings, unused -> new TextCache<>())
                    .put(
                            text.sql(),
                            new StatementAnalysis(
                                    tables.reads(),
                                    writes,
                                    schema.cost(text.sql()),
                                    tables.access(text.head().inserts())));
        } catch (SQLException e) {
            failed(e);
            return null;
        }
    }

    /** The version alone is not enough: a file that replaces this one may have the same. */
    private boolean hasSchemaOf(AnalysisConnection open, Generation generation) throws SQLException {
        return open.schemaVersion() == generation.schemaVersion && generation.number == current.number;
    }

    /** Only queries and changes of rows are compiled. EXPLAIN PRAGMA would take effect. */
    private static boolean hasProgram(SqlText text) {
        String verb = text.head().verb();
        return switch (text.kind()) {
            case READ -> verb.equals("SELECT") || verb.equals("VALUES");
            case WRITE -> text.head().countsRows();
            default -> false;
        };
    }

    /** Preparing can't be interrupted. */
    private static boolean isQuickToPrepare(AnalyzedSchema schema, SqlText text) {
        return TextCache.accepts(text.sql()) && schema.sizes().of(text) < StatementSizes.MIN_HEAVY_SIZE;
    }

    /** Returns the settings that decide which triggers and foreign key actions a statement runs. */
    private static Settings relevant(Settings settings, SqlText text) {
        if (text.kind() != SqlText.Kind.WRITE) {
            return Settings.NONE;
        }
        return Settings.NONE
                .with(Setting.FOREIGN_KEYS, settings.has(Setting.FOREIGN_KEYS))
                .with(Setting.RECURSIVE_TRIGGERS, settings.has(Setting.RECURSIVE_TRIGGERS));
    }

    private AnalysisConnection connection() throws SQLException {
        if (suspended) {
            throw new SQLException("the file is closed");
        }
        ClusterLimits wanted = limits.get();
        if (connection == null || !connection.limits().equals(wanted)) {
            disconnect();
            connection = new AnalysisConnection(file, wanted);
        }
        return connection;
    }

    private void failed(SQLException e) {
        log.debug("Can't analyze statements on {} now: {}", file, SqlErrors.message(e));
        disconnect();
    }

    private void disconnect() {
        AnalysisConnection closing = connection;
        connection = null;
        try {
            if (closing != null) {
                closing.close();
            }
        } catch (SQLException e) {
            log.debug("Failed to close a connection to {}", file, e);
        }
    }

    @Override
    public synchronized void suspend() {
        suspended = true;
        disconnect();
    }

    /** Call it only after the new file's generation has begun. */
    @Override
    public synchronized void resume() {
        suspended = false;
    }

    @Override
    public void close() {
        suspend();
    }
}
