package io.lightraft.sql.transaction.statement;

import io.lightraft.sql.analysis.TableSet;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.RowChanges;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.Cursor;
import io.lightraft.sql.feed.RowCodec;
import io.lightraft.sql.rows.RowChange;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.replay.TransactionRecord;
import io.lightraft.sql.transaction.rewrite.SqlFragment;
import io.lightraft.sql.transaction.rewrite.TableShape;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A slow query that needs its transaction's writes, on a reader, where it holds nobody up. The shared writer only tells
 * which rows those writes have changed. The reader copies their tables to TEMP tables, which hide the originals, and
 * changes the rows there.
 *
 * <p>A view over the table and the changed rows would save the copy. But it has no rowids and no order, and SQLite can't
 * use the table's indexes in most joins with it.
 */
public final class ReadOnCopies {
    private static final Outcome NOT_COPYABLE = new Outcome.Unfit(Finding.NOT_COPYABLE);

    /** Others wait while the changed rows are read into the heap. */
    private static final long MAX_CHANGED_BYTES = 4 << 20;

    /** What a changed row takes besides its values. */
    private static final int ROW_BYTES = 200;

    /** Bounds the temporary file at 256 MB, and so the time that is lost on a table that is too large. */
    private static final int MAX_COPIED_PAGES = 65_536;

    private static final List<String> STATISTICS = List.of("sqlite_stat1", "sqlite_stat4");

    /** What describes the file, and would show the copies or miss the writes. */
    private static final List<String> SYSTEM_PREFIXES =
            List.of("sqlite_", "pragma_", "dbstat", SqlText.RESERVED_PREFIX);

    /** @param values those of its stored columns; empty if it is deleted */
    private record Row(List<@Nullable Object> key, List<@Nullable Object> values) {}

    private record ChangedTable(TableShape shape, List<Row> rows) {}

    private final TransactionRecord record;
    private final Attempt.Request request;
    private final TransactionConnection reader;
    private final List<ChangedTable> changed = new ArrayList<>();
    private long changedBytes;

    /** What follows the turn on the shared writer. */
    private Sequel sequel = () -> NOT_COPYABLE;

    private interface Sequel {
        Outcome run() throws SQLException, TransactionLost;
    }

    public ReadOnCopies(TransactionRecord record, Attempt.Request request, TransactionConnection reader) {
        this.record = record;
        this.request = request;
        this.reader = reader;
    }

    /** Collects the changed rows on the shared writer, and gives the reader a snapshot of the state that they apply to. */
    public void collectChanges(Workspace workspace) throws SQLException, TransactionEndedException {
        if (request.logging() == Attempt.Logging.EVERY_STATEMENT
                || record.steps().hasBarrier()) {
            return;
        }

        Attempt attempt = new Attempt(record, workspace, request);
        try {
            collectChanges(attempt);
        } catch (SQLException e) {
            if (!SqlErrors.isPrimary(e, SqlErrors.INTERRUPT)) {
                throw e;
            }
            workspace.undoTrial();
        }
    }

    private void collectChanges(Attempt attempt) throws SQLException, TransactionEndedException {
        SchemaCatalog catalog = attempt.planner().catalog();
        List<SchemaObject> views = catalog.objectsNamedIn(request.text().sql()).stream()
                .filter(object -> object.type() == SchemaObject.Type.VIEW)
                .toList();
        Optional<List<TableShape>> written = writtenTables(attempt);
        if (written.isEmpty()
                || bypassesCopies(request.text().sql())
                || views.stream().map(SchemaObject::sql).anyMatch(ReadOnCopies::bypassesCopies)) {
            return;
        }
        TransactionConnection writer = attempt.workspace.with(attempt.neededSteps());

        for (TableShape table : written.get()) {
            if (!collectRows(table, writer)) {
                return;
            }
        }
        reader.beginScratchWork();
        sequel = () -> copyAndRead(catalog, views);
    }

    /** Returns the tables of the query that the transaction has written. Empty unless all their changed rows are known. */
    private Optional<List<TableShape>> writtenTables(Attempt attempt) throws SQLException, TransactionEndedException {
        List<TableShape> written = new ArrayList<>();
        for (String name : attempt.tablesUsed()) {
            // A virtual table may read other tables, and writes some that no plan names.
            Optional<TableShape> table = attempt.planner().table(name).filter(shape -> !shape.isVirtual());
            if (table.isEmpty()) {
                return Optional.empty();
            } else if (record.steps().mayHaveWritten(TableSet.of(name))) {
                written.add(table.get());
            }
        }
        return written.stream().allMatch(TableShape::hasRowLocks) ? Optional.of(written) : Optional.empty();
    }

    private static boolean bypassesCopies(String sql) {
        Tokens tokens = new Tokens(sql);
        return IntStream.range(0, tokens.size()).filter(tokens::isName).anyMatch(at -> {
            String name = tokens.name(at);
            return (name.equals("main") && tokens.get(at + 1).isOther('.'))
                    || SYSTEM_PREFIXES.stream().anyMatch(name::startsWith);
        });
    }

    /** Returns false if the rows are too large, or can't be bound exactly. */
    private boolean collectRows(TableShape table, TransactionConnection writer) throws SQLException {
        List<Row> rows = new ArrayList<>();
        Set<List<@Nullable Object>> seen = new HashSet<>();
        for (List<@Nullable Object> key : changedKeysIn(table)) { // a replay's work is limited, and so is their number
            if (seen.add(key)) {
                List<@Nullable Object> values = writer.row(table.rowQuery(), key.toArray());
                changedBytes += ROW_BYTES + Cursor.size(values.toArray());
                if (changedBytes > MAX_CHANGED_BYTES || !SqlFragment.areExact(key) || !SqlFragment.areExact(values)) {
                    return false;
                }
                rows.add(new Row(key, values));
            }
        }
        if (!rows.isEmpty()) {
            changed.add(new ChangedTable(table, rows));
        }
        return true;
    }

    private List<List<@Nullable Object>> changedKeysIn(TableShape table) {
        List<List<@Nullable Object>> keys = new ArrayList<>();
        for (RowChanges changes : record.changesIn(table.name()).toList()) {
            boolean isInTable = false;
            for (RowChange change : RowChange.allIn(changes)) {
                if (change instanceof RowChange.Table named) {
                    isInTable = AsciiCase.lower(named.name()).equals(table.name());
                } else if (isInTable && !(change instanceof RowChange.Sequence)) {
                    keys.add(withStrings(keyOf(change, table.keyWidth())));
                }
            }
        }
        return keys;
    }

    private static List<@Nullable Object> keyOf(RowChange change, int width) {
        if (change instanceof RowChange.Insert insert) {
            return insert.values().subList(0, width);
        } else if (change instanceof RowChange.OfOldRow old) {
            return old.key();
        }
        throw new IllegalStateException("not a change of a row: " + change);
    }

    private static List<@Nullable Object> withStrings(List<@Nullable Object> values) {
        List<@Nullable Object> converted = new ArrayList<>(values);
        converted.replaceAll(value ->
                value instanceof RowCodec.Text text ? new String(text.bytes(), StandardCharsets.UTF_8) : value);
        return converted;
    }

    /** Runs the query after {@link #collectChanges}, unless that has found a reason not to. */
    public Outcome run() throws SQLException, TransactionLost {
        return sequel.run();
    }

    private Outcome copyAndRead(SchemaCatalog catalog, List<SchemaObject> views) throws SQLException, TransactionLost {
        try {
            reader.executeWatched("PRAGMA temp.max_page_count = " + MAX_COPIED_PAGES);
            for (ChangedTable table : changed) {
                copy(table, catalog);
            }
            for (SchemaObject view : views) { // a view in main would read the originals
                createTemporary(view.sql());
            }
            copyStatistics(catalog);
        } catch (SQLException e) {
            return NOT_COPYABLE; // it is too large, the disk is full, or SQLite no longer accepts an old definition
        }
        return new Outcome.Done(CommittedRead.read(record, reader, request.statement()));
    }

    private void copy(ChangedTable changes, SchemaCatalog catalog) throws SQLException, TransactionLost {
        TableShape table = changes.shape;
        String name = Token.quoted(table.name());
        Optional<String> rowid = Optional.ofNullable(table.definition().separateRowid());
        List<String> columns =
                Stream.concat(rowid.stream(), table.storedColumns().stream()).toList();
        String list = columns.stream().map(Token::quoted).collect(Collectors.joining(", "));
        String insert = "INSERT OR ABORT INTO temp." + name + "(" + list + ") ";

        createTemporary(table.definition().sql());
        reader.executeWatched(insert + "SELECT " + list + " FROM main." + name);
        String delete = "DELETE FROM temp." + name + " WHERE " + table.keyCondition();
        for (Row row : changes.rows) { // all of them first, as rows may have swapped their unique keys
            reader.executeWatched(delete, row.key.toArray());
        }
        String insertRow = insert + "VALUES(" + String.join(", ", Collections.nCopies(columns.size(), "?")) + ")";
        for (Row row : changes.rows) {
            if (!row.values.isEmpty()) {
                List<@Nullable Object> values = new ArrayList<>(rowid.isPresent() ? row.key : List.of());
                values.addAll(row.values);
                reader.executeWatched(insertRow, values.toArray());
            }
        }
        for (SchemaObject index : catalog.objects(SchemaObject.Type.INDEX)) {
            if (!index.isInternal() && AsciiCase.lower(index.table()).equals(table.name())) {
                reader.executeWatched(index.sql()); // it goes where its table's name leads
            }
        }
    }

    /** SQLite stores a definition with CREATE at its very start, and without the name of its database. */
    private void createTemporary(String definition) throws SQLException, TransactionLost {
        reader.executeWatched("CREATE TEMP" + definition.substring("CREATE".length()));
    }

    /** Gives the query the plan that it has on the originals. This ANALYZE only creates the statistics' tables, and loads them. */
    private void copyStatistics(SchemaCatalog catalog) throws SQLException, TransactionLost {
        reader.executeWatched("ANALYZE temp.sqlite_schema");
        for (String table : STATISTICS) {
            if (catalog.find(table) != null) {
                reader.executeWatched("INSERT INTO temp." + table + " SELECT * FROM main." + table);
            }
        }
        reader.executeWatched("ANALYZE temp.sqlite_schema");
    }
}
