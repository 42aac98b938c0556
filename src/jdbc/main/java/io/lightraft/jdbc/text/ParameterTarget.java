package io.lightraft.jdbc.text;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The column in which a parameter is stored, or with which it is compared. */
public sealed interface ParameterTarget {

    /** The tables that may have the column, the likeliest first. */
    List<String> tables();

    /** Picks the column from all those of a table, some of which may be generated. */
    Optional<String> among(List<String> columns, Set<String> generated);

    record Named(List<String> tables, String name) implements ParameterTarget {
        @Override
        public Optional<String> among(List<String> columns, Set<String> generated) {
            return columns.stream()
                    .filter(column -> SqlNames.same(column, name))
                    .findFirst();
        }
    }

    /** A value of an INSERT that lists no columns. The position counts from 0, and skips generated columns. */
    record Positional(List<String> tables, int position) implements ParameterTarget {
        @Override
        public Optional<String> among(List<String> columns, Set<String> generated) {
            return columns.stream()
                    .filter(column -> !generated.contains(column))
                    .skip(position)
                    .findFirst();
        }
    }
}
