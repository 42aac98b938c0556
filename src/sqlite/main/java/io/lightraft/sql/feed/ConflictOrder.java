package io.lightraft.sql.feed;

import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.UniqueIndex;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The order in which a table's unique indexes are searched for the rows that REPLACE deletes. SQLite's own order depends
 * on whether the connection has created the indexes or read them from the file. This one decides the order of changes
 * in the feed, so it is part of the rules: the text that is compared must stay as it is.
 */
final class ConflictOrder {

    private ConflictOrder() {}

    static List<UniqueIndex> sorted(List<UniqueIndex> indexes) {
        return indexes.stream().sorted(Comparator.comparing(ConflictOrder::key)).toList();
    }

    private static String key(UniqueIndex index) {
        List<String> terms = index.terms().stream()
                .map(term -> "Term[column=" + key(term.column()) + ", sql=" + term.sql() + ", collation="
                        + term.collation() + "]")
                .toList();
        return index.primary() + ", terms=" + terms + ", where=" + index.where() + "]";
    }

    private static String key(@Nullable TableColumn column) {
        if (column == null) {
            return "null";
        }
        return "Column[name=" + column.name() + ", nullReplacement=" + column.nullReplacement() + ", keyPosition="
                + column.keyPosition() + ", generated=" + column.generated() + ", virtual="
                + (column.kind() == TableColumn.Kind.VIRTUAL) + "]";
    }
}
