package io.lightraft.load.imports;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How one column is imported, and what the user is told.
 *
 * @param type for a new column
 * @param notes each continues "column NAME: ". Columns with the same note share it
 * @param question continues it in the same way, if the column can't be imported without an option
 */
record ColumnDecision(
        String type,
        Conversion conversion,
        List<String> notes,
        @Nullable String question) {

    static final ColumnDecision TEXT = of("TEXT", Conversion.NONE);

    static ColumnDecision of(String type, Conversion conversion) {
        return new ColumnDecision(type, conversion, List.of(), null);
    }

    static ColumnDecision asking(String question) {
        return new ColumnDecision("TEXT", Conversion.NONE, List.of(), question);
    }

    ColumnDecision noting(String note) {
        return new ColumnDecision(
                type, conversion, Stream.concat(notes.stream(), Stream.of(note)).toList(), question);
    }

    ColumnDecision notingIf(boolean applies, String note) {
        return applies ? noting(note) : this;
    }
}
