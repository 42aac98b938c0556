package io.lightraft.server.hrana;

import io.lightraft.sql.command.Column;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Receives the results of a batch, step by step; steps that are skipped have none. For each step it gets either {@link
 * #failed}, or {@link #columns}, any number of {@link #row}, and then {@link #done} or {@link #failed}.
 */
public interface StepSink {

    void columns(int step, List<Column> columns) throws IOException;

    void row(@Nullable Object[] values) throws IOException;

    /**
     * Ends the result of a step that succeeded.
     *
     * @param insertedRowid the last inserted rowid; null unless the statement is an INSERT or a REPLACE
     */
    void done(long rowsAffected, @Nullable Long insertedRowid) throws IOException;

    void failed(int step, HranaError error) throws IOException;
}
