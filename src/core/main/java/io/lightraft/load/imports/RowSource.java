package io.lightraft.load.imports;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The rows of a text file. They can be read more than once. */
interface RowSource {

    /** Stands for a JSON null. A Java null is a value that the row lacks. */
    Object EXPLICIT_NULL = new Object();

    interface Handler {
        /**
         * Takes a row, whose array it may change.
         *
         * @return whether to continue
         */
        boolean row(long line, @Nullable Object[] values) throws IOException;
    }

    /** Returns the names of the columns; empty for one without a name. The list may grow while rows are read. */
    List<String> names();

    /** Returns the delimiter of a CSV file, whose values are all text. Null if the values have their own types. */
    @Nullable
    Character delimiter();

    void read(Handler handler) throws IOException;
}
