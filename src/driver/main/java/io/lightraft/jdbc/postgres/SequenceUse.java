package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.postgres.Sequences.Use;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * One connection's calls of {@code nextval}, {@code currval} and {@code setval}. As in PostgreSQL, a value is drawn outside
 * the transaction, so that nobody waits for its end, and {@code currval} is the connection's own.
 */
final class SequenceUse {

    /** An update changes nothing if it first has to catch up with AUTOINCREMENT. */
    private static final int ATTEMPTS = 3;

    /** The keys of these maps are in upper case. This one has the result of each sequence's last call. */
    private final Map<String, Long> lastValues = new HashMap<>();

    /** By table, the highest rowid that the connection has inserted. */
    private final Map<String, Long> insertedRowids = new HashMap<>();

    /** By sequence, the number of the last transaction that has locked it. */
    private final Map<String, Long> lockers = new HashMap<>();

    synchronized void inserted(String table, long rowid) {
        insertedRowids.merge(SqlNames.upper(table), rowid, Math::max);
    }

    /** Notes an INSERT whose rowid is not known. */
    synchronized void forget(String table) {
        insertedRowids.remove(SqlNames.upper(table));
    }

    /** Any sequence may have been restarted or replaced. */
    synchronized void schemaChanged() {
        lastValues.clear();
        insertedRowids.clear();
    }

    /** Runs one of the three functions, and returns its result. */
    long call(String function, String name, List<String> arguments, Compatibility.Session session) throws SQLException {
        Schema schema = new Schema(session);
        Sequences sequences = new Sequences(schema);
        List<Use> uses = sequences.uses(name);
        OptionalLong withoutLock = switch (function) {
            case "CURRVAL" -> ownValue(name, uses, schema);
            case "NEXTVAL" -> drawOutside(name, uses, session);
            default -> OptionalLong.empty();
        };
        long value;
        if (withoutLock.isPresent()) {
            value = withoutLock.getAsLong();
        } else {
            value = sequences.call(function, name, arguments);
            noteLock(name, session);
        }
        if (!function.equals("CURRVAL")) {
            noteValue(name, value, uses);
        }
        return value;
    }

    private synchronized void noteLock(String name, Compatibility.Session session) {
        lockers.put(SqlNames.upper(name), session.transactionNumber());
    }

    private synchronized boolean hasLocked(String name, Compatibility.Session session) {
        return valueOf(lockers, name).equals(OptionalLong.of(session.transactionNumber()));
    }

    private synchronized void noteValue(String name, long value, List<Use> uses) {
        lastValues.put(SqlNames.upper(name), value);
        uses.forEach(use -> forget(use.table()));
    }

    private synchronized OptionalLong valueOf(Map<String, Long> values, String name) {
        Long value = values.get(SqlNames.upper(name));
        return value == null ? OptionalLong.empty() : OptionalLong.of(value);
    }

    /** A sequence counts up, so the connection's highest value is its latest. */
    private OptionalLong ownValue(String name, List<Use> uses, Schema schema) throws SQLException {
        OptionalLong highest = valueOf(lastValues, name);
        for (Use use : uses) {
            OptionalLong inserted = valueOf(insertedRowids, use.table());
            if (inserted.isPresent() && !use.isAutoincrement()) {
                // The program may have given the column a value of its own.
                String query = "SELECT %s FROM %s WHERE rowid = ? AND %1$s < (SELECT next_val FROM %s)"
                        .formatted(quote(use.column()), quote(use.table()), quote(name));
                inserted = number(schema.rows(query, inserted.getAsLong()));
            }
            if (inserted.isPresent() && inserted.getAsLong() >= highest.orElse(Long.MIN_VALUE)) {
                highest = inserted;
            }
        }
        return highest;
    }

    /** Empty if the value must be drawn within the transaction, which then also reports any error. */
    private OptionalLong drawOutside(String name, List<Use> uses, Compatibility.Session session) throws SQLException {
        boolean mayHoldLock = hasLocked(name, session) || !uses.stream().allMatch(Use::isAutoincrement);
        Optional<TableKeys.Query> outside = mayHoldLock ? Optional.empty() : session.outsideTransaction();
        if (outside.isEmpty()) {
            return OptionalLong.empty();
        }
        long ownRowid = Long.MIN_VALUE;
        for (Use use : uses) { // the sequence can't see the transaction's own rows
            ownRowid = number(session.run("SELECT max(rowid) FROM " + quote(use.table())))
                    .orElse(ownRowid);
        }
        String draw = "UPDATE %s SET next_val = max(next_val, ? + 1) + increment_by RETURNING next_val - increment_by"
                .formatted(quote(name));
        OptionalLong drawn = OptionalLong.empty();
        try {
            for (int i = 0; i < ATTEMPTS && drawn.isEmpty(); i++) {
                drawn = number(outside.get().run(draw, ownRowid));
            }
            return drawn;
        } catch (SQLException e) {
            return OptionalLong.empty(); // if it was drawn after all, the sequence merely has a gap
        }
    }

    private static OptionalLong number(List<@Nullable Object[]> rows) {
        return !rows.isEmpty() && rows.get(0)[0] instanceof Number value
                ? OptionalLong.of(value.longValue())
                : OptionalLong.empty();
    }
}
