package io.lightraft.sql.schema;

import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The structure of a table that is not virtual.
 *
 * @param name as the schema spells it
 * @param sql its CREATE TABLE statement
 * @param uniqueIndexes in an order that may differ between connections
 */
public record TableDefinition(
        String name, String sql, List<TableColumn> columns, List<UniqueIndex> uniqueIndexes, boolean hasRowid) {

    /** The names that mean the rowid, unless a column has them. */
    public static final List<String> ROWID_ALIASES = List.of("rowid", "_rowid_", "oid");

    /** Returns the columns of the primary key, in its order. */
    public List<TableColumn> keyColumns() {
        return TableColumn.primaryKey(columns);
    }

    /** Returns null if there is no primary key, or it is the rowid. */
    public @Nullable UniqueIndex primaryIndex() {
        return uniqueIndexes.stream().filter(UniqueIndex::primary).findAny().orElse(null);
    }

    /** Returns the column that is the rowid, or null. It is the only primary key without an index. */
    public @Nullable TableColumn rowidColumn() {
        List<TableColumn> key = keyColumns();
        return hasRowid && primaryIndex() == null && !key.isEmpty() ? key.get(0) : null;
    }

    /** Returns the names that mean the rowid: first its column's, then the aliases that no column hides. */
    public List<String> rowidNames() {
        if (!hasRowid) {
            return List.of();
        }
        return Stream.concat(
                        Stream.ofNullable(rowidColumn()).map(TableColumn::name), freeRowidAliases(columns).stream())
                .toList();
    }

    static List<String> freeRowidAliases(List<TableColumn> columns) {
        return ROWID_ALIASES.stream()
                .filter(alias -> columns.stream()
                        .noneMatch(column -> AsciiCase.lower(column.name()).equals(alias)))
                .toList();
    }

    /** Returns a name for the rowid if that is none of the columns. Null if it is, or if it has no name. */
    public @Nullable String separateRowid() {
        return rowidColumn() == null ? rowidNames().stream().findFirst().orElse(null) : null;
    }

    /**
     * Whether its AUTOINCREMENT stands for a sequence of PostgreSQL's, which a rollback doesn't set back. The JDBC driver
     * names that sequence in the key's default.
     */
    public boolean hasSerialKey() {
        TableColumn rowid = rowidColumn();
        return rowid != null && String.valueOf(rowid.declaredDefault()).startsWith("'nextval(") && hasAutoincrement();
    }

    public boolean hasAutoincrement() {
        return hasAutoincrement(sql);
    }

    public static boolean hasAutoincrement(String sql) {
        return SqlLexer.tokens(sql).stream().anyMatch(token -> token.isWord("AUTOINCREMENT"));
    }

    public boolean isStrict() {
        boolean strict = false;
        for (Token token : SqlLexer.tokens(sql)) {
            if (token.isOther(')')) {
                strict = false; // the table's options follow the last parenthesis
            } else if (token.isWord("STRICT")) {
                strict = true;
            }
        }
        return strict;
    }

    /** Returns the names in the expressions of all generated columns, in lower case. */
    public Set<String> generatedFrom() {
        return TableClause.allIn(sql).stream()
                .filter(clause -> clause.kind() == TableClause.Kind.AS)
                .flatMap(clause -> SqlLexer.tokens(clause.expression()).stream())
                .filter(token -> !token.isOther('(') && !token.isOther(')'))
                .map(token -> AsciiCase.lower(token.text()))
                .collect(Collectors.toSet());
    }
}
