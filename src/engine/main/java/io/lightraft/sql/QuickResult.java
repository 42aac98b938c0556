package io.lightraft.sql;

import io.lightraft.sql.command.Column;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How an attempt of {@link QuickStatements} at a query has ended. */
sealed interface QuickResult {

    record Rows(List<Column> columns, List<@Nullable Object[]> rows) implements QuickResult {}

    enum None implements QuickResult {
        /** The query has to run the usual way this time, which also reports its error if it has one. */
        NOT_NOW,
        /** The query was given up, as it takes too long or returns too much. */
        NOT_SMALL
    }
}
