package io.lightraft.sql.transaction.rows;

import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.transaction.lock.LongSet;
import io.lightraft.sql.transaction.rewrite.RowId;
import io.lightraft.sql.transaction.rewrite.TableShape;
import io.lightraft.sql.transaction.rewrite.WriteEffects;
import io.lightraft.sql.transaction.rewrite.WritePlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteUpdateListener;

/** The rows that SQLite's update hook reports during one statement. Tables are spelled as in the schema. */
public final class TouchedRows implements SQLiteUpdateListener {
    enum Change {
        /** It did not exist before the statement, unless it was replaced. */
        INSERTED,
        UPDATED,
        /** It may have been inserted again. */
        DELETED
    }

    /** The rows of one table, in their order. */
    static final class Rows {
        final LongSet rowids = new LongSet();
        final List<Change> changes = new ArrayList<>(1);
        boolean hasInserts;
    }

    private static final Rows NONE = new Rows();

    private final Map<String, Rows> tables = new LinkedHashMap<>();
    private final int limit;
    private final String watched;

    private long size;

    /** Creates a listener that keeps at most about as many rows as can be locked, and none of TEMP tables. */
    public TouchedRows(int limit) {
        this(limit, "main");
    }

    /** Creates a listener for the database that a write changes. */
    public TouchedRows(int limit, WritePlan write) {
        this(limit, write.isTemporary() ? "temp" : "main");
    }

    private TouchedRows(int limit, String watched) {
        this.limit = limit;
        this.watched = watched;
    }

    @Override
    public void onUpdate(Type type, String database, String table, long rowid) {
        boolean isBookkeeping = database.equals("temp") && table.startsWith(SqlText.RESERVED_PREFIX);
        if (!database.equals(watched) || isBookkeeping) {
            return;
        }
        Rows rows = tables.computeIfAbsent(table, name -> new Rows());
        rows.hasInserts |= type == Type.INSERT;
        if (areTooMany()) {
            return;
        }
        Change change = switch (type) {
            case INSERT -> Change.INSERTED;
            case UPDATE -> Change.UPDATED;
            case DELETE -> Change.DELETED;
        };
        if (rows.rowids.add(rowid)) {
            rows.changes.add(change);
            size++;
        } else if (change != Change.UPDATED) {
            int position = rows.rowids.positionOf(rowid);
            if (rows.changes.get(position) == Change.UPDATED) {
                rows.changes.set(position, Change.DELETED);
            }
        }
    }

    /** Whether there are more than can be locked. Only their tables are all known then. */
    public boolean areTooMany() {
        return isOverLimit(size);
    }

    boolean isOverLimit(long rows) {
        return rows > limit;
    }

    /** Whether the write has reported a row. A full-text table reports its earlier writes during any later statement. */
    public boolean hasRowsOf(WriteEffects write) {
        return tables.keySet().stream()
                .anyMatch(table -> write.mayEscapeHook() || write.written().contains(AsciiCase.lower(table)));
    }

    Map<String, Rows> tables() {
        return tables;
    }

    private Rows of(TableShape table) {
        return tables.getOrDefault(table.definition().name(), NONE);
    }

    public boolean hasInsertedInto(TableShape table) {
        return of(table).hasInserts;
    }

    public boolean contains(TableShape table, long rowid) {
        return of(table).rowids.contains(rowid);
    }

    /** The table must {@linkplain #contains have} the row. */
    Change changeOf(TableShape table, long rowid) {
        return of(table).changes.get(of(table).rowids.positionOf(rowid));
    }

    /** Returns the rowids of a table's inserted rows. */
    public LongStream insertedInto(TableShape table) {
        Rows rows = of(table);
        return IntStream.range(0, rows.rowids.size())
                .filter(position -> rows.changes.get(position) == Change.INSERTED)
                .mapToLong(rows.rowids::get);
    }

    /** Returns the keys of a table's rows. */
    public Stream<List<@Nullable Object>> keysIn(TableShape table) {
        return rowidsIn(table.definition().name())
                .mapToObj(rowid -> RowId.ofRowid(rowid).key());
    }

    /** Returns the rowids of a table's rows. */
    public LongStream rowidsIn(String table) {
        LongSet rowids = tables.getOrDefault(table, NONE).rowids;
        return IntStream.range(0, rowids.size()).mapToLong(rowids::get);
    }

    public int countIn(TableShape table) {
        return of(table).rowids.size();
    }
}
