package io.lightraft.load.imports;

import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a text file. They can be read more than once. A value is a String whose type is yet to be decided, a
 * {@link Quoted}, a {@link Typed}, an {@link #EXPLICIT_NULL}, or null.
 */
interface RowSource {

    /** Stands for a JSON null. A Java null is a value that the row lacks. */
    Object EXPLICIT_NULL = new Object();

    /** A number or blob in quotes, in a file that quotes nothing else without need. */
    record Quoted(String text) {}

    /**
     * A value whose type the file states.
     *
     * @param value a Long, Double, String or byte[]
     */
    record Typed(Object value, String written) {

        static Typed text(String text) {
            return new Typed(text, text);
        }
    }

    /** What a file says about its values. */
    enum Syntax {
        /** CSV with commas, whose numbers can't have a decimal comma without quotes. */
        COMMAS,
        /** CSV with semicolons, as it is usual where numbers have a decimal comma. */
        SEMICOLONS,
        /** CSV with any other delimiter. */
        OTHER_DELIMITER,
        /** CSV as the export with {@code --exact} writes it. */
        EXACT,
        JSON
    }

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

    Syntax syntax();

    /** Tells the user how the file is read: its format, encoding, delimiter and so on. */
    String description();

    void read(Handler handler) throws IOException;

    /** Returns what the user should know about the rows that were read last. */
    List<String> notes();
}
