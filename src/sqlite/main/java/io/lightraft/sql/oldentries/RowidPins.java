package io.lightraft.sql.oldentries;

import io.lightraft.sql.command.RecordedStatement.PinnedRowids;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Counts;
import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SessionCounts;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.ChangeRecorder;
import io.lightraft.sql.schema.CurrentSchema;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Gives the rows that a statement's triggers append their {@link PinnedRowids}. SQLite always chooses the next rowid, so
 * the rows are moved afterwards. The update hook's listeners only hear where they end up.
 */
public final class RowidPins {

    /** Its name and that of its rowid are ready for a statement. */
    private record Table(String sql, String rowid, boolean hasAutoincrement) {}

    /** A table's highest rowid and its counter of AUTOINCREMENT, before the statement. */
    private record Before(PinnedRowids pin, Table table, long highest, long sequence) {}

    private final WriteConnection writer;
    private final SessionCounts counts;
    private final ChangeRecorder feed;
    private final CurrentSchema schema;
    private final CurrentSchema.Fact<Map<String, Optional<Table>>> tables;

    public RowidPins(WriteConnection writer, CurrentSchema schema, SessionCounts counts, ChangeRecorder feed) {
        this.writer = writer;
        this.counts = counts;
        this.feed = feed;
        this.schema = schema;
        tables = schema.fact(HashMap::new);
    }

    public <E extends Exception> StatementResult run(List<PinnedRowids> pins, LoggedWrite<E> write)
            throws E, SQLException {
        List<Before> befores = new ArrayList<>();
        for (PinnedRowids pin : pins) {
            before(pin).ifPresent(befores::add);
        }
        writer.hideRowsAbove(hidden(befores, Before::highest));
        try {
            StatementResult result = write.run();
            writer.hideRowsAbove(hidden(befores, before -> Long.MIN_VALUE)); // a row may move down
            for (Before before : befores) {
                for (long rowid : move(before)) {
                    writer.reportInserted(before.pin.table(), rowid);
                }
            }
            return result;
        } finally {
            writer.hideRowsAbove(Map.of());
        }
    }

    private static Map<String, Long> hidden(List<Before> befores, Function<Before, Long> above) {
        return befores.stream().collect(Collectors.toMap(before -> before.pin.table(), above, Math::min));
    }

    /** Empty if the rows must stay. The change feed would show a move as further changes. */
    private Optional<Before> before(PinnedRowids pin) throws SQLException {
        Table table = table(pin.table()).orElse(null);
        if (table == null || feed.watches(pin.table())) {
            return Optional.empty();
        }
        long highest = writer.number("SELECT max(" + table.rowid + ") FROM " + table.sql);
        long sequence = table.hasAutoincrement
                ? writer.number("SELECT CAST(seq AS INTEGER) FROM main.sqlite_sequence WHERE name = ?", pin.table())
                : 0;
        boolean isInRange = highest > -PinnedRowids.MAX && Math.max(highest, sequence) < PinnedRowids.MAX;
        return isInRange ? Optional.of(new Before(pin, table, highest, sequence)) : Optional.empty();
    }

    private Optional<Table> table(String name) throws SQLException {
        Map<String, Optional<Table>> known = tables.get();
        Optional<Table> table = known.get(name);
        if (table == null) {
            table = read(name);
            known.put(name, table);
        }
        return table;
    }

    private Optional<Table> read(String name) throws SQLException {
        SchemaObject object = schema.main().find(name);
        if (object == null || !object.isStoredTable()) {
            return Optional.empty();
        }
        TableDefinition definition = SchemaReader.of(writer.connection()).table(object);
        return definition.rowidNames().stream()
                .findFirst()
                .map(rowid ->
                        new Table("main." + Token.quoted(name), Token.quoted(rowid), definition.hasAutoincrement()));
    }

    /** Returns the rowids that the new rows have afterwards. */
    private long[] move(Before before) throws SQLException {
        long[] rowids = appended(before);
        if (rowids.length == 0 || rowids[0] == before.pin.first() || !fit(rowids, before)) {
            return rowids;
        }
        Counts ofStatement = counts.current();
        long distance = before.pin.first() - rowids[0];
        for (int moved = 0; moved < rowids.length; moved++) {
            int next = distance > 0 ? rowids.length - 1 - moved : moved; // the two ranges may overlap
            if (tryMove(before.table, rowids[next], rowids[next] + distance)) {
                rowids[next] += distance;
            }
        }
        if (before.table.hasAutoincrement) {
            long sequence =
                    Math.max(before.sequence, LongStream.of(rowids).max().orElseThrow());
            writer.execute("UPDATE main.sqlite_sequence SET seq = ? WHERE name = ?", sequence, before.pin.table());
        }
        counts.continueAfterOwnWrites(ofStatement);
        return rowids;
    }

    private long[] appended(Before before) throws SQLException {
        String query = "SELECT %2$s FROM %1$s WHERE %2$s > %3$s ORDER BY 1";
        LongStream.Builder rowids = LongStream.builder();
        Queries.forEach(
                writer.connection(),
                query.formatted(before.table.sql, before.table.rowid, before.highest),
                row -> rowids.add(row.getLong(1)));
        return rowids.build().toArray();
    }

    private boolean fit(long[] rowids, Before before) throws SQLException {
        long last = before.pin.first() + (rowids[rowids.length - 1] - rowids[0]);
        String isTaken = "SELECT 1 FROM " + before.table.sql + " WHERE " + before.table.rowid + " BETWEEN ? AND ?";
        return last <= before.pin.last()
                && writer.number(isTaken, before.pin.first(), Math.min(last, before.highest)) == 0;
    }

    /** Returns false if a constraint or an expression depends on the rowid, and fails for the new one. */
    private boolean tryMove(Table table, long from, long to) throws SQLException {
        try {
            writer.execute(
                    "UPDATE OR ABORT %1$s SET %2$s = ? WHERE %2$s = ?".formatted(table.sql, table.rowid), to, from);
            return true;
        } catch (SQLException e) {
            if (SqlErrors.isDeterministic(e)) {
                return false;
            }
            throw e;
        }
    }
}
