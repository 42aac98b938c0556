package io.lightraft.sql.rows;

import io.lightraft.common.Disks;
import io.lightraft.sql.command.Command.Transaction.Premise;
import io.lightraft.sql.command.RowChanges;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.ChangeRecorder;
import io.lightraft.sql.feed.RawStatements;
import io.lightraft.sql.feed.RowCodec;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/**
 * Applies {@link RowChanges} through the {@link PrivateSchema}, and compares each old row with the one that the leader
 * found. If the log allows for a write in between, a difference is a conflict. Otherwise it is damage: the row is written
 * all the same, and reported. Rows that can't be written, as their keys are taken, always refuse the transaction. Confined
 * to the connection's user.
 */
public final class RowApplier implements AutoCloseable {

    /** The changes don't fit the database. Some may have been made, so the caller must roll back. */
    public static final class Mismatch extends Exception {
        Mismatch(String cause) {
            super(cause, null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
        }
    }

    public enum Checks {
        /** For showing a transaction its own rows on the leader. */
        NONE,
        ROWS,
        ROWS_AND_FOREIGN_KEYS
    }

    private static final BitSet NO_COLUMNS = new BitSet();

    /** Bounds the heap that the differing rows of one transaction take. */
    private static final int MAX_DIFFERING_CHARS = 4 << 20;

    private static final String RAISE_SEQUENCE =
            "UPDATE main.sqlite_sequence SET seq = max(CAST(seq AS INTEGER), ?2) WHERE name = ?1";
    private static final String ADD_SEQUENCE = "INSERT INTO main.sqlite_sequence VALUES(?1, ?2)";

    private final WriteConnection writer;
    private final PrivateSchema schema;
    private final ChangeRecorder feed;
    private final RawStatements statements;
    private final Function<NewOrphanCheck.Setup, ForeignKeyCheck> newKeyCheck;
    private final boolean commits;

    private BooleanSupplier isStopped = () -> false;

    /** Whether the connection has only applied rows since the private schema was last found to be loaded. */
    private boolean followsRows;

    private Premise premise = Premise.NOTHING;
    private final List<DifferingRow> differingRows = new ArrayList<>(0);
    private long differingChars;

    /** The differing rows that the statement has deleted, by {@link TableWriter#idOf}. */
    private final Map<List<Object>, List<@Nullable Object>> deletedDiffering = new HashMap<>(0);

    /** Present once the transaction's rows have had a foreign key. */
    private Optional<ForeignKeyCheck> foreignKeys = Optional.empty();

    /**
     * @param newKeyCheck makes the check of one transaction's foreign keys
     * @param commits whether the connection's writes are committed
     */
    public RowApplier(
            WriteConnection writer,
            PrivateSchema schema,
            ChangeRecorder feed,
            Function<NewOrphanCheck.Setup, ForeignKeyCheck> newKeyCheck,
            boolean commits) {
        this.newKeyCheck = newKeyCheck;
        this.commits = commits;
        this.writer = writer;
        this.schema = schema;
        this.feed = feed;
        statements = new RawStatements(writer.cache());
    }

    /** Asks a condition before each record, and throws SQLITE_INTERRUPT once it holds. */
    public void stopWhen(BooleanSupplier condition) {
        isStopped = condition;
    }

    /** Sets what the log says about the rows until {@link #close}. */
    public void assume(Premise known) {
        premise = known;
    }

    /** Returns the old rows since the last {@link #close} that should have been the leader's, but were not. */
    public List<DifferingRow> differingRows() {
        return differingRows;
    }

    public void apply(RowChanges changes, Checks checks) throws SQLException, Mismatch {
        Map<String, StoredTable> loaded = changes.tables().isEmpty() ? Map.of() : load(changes.tables());
        Optional<TableWriter> table = Optional.empty();
        deletedDiffering.clear();
        try {
            for (RowChange change : RowChange.allIn(changes)) {
                if (isStopped.getAsBoolean()) {
                    throw new SQLiteException("interrupted", SQLiteErrorCode.SQLITE_INTERRUPT);
                } else if (change instanceof RowChange.Table named) {
                    String name = AsciiCase.lower(named.name());
                    // Any other table is loaded only on the nodes that have written it since they started.
                    boolean isLoaded = changes.tables().contains(name) && loaded.containsKey(name);
                    table = Optional.of(new TableWriter(named, isLoaded, checks));
                } else if (change instanceof RowChange.Sequence sequence) {
                    raise(sequence);
                } else {
                    table.orElseThrow().apply(change);
                }
            }
            if (foreignKeys.isPresent()) {
                foreignKeys.get().afterRows();
            }
        } catch (IOException e) {
            if (Disks.freeBytesBeside(writer.file()) < Spool.MAX_BUFFER_BYTES) { // the applier waits for space then
                throw new SQLiteException("database or disk is full", SQLiteErrorCode.SQLITE_FULL);
            }
            throw new UncheckedIOException(e);
        } catch (SQLException e) {
            if (!SqlErrors.isDeterministic(e)) {
                throw e;
            }
            // SQLite's message would name an alias.
            String where = table.map(failed -> " in " + Token.quoted(failed.table.name()))
                    .orElse("");
            throw new Mismatch(
                    SqlErrors.isPrimary(e, SqlErrors.CONSTRAINT)
                            ? "another write has taken one of its new keys" + where
                            : "its rows can no longer be written" + where + " (" + SqlErrors.message(e) + ")");
        }
    }

    private Map<String, StoredTable> load(List<String> tables) throws SQLException {
        Optional<Map<String, StoredTable>> loaded = followsRows ? schema.loadMore(tables) : schema.load(tables);
        followsRows = true;
        return loaded.orElse(Map.of());
    }

    /** Call it when anything but {@link #apply} uses the connection. That may make SQLite drop the private schema. */
    public void noteOtherUse() {
        followsRows = false;
    }

    private static Mismatch redefined(String table) {
        return new Mismatch("the definition of " + Token.quoted(table) + " has changed");
    }

    private void raise(RowChange.Sequence sequence) throws SQLException {
        schema.noteWrite();
        writer.execute(RAISE_SEQUENCE, sequence.table(), sequence.value());
        if (changedRows() == 0) {
            writer.execute(ADD_SEQUENCE, sequence.table(), sequence.value());
        }
    }

    private long changedRows() throws SQLException {
        return writer.connection().getDatabase().changes();
    }

    private final class TableWriter {

        private final StoredTable table;
        private final int oldColumns;
        private final boolean isWritable;
        private final Checks checks;
        private final Optional<ChangeRecorder.Rows> watched;
        private final boolean reportsRowids;

        TableWriter(RowChange.Table named, boolean isLoaded, Checks checks) throws SQLException, Mismatch {
            String name = AsciiCase.lower(named.name());
            table = schema.describe(name).orElseThrow(() -> redefined(name));
            oldColumns = named.columns();
            this.checks = checks;
            // The text of a definition depends on SQLite's version and on VACUUM, so it may differ between equal nodes.
            isWritable = isLoaded
                    && (premise == Premise.NOTHING
                            ? table.checksum() == named.checksum()
                            : table.columns().size() == named.columns());
            watched = feed.rowsOf(table.name());
            reportsRowids =
                    table.fullText().isEmpty() && table.definition().hasRowid() && writer.needsRowsOf(table.name());
        }

        void apply(RowChange change) throws SQLException, IOException, Mismatch {
            if (!isWritable && !(change instanceof RowChange.Lock)) {
                throw redefined(table.name());
            }
            List<@Nullable Object> before = change instanceof RowChange.OfOldRow old ? oldRow(old) : List.of();
            if (change instanceof RowChange.Insert insert) {
                write(table.insert(), withOwnKeptValues(insert), insert.values());
                if (reportsRowids && insert.values().get(0) instanceof Long rowid) {
                    writer.reportInserted(table.name(), rowid);
                }
                checkForeignKeys(before, insert.values(), insert.kept());
            } else if (change instanceof RowChange.Delete delete && (checks == Checks.NONE || !before.isEmpty())) {
                write(table.delete(), delete.key(), before);
                checkForeignKeys(before, List.of(), NO_COLUMNS);
            } else if (change instanceof RowChange.Update update) {

                List<@Nullable Object> values = new ArrayList<>(update.key());
                values.addAll(update.values());
                write(table.update(update.columns()), values, before);
                checkForeignKeys(before, updated(before, update), NO_COLUMNS);
            }
        }

        /** Empty if nothing is checked. */
        private List<@Nullable Object> oldRow(RowChange.OfOldRow change) throws SQLException, Mismatch {
            if (checks == Checks.NONE) {
                return List.of();
            }
            List<@Nullable Object> row = table.read(statements, change.key());
            if (!row.isEmpty() && StoredTable.hashOf(row, oldColumns) == change.oldHash()) {
                return row;
            } else if (premise != Premise.SAME_ROWS || table.isSequence()) { // a draw may outlast its lock
                throw changedByOthers();
            } else if (row.isEmpty() && change instanceof RowChange.Update) { // the log has only the changed columns
                throw new Mismatch("a row of " + Token.quoted(table.name()) + " is missing on this node");
            }
            if (differingChars < MAX_DIFFERING_CHARS) {
                keepDiffering(change, row);
            }
            return row;
        }

        private void keepDiffering(RowChange.OfOldRow change, List<@Nullable Object> row) {
            DifferingRow found = DifferingRow.of(table, change.key(), row);
            differingRows.add(found);
            differingChars += found.describe().length();
            if (change instanceof RowChange.Delete && !row.isEmpty()) {
                deletedDiffering.put(idOf(row), row);
            }
        }

        /** A changed unique key is a deletion and an insertion. That must not copy the leader's damage in other columns. */
        private List<@Nullable Object> withOwnKeptValues(RowChange.Insert insert) {
            List<@Nullable Object> own =
                    deletedDiffering.isEmpty() ? null : deletedDiffering.get(idOf(insert.values()));
            if (own == null) {
                return insert.values();
            }
            List<@Nullable Object> values = new ArrayList<>(insert.values());
            insert.kept().stream().forEach(column -> values.set(column, own.get(column)));
            return values;
        }

        private List<Object> idOf(List<@Nullable Object> row) {
            return List.of(table.name(), ByteBuffer.wrap(RowCodec.encode(row.subList(0, table.keyLength()))));
        }

        private Mismatch changedByOthers() {
            return new Mismatch("a locked row of " + Token.quoted(table.name())
                    + " was changed by a client that doesn't use READ COMMITTED, by a change of the schema, or by a"
                    + " write whose table lock gave way in a deadlock");
        }

        private List<@Nullable Object> updated(List<@Nullable Object> before, RowChange.Update update) {
            if (before.isEmpty()) {
                return before;
            }
            List<@Nullable Object> after = new ArrayList<>(before);
            int next = 0;
            for (int column = update.columns().nextSetBit(0);
                    column >= 0;
                    column = update.columns().nextSetBit(column + 1)) {
                after.set(column, update.values().get(next++));
            }
            return after;
        }

        /** @param row the one that it changes or inserts */
        private void write(String sql, List<@Nullable Object> values, List<@Nullable Object> row)
                throws SQLException, Mismatch {

            if (watched.isPresent()) {
                watched.get().willChange(table.identityOf(row));
            }
            schema.noteWrite();
            statements.run(sql, RawStatements.parameters(values));
            if (checks == Checks.NONE && changedRows() == 0) {
                throw changedByOthers();
            }
        }

        private void checkForeignKeys(List<@Nullable Object> before, List<@Nullable Object> after, BitSet kept)
                throws SQLException, IOException {
            if (checks != Checks.ROWS_AND_FOREIGN_KEYS
                    || (table.parents().isEmpty() && table.children().isEmpty())) {
                return;
            }
            boolean lacksKeys = !after.isEmpty() && table.hasComputedKeys();
            foreignKeys()
                    .changed(
                            table,
                            before,
                            lacksKeys ? table.read(statements, after.subList(0, table.keyLength())) : after,
                            kept);
        }
    }

    private ForeignKeyCheck foreignKeys() {
        if (foreignKeys.isEmpty()) {
            foreignKeys = Optional.of(newKeyCheck.apply(
                    new NewOrphanCheck.Setup(commits, premise != Premise.SAME_ROWS, schema.interlude())));
        }
        return foreignKeys.get();
    }

    /** Call it before each statement of the transaction that changes rows or the schema itself. */
    public void beforeStatement() throws SQLException {
        try {
            if (foreignKeys.isPresent()) {
                foreignKeys.get().beforeStatement();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the rows since the last {@link #close} have left all foreign keys valid, deferred ones too. */
    public boolean foreignKeysHold() throws SQLException {
        try {
            return foreignKeys.isEmpty() || foreignKeys.get().holds();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (SQLException e) {
            if (!SqlErrors.isDeterministic(e)) {
                throw e;
            }
            return false; // a key doesn't fit its parent
        }
    }

    /** Forgets the last transaction. */
    @Override
    public void close() {
        foreignKeys.ifPresent(ForeignKeyCheck::close);
        foreignKeys = Optional.empty();
        followsRows = false;
        premise = Premise.NOTHING;
        differingRows.clear();
        differingChars = 0;
    }
}
