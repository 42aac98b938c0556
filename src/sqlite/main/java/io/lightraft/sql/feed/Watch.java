package io.lightraft.sql.feed;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A watched name on one connection: its table as last seen, and what the current transaction has done to it. */
final class Watch {

    /** The number by which triggers and saved keys refer to it. */
    final int id;

    final String name;
    /** Null while there is no such table, or the name is no longer watched. */
    @Nullable
    WatchedTable table;
    /** The definitions of the table and its indexes from which {@link #table} was made. */
    String definitions = "";

    Map<String, String> triggers = Map.of();
    boolean isWatched;

    boolean rowsTouched;
    boolean columnsChanged;
    boolean needsReset;

    Watch(int id, String name) {
        this.id = id;
        this.name = name;
    }

    /** Whether the transaction gives a reset. Rows that were saved with other columns can't be compared. */
    boolean isReset() {
        return needsReset || columnsChanged && rowsTouched;
    }

    void forgetTransaction() {
        rowsTouched = false;
        columnsChanged = false;
        needsReset = false;
    }
}
