package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.postgres.FilledReturning;
import io.lightraft.jdbc.text.ParsedSql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs a {@link FilledReturning}: inserts the rows, and reads them back in the same transaction. */
record ReadBack(DriverSession session, Call call) {

    Outcome run(BoundStatement statement, FilledReturning steps) throws SQLException {
        if (!AllOrNothing.needsTransaction(session)) {
            return insertAndRead(statement, steps); // a failure aborts the transaction
        }
        List<Outcome> outcome = new ArrayList<>(1);
        AllOrNothing.run(session, call, () -> outcome.add(insertAndRead(statement, steps)));
        return outcome.get(0);
    }

    private Outcome insertAndRead(BoundStatement statement, FilledReturning steps) throws SQLException {
        List<@Nullable Object> values = new ArrayList<>(statement.values());
        ParsedSql insert = ParsedSql.of(steps.insert());
        List<@Nullable Object> ofInsert =
                statement.values().subList(0, Math.min(insert.parameterCount(), values.size()));
        Outcome inserted = session.execute(
                new BoundStatement(insert, ofInsert).attributed(statement.attribution()), Rows.ALL, call);
        List<Long> rowids = Objects.requireNonNull(inserted.rows()).drain().stream()
                .map(row -> (Long) Objects.requireNonNull(row[0]))
                .toList();
        values.add(rowids.toString());
        Rows read = session.query(
                new BoundStatement(steps.query(), values)
                        .attributed(statement.attribution().next()),
                call);
        return new Outcome(inOrderOf(rowids, read), inserted.changedRows(), inserted.insertedRowid());
    }

    /** Also removes the rowids, which are the last column. */
    private static Rows inOrderOf(List<Long> rowids, Rows read) throws SQLException {
        int width = read.columns().size() - 1;
        Map<Object, @Nullable Object[]> byRowid = new HashMap<>();
        for (@Nullable Object[] row : read.drain()) {
            byRowid.put(Objects.requireNonNull(row[width]), Arrays.copyOf(row, width));
        }
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (Long rowid : rowids) {
            @Nullable Object @Nullable [] row = byRowid.get(rowid);
            if (row != null) { // a trigger may have deleted it
                rows.add(row);
            }
        }
        return new Rows(read.columns().subList(0, width), rows);
    }
}
