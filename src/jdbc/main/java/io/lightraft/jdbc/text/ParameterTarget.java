package io.lightraft.jdbc.text;

import java.util.List;
import java.util.Optional;

/** The column in which a parameter is stored, or with which it is compared. */
public sealed interface ParameterTarget {

    /** The tables that may have the column, the likeliest first. */
    List<String> tables();

    /** Picks the column from all those of a table. */
    Optional<String> among(List<String> columns);

    record Named(List<String> tables, String name) implements ParameterTarget {
        @Override
        public Optional<String> among(List<String> columns) {
            return columns.stream().filter(column -> SqlNames.same(column, name)).findFirst();
        }
    }

    /** A value of an INSERT that lists no columns. The position counts from 0. */
    record Positional(List<String> tables, int position) implements ParameterTarget {
        @Override
        public Optional<String> among(List<String> columns) {
            return columns.stream().skip(position).findFirst();
        }
    }
}
