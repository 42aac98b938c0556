package io.lightraft.sql.transaction.readcommitted;

import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.schema.ForeignKey;
import io.lightraft.sql.schema.UniqueIndex;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.readcommitted.TouchedRows.Change;
import io.lightraft.sql.transaction.replay.TransactionConnection;
import io.lightraft.sql.transaction.rewrite.StatementPlanner;
import io.lightraft.sql.transaction.rewrite.TableShape;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the locks of a write that has just run, by comparing the rows that it touched with the committed ones. A second
 * connection reads those.
 */
final class WriteLocks implements AutoCloseable {

    /**
     * @param hashes of the rows that the transaction had not locked before
     * @param inserted the rowids that are new in the statement's own table
     */
    record Found(LockSet locks, List<RowHashes.Row> hashes, List<Long> inserted) {}

    private final WriteRecord record;
    private final WritePlan plan;
    private final TransactionConnection writer;
    private final StatementPlanner planner;
    private final LockSet locks = new LockSet();
    private final List<RowHashes.Row> hashes = new ArrayList<>();
    private final List<Long> inserted = new ArrayList<>();
    private @Nullable TransactionConnection reader;

    private WriteLocks(WriteRecord record, WritePlan plan, TransactionConnection writer) throws SQLException {
        this.record = record;
        this.plan = plan;
        this.writer = writer;
        planner = record.planner(writer);
    }

    /** @param searched the rowids that the statement's search has found, if it had one */
    static Found find(
            WriteRecord record, WritePlan plan, TransactionConnection writer, TouchedRows touched, List<Long> searched)
            throws SQLException, TransactionEndedException {
        try (WriteLocks finder = new WriteLocks(record, plan, writer)) {
            finder.addTables(touched);
            if (!touched.areTooMany()) {
                finder.addRows(touched, searched);
            }
            return new Found(finder.locks, finder.hashes, finder.inserted);
        }
    }

    private void addTables(TouchedRows touched) throws SQLException {
        for (String name : plan.effects().unobserved()) {
            Optional<TableShape> table = planner.table(name);
            if (table.isPresent()) {
                locks.add(LockKey.ofTable(name), LockMode.UPDATE);
                if (!table.get().hasRowLocks() && plan.effects().maySetKeysOf(name)) {
                    addParentTables(table.get());
                }
            }
        }
        for (String name : touched.areTooMany() ? touched.tables() : Set.<String>of()) {
            Optional<TableShape> table = planner.table(name);
            if (table.isPresent()) {
                locks.add(LockKey.ofTable(table.get().name()), LockMode.UPDATE);
                if (plan.effects().maySetKeysOf(table.get().name())) {
                    addParentTables(table.get());
                }
            }
        }
    }

    private void addParentTables(TableShape child) {
        for (ForeignKey key : enforcedKeys(child)) {
            locks.add(LockKey.ofTable(AsciiCase.lower(key.parent())), LockMode.KEY_SHARE);
        }
    }

    private List<ForeignKey> enforcedKeys(TableShape child) {
        return writer.settings(record.session()).has(Setting.FOREIGN_KEYS) ? child.foreignKeys() : List.of();
    }

    private void addRows(TouchedRows touched, List<Long> searched) throws SQLException, TransactionEndedException {
        for (long rowid : searched) {
            TableShape target = planner.table(plan.table()).orElseThrow();
            if (!touched.contains(target, rowid)) { // it has got another rowid
                addExisting(target, rowid, Change.DELETED);
            }
        }
        for (Map.Entry<TouchedRows.Row, Change> row : touched.rows().entrySet()) {
            Optional<TableShape> table = planner.table(row.getKey().table()).filter(TableShape::hasRowLocks);
            if (table.isPresent() && row.getValue() == Change.INSERTED) {
                addInserted(table.get(), row.getKey().rowid());
            } else if (table.isPresent()) {
                addExisting(table.get(), row.getKey().rowid(), row.getValue());
            }
        }
        // These come last, so that no statement waits while it holds a rowid that the next INSERT would choose too.
        inserted.forEach(rowid -> locks.add(LockKey.ofRow(plan.table(), rowid), LockMode.UPDATE));
    }

    /** A row that a trigger inserts may get another rowid in each replay, so only its keys are locked. */
    private void addInserted(TableShape table, long rowid) throws SQLException {
        if (plan.inserts() && table.name().equals(plan.table())) {
            inserted.add(rowid);
            boolean mayHaveReplaced = plan.effects().unobserved().contains(table.name());
            if (!mayHaveReplaced) {
                hashes.add(RowHashes.Row.of(table, rowid, List.of()));
            }
        }
        if (table.hasKeys()) {
            addKeys(table, rowid, List.of());
        }
    }

    private void addExisting(TableShape table, long rowid, Change change)
            throws SQLException, TransactionEndedException {
        LockKey key = LockKey.ofRow(table.name(), rowid);
        boolean mayHaveMoved = plan.effects().mayMoveRowsOf(table.name());
        boolean isUncommitted = record.hashes().isNew(key);
        if (!record.hashes().contains(key)) {
            List<@Nullable Object> before = committed(table.rowQuery(), rowid);
            isUncommitted = before.isEmpty();
            if (isUncommitted && !mayHaveMoved) { // an earlier trigger has inserted it
                addKeysIfSet(table, rowid);
                return;
            }
            hashes.add(RowHashes.Row.of(table, rowid, before));
            boolean isOldRowidKnown =
                    plan.method() instanceof WritePlan.Searched && table.name().equals(plan.table());
            if (isUncommitted && !isOldRowidKnown) {
                locks.add(LockKey.ofTable(table.name()), LockMode.UPDATE);
            }
        }
        locks.add(key, change == Change.DELETED || isUncommitted ? LockMode.UPDATE : LockMode.NO_KEY_UPDATE);
        addKeysIfSet(table, rowid);
    }

    private void addKeysIfSet(TableShape table, long rowid) throws SQLException, TransactionEndedException {
        if (table.hasKeys() && plan.effects().maySetKeysOf(table.name())) {
            addKeys(table, rowid, committed(table.keysQuery(), rowid));
        }
    }

    /** Locks a row's new unique keys and its new parents. {@code before} is empty if the row is not committed. */
    private void addKeys(TableShape table, long rowid, List<@Nullable Object> before) throws SQLException {
        List<@Nullable Object> after = writer.row(table.keysQuery(), rowid);
        if (after.isEmpty()) {
            return;
        }
        int start = 0;
        for (UniqueIndex index : table.definition().uniqueIndexes()) {
            int end = start + index.terms().size();
            if (differ(before, after, start, end)) {
                if (!before.isEmpty() && canBeReferredTo(index)) {
                    locks.add(LockKey.ofRow(table.name(), rowid), LockMode.UPDATE);
                }
                List<@Nullable Object> values = after.subList(start, end);
                if (!values.contains(null)) {
                    locks.add(
                            LockKey.ofUniqueKey(table.name(), index.name(), ValueHashes.ofKey(index, values)),
                            LockMode.UPDATE);
                }
            }
            start = end;
        }
        for (ForeignKey key : enforcedKeys(table)) {
            int end = start + key.columns().size();
            if (differ(before, after, start, end) && !after.subList(start, end).contains(null)) {
                addParent(key, after.subList(start, end));
            }
            start = end;
        }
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

    private void addParent(ForeignKey key, List<@Nullable Object> values) throws SQLException {
        TableShape parent = planner.table(key.parent()).orElse(null);
        if (parent == null) {
            return;
        } else if (!parent.hasRowLocks()) {
            locks.add(LockKey.ofTable(parent.name()), LockMode.KEY_SHARE);
            return;
        }
        boolean isRowid = values.get(0) instanceof Long && parent.isRowid(key);
        List<@Nullable Object> found =
                isRowid ? values : writer.rowIfDefined(parent.parentQuery(key), values.toArray());
        if (!found.isEmpty() && found.get(0) instanceof Long rowid) { // a deferred key may have no parent yet
            locks.add(LockKey.ofRow(parent.name(), rowid), LockMode.KEY_SHARE);
        }
    }

    private List<@Nullable Object> committed(String query, long rowid) throws SQLException, TransactionEndedException {
        if (reader == null) {
            reader = record.services().connections().beginReading(record.session());
        }
        return reader.rowIfDefined(query, rowid);
    }

    @Override
    public void close() {
        if (reader != null) {
            record.services().connections().release(reader);
        }
    }
}
