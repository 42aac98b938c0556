package io.lightraft.backup.undo;

import io.lightraft.backup.undo.Table.KeyPart;
import io.lightraft.backup.undo.Table.UniqueKey;
import io.lightraft.sql.schema.ForeignKey;
import io.lightraft.sql.text.AsciiCase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
            if (parent != null) {
                resolve(child, declared, parent).ifPresent(references::add);
            }
        }
        return references;
    }

    private static Optional<Reference> resolve(Table child, ForeignKey declared, Table parent) {
        List<String> targets =
                declared.parentColumns().isEmpty() ? Sql.names(parent.primaryKey()) : declared.parentColumns();
        for (List<KeyPart> key : keysOverAllRows(parent)) {
            List<String> names = Sql.names(key);
            if (names.size() == declared.columns().size() && Set.copyOf(names).equals(Set.copyOf(targets))) {
                List<String> inKeyOrder = names.stream()
                        .map(name -> declared.columns().get(targets.indexOf(name)))
                        .toList();
                return Optional.of(new Reference(child, inKeyOrder, parent, key));
            }
        }
        return Optional.empty();
    }

    /** Returns the primary key, and then the unique keys that are not partial. */
    private static List<List<KeyPart>> keysOverAllRows(Table table) {
        Stream<List<KeyPart>> unique = table.uniqueKeys().stream()
                .filter(key -> key.condition().isEmpty())
                .map(UniqueKey::parts);
        return Stream.concat(Stream.of(table.primaryKey()), unique).toList();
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
        String hasReference = Sql.and(columns.stream()
                .map(column -> childRow + "." + column + " IS NOT NULL")
                .toList());
        String parents = schema + "." + parent.quoted() + " AS parent WHERE " + matches(childRow, "parent");
        return "(" + hasReference + " AND NOT EXISTS(SELECT 1 FROM " + parents + "))";
    }
}
