package io.lightraft.backup.undo;

import io.lightraft.backup.undo.Table.KeyPart;
import io.lightraft.backup.undo.Table.UniqueKey;
import io.lightraft.sql.schema.ForeignKey;
import io.lightraft.sql.text.AsciiCase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A foreign key together with the parent's key that it refers to. Columns and key parts are in the same order. */
record Reference(Table child, List<String> columns, Table parent, List<KeyPart> key) {

    /**
     * Resolves a table's foreign keys. Leaves out those without a unique key to refer to, which SQLite can't enforce.
     *
     * @param tables all tables, by their names in lower case
     */
    static List<Reference> of(Table child, Map<String, Table> tables) {
        List<Reference> references = new ArrayList<>();
        for (ForeignKey declared : child.foreignKeys()) {
            Table parent = tables.get(AsciiCase.lower(declared.parent()));
            if (parent == null) {
                continue;
            }
            List<String> targets =
                    declared.parentColumns().isEmpty() ? Sql.names(parent.primaryKey()) : declared.parentColumns();
            Stream.concat(
                            Stream.of(parent.primaryKey()),
                            parent.uniqueKeys().stream()
                                    .filter(key -> key.condition().isEmpty())
                                    .map(UniqueKey::parts))
                    .filter(key -> key.size() == declared.columns().size()
                            && Set.copyOf(Sql.names(key)).equals(Set.copyOf(targets)))
                    .findFirst()
                    .ifPresent(key -> references.add(new Reference(
                            child,
                            key.stream()
                                    .map(part -> declared.columns().get(targets.indexOf(part.expression())))
                                    .toList(),
                            parent,
                            key)));
        }
        return references;
    }

    /** Returns the condition that one row refers to another. As in SQLite, the parent's affinity decides. */
    String matches(String childRow, String parentRow) {
        return Sql.and(IntStream.range(0, key.size())
                .mapToObj(i -> parentRow + "." + key.get(i).expression() + " = +" + childRow + "." + columns.get(i)
                        + key.get(i).collation())
                .toList());
    }

    /** Returns the condition that a row refers to a parent that a schema of the connection doesn't have. */
    String isDangling(String childRow, String schema) {
        return "("
                + Sql.and(columns.stream()
                        .map(column -> childRow + "." + column + " IS NOT NULL")
                        .toList()) + " AND NOT EXISTS(SELECT 1 FROM " + schema + "." + parent.quoted()
                + " AS parent WHERE " + matches(childRow, "parent") + "))";
    }
}
