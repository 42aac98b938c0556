package io.lightraft.sql.transaction.report;

import io.lightraft.sql.text.StatementShape;
import io.lightraft.sql.transaction.report.TransactionReport.Conflicts;
import io.lightraft.sql.transaction.report.TransactionReport.StatementConflicts;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Counts conflicts by statement and cause. Statements that differ only in their constants count as one. When the list is
 * full, the statement whose last conflict is oldest is dropped. Thread-safe.
 */
public final class ConflictCounts {

    public static final int MAX_STATEMENTS = 100;

    private record Key(String sql, String cause) {}

    /** In the order of their last conflicts. */
    private final Map<Key, StatementConflicts> statements = new LinkedHashMap<>();

    private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();
    private long total;

    private final Predicate<String> isInSchema;

    /** Takes the predicate of {@link StatementShape#of}. */
    public ConflictCounts(Predicate<String> isInSchema) {
        this.isInSchema = isInSchema;
    }

    /** Counts a conflict. The SQL is empty if no single statement caused it. */
    public void add(String sql, String cause, long nowMillis) {
        Key key = new Key(StatementShape.of(sql, isInSchema).sql(), cause);
        String id = HexFormat.of().toHexDigits((key.sql + cause).hashCode());
        synchronized (this) {
            total++;
            StatementConflicts before = statements.remove(key);
            long count = before == null ? 1 : before.count() + 1;
            statements.put(key, new StatementConflicts(id, key.sql, cause, count, nowMillis));
            if (statements.size() > MAX_STATEMENTS) {
                statements.remove(statements.keySet().iterator().next());
            }
        }
        listeners.forEach(listener -> listener.accept(id));
    }

    /** Calls the listener with the {@link StatementConflicts#id} of each later conflict. It must not block. */
    public void onConflict(Consumer<String> listener) {
        listeners.add(listener);
    }

    public synchronized long total() {
        return total;
    }

    public synchronized Conflicts report() {
        return new Conflicts(
                total,
                statements.values().stream()
                        .sorted(Comparator.comparingLong(StatementConflicts::count)
                                .reversed())
                        .toList());
    }
}
