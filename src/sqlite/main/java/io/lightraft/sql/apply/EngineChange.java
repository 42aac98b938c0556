package io.lightraft.sql.apply;

import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Engines;
import io.lightraft.sql.guard.Rowids;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.table.InternalTables;
import io.lightraft.sql.table.LineageTable;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Records the rules and the releases of SQLite that the members run, and rebuilds the indexes on expressions when they
 * change. Such an index holds the answers of the functions that built it, and misses rows once those answers differ.
 * Confined to the apply worker.
 */
final class EngineChange {

    private static final Logger log = LoggerFactory.getLogger(EngineChange.class);

    private EngineChange() {}

    /** Returns the description of the recorded {@link Engines}; empty if there is none. Thread-safe. */
    static String recorded(OpenDatabase database) {
        return Engines.in(database.registry()).description();
    }

    /** Whether these engines are on record with the rules in force. Thread-safe. */
    static boolean isRecorded(OpenDatabase database, String engines) {
        return Engines.of(database.rulesVersion(), engines).equals(Engines.in(database.registry()));
    }

    /**
     * Applies the engines of a {@code RaiseRules} command, within its transaction. If nothing is recorded, the leader
     * sends the command again as soon as it knows the engines.
     *
     * @param engines empty if the leader doesn't know them, or the rules keep no record
     */
    static void apply(OpenDatabase database, int rules, String engines, EntryHeader header) throws SQLException {
        String description = Engines.of(rules, engines).description();
        boolean hasChanged = !engines.isEmpty() && !description.equals(recorded(database));
        boolean isUrgent = replacesFunctions(database, new Rules(rules));
        if (!isUrgent && !(hasChanged && canRebuildNow(database, new Rules(rules)))) {
            return;
        }
        if (hasChanged) {
            InternalTables.register(database.writer(), Engines.REGISTRY_NAME, description);
        }
        Rowids.lowerInSystemTables(database.writer().connection()); // older rules allowed any rowid there
        database.executor().start(SessionValues.NONE, 0);
        for (String index : computedIndexes(SchemaReader.of(database.writer().connection()))) {
            rebuild(database.executor(), Token.quoted(index), new Moment(header.clockMillis(), header.seed()));
        }
    }

    /**
     * Whether the entry that raises the rules must run with their functions, and rebuild the indexes even if the engines
     * are unknown. Until a later entry did it, queries would use the new functions on the old indexes.
     */
    static boolean replacesFunctions(OpenDatabase database, Rules raised) {
        return raised.rebuildsIndexesAtOnce() && !canRebuildNow(database, raised);
    }

    private static Set<String> computedIndexes(SchemaReader schema) throws SQLException {
        Set<String> indexes = new TreeSet<>();
        for (SchemaObject object : schema.objects()) {
            if (object.isStoredTable()) {
                indexes.addAll(schema.computedIndexes(object.name()));
            }
        }
        return indexes;
    }

    /**
     * Whether a rebuild in this entry would use the functions of the raised rules. The writer keeps those of the
     * previous rules until it is reopened, after the entry. They don't matter in a cluster's first command, before
     * which the lineage is incomplete, because no command has created an index yet.
     */
    private static boolean canRebuildNow(OpenDatabase database, Rules raised) {
        boolean isFirstCommand = LineageTable.isIncomplete(database.lineage());
        Rules ofWriter = new Rules(database.rulesVersion());
        boolean hasOlderBuiltIns = !ofWriter.usesFunctionsOfSqlite355();
        boolean hasOlderRegexps = raised.extendsRegexpSyntax() && !ofWriter.extendsRegexpSyntax();
        boolean hasOlderFunctions = hasOlderBuiltIns || hasOlderRegexps;
        return isFirstCommand || !hasOlderFunctions;
    }

    /** A failure is not part of the entry's result, because it may depend on this node's SQLite. */
    private static void rebuild(CommandExecutor executor, String index, Moment moment) throws SQLException {
        try {
            StatementResult result =
                    executor.repeat(new RecordedStatement(Statement.of("REINDEX main." + index), moment));
            if (result instanceof StatementResult.Failed failed) {
                log.warn(
                        "the index {} can't be rebuilt for the new release, and may miss rows: {}. Fix its rows and run"
                                + " REINDEX, or drop it",
                        index,
                        SqlErrors.forLog(failed.code(), failed.message()));
            } else {
                log.info("rebuilt the index {} for the new release", index);
            }
        } catch (CommandExecutor.TransactionLost lost) {
            throw new SQLiteException(
                    "can't rebuild the index " + index + ": " + lost.failure.message(),
                    lost.failure.code() == SqlErrors.FULL ? SQLiteErrorCode.SQLITE_FULL : SQLiteErrorCode.SQLITE_ERROR);
        }
    }
}
