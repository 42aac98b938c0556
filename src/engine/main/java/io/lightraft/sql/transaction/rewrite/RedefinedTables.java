package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.schema.SchemaCatalog;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.WrittenTables;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the existing tables and views that a DDL statement changes. */
public final class RedefinedTables {

    private static final Set<String> VERBS = Set.of("CREATE", "ALTER", "DROP");

    private RedefinedTables() {}

    /** Whether a statement is a CREATE, ALTER or DROP, and not of a TEMP object. */
    public static boolean isDefinition(SqlText text) {
        return text.kind() == SqlText.Kind.WRITE && VERBS.contains(text.head().verb());
    }

    /** Whether a statement changes a table or view in some schema. A new table or view is nobody's concern. */
    public static boolean mayHaveAny(SqlText text) {
        SqlHead head = text.head();
        boolean isNewRelation = head.verb().equals("CREATE")
                && (head.word().equals("TABLE") || head.word().equals("VIEW"));
        return isDefinition(text) && !isNewRelation;
    }

    /** Returns their names, sorted and in lower case. An index or a trigger counts as part of its table. */
    public static Set<String> of(SqlText text, SchemaCatalog catalog) {
        Set<String> tables = new TreeSet<>();
        if (!mayHaveAny(text)) {
            return tables;
        }
        Optional<SchemaObject> existing = find(text.head(), catalog);
        if (text.head().verb().equals("CREATE")) {
            WrittenTables.of(text.sql()).stream()
                    .findFirst()
                    .filter(table -> existing.filter(same -> same.table().equalsIgnoreCase(table))
                            .isEmpty())
                    .flatMap(table -> ownerNamed(table, catalog))
                    .ifPresent(tables::add);
        } else if (existing.isPresent()) {
            tables.add(ownerOf(existing.get()));
            changedWith(existing.get(), text, catalog).forEach(other -> tables.add(ownerOf(other)));
        }
        return tables;
    }

    private static Optional<SchemaObject> find(SqlHead head, SchemaCatalog catalog) {
        String name = AsciiCase.lower(String.valueOf(head.table()));
        return catalog.objects().stream()
                .filter(object -> object.type().name().equals(head.word()))
                .filter(object -> AsciiCase.lower(object.name()).equals(name))
                .findAny();
    }

    /** {@link WrittenTables} folds the case of more letters than SQLite does. */
    private static Optional<String> ownerNamed(String table, SchemaCatalog catalog) {
        return Optional.ofNullable(catalog.find(table))
                .or(() -> catalog.objects().stream()
                        .filter(object ->
                                object.isTableOrView() && object.name().equalsIgnoreCase(table))
                        .findAny())
                .map(RedefinedTables::ownerOf);
    }

    /** DROP TABLE cascades to the table's children, and RENAME rewrites every definition that names it. */
    private static List<SchemaObject> changedWith(SchemaObject target, SqlText text, SchemaCatalog catalog) {
        if (target.type() != SchemaObject.Type.TABLE) {
            return List.of();
        } else if (text.head().verb().equals("DROP")) {
            return catalog.childrenOf(target.name());
        } else if (SqlLexer.tokens(text.sql()).stream().noneMatch(token -> token.isWord("RENAME"))) {
            return List.of();
        }
        return catalog.objects().stream()
                .filter(other -> other.parents().contains(ownerOf(target))
                        || (other.runsCode()
                                && catalog.objectsNamedIn(other.sql()).contains(target)))
                .toList();
    }

    private static String ownerOf(SchemaObject object) {
        return AsciiCase.lower(object.table());
    }
}
