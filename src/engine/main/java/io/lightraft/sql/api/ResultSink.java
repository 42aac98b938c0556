package io.lightraft.sql.api;

import io.lightraft.sql.command.Column;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Receives results as they are produced, so that none has to be held in memory. Methods that are not overridden discard
 * their data. Each statement, in order, gets one of: {@link #changed}; {@link #failed}; or {@link #columns}, any number
 * of {@link #row}, and then {@link #endOfRows} or {@link #failed}.
 *
 * <p>An IOException (the client is gone) ends the whole request. Called on the thread that made the request.
 */
public interface ResultSink {

    /** Begins a result with rows. The list is empty for a statement without columns, such as a pragma that sets. */
    default void columns(List<Column> columns) throws IOException {}

    /** Receives one row. Values are Long, Double, String, byte[] or null. The array is not reused. */
    default void row(@Nullable Object[] values) throws IOException {}

    default void endOfRows() throws IOException {}

    default void changed(long rowsAffected, long lastInsertRowid) throws IOException {}

    void failed(int code, String message) throws IOException;

    /** Receives the result of a statement that has nothing to report. */
    default void nothing() throws IOException {
        columns(List.of());
        endOfRows();
    }
}
