package io.lightraft.sql.transaction.capture;

import io.lightraft.sql.analysis.WriteAccess;
import io.lightraft.sql.command.RowChanges;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.feed.RawStatements;
import io.lightraft.sql.feed.RowCodec;
import io.lightraft.sql.rows.ForeignKeyQueries;
import io.lightraft.sql.rows.RowChange;
import io.lightraft.sql.rows.Spool;
import io.lightraft.sql.rows.StoredTable;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.schema.UniqueIndex;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.report.FallbackCause;
import io.lightraft.sql.transaction.rewrite.RowId;
import io.lightraft.sql.transaction.rewrite.ValueHashes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Turns the old and new rows of one statement into {@link RowChange}s and locks. */
final class Differences implements AutoCloseable {

    /** A key that was chosen near the end of the range must not push all later ones there. An INSERT that meets it waits. */
    private static final long MAX_RESERVED_ROWID = 1L << 62;

    private static final BitSet NO_COLUMNS = new BitSet();

    private final RawStatements statements;
    private final String ownTable;
    private final Capture.Context context;
    private final Spool out;
    private final long start;
    private final Spool later;
    private final ChangeWriter changes;

    /** These come last, when the keys that the statement has given up are free. */
    private final ChangeWriter insertions;

    private final Set<String> tables = new TreeSet<>();
    private final Set<String> withInsertions = new TreeSet<>();
    private final Set<String> withRemovals = new TreeSet<>();
    private final Map<String, Long> highestRowids = new HashMap<>(2);

    /** The tables with a serial key in which SQLite has chosen a rowid, as the schema spells them. */
    private final Set<String> serial = new HashSet<>(0);

    private final OwnLocks own = new OwnLocks();
    private final LockSet otherRows = new LockSet();
    private final LockSet newKeys = new LockSet();
    private final ByteArrayOutputStream drawn = new ByteArrayOutputStream(0);
    private final Set<String> sequences = new TreeSet<>();
    private final LockSet drawnRows = new LockSet();
    private boolean hasRecords;
    private boolean generatesOwnRowids;

    /** @param later is closed with this */
    Differences(RawStatements statements, String ownTable, Capture.Context context, Spool out, Spool later) {
        this.statements = statements;
        this.ownTable = ownTable;
        this.context = context;
        this.out = out;
        this.later = later;
        start = out.size();
        changes = new ChangeWriter(out);
        insertions = new ChangeWriter(later);
    }

    /** Notes that SQLite chooses a rowid. */
    void noteGeneratedRowid(StoredTable table) {
        generatesOwnRowids |= isOwn(table);
        if (table.hasSerialKey()) {
            serial.add(table.name());
        }
    }

    private boolean isOwn(StoredTable table) {
        return nameOf(table).equals(ownTable);
    }

    /** A row is empty on the side where it is absent. */
    void addRow(StoredTable table, OldRows.OldRow old, List<@Nullable Object> now, boolean locksUnchanged)
            throws SQLException, IOException {
        if (!old.values().isEmpty()) {
            addOldRow(table, old.values(), old.hash(), now, locksUnchanged);
        } else if (!now.isEmpty()) {
            insert(table, now, NO_COLUMNS);
            lockNewRow(table, now);
            if (table.definition().hasRowid()) {
                reserve(table.name(), (Long) Objects.requireNonNull(now.get(0)));
            }
        }
    }

    private void lockNewRow(StoredTable table, List<@Nullable Object> row) throws SQLException {
        LockSet keys = newKeys;
        if (isOwn(table)) {
            own.beginRow();
            keys = own.keys();
        }
        (generatesOwnRowids ? newKeys : keys).add(lockOf(table, row), LockMode.UPDATE);
        lockKeys(table, List.of(), row, keys);
    }

    private void addOldRow(
            StoredTable table,
            List<@Nullable Object> old,
            long oldHash,
            List<@Nullable Object> now,
            boolean locksUnchanged)
            throws SQLException, IOException {
        BitSet changed = new BitSet();
        List<@Nullable Object> values = new ArrayList<>();
        for (int column = 0; !now.isEmpty() && column < table.columns().size(); column++) {
            if (!RowCodec.areSame(old.get(column), now.get(column))) {
                changed.set(column);
                values.add(now.get(column));
            }
        }
        boolean isUnchanged = !now.isEmpty() && changed.isEmpty();
        if (isUnchanged && !locksUnchanged) {
            return;
        }
        List<@Nullable Object> key = old.subList(0, table.keyLength());
        boolean losesKey = now.isEmpty();
        boolean losesReferableKey = now.isEmpty();
        for (StoredTable.UniqueKey unique : now.isEmpty() ? List.<StoredTable.UniqueKey>of() : table.uniqueKeys()) {
            if (!StoredTable.areSameAt(unique.positions(), old, now)) {
                losesKey = true;
                losesReferableKey |= canBeReferredTo(unique.index());
            }
        }
        if (!losesKey
                && !isUnchanged
                && table.isSequence()
                && !isOwn(table)
                && context.drawsFrom().test(nameOf(table))) {
            new ChangeWriter(drawn).write(table, new RowChange.Update(key, oldHash, changed, values));
            sequences.add(nameOf(table));
            drawnRows.add(lockOf(table, old), LockMode.NO_KEY_UPDATE);
            return;
        }
        LockMode mode = losesReferableKey ? LockMode.UPDATE : LockMode.NO_KEY_UPDATE;
        if (isOwn(table)) {
            own.addFound(lockOf(table, old), mode, /* isRemoved= */ now.isEmpty());
        } else {
            otherRows.add(lockOf(table, old), mode);
        }
        hasRecords = true;
        if (isUnchanged) {
            changes.write(table, new RowChange.Lock(key, oldHash));
            return;
        }
        tables.add(nameOf(table));
        if (losesKey) {
            changes.write(table, new RowChange.Delete(key, oldHash));
            withRemovals.add(nameOf(table));
        } else {
            changes.write(table, new RowChange.Update(key, oldHash, changed, values));
        }
        if (!now.isEmpty()) {
            lockKeys(table, old, now, newKeys);
            if (losesKey) {
                changed.flip(0, table.columns().size());
                insert(table, now, /* kept= */ changed);
            }
        }
    }

    private static boolean canBeReferredTo(UniqueIndex index) {
        return index.where() == null && index.terms().stream().allMatch(term -> term.column() != null);
    }

    private void insert(StoredTable table, List<@Nullable Object> row, BitSet kept) throws IOException {
        insertions.write(
                table, new RowChange.Insert(row.subList(0, table.columns().size()), kept));
        tables.add(nameOf(table));
        withInsertions.add(nameOf(table));
        hasRecords = true;
    }

    private void lockKeys(StoredTable table, List<@Nullable Object> old, List<@Nullable Object> now, LockSet uniqueKeys)
            throws SQLException {
        for (StoredTable.UniqueKey unique : table.uniqueKeys()) {
            List<@Nullable Object> key = StoredTable.keyOnlyIn(now, old, unique.positions());
            if (!key.isEmpty()) {
                long hash = ValueHashes.ofKey(unique.index(), key);
                uniqueKeys.add(LockKey.ofUniqueKey(nameOf(table), unique.index().name(), hash), LockMode.UPDATE);
            }
        }
        for (StoredTable.Link parent : context.locksParents() ? table.parents() : List.<StoredTable.Link>of()) {
            List<@Nullable Object> key = StoredTable.keyOnlyIn(now, old, parent.positions());
            if (!key.isEmpty()) {
                lockParent(parent.queries(), key);
            }
        }
    }

    private void lockParent(ForeignKeyQueries queries, List<@Nullable Object> values) throws SQLException {
        List<@Nullable Object> key = queries.isToRowid() && values.get(0) instanceof Long
                ? values
                : statements.run(queries.findParent(), RawStatements.parameters(values));
        if (key != null) { // a deferred key may have no parent yet
            TableDefinition parent = queries.parent();
            newKeys.add(
                    LockKey.ofRow(
                            AsciiCase.lower(parent.name()),
                            RowId.of(parent, key).id()),
                    LockMode.KEY_SHARE);
        }
    }

    private static LockKey lockOf(StoredTable table, List<@Nullable Object> row) {
        return LockKey.ofRow(
                nameOf(table),
                RowId.of(table.definition(), row.subList(0, table.keyLength())).id());
    }

    private static String nameOf(StoredTable table) {
        return AsciiCase.lower(table.name());
    }

    private void reserve(String table, long rowid) {
        if (rowid < MAX_RESERVED_ROWID) {
            highestRowids.merge(table, rowid, Math::max);
        } else {
            withRemovals.add(AsciiCase.lower(table)); // so that its own next INSERT sees the row
        }
    }

    void addCommand(StoredTable index, List<@Nullable Object> values) throws IOException {
        insertions.write(index, new RowChange.Insert(values, NO_COLUMNS));
        tables.add(nameOf(index));
        newKeys.add(lockOf(index, values), LockMode.UPDATE);
    }

    /** @param table spelled as in the schema */
    void addSequence(String table, long value) throws IOException {
        insertions.write(new RowChange.Sequence(table, value));
        tables.add(WriteAccess.SEQUENCES);
        tables.add(AsciiCase.lower(table));
        reserve(table, value);
        hasRecords = true;
    }

    /** Leaves out the commands, which SQLite may have undone. */
    boolean hasRecords() {
        return hasRecords;
    }

    Optional<FallbackCause> exceededLimit() {
        if (own.found().size() + own.keys().size() + otherRows.size() + newKeys.size() > context.maxLocks()) {
            return Optional.of(FallbackCause.TOO_MANY_LOCKS);
        }
        boolean isTooLarge = out.size() - start + later.size() > context.maxBytes();
        return isTooLarge ? Optional.of(FallbackCause.TOO_MANY_BYTES) : Optional.empty();
    }

    ChangedRows finish() throws IOException {
        later.read(0, later.size()).transferTo(out);
        Map<String, Long> serialKeys = new HashMap<>(highestRowids);
        serialKeys.keySet().retainAll(serial);
        return new ChangedRows(
                tables, withInsertions, withRemovals, highestRowids, serialKeys, own, otherRows, newKeys, draw());
    }

    private Optional<ChangedRows.Draw> draw() {
        if (sequences.isEmpty()) {
            return Optional.empty();
        }
        byte[] bytes = drawn.toByteArray();
        RowChanges rows = new RowChanges(
                List.copyOf(sequences), StatementResult.NOTHING, bytes.length, () -> new ByteArrayInputStream(bytes));
        return Optional.of(new ChangedRows.Draw(rows, drawnRows));
    }

    @Override
    public void close() {
        later.close();
    }
}
