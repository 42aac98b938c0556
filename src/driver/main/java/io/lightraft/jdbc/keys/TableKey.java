package io.lightraft.jdbc.keys;

import io.lightraft.jdbc.syntax.Dialect;
import io.lightraft.jdbc.syntax.Expression.Binary;
import io.lightraft.jdbc.syntax.Expression.In;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.syntax.Expression.Reference;
import io.lightraft.jdbc.syntax.Syntax;
import io.lightraft.jdbc.syntax.SyntaxTree;
import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.Declaration;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.text.TableColumn;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How the rows of a table are identified.
 *
 * @param columns all columns, in order; empty if there is no such table
 * @param isRowid whether the rowid is the key: the primary key is its alias, or there is none
 * @param isVirtual whether it is a view or a virtual table, for which RETURNING gives no rowid
 */
public record TableKey(List<String> columns, List<String> primaryKey, boolean isRowid, boolean isVirtual) {

    /**
     * Every primary key has an index, except for the rowid's alias. Views and virtual tables have no root page. {@code
     * hidden = 1} marks the hidden columns of a virtual table, and a higher value the generated columns. The same
     * query reads the CREATE statements, as rows at position -1, so that both are of one version of the schema.
     */
    static final String QUERY = """
            SELECT name, pk, hidden > 1, EXISTS(SELECT 1 FROM pragma_index_list(?1) WHERE origin = 'pk'),
              EXISTS(SELECT 1 FROM sqlite_schema WHERE name = ?1 COLLATE NOCASE AND type <> 'trigger' AND rootpage = 0),
              type, dflt_value IS NOT NULL OR hidden > 1, cid
            FROM pragma_table_xinfo(?1) WHERE hidden <> 1
            UNION ALL SELECT sql, 0, 0, 0, 0, NULL, 0, -1 FROM sqlite_schema
            WHERE tbl_name = ?1 COLLATE NOCASE AND type <> 'trigger' AND sql IS NOT NULL ORDER BY 8""";

    // The columns of QUERY. KEY_HAS_INDEX and IS_VIRTUAL are the same in all rows.
    private static final int NAME = 0;
    private static final int IN_PRIMARY_KEY = 1;
    private static final int IS_GENERATED = 2;
    private static final int KEY_HAS_INDEX = 3;
    private static final int IS_VIRTUAL = 4;
    private static final int DECLARED_TYPE = 5;
    private static final int HAS_DEFAULT = 6;
    private static final int POSITION = 7;

    static List<String> definitionsOf(List<@Nullable Object[]> rows) {
        return rows.stream()
                .filter(TableKey::isDefinition)
                .map(row -> String.valueOf(row[NAME]))
                .toList();
    }

    /** Adds the definition of a TEMP table with times to the rows of {@link #QUERY}. It says what those hold. */
    static List<@Nullable Object[]> withTemporaryDefinition(
            String table, List<@Nullable Object[]> rows, TableKeys.Query query) throws SQLException {
        boolean hasTimes = rows.stream()
                .anyMatch(row -> DeclaredType.of((String) row[DECLARED_TYPE]).isDateOrTime());
        if (!hasTimes || !definitionsOf(rows).isEmpty()) {
            return rows;
        }
        List<@Nullable Object[]> all = new ArrayList<>(rows);
        all.addAll(query.run(
                "SELECT sql, 0, 0, 0, 0, NULL, 0, -1 FROM sqlite_temp_schema WHERE name = ? COLLATE NOCASE AND type = 'table'",
                table));
        return all;
    }

    private static List<@Nullable Object[]> columnRows(List<@Nullable Object[]> rows) {
        return rows.stream().filter(row -> !isDefinition(row)).toList();
    }

    private static boolean isDefinition(@Nullable Object[] row) {
        return row[POSITION] instanceof Number position && position.longValue() < 0;
    }

    static List<TableColumn> columnsOf(String table, List<@Nullable Object[]> rows) throws SQLException {
        List<TableColumn> columns = new ArrayList<>();
        Optional<CreateTable> definition = definitionsOf(rows).stream()
                .flatMap(sql -> Stream.ofNullable(CreateTable.parse(sql)))
                .findFirst();
        Map<String, Declaration> declarations =
                definition.map(Declaration::byColumn).orElse(Map.of());
        for (@Nullable Object[] row : columnRows(rows)) {
            DeclaredType type = DeclaredType.of((String) row[DECLARED_TYPE]);
            if (type.isBoolean() && holdsWords(String.valueOf(row[NAME]), definitionsOf(rows))) {
                type = DeclaredType.of("TEXT");
            }
            columns.add(new TableColumn(
                    table,
                    String.valueOf(row[NAME]),
                    type,
                    isTrue(row[IS_GENERATED]),
                    isTrue(row[HAS_DEFAULT]),
                    declarations.getOrDefault(String.valueOf(row[NAME]), Declaration.NONE)));
        }
        return List.copyOf(columns);
    }

    /** Whether a CHECK compares a column with a text, as in {@code active IN ('Y', 'N')}. It would refuse 1 and 0. */
    private static boolean holdsWords(String column, List<String> definitions) throws SQLException {
        for (String definition : definitions) {
            CreateTable table = definition.contains("'") ? CreateTable.parse(definition) : null;
            for (CreateTable.Constraint constraint :
                    table == null ? List.<CreateTable.Constraint>of() : table.allConstraints()) {
                if (SyntaxTree.parseDefinition(constraint.sql(), Dialect.SQLITE)
                        .filter(check -> comparesWithText(check, column))
                        .isPresent()) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean comparesWithText(SyntaxTree check, String column) {
        for (Syntax node : check.root().insideOut(any -> true)) {
            List<Syntax> sides = new ArrayList<>(
                    node instanceof In || (node instanceof Binary binary && binary.isComparison())
                            ? node.children()
                            : List.of());
            if (node instanceof In in) {
                sides.addAll(in.set().children());
            }
            if (sides.stream()
                            .anyMatch(side -> side instanceof Reference reference
                                    && reference.name().is(column))
                    && sides.stream()
                            .anyMatch(side -> side instanceof Literal text
                                    && text.value().matches("\\p{Alpha}+")
                                    && text.kind() == Literal.Kind.TEXT)) {
                return true;
            }
        }
        return false;
    }

    static TableKey of(List<@Nullable Object[]> answer) {
        List<@Nullable Object[]> rows = columnRows(answer);
        List<String> columns = new ArrayList<>();
        List<String> primaryKey = new ArrayList<>();
        for (@Nullable Object[] row : rows) {
            columns.add(String.valueOf(row[NAME]));
            if (isTrue(row[IN_PRIMARY_KEY])) {
                primaryKey.add(String.valueOf(row[NAME]));
            }
        }
        boolean isVirtual = !rows.isEmpty() && isTrue(rows.get(0)[IS_VIRTUAL]);
        boolean isRowid = rows.isEmpty() || !isTrue(rows.get(0)[KEY_HAS_INDEX]);
        return new TableKey(List.copyOf(columns), List.copyOf(primaryKey), isRowid, isVirtual);
    }

    static boolean isTrue(@Nullable Object flag) {
        return flag instanceof Number number && number.longValue() != 0;
    }

    boolean hasColumn(String name) {
        return columns.stream().anyMatch(column -> SqlNames.same(column, name)) || isRowid(name);
    }

    /** Whether this name means the rowid. */
    public boolean isRowid(String column) {
        return rowidNames().anyMatch(name -> SqlNames.same(name, column));
    }

    /** Returns a name for the rowid, or null if the table's columns hide all of them. */
    public @Nullable String rowidName() {
        return rowidNames().findFirst().orElse(null);
    }

    private Stream<String> rowidNames() {
        return Stream.concat(
                isRowid ? primaryKey.stream() : Stream.empty(),
                Stream.of("rowid", "_rowid_", "oid")
                        .filter(name -> columns.stream().noneMatch(column -> SqlNames.same(column, name))));
    }
}
