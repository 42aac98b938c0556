package io.lightraft.sql;

import io.lightraft.sql.text.StatementShape;
import io.lightraft.sql.text.WrittenSql;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The statements that were slow recently. Those that differ only in their constants count as one. When the list is
 * full, the statement that was slow longest ago is dropped. Thread-safe.
 */
public final class SlowStatements {

    static final int MAX_STATEMENTS = 200;

    /**
     * The statistics of one slow statement.
     *
     * @param sql the text without its constants
     * @param whole false if the text was cut short
     * @param together how many statements its last request had, itself included; the times cover all of them
     * @param waitingMillis the part of the total that it spent waiting
     * @param lastMillis when it was last slow, by this node's clock
     * @param outcome how it ended the last time
     * @param translated the shape that SQLite runs, for its plan; null if the driver has not changed the statement
     */
    public record SlowStatement(
            String sql,
            boolean whole,
            int together,
            long count,
            long totalMillis,
            long waitingMillis,
            long longestMillis,
            long lastMillis,
            String outcome,
            @Nullable String translated) {

        /** Returns these statistics with the counts and times of earlier runs added. */
        private SlowStatement plus(SlowStatement earlier) {
            return new SlowStatement(
                    sql,
                    whole,
                    together,
                    count + earlier.count,
                    totalMillis + earlier.totalMillis,
                    waitingMillis + earlier.waitingMillis,
                    Math.max(longestMillis, earlier.longestMillis),
                    lastMillis,
                    outcome,
                    translated);
        }
    }

    private record Key(String sql, boolean alone) {}

    /** The statements, with the most recently slow one last. */
    private final Map<Key, SlowStatement> statements = new LinkedHashMap<>();

    private final Predicate<String> isInSchema;

    /** Takes the predicate of {@link StatementShape#of}. */
    public SlowStatements(Predicate<String> isInSchema) {
        this.isInSchema = isInSchema;
    }

    /**
     * Records a slow request.
     *
     * @param sql the first statement of the request
     * @return its shape
     */
    public StatementShape add(String sql, int together, long nanos, long waitingNanos, String outcome, long nowMillis) {
        WrittenSql written = WrittenSql.of(sql);
        StatementShape shape = StatementShape.of(written, isInSchema);
        long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
        long waiting = TimeUnit.NANOSECONDS.toMillis(waitingNanos);
        Key key = new Key(shape.sql(), together == 1);
        SlowStatement once = new SlowStatement(
                shape.sql(),
                shape.whole(),
                together,
                1,
                millis,
                waiting,
                millis,
                nowMillis,
                outcome,
                written.translatedShape(isInSchema).orElse(null));
        synchronized (statements) {
            SlowStatement earlier = statements.remove(key);
            statements.put(key, earlier == null ? once : once.plus(earlier));
            if (statements.size() > MAX_STATEMENTS) {
                statements.remove(statements.keySet().iterator().next());
            }
        }
        return shape;
    }

    /** Returns the statements, with the most recently slow one first. */
    public List<SlowStatement> newest() {
        synchronized (statements) {
            List<SlowStatement> newest = new ArrayList<>(statements.values());
            Collections.reverse(newest);
            return newest;
        }
    }
}
