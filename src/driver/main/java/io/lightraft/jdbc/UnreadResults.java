package io.lightraft.jdbc;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The results of a connection whose rows are still arriving. Guarded by the session's lock. */
final class UnreadResults {

    private final Sender sender;

    /** The last result that was handed out before all its rows had arrived on the current stream, or null. */
    private @Nullable Rows current;

    /** Results on old streams. Later statements have moved on to a new stream. */
    private final List<Rows> leftBehind = new ArrayList<>();

    UnreadResults(Sender sender) {
        this.sender = sender;
    }

    void add(Rows rows) {
        current = rows;
    }

    /** Whether rows are still arriving on the current stream. */
    boolean occupyStream() {
        return current != null && !current.areComplete();
    }

    /** Makes way for the next statement. A transaction needs its stream, so there the rows are read first. */
    void freeStream(boolean inTransaction) {
        Rows rows = current;
        if (rows == null) {
            return;
        }
        if (inTransaction) {
            rows.takeRest();
        } else if (!rows.areComplete()) {
            leftBehind.removeIf(Rows::areComplete);
            leftBehind.add(rows);
            sender.renew();
        }
        current = null;
    }

    /** Drops the rest of the current result. The caller ends its stream. */
    void cutOff() {
        if (current != null) {
            current.cutOff();
        }
    }

    void closeOldStreams() {
        leftBehind.forEach(Rows::abandon);
        leftBehind.clear();
    }
}
