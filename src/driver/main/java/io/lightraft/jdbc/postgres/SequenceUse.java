package io.lightraft.jdbc.postgres;

import static io.lightraft.jdbc.text.SqlNames.quote;

import io.lightraft.jdbc.keys.TableKeys;
import io.lightraft.jdbc.postgres.Sequences.Use;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One connection's calls of {@code nextval}, {@code currval} and {@code setval}. As in PostgreSQL, a value is drawn outside
 * the transaction, so that nobody waits for its end, and {@code currval} is the connection's own.
 */
final class SequenceUse {

    /** @param number a sequence's value or a rowid; empty if it is not known */
    private record Event(long order, OptionalLong number) {
        static final Event NONE = new Event(0, OptionalLong.empty());
    }

    // The keys are names in upper case.
    private final Map<String, Event> lastCalls = new ConcurrentHashMap<>();
    private final Map<String, Event> lastInserts = new ConcurrentHashMap<>();

    /** By table or sequence, the number of the last transaction that is known to have updated it. */
    private final Map<String, Long> updaters = new ConcurrentHashMap<>();

    private final AtomicLong events = new AtomicLong();

    /** Whether the last call ran within its transaction, whose rollback undoes it. */
    private volatile boolean isLastCallUncommitted;

    private volatile boolean hasChangedSchema;

    final UncommittedKeys keys = new UncommittedKeys();

    void inserted(String table, OptionalLong rowid) {
        lastInserts.put(SqlNames.upper(table), new Event(events.incrementAndGet(), rowid));
    }

    void updated(String table, Compatibility.Session session) {
        updaters.put(SqlNames.upper(table), session.transactionNumber());
    }

    /** Any sequence may have been restarted or replaced. */
    void schemaChanged() {
        hasChangedSchema = true;
        lastCalls.clear();
        lastInserts.clear();
        keys.forget();
    }

    /** Runs one of the three functions, and returns its result. */
    long call(String function, String name, List<Object> arguments, Compatibility.Session session) throws SQLException {
        Schema schema = new Schema(session);
        Sequences sequences = new Sequences(schema);
        List<Use> uses = sequences.uses(name);
        OptionalLong withoutLock = switch (function) {
            case "CURRVAL" -> ownValue(name, uses, schema);
            case "NEXTVAL" -> drawOutside(name, uses, session);
            default -> OptionalLong.empty();
        };
        isLastCallUncommitted = withoutLock.isEmpty();
        boolean isCalled = arguments.size() < 2 || Casts.isTrue(arguments.get(1).toString());
        long value;
        if (withoutLock.isPresent()) {
            value = withoutLock.getAsLong();
        } else {
            value = sequences.call(function, name, arguments.stream().findFirst(), isCalled);
            updated(name, session);
        }
        if (!function.equals("CURRVAL") && isCalled) {
            lastCalls.put(SqlNames.upper(name), new Event(events.incrementAndGet(), OptionalLong.of(value)));
        }
        return value;
    }

    boolean isLastCallUncommitted() {
        return isLastCallUncommitted;
    }

    /** Runs {@code nextval} a number of times. */
    Sequences.Run draw(String name, long count, Compatibility.Session session) throws SQLException {
        Sequences.Run run = new Sequences(new Schema(session)).take(name, count);
        updated(name, session);
        if (count > 0) {
            long last = run.first() + run.step() * (count - 1);
            lastCalls.put(SqlNames.upper(name), new Event(events.incrementAndGet(), OptionalLong.of(last)));
        }
        return run;
    }

    /** Returns what the connection's latest call or INSERT has drawn. Empty if that was a schema change. */
    private OptionalLong ownValue(String name, List<Use> uses, Schema schema) throws SQLException {
        Event latest = lastCalls.getOrDefault(SqlNames.upper(name), Event.NONE);
        Optional<Use> filled = Optional.empty();
        for (Use use : uses) {
            Event insert = lastInserts.getOrDefault(SqlNames.upper(use.table()), Event.NONE);
            if (insert.order > latest.order) {
                latest = insert;
                filled = Optional.of(use).filter(column -> !column.isAutoincrement());
            }
        }
        if (latest.equals(Event.NONE) && hasChangedSchema) { // that may have drawn, as a new column does
            return OptionalLong.empty();
        }
        OptionalLong own = filled.isEmpty() || latest.number.isEmpty()
                ? latest.number
                : filledValue(name, filled.get(), latest.number.getAsLong(), schema);
        if (own.isEmpty()) { // the sequence's last value may be another connection's
            new Sequences(schema).require(name);
            throw new SQLException(
                    "currval of the sequence " + name + " is not known in this session. Call nextval first, or write"
                            + " RETURNING after an upsert.",
                    "55000");
        }
        return own;
    }

    /** The program may have given the column a value of its own. */
    private static OptionalLong filledValue(String name, Use filled, long rowid, Schema schema) throws SQLException {
        String query = "SELECT %s FROM %s WHERE rowid = ? AND %1$s < (SELECT next_val FROM %s)"
                .formatted(quote(filled.column()), quote(filled.table()), quote(name));
        return number(schema.rows(query, rowid));
    }

    /** Empty if the value must be drawn within the transaction, which then also reports any error. */
    private OptionalLong drawOutside(String name, List<Use> uses, Compatibility.Session session) throws SQLException {
        // In a serializable transaction, the values that a trigger has drawn are not committed yet.
        boolean mayHoldLock = updaters.getOrDefault(SqlNames.upper(name), -1L) == session.transactionNumber()
                || !(session.isReadCommitted() || uses.stream().allMatch(Use::isAutoincrement));
        Optional<TableKeys.Query> outside = mayHoldLock ? Optional.empty() : session.outsideTransaction();
        if (outside.isEmpty()) {
            return OptionalLong.empty();
        }
        long ownKey = Long.MIN_VALUE;
        for (Use use : uses) { // a leader of 770c1ad6 doesn't show a sequence the keys of uncommitted rows
            if (use.isAutoincrement()) {
                ownKey = keys.lastIn(use.table(), session.transactionNumber()).orElse(ownKey);
            }
        }
        try {
            return Sequences.draw(name, 1, ownKey, uses, outside.get());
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
