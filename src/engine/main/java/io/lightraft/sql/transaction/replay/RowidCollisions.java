package io.lightraft.sql.transaction.replay;

import io.lightraft.sql.command.RecordedStatement.PinnedRowids;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.lock.LockKey;
import io.lightraft.sql.transaction.lock.LockMode;
import io.lightraft.sql.transaction.lock.LockSet;
import io.lightraft.sql.transaction.lock.LockTable;
import io.lightraft.sql.transaction.rewrite.TableShape;
import io.lightraft.sql.transaction.rowid.TransactionRowids;
import io.lightraft.sql.transaction.rows.TouchedRows;
import io.lightraft.sql.transaction.rows.WrittenRows;
import java.sql.SQLException;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Keeps one replay off the rowids that other transactions have reserved. They have left room for the rows that its triggers
 * inserted at first, but a trigger with a query may insert more now.
 */
final class RowidCollisions {

    /** The rows that the replay has inserted into a table whose rowids its triggers leave to SQLite. */
    private static final class Inserts {
        final TableShape table;
        /** The table's name as the schema spells it. */
        final String name;
        /** A statement that has inserted them. */
        final String sql;

        final LongSummaryStatistics rowids = new LongSummaryStatistics();
        boolean collide;

        Inserts(TableShape table, String sql) {
            this.table = table;
            this.sql = sql;
            name = table.definition().name();
        }
    }

    private final TransactionRecord record;
    private final TransactionConnection connection;
    private final TransactionRowids rowids;
    private final Map<String, Inserts> tables = new TreeMap<>();

    RowidCollisions(TransactionRecord record, TransactionConnection connection) {
        this.record = record;
        this.connection = connection;
        rowids = record.rowids();
    }

    /** Notes a write that has just run. */
    void add(WrittenRows write, TouchedRows touched, String sql) throws SQLException {
        for (String name : write.plan().effects().numberedByTriggers()) {
            Optional<TableShape> table = record.planner(connection).table(name).filter(touched::hasInsertedInto);
            if (table.isPresent()) {
                Inserts inserts = tables.computeIfAbsent(name, same -> new Inserts(table.get(), sql));
                touched.insertedInto(table.get()).forEach(rowid -> {
                    inserts.rowids.accept(rowid);
                    inserts.collide |= rowids.isReservedByOthers(inserts.name, rowid);
                });
            }
        }
    }

    /**
     * Ends the replay.
     *
     * @throws RowsTakenException if it has to be repeated, with other rowids or after their holder has ended
     */
    void resolve() throws SQLException, RowsTakenException {
        for (Inserts inserts : tables.values()) {
            if (inserts.collide || rowids.pins(inserts.name)) {
                NavigableMap<Integer, Long> sizes = sizesOfNewPins(inserts);
                if (!sizes.isEmpty() && canPin(inserts)) {
                    throw new RowsTakenException(pin(inserts, sizes), inserts.sql);
                } else if (inserts.collide) {
                    awaitHolder(inserts);
                }
            }
        }
    }

    /**
     * Returns them by positions in the log, from the first write whose rows don't fit its pin, so that they keep their order.
     * Each has twice the room that it needs, so that a table which keeps growing doesn't keep the replays from ending.
     */
    private NavigableMap<Integer, Long> sizesOfNewPins(Inserts inserts) {
        NavigableMap<Integer, Long> sizes = new TreeMap<>();
        record.unstable().numbering(inserts.table.name()).forEach((position, write) -> {
            long needed = write.last()
                    .appendedTo(inserts.name)
                    .map(PinnedRowids::size)
                    .orElse(0L);
            long pinned =
                    record.pinAt(position, inserts.name).map(PinnedRowids::size).orElse(0L);
            if (write.isFixedIn(inserts.table.name())) {
                sizes.clear();
            } else if (needed > pinned || !sizes.isEmpty()) {
                sizes.put(position, Math.max(2 * needed, 1));
            }
        });
        return sizes;
    }

    private boolean canPin(Inserts inserts) throws SQLException {
        return !record.unstable().dependOnRowidsIn(inserts.table.name())
                && record.canPinRowids(connection)
                && connection.canPinRowidsIn(inserts.name)
                && lastTaken(inserts) < PinnedRowids.MAX;
    }

    private long lastTaken(Inserts inserts) {
        return rowids.lastNeededByOthers(inserts.name, rowids.highestTaken(inserts.name, inserts.rowids.getMax()));
    }

    /** Returns a lock on the last rowid, for which triggers wait whose rowids can't be pinned. */
    private LockSet pin(Inserts inserts, NavigableMap<Integer, Long> sizes) {
        rowids.dropRoom(inserts.name);
        rowids.startPinning(inserts.name);
        long last = lastTaken(inserts);
        for (Map.Entry<Integer, Long> write : sizes.entrySet()) {
            PinnedRowids pin = new PinnedRowids(inserts.name, last + 1, last + write.getValue());
            record.pin(write.getKey(), pin);
            rowids.reserve(inserts.name, pin.first(), pin.last());
            last = pin.last();
        }
        return new LockSet().add(LockKey.ofRow(inserts.table.name(), last), LockMode.UPDATE);
    }

    /** Later reservations leave room, so the wait ends. */
    private void awaitHolder(Inserts inserts) throws RowsTakenException {
        LockSet holder = new LockSet();
        rowids.makeRoom(inserts.name, inserts.rowids.getMin(), inserts.rowids.getCount())
                .mapToObj(rowid -> LockKey.ofRow(inserts.table.name(), rowid))
                .filter(row -> record.locker().isTaken(row, LockMode.KEY_SHARE))
                .findFirst()
                .ifPresent(row -> holder.add(row, LockMode.KEY_SHARE));
        rowids.useRoom();
        if (!(record.locker().acquire(holder, LockTable.IfTaken.REFUSE, inserts.sql) instanceof LockTable.Granted)) {
            throw new RowsTakenException(holder, inserts.sql);
        }
    }
}
