package io.lightraft.sql.feed;

import io.lightraft.sql.command.ReachedRows;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.CaptureTriggers.Event;
import io.lightraft.sql.function.StepBudget;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The function that the triggers call. It saves each row as it was when a transaction first touched it, and finds the
 * net changes at the end.
 */
final class RowCapture extends RawFunction {

    /** Receives a changed row, with no bytes on the side where it is absent, and returns whether it wants more. */
    interface Handler {
        boolean accept(Change.Op op, Change.Layout layout, byte[] before, byte[] after) throws SQLException;
    }

    /** What a saved row is found by. */
    private record SavedKey(int watchId, boolean byRowid, List<@Nullable Object> values) {

        static SavedKey of(int watchId, WatchedTable table, List<@Nullable Object> identity) {
            boolean byRowid = table.isKeyedByRowid(identity);
            return new SavedKey(watchId, byRowid, table.keyOf(identity, byRowid));
        }

        /** The first value holds the watch's id, and {@code byRowid} in its lowest bit. */
        byte[] encode() {
            List<@Nullable Object> all = new ArrayList<>();
            all.add(2L * watchId + (byRowid ? 1 : 0));
            all.addAll(values);
            return RowCodec.encode(all);
        }

        static SavedKey decode(byte[] encoded) {
            List<@Nullable Object> all = RowCodec.decode(encoded);
            long first = (Long) Objects.requireNonNull(all.get(0));
            return new SavedKey((int) (first / 2), first % 2 == 1, all.subList(1, all.size()));
        }
    }

    private static final int SQLITE_UTF8 = 1;
    /** Of all definitions, only temporary ones may call a function with this flag. */
    private static final int SQLITE_DIRECTONLY = 0x80000;

    private static final int ANY_ARGUMENTS = -1;

    // The arguments of a call; see CaptureTriggers.Event.
    private static final int EVENT_ARGUMENT = 0;
    private static final int WATCH_ARGUMENT = 1;
    private static final int FIRST_VALUE_ARGUMENT = 2;

    /** Stands for a row that does not exist. No encoded row is empty. */
    private static final byte[] ABSENT = RawStatements.NO_BYTES;

    private static final Event[] EVENTS = Event.values();

    private final WriteConnection writer;
    private final WatchedSchema schema;
    private final StepBudget budget;
    private final boolean records;
    private final RawStatements statements;
    private final SavedRows saved = new SavedRows();
    private final AnnouncedRows announced = new AnnouncedRows();
    private final List<@Nullable Object> reported = new ArrayList<>();
    private List<ReachedRows> reach = List.of();
    private boolean mayReplace;
    private @Nullable Throwable fault;

    RowCapture(WriteConnection writer, WatchedSchema schema, StepBudget budget, boolean records) throws SQLException {
        this.writer = writer;
        this.schema = schema;
        this.budget = budget;
        this.records = records;
        statements = new RawStatements(writer.cache());
        create(writer.connection(), CaptureTriggers.FUNCTION, this, ANY_ARGUMENTS, SQLITE_UTF8 | SQLITE_DIRECTONLY);
    }

    /** @param replaces whether the statement may delete rows by REPLACE, for which SQLite fires no trigger */
    void beforeStatement(boolean replaces) {
        mayReplace = replaces;
        announced.clear();
        reported.clear();
    }

    /** See {@link ChangeRecorder#ignoreRowsBeyond}. */
    void ignoreRowsBeyond(List<ReachedRows> rows) {
        reach = rows;
    }

    /** See {@link ChangeRecorder#rowsOf}. */
    Optional<ChangeRecorder.Rows> rowsOf(String name) {
        if (!records) {
            return Optional.empty();
        }
        return schema.watchOf(name).map(watch -> identity -> {
            WatchedTable table = Objects.requireNonNull(watch.table);
            schema.affect(watch).rowsTouched = true;
            watch.needsReset |=
                    table.resetsOnly || saved.fileBytes() > writer.limits().changeBytes();
            if (!watch.isReset()) {
                save(watch.id, table, identity);
            }
        });
    }

    /** Throws what made the function fail during the last statement. That is a fault of this node, never a result. */
    void checkFault() throws SQLException {
        Throwable thrown = fault;
        fault = null;
        if (thrown instanceof SQLException e) {
            throw e;
        } else if (thrown instanceof Error e) {
            throw e;
        } else if (thrown != null) {
            throw new IllegalStateException("failed to record a changed row for the change feed", thrown);
        }
    }

    @Override
    protected void xFunc() throws SQLException {
        try {
            if (records) {
                report(EVENTS[value_int(EVENT_ARGUMENT)]);
            }
        } catch (Throwable e) {
            fault = e;
            error("failed to record a changed row for the change feed");
        }
    }

    private void report(Event event) throws SQLException {
        if ((event == Event.INSERTING || event == Event.UPDATED) && !mayReplace) {
            reported.clear();
            return;
        }
        Watch watch = schema.get(value_int(WATCH_ARGUMENT));
        WatchedTable table = Objects.requireNonNull(watch.table);
        int wanted = mayReplace ? table.conflicts.reported().size() : table.identity.size();
        for (int i = FIRST_VALUE_ARGUMENT; i < args() && reported.size() < wanted; i++) {
            reported.add(argument(i));
        }
        if (event == Event.VALUES) {
            return;
        }
        if (isOutOfReach(event, table)) {
            reported.clear();
            return;
        }
        schema.affect(watch).rowsTouched = true;
        watch.needsReset |= event == Event.UNLISTED;
        if (!watch.isReset()) {
            saveFor(event, watch, table);
        }
        reported.clear();
    }

    private boolean isOutOfReach(Event event, WatchedTable table) {
        return !reach.isEmpty()
                && (event == Event.OLD_ROW || event == Event.UPDATING)
                && reported.get(0) instanceof Long rowid
                && reach.stream().anyMatch(rows -> rows.table().equals(table.name) && !rows.contains(rowid));
    }

    private void saveFor(Event event, Watch watch, WatchedTable table) throws SQLException {
        if (event == Event.STORED || event == Event.UPDATED) {
            watch.needsReset |= mayReplace && table.confirmsRows && !announced.confirm(watch.id, reported);
            saved.save(SavedKey.of(watch.id, table, reported).encode(), ABSENT);
        } else if (event != Event.INSERTING) {
            save(watch.id, table, reported);
        }
        boolean hasNewValues = event == Event.INSERTING || event == Event.UPDATING;
        if (mayReplace && hasNewValues) {
            saveConflictingRows(event, watch, table);
            if (table.confirmsRows) {
                announce(event, watch, table);
            }
        }
        // The feed could never hold that much, so spare the disk.
        watch.needsReset |= saved.fileBytes() > writer.limits().changeBytes();
    }

    /** Saves the rows that REPLACE may delete. If they can't be known, the table gets a reset. */
    private void saveConflictingRows(Event event, Watch watch, WatchedTable table) throws SQLException {
        watch.needsReset |= table.conflicts.needsUnknownDefault(reported);
        watch.needsReset |= event == Event.INSERTING && table.conflicts.needsUnknownRowid(reported);
        for (ConflictQueries.Query query : table.conflicts.queries()) {
            List<@Nullable Object> identity = findConflict(query);
            if (identity != null) {
                save(watch.id, table, identity);
            }
        }
    }

    private void announce(Event event, Watch watch, WatchedTable table) throws SQLException {
        boolean choosesRowid = event == Event.INSERTING && ConflictQueries.UNKNOWN_ROWID.equals(reported.getFirst());
        LongPredicate acceptsRowid = choosesRowid ? rowidsThatReplaceNothingUnseen(table) : _ -> true;
        announced.announce(watch.id, reported, table.conflicts.unsettled(reported, choosesRowid), acceptsRowid);
    }

    /** The unknown rowid is also a real one, whose row has just been saved. */
    private LongPredicate rowidsThatReplaceNothingUnseen(WatchedTable table) throws SQLException {
        List<@Nullable Object> row = Objects.requireNonNull(query(table.selectLargestRowid(), List.of()));
        long largest = row.getFirst() instanceof Long rowid ? rowid : Long.MIN_VALUE;
        return rowid -> rowid > largest || rowid == ConflictQueries.UNKNOWN_ROWID;
    }

    /** Returns the identity of the row that the reported values conflict with, or null if there is none. */
    private @Nullable List<@Nullable Object> findConflict(ConflictQueries.Query query) throws SQLException {
        List<@Nullable Object> values = new ArrayList<>();
        query.arguments().forEach(index -> values.add(reported.get(index)));
        try {
            return query(query.sql(), values);
        } catch (SQLException e) {
            if (!SqlErrors.isDeterministic(e)) {
                throw e;
            }
            return null; // the index's expression fails on these values, so they won't get into the index
        }
    }

    private void save(int id, WatchedTable table, List<@Nullable Object> identity) throws SQLException {
        SavedKey key = SavedKey.of(id, table, identity);
        byte[] encoded = key.encode();
        if (!saved.has(encoded)) {
            saved.save(encoded, read(table, key, encoded));
        }
    }

    /** Returns the row with exactly this key: 'a' is not 'A', and 1 is not 1.0, even if the table takes them as one. */
    private byte[] read(WatchedTable table, SavedKey key, byte[] encodedKey) throws SQLException {
        List<@Nullable Object> row = query(table.select(key.byRowid), key.values);
        if (row == null) {
            return ABSENT;
        }
        byte[] foundKey = SavedKey.of(key.watchId, table, table.identityOf(row)).encode();
        return Arrays.equals(encodedKey, foundKey) ? RowCodec.encodeRow(table.valuesOf(row, key.byRowid)) : ABSENT;
    }

    /** Runs a query outside the entry's budget: a cached statement counts its steps differently on each node. */
    @SuppressWarnings("try")
    private @Nullable List<@Nullable Object> query(String sql, List<@Nullable Object> values) throws SQLException {
        boolean counting = budget.isCounting();
        budget.count(false);
        try (LiftedLimits limits = new LiftedLimits(writer.connection())) {
            return statements.run(sql, RawStatements.parameters(values));
        } finally {
            budget.count(counting);
        }
    }

    /** Passes on each saved row that differs from the present one. Returns whether the handler took them all. */
    boolean forEachChange(Handler handler) throws SQLException {
        return saved.forEach((encoded, before) -> {
            SavedKey key = SavedKey.decode(encoded);
            Watch watch = schema.get(key.watchId);
            if (watch.isReset()) {
                return true;
            }
            WatchedTable table = Objects.requireNonNull(watch.table);
            byte[] after = read(table, key, encoded);
            return Arrays.equals(before, after)
                    || handler.accept(operation(before, after), table.layout(key.byRowid), before, after);
        });
    }

    private static Change.Op operation(byte[] before, byte[] after) {
        if (Arrays.equals(before, ABSENT)) {
            return Change.Op.CREATE;
        }
        return Arrays.equals(after, ABSENT) ? Change.Op.DELETE : Change.Op.UPDATE;
    }

    void forgetTransaction() throws SQLException {
        saved.clear();
        fault = null;
    }
}
