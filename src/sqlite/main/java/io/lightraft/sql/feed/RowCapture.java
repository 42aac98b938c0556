package io.lightraft.sql.feed;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.CaptureTriggers.Event;
import io.lightraft.sql.function.StepBudget;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.sqlite.Function;
import org.sqlite.core.Codes;

/**
 * The function that the triggers call. It saves each row as it was when a transaction first touched it, and finds the
 * net changes at the end. A saved key is the watch's id, whether the rowid stands in for the key, and the key's values.
 */
final class RowCapture extends Function {

    /** Receives a changed row, empty where it is absent, and returns whether it wants more. */
    interface Handler {
        boolean accept(Change.Layout layout, byte[] before, byte[] after) throws SQLException;
    }

    /** SQLITE_UTF8 and SQLITE_DIRECTONLY. Of all definitions, only temporary ones may call such a function. */
    private static final int FLAGS = 0x80001;

    private static final byte[] ABSENT = RawStatements.NO_BYTES;
    private static final Event[] EVENTS = Event.values();

    private final WriteConnection writer;
    private final WatchedSchema schema;
    private final StepBudget budget;
    private final boolean records;
    private final RawStatements statements;
    private final SavedRows saved = new SavedRows();
    private final List<@Nullable Object> reported = new ArrayList<>();
    private boolean mayReplace;
    private @Nullable Throwable fault;

    RowCapture(WriteConnection writer, WatchedSchema schema, StepBudget budget, boolean records) throws SQLException {
        this.writer = writer;
        this.schema = schema;
        this.budget = budget;
        this.records = records;
        statements = new RawStatements(writer.cache());
        create(writer.connection(), CaptureTriggers.FUNCTION, this, -1, FLAGS);
    }

    /** @param replaces whether the statement may delete rows by REPLACE, for which SQLite fires no trigger */
    void beforeStatement(boolean replaces) {
        mayReplace = replaces;
        reported.clear();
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
                report(EVENTS[value_int(0)]);
            }
        } catch (Throwable e) {
            fault = e;
            error("failed to record a changed row for the change feed");
        }
    }

    private void report(Event event) throws SQLException {
        if (event == Event.INSERTING && !mayReplace) {
            reported.clear();
            return;
        }
        Watch watch = schema.get(value_int(1));
        WatchedTable table = Objects.requireNonNull(watch.table);
        int wanted = mayReplace ? table.conflicts.reported().size() : table.identity.size();
        for (int i = 2; i < args() && reported.size() < wanted; i++) {
            reported.add(argument(i));
        }
        if (event == Event.VALUES) {
            return;
        }
        schema.affect(watch).rowsTouched = true;
        watch.needsReset |= event == Event.UNLISTED;
        if (!watch.isReset()) {
            saveFor(event, watch, table);
        }
        reported.clear();
    }

    private @Nullable Object argument(int i) throws SQLException {
        return switch (value_type(i)) {
            case Codes.SQLITE_INTEGER -> Long.valueOf(value_long(i));
            case Codes.SQLITE_FLOAT -> Double.valueOf(value_double(i));
            case Codes.SQLITE_TEXT -> new RowCodec.Text(RawStatements.orEmpty(value_blob(i)));
            case Codes.SQLITE_BLOB -> RawStatements.orEmpty(value_blob(i));
            default -> null;
        };
    }

    private void saveFor(Event event, Watch watch, WatchedTable table) throws SQLException {
        if (event == Event.STORED) {
            saved.save(key(watch.id, table, reported), ABSENT);
        } else if (event != Event.INSERTING) {
            save(watch.id, table, reported);
        }
        boolean hasNewValues = event == Event.INSERTING || event == Event.UPDATING;
        if (mayReplace && hasNewValues) {
            saveConflictingRows(event, watch, table);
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
        byte[] key = key(id, table, identity);
        if (!saved.has(key)) {
            boolean byRowid = table.isKeyedByRowid(identity);
            saved.save(key, read(id, table, byRowid, table.keyOf(identity, byRowid), key));
        }
    }

    private static byte[] key(int id, WatchedTable table, List<@Nullable Object> identity) {
        boolean byRowid = table.isKeyedByRowid(identity);
        List<@Nullable Object> key = new ArrayList<>();
        key.add(2L * id + (byRowid ? 1 : 0));
        key.addAll(table.keyOf(identity, byRowid));
        return RowCodec.encode(key);
    }

    /** Returns the row with exactly this key: 'a' is not 'A', and 1 is not 1.0, even if the table takes them as one. */
    private byte[] read(int id, WatchedTable table, boolean byRowid, List<@Nullable Object> values, byte[] key)
            throws SQLException {
        List<@Nullable Object> row = query(table.select(byRowid), values);
        return row == null || !Arrays.equals(key, key(id, table, table.identityOf(row)))
                ? ABSENT
                : RowCodec.encodeRow(table.valuesOf(row, byRowid));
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
        return saved.forEach((key, before) -> {
            List<@Nullable Object> values = RowCodec.decode(key);
            long first = (Long) Objects.requireNonNull(values.get(0));
            Watch watch = schema.get((int) (first / 2));
            if (watch.isReset()) {
                return true;
            }
            WatchedTable table = Objects.requireNonNull(watch.table);
            boolean byRowid = first % 2 == 1;
            byte[] after = read(watch.id, table, byRowid, values.subList(1, values.size()), key);
            return Arrays.equals(before, after) || handler.accept(table.layout(byRowid), before, after);
        });
    }

    void forgetTransaction() throws SQLException {
        saved.clear();
        fault = null;
    }
}
