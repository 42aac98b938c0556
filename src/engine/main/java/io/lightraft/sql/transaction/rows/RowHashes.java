package io.lightraft.sql.transaction.rows;

import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LongSet;
import io.lightraft.sql.transaction.outcome.Conflict;
import io.lightraft.sql.transaction.outcome.ConflictException;
import io.lightraft.sql.transaction.outcome.TransactionEndedException;
import io.lightraft.sql.transaction.rewrite.QueryPlan;
import io.lightraft.sql.transaction.rewrite.RowId;
import io.lightraft.sql.transaction.rewrite.TableShape;
import io.lightraft.sql.transaction.rewrite.ValueHashes;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rows that a transaction has locked, each with a hash of what was committed at that time. Not thread-safe. */
public final class RowHashes {
    private static final long ABSENT = ValueHashes.ofRow(List.of());

    private static final class Rows {
        final TableShape table;
        final LongSet ids = new LongSet();
        long[] hashes = new long[2];

        /** Empty if the ids are rowids. */
        final List<List<@Nullable Object>> keys = new ArrayList<>(0);

        Rows(TableShape table) {
            this.table = table;
        }

        List<@Nullable Object> key(int position) {
            return table.definition().hasRowid() ? List.of(ids.get(position)) : keys.get(position);
        }
    }

    private final Map<String, Rows> tables = new HashMap<>(4);

    /** The table of each row, in the order in which they were added. */
    private final List<Rows> order = new ArrayList<>();

    private final Set<String> withChangedKeys = new HashSet<>(0);

    /** Notes that the transaction may have changed keys of committed rows in a table. It is never undone. */
    void noteChangedKeys(TableShape table) {
        withChangedKeys.add(table.name());
    }

    /** Whether committed rows of a table may have other parents in the transaction than outside it. */
    boolean mayHaveOtherParents(TableShape child) {
        return withChangedKeys.contains(child.name()) || !Collections.disjoint(withChangedKeys, child.parents());
    }

    boolean contains(LockKey row) {
        Rows rows = tables.get(row.table());
        return rows != null && rows.ids.contains(row.id());
    }

    /** Whether the transaction has created that row. */
    public boolean isNew(LockKey row) {
        Rows rows = tables.get(row.table());
        int position = rows == null ? LongSet.ABSENT : rows.ids.positionOf(row.id());
        return rows != null && position != LongSet.ABSENT && rows.hashes[position] == ABSENT;
    }

    /** Adds a row unless it has a hash already. The values are empty if it is not committed. */
    void add(TableShape table, RowId row, List<@Nullable Object> committed) {
        Rows rows = tables.computeIfAbsent(table.name(), name -> new Rows(table));
        int position = rows.ids.size();
        if (rows.ids.add(row.id())) {
            if (position == rows.hashes.length) {
                rows.hashes = Arrays.copyOf(rows.hashes, position + position / 2);
            }
            rows.hashes[position] = ValueHashes.ofRow(committed);
            if (!table.definition().hasRowid()) {
                rows.keys.add(row.key());
            }
            order.add(rows);
        }
    }

    /** Hashes the rows of a query that have no hash yet. The transaction has not locked them, and so not changed them. */
    public void addMissing(QueryPlan plan, StatementResult.Rows found, RowSource committed)
            throws SQLException, TransactionEndedException {
        for (int i = 0; i < plan.sources().size(); i++) {
            TableShape table = plan.sources().get(i).table();
            boolean mayBeUpdated = plan.sources().get(i).mode() == LockMode.KEY_SHARE;
            for (RowId row : mayBeUpdated ? List.<RowId>of() : plan.rows(found, i)) {
                if (!contains(table.lockOf(row))) {
                    add(table, row, committed.row(table.rowQuery(), row.key()));
                }
            }
        }
    }

    /** Returns the keys of a table's rows. */
    public Stream<List<@Nullable Object>> keysIn(TableShape table) {
        return Stream.ofNullable(tables.get(table.name()))
                .flatMap(rows -> IntStream.range(0, rows.ids.size()).mapToObj(rows::key));
    }

    public int size() {
        return order.size();
    }

    /** Returns how many of its rows have no rowid. Their keys take several times the memory of a lock. */
    public int keyCount() {
        int count = 0;
        for (Rows rows : tables.values()) {
            count += rows.keys.size();
        }
        return count;
    }

    /** Whether any row from that position on was committed when it was added. */
    public boolean hasCommittedRowFrom(int start) {
        Map<Rows, Integer> added = new HashMap<>();
        order.subList(start, order.size()).forEach(rows -> added.merge(rows, 1, Integer::sum));
        return added.entrySet().stream().anyMatch(table -> {
            int end = table.getKey().ids.size();
            return Arrays.stream(table.getKey().hashes, end - table.getValue(), end)
                    .anyMatch(hash -> hash != ABSENT);
        });
    }

    public void truncate(int size) {
        while (order.size() > size) {
            Rows rows = order.remove(order.size() - 1);
            rows.ids.removeLast();
            if (!rows.keys.isEmpty()) {
                rows.keys.remove(rows.keys.size() - 1);
            }
            if (rows.ids.size() == 0) {
                tables.remove(rows.table.name()); // its columns may be rolled back too
            }
        }
    }

    /** Whether both have a hash of the same row. */
    public boolean overlaps(RowHashes other) {
        for (Rows rows : tables.values()) {
            Rows others = other.tables.get(rows.table.name());
            for (int i = 0; others != null && i < rows.ids.size(); i++) {
                if (others.ids.contains(rows.ids.get(i))) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Compares the rows with a state that has none of the transaction's writes.
     *
     * @param isStillFree tells the tables and rowids of new rows that nobody can have written, which need no query
     */
    public void verify(RowSource state, BiPredicate<String, Long> isStillFree)
            throws SQLException, TransactionEndedException {
        for (Rows rows : tables.values()) {
            for (int i = 0; i < rows.ids.size(); i++) {
                boolean isFree = rows.hashes[i] == ABSENT
                        && rows.table.reportsRows()
                        && isStillFree.test(rows.table.definition().name(), rows.ids.get(i));
                if (!isFree && ValueHashes.ofRow(state.row(rows.table.rowQuery(), rows.key(i))) != rows.hashes[i]) {
                    throw new ConflictException(Conflict.ofLockedRow(rows.table.name()));
                }
            }
        }
    }
}
