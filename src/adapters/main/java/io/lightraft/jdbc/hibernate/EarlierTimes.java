package io.lightraft.jdbc.hibernate;

import io.lightraft.jdbc.text.CreateTable;
import io.lightraft.jdbc.text.Declaration;
import io.lightraft.jdbc.text.SqlNames;
import io.lightraft.jdbc.value.DeclaredType;
import io.lightraft.jdbc.value.TimeKind;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.hibernate.metamodel.mapping.SelectableMapping;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.expression.Expression;

/**
 * The timestamp columns that don't say what they hold. The driver would refuse date functions on them, but the dialect knows
 * that from the attribute's type, and writes SQLite's SQL for them.
 *
 * @param areAll true without {@code compatibility=postgresql-15}, and while new columns are of this kind too
 * @param byTable the names of tables and columns, in upper case
 */
record EarlierTimes(boolean areAll, Map<String, Set<String>> byTable) {

    static final EarlierTimes ALL = new EarlierTimes(/* areAll= */ true, Map.of());

    static EarlierTimes read(Connection connection) throws SQLException {
        Map<String, Set<String>> byTable = new HashMap<>();
        try (Statement query = connection.createStatement()) {
            if (!query.execute("PRAGMA rules_version") || !declaresTimes(query.getResultSet())) {
                return ALL;
            }
            ResultSet tables = query.executeQuery("select name, sql from sqlite_schema where type = 'table'");
            while (tables.next()) {
                CreateTable table = CreateTable.parse(tables.getString(2));
                if (table != null) {
                    byTable.put(SqlNames.upper(tables.getString(1)), columnsOf(table));
                }
            }
        }
        return new EarlierTimes(/* areAll= */ false, byTable);
    }

    private static boolean declaresTimes(ResultSet rules) throws SQLException {
        return rules.next() && rules.getInt(1) >= TimeKind.FIRST_RULES;
    }

    private static Set<String> columnsOf(CreateTable table) {
        Set<String> names = new HashSet<>();
        for (CreateTable.Column column : table.columns()) {
            if (DeclaredType.of(column.type()).isTimestamp()
                    && !TimeKind.ofLimit(Declaration.limitOf(column)).isDeclared()) {
                names.add(SqlNames.upper(column.name()));
            }
        }
        return names;
    }

    boolean exist() {
        return areAll || byTable.values().stream().anyMatch(columns -> !columns.isEmpty());
    }

    /** Whether a table has such a column. */
    boolean areIn(String table) {
        return areAll || !byTable.getOrDefault(plain(table), Set.of()).isEmpty();
    }

    /** Whether a value is the path of an attribute. */
    static boolean isColumn(SqlAstNode value) {
        return value instanceof Expression path && path.getExpressionType() instanceof SelectableMapping;
    }

    /** Whether a value is the path of an attribute with such a column. */
    boolean include(SqlAstNode value) {
        return areAll
                || (value instanceof Expression path
                        && path.getExpressionType() instanceof SelectableMapping column
                        && byTable.getOrDefault(plain(column.getContainingTableExpression()), Set.of())
                                .contains(plain(column.getSelectionExpression())));
    }

    private static String plain(String name) {
        return SqlNames.upper(name.replace("\"", ""));
    }
}
