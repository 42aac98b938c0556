package io.lightraft.sql.transaction.capture;

import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.RawStatements;
import io.lightraft.sql.feed.RowCodec;
import io.lightraft.sql.rows.Spool;
import io.lightraft.sql.rows.StoredTable;
import io.lightraft.sql.transaction.report.FallbackCause;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What the hooks report during one statement: above all each row that it touches, as it was before. */
final class TouchedRows implements AutoCloseable {

    /** A row that only makes SQLite choose a higher rowid. No statement ever sees it. */
    private record Ghost(String table, long rowid) {}

    private final WriteConnection writer;
    private final RawStatements statements;
    private final Capture.Context context;
    private final Differences differences;

    private final OldRows before;

    /** The tables whose counters of AUTOINCREMENT may have advanced. */
    private final Set<StoredTable> counted = new LinkedHashSet<>(2);

    /** All of {@code sqlite_sequence}, once the statement is about to write that itself. */
    private Optional<Map<String, Long>> sequences = Optional.empty();

    private Optional<Ghost> ghost = Optional.empty();

    TouchedRows(WriteConnection writer, String ownTable, Capture.Context context, Spool out) {
        this.writer = writer;
        this.context = context;
        statements = new RawStatements(writer.cache());
        before = new OldRows(writer.meter());
        differences = new Differences(statements, ownTable, context, out, new Spool(writer));
    }

    /** The first call for a key comes before any change to its row. */
    void touch(StoredTable table, List<@Nullable Object> key) throws SQLException, CaptureRefusedException {
        byte[] name = before.nameOf(table, key);
        if (!before.has(name)) {
            before.save(name, table, read(table, key));
            if (before.fileBytes() > context.maxBytes()) {
                throw new CaptureRefusedException(FallbackCause.TOO_MANY_BYTES);
            } else if (before.fileBytes() > 0 && context.isLowOnDisk().getAsBoolean()) {
                throw new CaptureRefusedException(FallbackCause.DISK_SPACE); // a statement needs no space
            }
        }
    }

    /** Returns the row with exactly this key: 'a' is not 'A', and 1 is not 1.0, even if the table takes them as one. */
    private List<@Nullable Object> read(StoredTable table, List<@Nullable Object> key) throws SQLException {
        List<@Nullable Object> row = table.read(statements, key);
        for (int i = 0; i < key.size() && !row.isEmpty(); i++) {
            if (!RowCodec.areSame(key.get(i), row.get(i))) {
                return List.of();
            }
        }
        return row;
    }

    void command(StoredTable index, List<@Nullable Object> values) throws IOException, CaptureRefusedException {
        Object command = values.get(values.size() - 1);
        boolean deletes = command instanceof RowCodec.Text text
                && new String(text.bytes(), StandardCharsets.UTF_8).equalsIgnoreCase("delete");
        if (!(values.get(0) instanceof Long) || (command != null && !deletes)) {
            throw new CaptureRefusedException(FallbackCause.FULL_TEXT_COMMAND); // it depends on more than its values
        }
        differences.addCommand(index, values);
    }

    /** Comes right before SQLite chooses a rowid, which then lies above those of the rows that it doesn't see. */
    void plantGhost(StoredTable table) throws SQLException, CaptureRefusedException {
        if (ghost.isPresent()) {
            throw new CaptureRefusedException(FallbackCause.SKIPPED_ROW); // its row was skipped before any CHECK
        } else if (table.hasAutoincrement()) {
            counted.add(table);
        }
        differences.noteGeneratedRowid(table);
        long highest = context.highestAbsentRowid().applyAsLong(table.name());
        String ghosts = HookSchema.ghostsOf(table);
        if (highest > Long.MIN_VALUE
                && writer.number("SELECT coalesce(max(rowid) < ?, 1) FROM " + ghosts, highest) != 0) {
            ghost = Optional.of(new Ghost(ghosts, highest));
            writer.execute("INSERT INTO " + ghosts + "(rowid) VALUES(?)", highest);
        }
    }

    void liftGhost() throws SQLException {
        if (ghost.isPresent()) {
            writer.execute("DELETE FROM " + ghost.get().table + " WHERE rowid = ?", ghost.get().rowid);
            ghost = Optional.empty();
        }
    }

    void saveSequences() throws SQLException, CaptureRefusedException {
        if (sequences.isEmpty()) {
            sequences = Optional.of(readSequences());
        }
    }

    /** Raises a table's counter above the keys of uncommitted rows, so that its sequence doesn't give them again. */
    void passAbsentRowids(String table) throws SQLException, CaptureRefusedException {
        long taken = context.highestAbsentRowid().applyAsLong(table);
        if (taken > Long.MIN_VALUE) {
            saveSequences();
            writer.execute("UPDATE main.sqlite_sequence SET seq = ?1 WHERE name = ?2 AND seq < ?1", taken, table);
        }
    }

    private Map<String, Long> readSequences() throws SQLException, CaptureRefusedException {
        Map<String, Long> counters = new TreeMap<>();
        for (List<@Nullable Object> row :
                writer.cache().rows("SELECT name, seq FROM main.sqlite_sequence", Integer.MAX_VALUE)) {
            if (!(row.get(0) instanceof String name && row.get(1) instanceof Long value)
                    || counters.put(name, value) != null) {
                throw new CaptureRefusedException(FallbackCause.SEQUENCE_RESET);
            }
        }
        return counters;
    }

    /** Compares each row with the present one, and appends the differences. Call it once, after the statement. */
    ChangedRows compare(boolean hasFailed) throws SQLException, IOException, CaptureRefusedException {
        if (ghost.isPresent() && !hasFailed) {
            throw new CaptureRefusedException(FallbackCause.SKIPPED_ROW);
        }
        liftGhost();
        try {
            if (!before.forEach((table, key, old) -> compare(table, key, old, hasFailed))) {
                throw new CaptureRefusedException(differences.exceededLimit().orElseThrow());
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        if (sequences.isPresent()) {
            compareSequences(sequences.get());
        }
        if (hasFailed && !differences.hasRecords()) {
            return ChangedRows.NONE; // SQLite has undone its commands too
        }
        for (StoredTable table : counted) { // even if no row is left
            List<@Nullable Object> row =
                    writer.cache().row("SELECT seq FROM main.sqlite_sequence WHERE name = ?", table.name());
            if (!row.isEmpty() && row.get(0) instanceof Long value) {
                differences.addSequence(table.name(), value);
            }
        }
        return differences.finish();
    }

    /** Returns whether the changes are still within their limits. */
    private boolean compare(StoredTable table, List<@Nullable Object> key, OldRows.OldRow old, boolean hasFailed)
            throws SQLException {
        List<@Nullable Object> now = read(table, key);
        if (old.values().isEmpty() && table.hasAutoincrement()) {
            counted.add(table);
        }
        try {
            differences.addRow(table, old.completedFrom(now), now, /* locksUnchanged= */ !hasFailed);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return differences.exceededLimit().isEmpty();
    }

    /** Counters are merged by their maximum, so only an increase can be logged. */
    private void compareSequences(Map<String, Long> old) throws SQLException, IOException, CaptureRefusedException {
        Map<String, Long> now = readSequences();
        if (!now.keySet().containsAll(old.keySet())) {
            throw new CaptureRefusedException(FallbackCause.SEQUENCE_RESET);
        }
        for (Map.Entry<String, Long> counter : now.entrySet()) {
            Long was = old.get(counter.getKey());
            if (was != null && counter.getValue() < was) {
                throw new CaptureRefusedException(FallbackCause.SEQUENCE_RESET);
            } else if (!counter.getValue().equals(was)) {
                differences.addSequence(counter.getKey(), counter.getValue());
            }
        }
    }

    @Override
    public void close() throws SQLException {
        differences.close();
        before.close();
    }
}
