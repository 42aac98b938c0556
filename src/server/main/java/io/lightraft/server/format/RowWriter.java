package io.lightraft.server.format;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Writes the rows of one result as they arrive. Writes nothing before the first row or the end. */
public interface RowWriter {

    void row(@Nullable Object[] values) throws IOException;

    /** Ends a complete result. */
    void end() throws IOException;

    /** Ends a result that an error has cut short. */
    default void abort() throws IOException {}
}
