package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.ServerError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the results of several statements of one request in memory. */
final class CollectedResults {

    /** The outcomes of the statements that succeeded, in order. */
    final List<Outcome> outcomes = new ArrayList<>();

    /** The error of the first statement that failed, or null if none did. */
    @Nullable
    ServerError failure;

    /** Whether the node reported that no transaction is open after the statements. */
    boolean noTransaction;

    /**
     * Reads a reply to its end.
     *
     * @param reply the reply, positioned at the first step that ran
     * @param firstStep the step of the first statement. Steps that the driver added around the statements give no
     *     outcome.
     */
    void read(ReplyReader reply, int firstStep, int count) throws IOException {
        do {
            int index = reply.step() - firstStep;
            List<Column> columns = reply.columns();
            List<@Nullable Object[]> rows = new ArrayList<>();
            for (@Nullable Object[] row = reply.nextRow(); row != null; row = reply.nextRow()) {
                rows.add(row);
            }
            ServerError error = reply.error();
            if (error != null && index >= count && error.is(ServerError.NO_STATEMENT)) {
                noTransaction = true;
            } else if (error != null && failure == null) {
                failure = error;
            } else if (error == null && index >= 0 && index < count) {
                outcomes.add(new Outcome(
                        columns.isEmpty() ? null : new Rows(columns, rows),
                        reply.changedRows(),
                        reply.insertedRowid()));
            }
        } while (reply.nextStep());
    }
}
