package io.lightraft.sql.apply;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.CachedStatement;
import io.lightraft.sql.connection.PageCache;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.CurrentSchema;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A shortcut for a DELETE from a table whose indexes don't fit into the page cache. SQLite deletes row by row, and so
 * writes a page of each index for each row. This finds the rows first, and {@link IndexedTable} then writes each page
 * once. Like every shortcut it never shows in a result, so each node decides for itself.
 *
 * <p>SQLite plans a query differently from a DELETE with the same condition. So one could fail where the other doesn't,
 * unless the condition {@linkplain Tokens#onlyCompares only compares}.
 */
final class LargeDeletes {

    private static final String ROWIDS = "temp." + SqlText.RESERVED_PREFIX + "_deleted";

    private static final String SAVEPOINT = SqlText.RESERVED_PREFIX + "_delete";

    /** What a key of one number takes in an index. */
    private static final int KEY_BYTES = 16;

    private static final int PAGE_BYTES = 4096;

    private static final StatementResult.Failed MISSING_KEY =
            new StatementResult.Failed(SqlErrors.CORRUPT_INDEX, "an index lacks a row of its table; run REINDEX");

    /** Runs a statement without this shortcut. */
    interface Ordinary {
        StatementResult run(Statement statement) throws TransactionLost, SQLException;
    }

    private final WriteConnection writer;
    private final StatementRunner runner;
    private final SessionCounts counts;
    private final CurrentSchema schema;
    private final CurrentSchema.Fact<Map<String, Optional<IndexedTable>>> tables;

    LargeDeletes(WriteConnection writer, StatementRunner runner, SessionCounts counts) throws SQLException {
        this.writer = writer;
        this.runner = runner;
        this.counts = counts;
        schema = runner.currentSchema();
        tables = schema.fact(HashMap::new);
        writer.execute("CREATE TABLE " + ROWIDS + "(id INTEGER PRIMARY KEY)");
    }

    /**
     * Runs a DELETE that is a plain write.
     *
     * @param undoable whether it must fail as an ordinary DELETE does if an index is faulty, which takes a savepoint
     * @throws Inconclusive if the shortcut has failed, for example on a full disk
     */
    StatementResult run(Statement delete, CachedStatement text, Moment moment, boolean undoable, Ordinary ordinary)
            throws TransactionLost, SQLException {
        Optional<IndexedTable> table = largeTableOf(text);
        Optional<Statement> search = table.isEmpty() ? Optional.empty() : searchFor(delete, table.get());
        if (table.isEmpty() || search.isEmpty()) {
            return ordinary.run(delete);
        }
        Counts before = counts.current();
        StatementResult found = find(search.get(), text, moment);
        counts.continueAfterOwnWrites(before);
        StatementResult result = found instanceof StatementResult.Changed rows
                ? deleteFound(table.get(), rows.rowsAffected(), text, undoable, ordinary)
                : ordinary.run(delete);
        Counts after = counts.current();
        writer.execute("DELETE FROM " + ROWIDS);
        counts.continueAfterOwnWrites(after);
        return result;
    }

    private StatementResult deleteFound(
            IndexedTable table, long count, CachedStatement delete, boolean undoable, Ordinary ordinary)
            throws TransactionLost, SQLException {
        boolean fitsCache = count * table.indexes().size() * PAGE_BYTES <= PageCache.BULK.bytes();
        // Read again: a stale list of indexes would damage the file.
        Optional<IndexedTable> trees = fitsCache ? Optional.empty() : read(table.name());
        boolean isRemoved = trees.isPresent()
                && writer.number("PRAGMA defer_foreign_keys") == 0
                && tryRemove(trees.get(), count, delete, undoable);
        if (!isRemoved) {
            return ordinary.run(
                    Statement.of("DELETE FROM " + table.sql() + " WHERE " + table.rowid() + " IN " + ROWIDS));
        }
        counts.continueAfterOwnWrites(new Counts(counts.rowid(), count, count));
        return new StatementResult.Changed(count, counts.rowid());
    }

    /** Estimates the number of rows by their rowids, as counting would read an index. */
    private Optional<IndexedTable> largeTableOf(CachedStatement text) throws SQLException {
        String name = text.head().table();
        if (name == null
                || !schema.temporary().isEmpty()
                || runner.staleness(text).isPresent()) {
            return Optional.empty();
        }
        Map<String, Optional<IndexedTable>> known = tables.get();
        if (!known.containsKey(name)) {
            known.put(name, read(name));
        }
        Optional<IndexedTable> table = known.get(name);
        if (table.isEmpty()) {
            return table;
        }
        String rows = "SELECT (SELECT max(%1$s) FROM %2$s) - (SELECT min(%1$s) FROM %2$s)"
                .formatted(table.get().rowid(), table.get().sql());
        long rowsInCache =
                PageCache.BULK.bytes() / KEY_BYTES / table.get().indexes().size();
        return writer.number(rows) > rowsInCache ? table : Optional.empty();
    }

    /** Deleting a row must do nothing else. That of a child can, by ending a violation of a deferred key. */
    private Optional<IndexedTable> read(String name) throws SQLException {
        SchemaObject table = schema.main().find(name);
        if (table == null || !table.isStoredTable() || table.isInternal()) {
            return Optional.empty();
        }
        Tokens definition = new Tokens(table.sql());
        boolean doesMore = schema.main().mayPassOnWrites(name)
                || !schema.main().childrenOf(name).isEmpty()
                || definition.names(0, definition.size()).contains("deferred");
        return doesMore ? Optional.empty() : IndexedTable.read(SchemaReader.of(writer.connection()), table);
    }

    /** Returns an INSERT that collects the rowids, unless the DELETE lists them. */
    private Optional<Statement> searchFor(Statement delete, IndexedTable table) throws SQLException {
        Tokens tokens = new Tokens(delete.sql());
        int where = tokens.find(0, tokens.size(), "WHERE");
        int end = tokens.find(where, tokens.size(), at -> tokens.get(at).kind() == Token.Kind.SEMICOLON);
        boolean fits = tokens.areAt(0, "DELETE") && where < end && tokens.onlyCompares(where + 1, end);
        List<String> plan = fits ? planOf(delete.sql()) : List.of();
        if (plan.stream().allMatch(step -> step.endsWith("(rowid=?)"))) {
            return Optional.empty();
        }
        // A query might scan an index instead, and miss a row that a faulty one lacks.
        boolean scansTable = plan.get(0).startsWith("SCAN") && !plan.get(0).contains(" USING ");
        String sql = "INSERT INTO %1$s SELECT %2$s %3$s%4$s%5$s ORDER BY +%2$s"
                .formatted(
                        ROWIDS,
                        table.rowid(),
                        delete.sql()
                                .substring(
                                        tokens.get(1).start(), tokens.get(where).start()),
                        scansTable ? " NOT INDEXED " : "",
                        delete.sql()
                                .substring(
                                        tokens.get(where).start(),
                                        tokens.get(end - 1).end()));
        return Optional.of(new Statement(sql, delete.positional(), delete.named()));
    }

    /** Empty if a DELETE is not valid, which as a query it might be. */
    private List<String> planOf(String delete) throws SQLException {
        try {
            return Queries.list(writer.connection(), "EXPLAIN QUERY PLAN " + delete, row -> row.getString("detail"));
        } catch (SQLException e) {
            if (SqlErrors.isDeterministic(e)) {
                return List.of();
            }
            throw e;
        }
    }

    private StatementResult find(Statement search, CachedStatement delete, Moment moment)
            throws Inconclusive, SQLException {
        StatementResult found;
        counts.prepareForPlainWrite(/* inserts= */ false);
        writer.pauseUpdateListeners(/* paused= */ true);
        try {
            found = runner.execute(search, writer.cache().get(search.sql()), delete.head(), moment, 0);
        } finally {
            writer.pauseUpdateListeners(/* paused= */ false);
        }
        if (found instanceof StatementResult.Failed failed && failed.code() == SqlErrors.FULL) {
            throw new Inconclusive(0, failed); // SQLite may have rolled back
        }
        return found;
    }

    /** Returns false if an index lacks a row, and nothing was changed. */
    private boolean tryRemove(IndexedTable table, long count, CachedStatement delete, boolean undoable)
            throws Inconclusive, SQLException {
        Counts before = counts.current();
        if (undoable) {
            writer.execute("SAVEPOINT " + SAVEPOINT);
        }
        boolean isRemoved = remove(table, count, delete);
        if (!isRemoved && !undoable) {
            throw new Inconclusive(0, MISSING_KEY);
        } else if (!isRemoved) {
            writer.execute("ROLLBACK TO " + SAVEPOINT);
            counts.continueAfterOwnWrites(before);
        }
        if (undoable) {
            writer.execute("RELEASE " + SAVEPOINT);
        }
        return isRemoved;
    }

    private boolean remove(IndexedTable table, long count, CachedStatement delete) throws Inconclusive, SQLException {
        boolean isRemoved;
        boolean mayHaveAliases = true;
        writer.pauseUpdateListeners(/* paused= */ true);
        try {
            isRemoved = table.remove(writer, runner.budget(), ROWIDS, count);
            mayHaveAliases = false;
        } catch (SQLException e) {
            throw new Inconclusive(0, runner.asResult(e, delete.head()));
        } finally {
            writer.pauseUpdateListeners(/* paused= */ false);
            if (mayHaveAliases) {
                writer.markForReopen(); // SQLite would not notice that an edit of the schema is rolled back
            }
        }
        if (isRemoved && writer.needsRowsOf(table.name())) {
            Queries.forEach(
                    writer.connection(),
                    "SELECT id FROM " + ROWIDS,
                    row -> writer.reportDeleted(table.name(), row.getLong(1)));
        }
        return isRemoved;
    }
}
