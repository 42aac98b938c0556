package io.lightraft.sql.rows;

import io.lightraft.sql.feed.RawStatements;
import io.lightraft.sql.schema.Affinity;
import io.lightraft.sql.schema.ForeignKey;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.schema.TableDefinition;
import io.lightraft.sql.schema.TableText;
import io.lightraft.sql.schema.UniqueIndex;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The queries for one foreign key. Both take its values, as {@link RawStatements#parameters} binds them.
 *
 * @param findParent selects the key of the row that the values refer to
 * @param findOrphan has a row if a child with these values has no parent
 * @param isToRowid whether it refers to the parent's rowid
 */
public record ForeignKeyQueries(
        TableDefinition parent,
        List<String> childColumns,
        List<String> parentColumns,
        String findParent,
        String findOrphan,
        boolean mayBeDeferred,
        boolean isToRowid) {

    /** Empty if the key doesn't fit its parent. SQLite then refuses the writes that would need it. */
    static Optional<ForeignKeyQueries> of(TableDefinition child, ForeignKey key, TableDefinition parent) {
        List<TableColumn> from = columnsOf(child, key.columns());
        List<TableColumn> to =
                key.parentColumns().isEmpty() ? parent.keyColumns() : columnsOf(parent, key.parentColumns());
        if (from.size() != to.size() || to.size() != key.columns().size()) {
            return Optional.empty();
        }
        List<String> isParent = new ArrayList<>();
        List<String> isChild = new ArrayList<>();
        List<String> belongTogether = new ArrayList<>();
        for (int i = 0; i < from.size(); i++) {
            String value = "(" + RawStatements.parameter(i) + ")";
            String referring = "child." + Token.quoted(from.get(i).name());
            String referred = "parent." + Token.quoted(to.get(i).name());
            String collation = collationOf(to.get(i), parent, key);
            isParent.add(referred + " = " + value + collation);
            // As in SQLite, the parent's affinity applies to the child's value.
            belongTogether.add(referred + " = +" + referring + collation);
            String isEqual = referring + " = " + value + collation;
            isChild.add(
                    isNumeric(to.get(i), parent) && !isNumeric(from.get(i), child)
                            ? "(" + isEqual + " OR " + referring + " = CAST(" + value + " AS NUMERIC))"
                            : isEqual);
        }
        String parents = " FROM main." + Token.quoted(parent.name()) + " AS parent WHERE ";
        return Optional.of(new ForeignKeyQueries(
                parent,
                from.stream().map(TableColumn::name).toList(),
                to.stream().map(TableColumn::name).toList(),
                "SELECT " + keyOf(parent) + parents + String.join(" AND ", isParent),
                "SELECT 1 FROM main." + Token.quoted(child.name()) + " AS child WHERE " + String.join(" AND ", isChild)
                        + " AND NOT EXISTS (SELECT 1" + parents + String.join(" AND ", belongTogether) + ")",
                ForeignKey.anyIsDeferredIn(child.sql()),
                to.size() == 1 && to.get(0).equals(parent.rowidColumn())));
    }

    private static List<TableColumn> columnsOf(TableDefinition table, List<String> names) {
        return names.stream()
                .map(AsciiCase::lower)
                .flatMap(name -> table.columns().stream()
                        .filter(column -> AsciiCase.lower(column.name()).equals(name)))
                .toList();
    }

    /** A key that names no columns compares as the primary key does, and any other as its columns do. */
    private static String collationOf(TableColumn column, TableDefinition parent, ForeignKey key) {
        UniqueIndex primary = parent.primaryIndex();
        String collation = key.parentColumns().isEmpty() && primary != null
                ? primary.terms().get(parent.keyColumns().indexOf(column)).collation()
                : TableText.of(parent.sql()).collations().get(parent.columns().indexOf(column));
        return " COLLATE " + Token.quoted(collation);
    }

    private static boolean isNumeric(TableColumn column, TableDefinition table) {
        Affinity affinity = Affinity.of(column.type(), table.isStrict());
        return affinity != Affinity.TEXT && affinity != Affinity.BLOB;
    }

    /** Rows whose rowid has no name can't be told apart. */
    private static String keyOf(TableDefinition table) {
        if (table.hasRowid()) {
            return table.rowidNames().stream().findFirst().map(Token::quoted).orElse("0");
        }
        return Objects.requireNonNull(table.primaryIndex()).terms().stream()
                .map(UniqueIndex.Term::sql)
                .collect(Collectors.joining(", "));
    }
}
