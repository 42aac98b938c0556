package io.lightraft.sql.apply;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Changed;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.command.StatementResult.Rows;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.Coverage;
import io.lightraft.sql.schema.HelperIndex.Run;
import io.lightraft.sql.schema.IndexColumn;
import io.lightraft.sql.schema.IndexDefinition;
import io.lightraft.sql.schema.SchemaEditor;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.SortKey;
import io.lightraft.sql.schema.UniqueIndex.Term;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.stream.IntStream;

/**
 * Adds some rows to an index, or removes some, for which SQLite has no statement. The index's b-tree is lent to a
 * scratch table whose columns are the index's terms, and the rows are written there under their own rowids. SQLite then
 * makes the keys and checks that they are unique. Runs are read likewise, as WITHOUT ROWID tables. None of these tables
 * outlives a call, unless it throws {@link TransactionLost}, after which the caller must roll back.
 */
final class IndexTrees {

    private static final String SCRATCH_TABLE = SqlText.RESERVED_PREFIX + "_build";
    private static final String SCRATCH_INDEX = SCRATCH_TABLE + "_index";
    private static final String SCRATCH_RUN = SCRATCH_TABLE + "_run";
    private static final String ROWID = "id";

    /**
     * An index that is filled or emptied in the order of a sort key.
     *
     * @param isRun whether its terms are the columns of that key, and not the terms that the key was made for
     */
    record Target(SchemaObject index, IndexDefinition definition, SortKey key, Coverage coverage, boolean isRun) {}

    private final WriteConnection writer;
    private final CommandExecutor executor;
    private final SchemaReader schema;
    private final SchemaEditor editor;
    private final Moment moment;
    private final LongConsumer rowTimer;

    /** @param rowTimer gets the nanoseconds of the work that grows with the number of rows */
    IndexTrees(WriteConnection writer, CommandExecutor executor, Moment moment, LongConsumer rowTimer) {
        this.rowTimer = rowTimer;
        this.writer = writer;
        this.executor = executor;
        this.moment = moment;
        schema = SchemaReader.of(writer.connection());
        editor = new SchemaEditor(writer.connection(), "main");
    }

    /** Lets SQLite check a definition, without running it. */
    void check(String sql) throws SQLException {
        ((Connection) writer.connection()).prepareStatement(sql).close();
    }

    /** Gives an index another name and definition, which must fit its b-tree. */
    void redefine(String index, String name, String table, String sql) throws SQLException {
        // A definition that has grown beyond one of SQLite's limits would make the schema unreadable.
        check(SchemaText.renamedIndex(sql, SCRATCH_INDEX + name, table));
        editor.redefineIndex(index, name, table, sql);
    }

    /** Creates an index without keys. CREATE INDEX would scan the table, even for a condition that no row meets. */
    void createEmpty(String name, String table, String sql) throws TransactionLost, SQLException {
        createScratchTable(1);
        execute("CREATE INDEX " + SCRATCH_INDEX + " ON " + SCRATCH_TABLE + "(" + names(1).get(0) + ")");
        redefine(SCRATCH_INDEX, name, table, sql);
        dropScratchTable();
    }

    /**
     * Creates a run of all rows that meet a coverage without a limit.
     *
     * @param definition returns it, given the number of keys
     */
    void createRun(String name, String table, SortKey key, Coverage coverage, LongFunction<String> definition)
            throws TransactionLost, SQLException {
        createScratchTable(key.columns().size());
        String rows = " FROM main." + Token.quoted(table) + " NOT INDEXED WHERE " + coverage.rowid() + " BETWEEN "
                + coverage.firstRowid() + " AND " + coverage.lastRowid()
                + (coverage.own() == null ? "" : " AND (" + coverage.own() + ")");
        long keys = insert(coverage.rowid(), key.expressions(), rows).rowsAffected();
        executeOnRows("CREATE INDEX " + SCRATCH_INDEX + " ON " + SCRATCH_TABLE + "(" + collated(key) + ")");
        redefine(SCRATCH_INDEX, name, table, definition.apply(keys));
        dropScratchTable();
    }

    void drop(SchemaObject index) throws TransactionLost, SQLException {
        executeOnRows("DROP INDEX main." + Token.quoted(index.name()));
    }

    /**
     * Adds the keys that follow an index's limit. The caller must give it the coverage that this returns.
     *
     * @param sources have all rows that the index may get
     */
    Coverage add(Target target, List<Run> sources, int count) throws TransactionLost, SQLException {
        createScratchTable(target.definition().terms().size());
        List<SchemaObject> aliases = asTables(sources, target.key());
        aliases.add(asScratchIndex(target));
        editor.addAliases(aliases);
        Changed added;
        try {
            added = insertMerged(target, sources.size(), count, /* forward= */ true);
        } catch (TransactionLost lost) {
            throw SqlErrors.isConstraint(lost.failure.code()) ? duplicate(lost.failure, target) : lost;
        }
        editor.removeAliases(aliases);
        dropScratchTable();
        long keys = target.coverage().keys() + added.rowsAffected();
        boolean isComplete = added.rowsAffected() < count;
        return target.coverage()
                .with(keys, isComplete ? null : position(target, added.lastInsertRowid(), /* after= */ true));
    }

    /**
     * Removes the keys that precede an index's limit. The caller must give it the coverage that this returns.
     *
     * @param sources have all rows that the index has
     */
    Coverage remove(Target target, List<Run> sources, int count) throws TransactionLost, SQLException {
        createScratchTable(target.definition().terms().size());
        List<SchemaObject> aliases = asTables(sources, target.key());
        editor.addAliases(aliases);
        Changed removed = insertMerged(target, sources.size(), count, /* forward= */ false);
        SchemaObject index = asScratchIndex(target);
        editor.addAliases(List.of(index));
        aliases.add(index);
        write("DELETE FROM " + SCRATCH_TABLE + " WHERE 1"); // without WHERE, SQLite would clear the whole tree
        editor.removeAliases(aliases);
        dropScratchTable();
        if (removed.rowsAffected() < count) {
            return target.coverage().with(0, target.key().start());
        }
        long keys = Math.max(0, target.coverage().keys() - count);
        return target.coverage().with(keys, position(target, removed.lastInsertRowid(), /* after= */ false));
    }

    /** Inserts the rows next to an index's limit into the scratch table, the nearest first. SQLite merges the runs. */
    private Changed insertMerged(Target target, int runs, int count, boolean forward)
            throws TransactionLost, SQLException {
        List<String> columns = names(target.key().columns().size());
        String all = String.join(", ", columns) + ", " + ROWID;
        String limit = target.coverage().limit();
        String comparison = forward ? " >= " : " < ";
        String range = limit == null ? "" : " WHERE (" + all + ")" + comparison + "(" + limit + ")";
        StringJoiner union = new StringJoiner(" UNION ALL ");
        for (int i = 0; i < runs; i++) {
            union.add("SELECT " + all + " FROM " + SCRATCH_RUN + i + range);
        }
        String order = forward ? all : String.join(" DESC, ", columns) + " DESC, " + ROWID + " DESC";
        String rows = " FROM (" + union + " ORDER BY " + order + " LIMIT " + count + ") AS " + SCRATCH_RUN;
        return insert(ROWID, target.isRun() ? columns : termsFrom(columns, target), rows);
    }

    private static List<String> termsFrom(List<String> columns, Target target) {
        List<String> values = new ArrayList<>();
        for (Term term : target.definition().terms()) {
            String fromTable = "(SELECT " + term.sql() + row(target, SCRATCH_RUN + "." + ROWID) + ")";
            values.add(SortKey.valueOfTerm(values.size(), columns, fromTable));
        }
        return values;
    }

    private String position(Target target, long rowid, boolean after) throws TransactionLost, SQLException {
        Rows found = (Rows) execute("SELECT " + target.key().selectList() + row(target, Long.toString(rowid)));
        return SortKey.position(found.rows().get(0), rowid, after);
    }

    /** Returns the FROM and WHERE clauses for a row of the user's table. */
    private static String row(Target target, String rowid) {
        return " FROM main." + Token.quoted(target.index().table()) + " NOT INDEXED WHERE "
                + target.coverage().rowid() + " = " + rowid;
    }

    private List<SchemaObject> asTables(List<Run> runs, SortKey key) throws SQLException {
        String columns = "(" + collated(key) + ", " + ROWID + ", PRIMARY KEY("
                + String.join(", ", names(key.columns().size())) + ", " + ROWID + ")) WITHOUT ROWID";
        List<SchemaObject> tables = new ArrayList<>();
        for (Run run : runs) {
            String name = SCRATCH_RUN + tables.size();
            String sql = "CREATE TABLE " + name + columns;
            tables.add(new SchemaObject(SchemaObject.Type.TABLE, name, name, rootPage(run.index()), sql));
        }
        return tables;
    }

    private SchemaObject asScratchIndex(Target target) throws SQLException {
        List<IndexColumn> stored = schema.indexColumns(target.index().name());
        List<String> names = names(target.definition().terms().size());
        StringJoiner terms = new StringJoiner(", ");
        for (int i = 0; i < names.size(); i++) {
            IndexColumn column = stored.get(i);
            terms.add(names.get(i) + " COLLATE " + Token.quoted(column.collation())
                    + (column.descending() ? " DESC" : ""));
        }
        String sql = "CREATE %sINDEX %s ON %s(%s)"
                .formatted(target.definition().unique() ? "UNIQUE " : "", SCRATCH_INDEX, SCRATCH_TABLE, terms);
        return new SchemaObject(SchemaObject.Type.INDEX, SCRATCH_INDEX, SCRATCH_TABLE, rootPage(target.index()), sql);
    }

    /** Reads it again: in a file with auto_vacuum, dropping one tree moves the root of another. */
    private int rootPage(SchemaObject index) throws SQLException {
        return Objects.requireNonNull(schema.find(index.name())).rootPage();
    }

    private static List<String> names(int columns) {
        return IntStream.range(0, columns).mapToObj(i -> "k" + i).toList();
    }

    private static String collated(SortKey key) {
        List<String> names = names(key.columns().size());
        StringJoiner list = new StringJoiner(", ");
        for (int i = 0; i < names.size(); i++) {
            list.add(names.get(i) + " COLLATE "
                    + Token.quoted(key.columns().get(i).collation()));
        }
        return list.toString();
    }

    /** Returns the failure that CREATE UNIQUE INDEX would have, which doesn't name the scratch table. */
    private static TransactionLost duplicate(Failed failure, Target target) {
        StringJoiner columns = new StringJoiner(", ");
        for (Term term : target.definition().terms()) {
            if (term.column() == null) {
                String index = Token.literal(target.index().name());
                return new TransactionLost(new Failed(failure.code(), "UNIQUE constraint failed: index " + index));
            }
            columns.add(target.index().table() + "." + term.column().name());
        }
        return new TransactionLost(new Failed(failure.code(), "UNIQUE constraint failed: " + columns));
    }

    private void createScratchTable(int columns) throws TransactionLost, SQLException {
        execute("CREATE TABLE " + SCRATCH_TABLE + "(" + String.join(", ", names(columns)) + ")");
    }

    private void dropScratchTable() throws TransactionLost, SQLException {
        execute("DROP TABLE " + SCRATCH_TABLE);
    }

    private Changed insert(String rowid, List<String> values, String rows) throws TransactionLost, SQLException {
        return write("INSERT INTO " + SCRATCH_TABLE + "(rowid, " + String.join(", ", names(values.size())) + ") SELECT "
                + rowid + ", " + String.join(", ", values) + rows);
    }

    private Changed write(String sql) throws TransactionLost, SQLException {
        writer.pauseUpdateListeners(/* paused= */ true);
        try {
            return (Changed) executeOnRows(sql);
        } finally {
            writer.pauseUpdateListeners(/* paused= */ false);
        }
    }

    private StatementResult executeOnRows(String sql) throws TransactionLost, SQLException {
        long startNanos = System.nanoTime();
        StatementResult result = execute(sql);
        rowTimer.accept(System.nanoTime() - startNanos);
        return result;
    }

    private StatementResult execute(String sql) throws TransactionLost, SQLException {
        StatementResult result;
        try {
            result = executor.repeat(new RecordedStatement(Statement.of(sql), moment));
        } catch (TransactionLost lost) {
            if (lost.failure.code() == SqlErrors.FULL) {
                throw StatementErrors.diskFull();
            }
            throw lost;
        }
        if (result instanceof Failed failed) {
            throw new TransactionLost(failed);
        }
        return result;
    }
}
