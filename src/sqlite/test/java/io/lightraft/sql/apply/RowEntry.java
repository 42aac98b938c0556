package io.lightraft.sql.apply;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.RecordedStatement.Moment;
import io.lightraft.sql.command.RowChanges;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.StatementCache;
import io.lightraft.sql.feed.RawStatements;
import io.lightraft.sql.feed.RowCodec;
import io.lightraft.sql.rows.RowChange;
import io.lightraft.sql.rows.StoredTable;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.table.RunningHash;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/** Builds a transaction of changed rows, each as a statement of its own, on the present state of a file. */
final class RowEntry {

    /** The answer of each such statement. */
    static final StatementResult DONE = new StatementResult.Changed(1, 0);

    private static final Moment MOMENT = new Moment(/* clockMillis= */ 1_000_000_000_000L, 1);

    private interface Change {
        RowChange of(StoredTable table, RawStatements statements) throws SQLException;
    }

    private final Path file;
    private final List<RecordedStatement> statements = new ArrayList<>();
    private long digest;
    private boolean checksForeignKeys = true;
    private @Nullable IdempotencyKey key;

    RowEntry(Path file) {
        this.file = file;
    }

    /** @param row its key, and then its other stored columns */
    RowEntry insert(String table, @Nullable Object... row) throws Exception {
        return add(table, (stored, raw) -> new RowChange.Insert(values(row), new BitSet()));
    }

    /** @param column its position in the row of {@link #insert} */
    RowEntry update(String table, Object rowKey, int column, Object value) throws Exception {
        BitSet columns = new BitSet();
        columns.set(column);
        return add(
                table,
                (stored, raw) ->
                        new RowChange.Update(values(rowKey), hashOf(stored, raw, rowKey), columns, values(value)));
    }

    RowEntry delete(String table, Object rowKey) throws Exception {
        return add(table, (stored, raw) -> new RowChange.Delete(values(rowKey), hashOf(stored, raw, rowKey)));
    }

    /** Adds the deletion and the insertion by which a statement changes a unique column. */
    RowEntry changeUniqueKey(String table, Object rowKey, int column, Object value) throws Exception {
        return add(
                table,
                (stored, raw) -> new RowChange.Delete(values(rowKey), hashOf(stored, raw, rowKey)),
                (stored, raw) -> {
                    List<@Nullable Object> row = new ArrayList<>(stored.read(raw, values(rowKey)));
                    row.set(column, values(value).get(0));
                    BitSet kept = new BitSet();
                    kept.set(0, row.size());
                    kept.clear(column);
                    return new RowChange.Insert(row, kept);
                });
    }

    RowEntry lock(String table, Object rowKey) throws Exception {
        return add(table, (stored, raw) -> new RowChange.Lock(values(rowKey), hashOf(stored, raw, rowKey)));
    }

    RowEntry count(String table, long value) throws Exception {
        return add(table, (stored, raw) -> new RowChange.Sequence(table, value));
    }

    RowEntry bytes(List<String> tables, byte[] bytes) {
        RowChanges rows = new RowChanges(tables, DONE, bytes.length, () -> new ByteArrayInputStream(bytes));
        // The text would fail, if anything ran it.
        return add(new RecordedStatement(Statement.of("UPDATE nothing"), MOMENT, rows), DONE);
    }

    /** Adds a statement that every node runs, as after the fallback. */
    RowEntry run(String sql, StatementResult expected) {
        return add(new RecordedStatement(Statement.of(sql), MOMENT), expected);
    }

    RowEntry withoutForeignKeys() {
        checksForeignKeys = false;
        return this;
    }

    RowEntry withKey(IdempotencyKey given) {
        key = given;
        return this;
    }

    Command command() {
        return commandOn(Command.Transaction.ANY_BASE);
    }

    Command commandOn(long base) {
        SessionValues session = new SessionValues(0L, 0, Settings.NONE.with(Setting.FOREIGN_KEYS, checksForeignKeys));
        return new Command.Transaction(session, key, base, digest, statements.size(), statements);
    }

    private RowEntry add(RecordedStatement recorded, StatementResult result) {
        digest = RunningHash.fold(digest, statements.size(), List.of(result));
        statements.add(recorded);
        return this;
    }

    private RowEntry add(String name, Change... changes) throws SQLException, IOException {
        try (SQLiteConnection reader = SqliteConnections.openReader(file, Log.ROOMY)) {
            StoredTable table = StoredTable.describe(name, SchemaCatalog.read(reader), SchemaReader.of(reader))
                    .orElseThrow();
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            DataOutputStream out = new DataOutputStream(bytes);
            new RowChange.Table(name, table.checksum(), table.columns().size()).writeTo(out);
            boolean writes = false;
            for (Change change : changes) {
                RowChange record = change.of(table, new RawStatements(new StatementCache(reader)));
                record.writeTo(out);
                writes |= !(record instanceof RowChange.Lock);
            }
            return bytes(writes ? List.of(name) : List.of(), bytes.toByteArray());
        }
    }

    private static long hashOf(StoredTable table, RawStatements statements, Object rowKey) throws SQLException {
        return table.hashOf(table.read(statements, values(rowKey)));
    }

    private static List<@Nullable Object> values(@Nullable Object... values) {
        List<@Nullable Object> stored = new ArrayList<>(Arrays.asList(values));
        stored.replaceAll(value -> value instanceof Integer number ? Long.valueOf(number) : value);
        stored.replaceAll(value -> value instanceof String text ? new RowCodec.Text(text.getBytes(UTF_8)) : value);
        return stored;
    }
}
