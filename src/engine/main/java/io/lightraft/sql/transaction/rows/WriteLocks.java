package io.lightraft.sql.transaction.rows;

import io.lightraft.sql.schema.ForeignKey;
import io.lightraft.sql.schema.UniqueIndex;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.rewrite.RowId;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import io.lightraft.sql.transaction.rewrite.TableShape;
import io.lightraft.sql.transaction.rewrite.ValueHashes;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import io.lightraft.sql.transaction.rows.TouchedRows.Change;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the locks of a write that has just run, by comparing the rows that it touched with the committed ones. It adds
 * their hashes to the transaction's; the caller removes them again if the write is undone.
 */
public final class WriteLocks {
    private final WritePlan plan;
    private final StatementPlanner planner;
    private final RowSource written;
    private final RowSource committed;
    private final RowHashes hashes;
    private final boolean enforcesForeignKeys;
    private final CascadedRows cascaded;
    private final LockSet locks = new LockSet();
    private final int maxLocks;
    private boolean needsHashes = true;
    private boolean hasTooManyKeys;
    private boolean knowsOwnRows = true;
    private boolean locksNewRowsLast = true;

    /**
     * Prepares to compare the state after the write with the committed one.
     *
     * @param maxLocks if its rows and keys together may need more, it locks tables instead of keys
     * @param maxKeys how many more rows without rowids it may lock
     */
    public WriteLocks(
            WritePlan plan,
            StatementPlanner planner,
            RowSource written,
            CommittedRows committed,
            RowHashes hashes,
            boolean enforcesForeignKeys,
            int maxLocks,
            int maxKeys)
            throws SQLException {
        this.maxLocks = maxLocks;
        this.plan = plan;
        this.planner = planner;
        this.written = written;
        this.committed = committed;
        this.hashes = hashes;
        this.enforcesForeignKeys = enforcesForeignKeys;
        List<TableShape> children = new ArrayList<>(0);
        if (enforcesForeignKeys) {
            for (String name : plan.effects().deletedWithParents()) {
                planner.table(name).ifPresent(children::add);
            }
        }
        cascaded = new CascadedRows(children, written, committed, hashes, maxKeys);
    }

    /** Saves reading each changed row, for the only write of a transaction that is never replayed. */
    public void skipHashes() {
        needsHashes = false;
    }

    /** For an INSERT that has its own rowids. Two that name their rows in the same order then can't deadlock. */
    public void lockNewRowsInOrder() {
        locksNewRowsLast = false;
    }

    /** Locks rows of the statement's own table that the update hook may have missed: it has changed them, or only met them. */
    public void addOwnRows(List<RowId> rows, TouchedRows touched) throws SQLException, TransactionEndedException {
        for (RowId row : rows) {
            TableShape table = planner.table(plan.table()).orElseThrow();
            if (!table.reportsRows() || !touched.contains(table, row.id())) {
                boolean isGone = written.row(table.rowQuery(), row.key()).isEmpty();
                addExisting(table, row, isGone ? Change.DELETED : Change.UPDATED, /* isNamed= */ true);
                if (isGone) {
                    cascaded.addDeleted(table, row);
                }
            } else if (plan.inserts()) { // to keep its place among the rows that it has only met
                addReported(table, row, touched.changeOf(table, row.id()));
            }
        }
    }

    /** Locks a table in which the write may have changed rows that nobody can name. */
    public void addUnknownRows(String name) throws SQLException {
        knowsOwnRows &= !AsciiCase.lower(name).equals(plan.table());
        cascaded.addUnknownRows(AsciiCase.lower(name));
        addTable(name);
    }

    private void addTable(String name) throws SQLException {
        Optional<TableShape> table = planner.table(name);
        if (table.isPresent()) {
            locks.add(LockKey.ofTable(table.get().name()), LockMode.UNKNOWN_ROWS);
            if (plan.effects().maySetKeysOf(table.get().name())) {
                hashes.noteChangedKeys(table.get());
                for (ForeignKey key : enforcedKeys(table.get())) {
                    locks.add(LockKey.ofTable(AsciiCase.lower(key.parent())), LockMode.UNKNOWN_PARENTS);
                }
            }
        }
    }

    /** Locks what the update hook has reported, and what triggers and cascades may have changed besides. */
    public WriteLocks addTouched(TouchedRows touched) throws SQLException, TransactionEndedException {
        for (String name : plan.effects().unobserved()) {
            if (!plan.effects().deletedWithParents().contains(name)) {
                addUnknownRows(name);
            }
        }
        for (String name : plan.effects().emptied()) {
            Optional<TableShape> table = planner.table(name).filter(TableShape::reportsRows);
            if (table.isPresent()) {
                addEmptied(table.get(), touched);
            }
        }
        hasTooManyKeys = !touched.areTooMany() && countLocks(touched) > maxLocks;
        for (Map.Entry<String, TouchedRows.Rows> rows : inOrderOfLocking(touched)) {
            Optional<TableShape> table = planner.table(rows.getKey()).filter(TableShape::reportsRows);
            if (touched.areTooMany()) {
                addUnknownRows(rows.getKey());
            } else if (table.isPresent()) {
                if (hasTooManyKeys && keysPerRow(table.get()) > 0) {
                    addTable(rows.getKey());
                }
                addReported(table.get(), rows.getValue());
            }
        }
        addCascaded();
        // These come last, so that no statement waits while it holds a rowid that the next INSERT would choose too.
        Optional<TableShape> own = planner.table(plan.table());
        if (plan.inserts() && own.isPresent() && !touched.areTooMany()) {
            touched.insertedInto(own.get())
                    .forEach(rowid -> locks.add(LockKey.ofRow(plan.table(), rowid), LockMode.UPDATE));
        }
        return this;
    }

    private void addCascaded() throws SQLException, TransactionEndedException {
        Optional<Collection<CascadedRows.Row>> rows = cascaded.all();
        if (rows.isEmpty()) {
            for (String name : plan.effects().deletedWithParents()) {
                addUnknownRows(name);
            }
            return;
        }
        for (CascadedRows.Row row : rows.get()) {
            addExisting(row.table(), row.id(), Change.DELETED, /* isNamed= */ true);
        }
    }

    /** As in PostgreSQL, an UPDATE or DELETE locks its own rows before those that a BEFORE trigger or a cascade changes. */
    private Collection<Map.Entry<String, TouchedRows.Rows>> inOrderOfLocking(TouchedRows touched) {
        if (plan.inserts() || touched.tables().size() == 1) {
            return touched.tables().entrySet();
        }
        return touched.tables().entrySet().stream()
                .sorted(Comparator.comparing(
                        rows -> !AsciiCase.lower(rows.getKey()).equals(plan.table())))
                .toList();
    }

    public LockSet locks() {
        return locks;
    }

    /** Whether it has a hash of each row that the write has changed in its own table. */
    public boolean knowsOwnRows() {
        return knowsOwnRows;
    }

    /** Whether it has locked tables in place of their new unique and foreign keys. */
    public boolean hasTooManyKeys() {
        return hasTooManyKeys;
    }

    private long countLocks(TouchedRows touched) throws SQLException {
        long count = 0;
        for (Map.Entry<String, TouchedRows.Rows> rows : touched.tables().entrySet()) {
            long perRow =
                    1L + planner.table(rows.getKey()).map(this::keysPerRow).orElse(0);
            count += perRow * rows.getValue().rowids.size();
        }
        return count;
    }

    private int keysPerRow(TableShape table) {
        return plan.effects().maySetKeysOf(table.name())
                ? table.definition().uniqueIndexes().size()
                        + enforcedKeys(table).size()
                : 0;
    }

    private List<ForeignKey> enforcedKeys(TableShape child) {
        return enforcesForeignKeys ? child.foreignKeys() : List.of();
    }

    /** A DELETE without WHERE reports no row. It has removed all that were committed, unless its trigger did not run. */
    private void addEmptied(TableShape table, TouchedRows touched) throws SQLException, TransactionEndedException {
        long from = Long.MIN_VALUE;
        while (from < Long.MAX_VALUE && !touched.isOverLimit(locks.size())) {
            List<@Nullable Object> next = committed.row(table.nextRowidQuery(), List.of(from));
            if (next.isEmpty() || !(next.get(0) instanceof Long rowid)) {
                return;
            }
            RowId row = RowId.ofRowid(rowid);
            if (!touched.contains(table, rowid)
                    && !written.row(table.rowQuery(), row.key()).isEmpty()) {
                return;
            }
            hashes.add(table, row, committed.row(table.rowQuery(), row.key()));
            locks.add(table.lockOf(row), LockMode.UPDATE);
            from = rowid + 1;
        }
    }

    private void addReported(TableShape table, TouchedRows.Rows rows) throws SQLException, TransactionEndedException {
        for (int i = 0; i < rows.rowids.size(); i++) {
            addReported(table, RowId.ofRowid(rows.rowids.get(i)), rows.changes.get(i));
        }
    }

    private void addReported(TableShape table, RowId row, Change change)
            throws SQLException, TransactionEndedException {
        if (change == Change.INSERTED) {
            addInserted(table, row);
        } else {
            addExisting(table, row, change, plan.effects().mayMoveRowsOf(table.name()));
        }
        if (change == Change.DELETED) {
            cascaded.addDeleted(table, row);
        }
    }

    /** If a trigger leaves the rowid to SQLite, it may get another in each replay. Only the row's keys are locked then. */
    private void addInserted(TableShape table, RowId row) throws SQLException, TransactionEndedException {
        boolean isOwn = plan.inserts() && table.name().equals(plan.table());
        if (isOwn || !plan.effects().numberedByTriggers().contains(table.name())) {
            boolean mayHaveReplaced = plan.effects().mayReplaceRowsOf(table.name());
            hashes.add(table, row, mayHaveReplaced ? committed.row(table.rowQuery(), row.key()) : List.of());
            if (!isOwn || !locksNewRowsLast) {
                locks.add(table.lockOf(row), LockMode.UPDATE);
            }
        }
        if (table.hasKeys() && !hasTooManyKeys) {
            addKeys(table, row, List.of());
        }
    }

    /** @param isNamed whether the row has the same id in each replay, even if it is not committed */
    private void addExisting(TableShape table, RowId row, Change change, boolean isNamed)
            throws SQLException, TransactionEndedException {
        LockKey key = table.lockOf(row);
        if (plan.effects().mayMoveRowsOf(table.name())) {
            hashes.noteChangedKeys(table);
        }
        if ((needsHashes || isNamed) && !hashes.contains(key)) {
            List<@Nullable Object> before = committed.row(table.rowQuery(), row.key());
            if (before.isEmpty() && !isNamed) { // an earlier trigger has inserted it
                addKeysIfSet(table, row);
                return;
            }
            hashes.add(table, row, before);
        }
        boolean keepsRow = change != Change.DELETED
                && !hashes.isNew(key)
                && !plan.effects().mayReplaceRowsOf(table.name());
        locks.add(key, keepsRow ? LockMode.NO_KEY_UPDATE : LockMode.UPDATE);
        addKeysIfSet(table, row);
    }

    private void addKeysIfSet(TableShape table, RowId row) throws SQLException, TransactionEndedException {
        if (table.hasKeys() && !hasTooManyKeys && plan.effects().maySetKeysOf(table.name())) {
            addKeys(table, row, committed.row(table.keysQuery(), row.key()));
        }
    }

    /** Locks a row's new unique keys and its new parents. {@code before} is empty if the row is not committed. */
    private void addKeys(TableShape table, RowId row, List<@Nullable Object> before)
            throws SQLException, TransactionEndedException {
        List<@Nullable Object> after = written.row(table.keysQuery(), row.key());
        if (after.isEmpty()) {
            if (plan.effects().mayReplaceRowsOf(table.name())) {
                addUnknownRows(table.name()); // it may have replaced a row before it was replaced itself
            }
            return;
        }
        int start = 0;
        for (UniqueIndex index : table.definition().uniqueIndexes()) {
            int end = start + index.terms().size();
            if (differ(before, after, start, end)) {
                if (!before.isEmpty() && canBeReferredTo(index)) {
                    hashes.noteChangedKeys(table);
                    locks.add(table.lockOf(row), LockMode.UPDATE);
                }
                addUniqueKey(table, index, after.subList(start, end));
            }
            start = end;
        }
        for (ForeignKey key : enforcedKeys(table)) {
            int end = start + key.columns().size();
            if (differ(before, after, start, end) && !after.subList(start, end).contains(null)) {
                addParent(key, after.subList(start, end));
                if (!before.isEmpty()) {
                    hashes.noteChangedKeys(table);
                }
            }
            start = end;
        }
    }

    private void addUniqueKey(TableShape table, UniqueIndex index, List<@Nullable Object> values)
            throws SQLException, TransactionEndedException {
        if (values.contains(null)) {
            return;
        }
        // The row comes first, as its holder may want the key.
        if (plan.effects().mayReplaceRowsOf(table.name())) {
            List<@Nullable Object> holder = committed.row(table.holderQuery(index), values);
            if (!holder.isEmpty()) {
                RowId replaced = table.row(holder);
                hashes.add(table, replaced, committed.row(table.rowQuery(), replaced.key()));
                locks.add(table.lockOf(replaced), LockMode.UPDATE);
            }
        }
        locks.add(LockKey.ofUniqueKey(table.name(), index.name(), ValueHashes.ofKey(index, values)), LockMode.UPDATE);
    }

    private static boolean differ(List<@Nullable Object> before, List<@Nullable Object> after, int start, int end) {
        return before.isEmpty()
                || !Arrays.deepEquals(
                        before.subList(start, end).toArray(),
                        after.subList(start, end).toArray());
    }

    private static boolean canBeReferredTo(UniqueIndex index) {
        return index.where() == null && index.terms().stream().allMatch(term -> term.column() != null);
    }

    private void addParent(ForeignKey key, List<@Nullable Object> values)
            throws SQLException, TransactionEndedException {
        TableShape parent = planner.table(key.parent()).orElse(null);
        if (parent == null) {
            return;
        } else if (!parent.hasRowLocks()) {
            locks.add(LockKey.ofTable(parent.name()), LockMode.UNKNOWN_PARENTS);
            return;
        }
        boolean isRowid = values.get(0) instanceof Long && parent.isRowid(key);
        List<@Nullable Object> found = isRowid ? values : written.row(parent.parentQuery(key), values);
        if (!found.isEmpty()) { // a deferred key may have no parent yet
            locks.add(parent.lockOf(parent.row(found)), LockMode.KEY_SHARE);
        }
    }
}
