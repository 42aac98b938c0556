package io.lightraft.sql.apply;

import io.lightraft.sql.connection.FileUser;
import io.lightraft.sql.schema.Dependencies;
import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Counts the rows that entries write to each table, to tell when its statistics are outdated. The counts are in memory, and
 * err on the high side: they include writes that were undone, and what a trigger has written counts for every table that it
 * could have reached. They affect no result. Thread-safe.
 */
public final class WrittenRows implements FileUser {

    /** Only a leader takes the counts, and a program may create tables with new names forever. */
    private static final int MAX_TABLES = 10_000;

    /**
     * The rows that were written during some time.
     *
     * @param byTable by names in lower case
     * @param isComplete false if the file may have changed in other ways too, as before the process started
     */
    public record Tally(Map<String, Long> byTable, boolean isComplete) {}

    private static final class Count {
        long own;

        /** What its triggers and foreign keys have written. */
        long caused;
    }

    /** Guarded by this, as is {@link #isComplete}. */
    private Map<String, Count> counts = new HashMap<>();

    private boolean isComplete;

    synchronized void add(String table, long own, long caused) {
        if (counts.size() == MAX_TABLES) {
            forget();
        }
        Count count = counts.computeIfAbsent(table, name -> new Count());
        count.own += own;
        count.caused += caused;
    }

    /** Returns what was written since the last call. */
    public Tally take(SchemaCatalog catalog) {
        Map<String, Count> taken;
        boolean wasComplete;
        synchronized (this) {
            taken = counts;
            wasComplete = isComplete;
            counts = new HashMap<>();
            isComplete = true;
        }
        Map<String, Long> byTable = new HashMap<>();
        Map<String, Long> caused = new HashMap<>();
        taken.forEach((table, count) -> {
            byTable.merge(AsciiCase.lower(table), count.own, Long::sum);
            caused.merge(AsciiCase.lower(table), count.caused, Long::sum);
        });
        Dependencies dependencies = Dependencies.byNames(catalog.objects());
        for (SchemaObject table : catalog.objects(SchemaObject.Type.TABLE)) {
            String name = AsciiCase.lower(table.name());
            for (String cause : dependencies.usersOf(Set.of(name)).keySet()) {
                byTable.merge(name, caused.getOrDefault(cause, 0L), Long::sum);
            }
        }
        return new Tally(byTable, wasComplete);
    }

    private synchronized void forget() {
        counts.clear();
        isComplete = false;
    }

    @Override
    public void suspend() {
        // It has no connection.
    }

    @Override
    public void resume() {
        forget();
    }
}
