package io.lightraft.sql.transaction.rows;

import io.lightraft.sql.schema.ForeignKey;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.rewrite.RowId;
import io.lightraft.sql.transaction.rewrite.SqlFragment;
import io.lightraft.sql.transaction.rewrite.TableShape;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows that ON DELETE CASCADE has removed from tables without rowids. The update hook misses them, so they are
 * looked up among the committed children of each deleted row. Other children are the transaction's own, and locked already.
 */
final class CascadedRows {
    record Row(TableShape table, RowId id) {}

    private final List<TableShape> children;
    private final RowSource written;
    private final CommittedRows committed;
    private final RowHashes hashes;
    private final int maxKeys;
    private final Map<LockKey, Row> found = new LinkedHashMap<>();

    private int newKeys;
    private boolean isComplete;

    /** @param maxKeys how many more keys the transaction may keep */
    CascadedRows(List<TableShape> children, RowSource written, CommittedRows committed, RowHashes hashes, int maxKeys) {
        this.children = children;
        this.written = written;
        this.committed = committed;
        this.hashes = hashes;
        this.maxKeys = maxKeys;
        isComplete = children.stream().noneMatch(hashes::mayHaveOtherParents);
    }

    /** Notes that the write may have deleted rows of a table that nobody can name. */
    void addUnknownRows(String table) {
        isComplete &= children.stream().noneMatch(child -> child.parents().contains(table));
    }

    void addDeleted(TableShape table, RowId row) throws SQLException, TransactionEndedException {
        if (children.isEmpty()) {
            return;
        }
        Queue<Row> parents = new ArrayDeque<>(List.of(new Row(table, row)));
        while (isComplete && !parents.isEmpty()) {
            Row parent = parents.remove();
            for (TableShape child : children) {
                for (ForeignKey key : child.foreignKeys()) {
                    if (AsciiCase.lower(key.parent()).equals(parent.table.name())) {
                        parents.addAll(addChildren(parent, child, key));
                    }
                }
            }
        }
    }

    /** Empty if there are too many, or if some can't be named. */
    Optional<Collection<Row>> all() {
        return isComplete ? Optional.of(found.values()) : Optional.empty();
    }

    /** Returns those that are gone, and were not found before. */
    private List<Row> addChildren(Row parent, TableShape child, ForeignKey key)
            throws SQLException, TransactionEndedException {
        int limit = maxKeys + hashes.keyCount();
        List<List<@Nullable Object>> keys =
                committed.rows(child.childrenQuery(key, parent.table), parent.id.key(), limit + 1);
        isComplete &= keys.size() <= limit && keys.stream().allMatch(SqlFragment::areExact);
        List<Row> added = new ArrayList<>();
        for (int i = 0; isComplete && i < keys.size(); i++) {
            Row row = new Row(child, child.row(keys.get(i)));
            LockKey lock = child.lockOf(row.id);
            if (!found.containsKey(lock)
                    && written.row(child.rowQuery(), row.id.key()).isEmpty()) {
                found.put(lock, row);
                added.add(row);
                newKeys += hashes.contains(lock) ? 0 : 1;
                isComplete = newKeys <= maxKeys;
            }
        }
        return added;
    }
}
