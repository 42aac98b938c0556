package io.lightraft.sql.transaction.readcommitted;

import io.lightraft.sql.transaction.lock.RowLocks;
import io.lightraft.sql.transaction.rewrite.TableShape;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Set;
import org.sqlite.SQLiteUpdateListener;

/** The rows that SQLite's update hook reports during one statement, in their order. Tables are spelled as in the schema. */
final class TouchedRows implements SQLiteUpdateListener {

    record Row(String table, long rowid) {}

    enum Change {
        /** It did not exist before the statement. */
        INSERTED,
        UPDATED,
        /** It may have been inserted again. */
        DELETED
    }

    private final Map<Row, Change> rows = new LinkedHashMap<>();
    private final Set<String> tables = new LinkedHashSet<>();
    private final Set<String> insertedInto = new HashSet<>();

    @Override
    public void onUpdate(Type type, String database, String table, long rowid) {
        if (!database.equals("main")) {
            return;
        }
        tables.add(table);
        if (type == Type.INSERT) {
            insertedInto.add(table);
        }
        if (!areTooMany()) {
            Change change = switch (type) {
                case INSERT -> Change.INSERTED;
                case UPDATE -> Change.UPDATED;
                case DELETE -> Change.DELETED;
            };
            rows.merge(
                    new Row(table, rowid),
                    change,
                    (first, next) -> first == Change.UPDATED && next == Change.DELETED ? next : first);
        }
    }

    /** Whether there are more than can be locked. Only their tables are all known then. */
    boolean areTooMany() {
        return rows.size() > RowLocks.MAX_PER_TRANSACTION;
    }

    Map<Row, Change> rows() {
        return rows;
    }

    Set<String> tables() {
        return tables;
    }

    boolean hasInsertedInto(TableShape table) {
        return insertedInto.contains(table.definition().name());
    }

    boolean contains(TableShape table, long rowid) {
        return rows.containsKey(new Row(table.definition().name(), rowid));
    }

    LongSummaryStatistics insertedRowids(TableShape table) {
        return rows.entrySet().stream()
                .filter(row -> row.getValue() == Change.INSERTED
                        && row.getKey().table.equals(table.definition().name()))
                .mapToLong(row -> row.getKey().rowid)
                .summaryStatistics();
    }

    int countIn(TableShape table) {
        int count = 0;
        for (Row row : rows.keySet()) {
            count += row.table.equals(table.definition().name()) ? 1 : 0;
        }
        return count;
    }
}
