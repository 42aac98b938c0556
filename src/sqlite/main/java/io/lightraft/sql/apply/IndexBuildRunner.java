package io.lightraft.sql.apply;

import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.IndexState;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.guard.ShadowTables;
import io.lightraft.sql.schema.IndexColumn;
import io.lightraft.sql.schema.IndexDefinition;
import io.lightraft.sql.schema.SchemaEditor;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.UnfinishedIndex;
import io.lightraft.sql.schema.UniqueIndex.Term;
import io.lightraft.sql.table.StatisticsTables;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * One attempt to apply a {@link Command.BuildIndex}, in a transaction of its own; see {@link UnfinishedIndex}.
 *
 * <p>SQLite has no statement that adds some rows to an index. So a step lends the index's b-tree to a scratch table, whose
 * columns are the index's terms, and inserts the next rows there under their own rowids. SQLite then makes the keys and
 * checks that they are unique. The scratch table is gone before the transaction ends.
 */
final class IndexBuildRunner {

    private static final String SCRATCH_TABLE = "_lightraft_build";
    private static final String SCRATCH_INDEX = "_lightraft_build_index";

    private final WriteConnection writer;
    private final CommandExecutor executor;
    private final SchemaReader schema;
    private final SchemaEditor editor;
    private final DecodedEntry work;
    private final Moment moment;

    IndexBuildRunner(OpenDatabase database, DecodedEntry work, EntryHeader header) {
        writer = database.writer();
        executor = database.executor();
        schema = SchemaReader.of(writer.connection());
        editor = new SchemaEditor(writer.connection(), "main");
        this.work = work;
        moment = new Moment(header.clockMillis(), header.seed());
    }

    /** @throws TransactionLost if it fails. The next attempt then returns the failure, and changes nothing */
    IndexState run(Command.BuildIndex command) throws TransactionLost, SQLException {
        writer.markForReopen(); // SQLite would not notice that an edit of the schema is rolled back
        executor.start(SessionValues.NONE, 0);
        try {
            return runStep(command);
        } catch (SQLException e) {
            if (!SqlErrors.isDeterministic(e)) {
                throw e;
            }
            throw refuse(SqlErrors.failed(e));
        }
    }

    private IndexState runStep(Command.BuildIndex command) throws TransactionLost, SQLException {
        String name = SqlHead.of(command.sql()).table();
        SchemaObject index = name == null ? null : schema.find(name);
        Optional<UnfinishedIndex> build = UnfinishedIndex.of(index);
        if (command.step() == Command.BuildIndex.Step.BEGIN) {
            return begin(command.sql(), index != null, build);
        }
        if (index == null || index.type() != SchemaObject.Type.INDEX) {
            return IndexState.MISSING;
        }
        if (build.isEmpty()) {
            return IndexState.FINISHED;
        }
        if (command.step() == Command.BuildIndex.Step.EXTEND) {
            return extend(index, build.get(), command.rows());
        }
        execute("DROP INDEX main." + Token.quoted(index.name()));
        return IndexState.MISSING;
    }

    private IndexState begin(String sql, boolean isNameTaken, Optional<UnfinishedIndex> running)
            throws TransactionLost, SQLException {
        Optional<String> definition = SchemaText.storedIndex(sql);
        if (running.isPresent() && running.map(UnfinishedIndex::finished).equals(definition)) {
            return IndexState.UNFINISHED; // the statement was sent again
        }
        check(sql);
        if (isNameTaken) { // and it says IF NOT EXISTS
            return running.isPresent() ? IndexState.UNFINISHED : IndexState.FINISHED;
        }
        String violation = ShadowTables.violation(writer.connection(), sql);
        if (violation != null) {
            throw refuse(new Failed(SqlErrors.REFUSED, violation));
        }
        SchemaObject table = table(SchemaText.indexedTable(sql).orElseThrow());
        String rowid = schema.table(table).hasRowid() ? schema.rowidName(table) : null;
        if (rowid == null) {
            throw refuse(withoutRowid(table));
        }
        String unfinished =
                UnfinishedIndex.empty(definition.orElseThrow(), rowid).sql();
        check(unfinished);
        // CREATE INDEX would scan the table, even for a condition that no row meets.
        execute("CREATE TABLE " + SCRATCH_TABLE + "(k)");
        execute("CREATE INDEX " + SCRATCH_INDEX + " ON " + SCRATCH_TABLE + "(k)");
        editor.redefineIndex(
                SCRATCH_INDEX, Objects.requireNonNull(SqlHead.of(sql).table()), table.name(), unfinished);
        execute("DROP TABLE " + SCRATCH_TABLE);
        return IndexState.UNFINISHED;
    }

    /** Lets SQLite check a definition, without running it. */
    private void check(String sql) throws SQLException {
        ((Connection) writer.connection()).prepareStatement(sql).close();
    }

    private IndexState extend(SchemaObject index, UnfinishedIndex build, int rows)
            throws TransactionLost, SQLException {
        SchemaObject table = table(index.table());
        String rowid = SqlLexer.tokens(build.rowid()).get(0).text();
        if (schema.table(table).rowidNames().stream().noneMatch(rowid::equalsIgnoreCase)) {
            throw refuse(withoutRowid(table)); // the table was rebuilt, with a column of that name
        }
        String from = " FROM main." + Token.quoted(table.name()) + " NOT INDEXED";
        String remaining = from + " WHERE " + build.rowid() + " >= " + build.next();
        String afterStep = "SELECT %1$s%2$s ORDER BY %1$s LIMIT 1 OFFSET ?".formatted(build.rowid(), remaining);
        Optional<Long> next = Queries.list(writer.connection(), afterStep, row -> row.getLong(1), rows).stream()
                .findFirst();

        String upperLimit =
                next.map(end -> " AND " + build.rowid() + " < " + end).orElse("");
        String own = build.ownCondition();
        addKeys(index, build.rowid(), remaining + upperLimit + (own == null ? "" : " AND (" + own + ")"));

        if (next.isEmpty()) {
            editor.redefineIndex(index.name(), index.name(), index.table(), build.finished());
            StatisticsTables.forgetIndex(writer, index.name()); // they describe a part of the rows
            return IndexState.FINISHED;
        }
        double lowest = writer.number("SELECT min(" + build.rowid() + ")" + from);
        double highest = writer.number("SELECT max(" + build.rowid() + ")" + from);
        int percent = (int) (100 * (next.get() - lowest) / (highest - lowest + 1));
        UnfinishedIndex extended =
                new UnfinishedIndex(build.finished(), build.rowid(), next.get(), build.rows() + rows, percent);
        editor.redefineIndex(index.name(), index.name(), index.table(), extended.sql());
        return IndexState.UNFINISHED;
    }

    /** @param rows the FROM and WHERE clauses that select the rows to add */
    private void addKeys(SchemaObject index, String rowid, String rows) throws TransactionLost, SQLException {
        IndexDefinition definition = schema.indexes(index.table()).stream()
                .filter(candidate -> candidate.name().equals(index.name()))
                .findFirst()
                .orElseThrow();
        List<IndexColumn> stored = schema.indexColumns(index.name());
        StringJoiner columns = new StringJoiner(", ");
        StringJoiner keys = new StringJoiner(", ");
        StringJoiner values = new StringJoiner(", ");
        StringJoiner order = new StringJoiner(", ");
        for (int i = 0; i < definition.terms().size(); i++) {
            Term term = definition.terms().get(i);
            String sorting = " COLLATE " + Token.quoted(term.collation())
                    + (stored.get(i).descending() ? " DESC" : "");
            columns.add("k" + i);
            keys.add("k" + i + sorting);
            values.add(term.sql());
            order.add((i + 2) + sorting); // so that each page of the index is visited once
        }
        execute("CREATE TABLE %s(%s)".formatted(SCRATCH_TABLE, columns));
        execute("CREATE %sINDEX %s ON %s(%s)"
                .formatted(definition.unique() ? "UNIQUE " : "", SCRATCH_INDEX, SCRATCH_TABLE, keys));
        swapTrees(index.name());
        writer.pauseUpdateListeners(/* paused= */ true);
        Optional<Failed> failure = attempt("INSERT INTO %s(rowid, %s) SELECT %s, %s%s ORDER BY %s"
                .formatted(SCRATCH_TABLE, columns, rowid, values, rows, order));
        writer.pauseUpdateListeners(/* paused= */ false);
        if (failure.isPresent()) {
            boolean isDuplicate = SqlErrors.isConstraint(failure.get().code());
            throw refuse(isDuplicate ? duplicate(failure.get(), index, definition) : failure.get());
        }
        swapTrees(index.name());
        execute("DROP TABLE " + SCRATCH_TABLE);
    }

    private void swapTrees(String index) throws SQLException {
        editor.swapTrees(
                Objects.requireNonNull(schema.find(index)), Objects.requireNonNull(schema.find(SCRATCH_INDEX)));
    }

    /** Returns the failure that CREATE UNIQUE INDEX would have, which doesn't name the scratch table. */
    private static Failed duplicate(Failed failure, SchemaObject index, IndexDefinition definition) {
        StringJoiner columns = new StringJoiner(", ");
        for (Term term : definition.terms()) {
            if (term.column() == null) {
                return new Failed(failure.code(), "UNIQUE constraint failed: index " + Token.literal(index.name()));
            }
            columns.add(index.table() + "." + term.column().name());
        }
        return new Failed(failure.code(), "UNIQUE constraint failed: " + columns);
    }

    private static Failed withoutRowid(SchemaObject table) {
        return new Failed(
                SqlErrors.REFUSED,
                "CREATE INDEX CONCURRENTLY needs a rowid, and " + table.name()
                        + " is a WITHOUT ROWID table or has columns that hide it; leave out CONCURRENTLY");
    }

    private SchemaObject table(String name) throws SQLException {
        return Objects.requireNonNull(schema.findTable(name));
    }

    private void execute(String sql) throws TransactionLost, SQLException {
        Optional<Failed> failure = attempt(sql);
        if (failure.isPresent()) {
            throw refuse(failure.get());
        }
    }

    private Optional<Failed> attempt(String sql) throws SQLException {
        try {
            return executor.repeat(new RecordedStatement(Statement.of(sql), moment)) instanceof Failed failed
                    ? Optional.of(failed)
                    : Optional.empty();
        } catch (TransactionLost lost) {
            if (lost.failure.code() == SqlErrors.FULL) {
                throw StatementErrors.diskFull();
            }
            return Optional.of(lost.failure);
        }
    }

    private TransactionLost refuse(Failed failure) {
        work.refuse(List.of(failure));
        return new TransactionLost(failure);
    }
}
