package io.lightraft.load.source;

import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HexFormat;

/** MariaDB. */
final class MariaDbDialect extends MySqlFamilyDialect {

    /** How the catalog shows an emoji in an expression. */
    private static final String LOST_EMOJI = "????";

    @Override
    String product() {
        return "MariaDB";
    }

    @Override
    String sessionSettings() {
        return "max_statement_time = 0";
    }

    @Override
    String indexExpression() {
        return "NULL";
    }

    @Override
    String declaredDefault(Connection connection, SourceTable table, ResultSet column, String shown)
            throws SQLException {
        if (MySqlTypes.isZerofill(column) && Term.NUMBER.matcher(shown).matches()) {
            return MySqlStrings.literal(shown);
        } else if (!shown.matches(MySqlStrings.LITERAL) || !shown.contains("?")) {
            return MySqlStrings.rewrite(shown, MySqlStrings::literal);
        }
        // DEFAULT() needs a row, which the join gives even if the table is empty.
        String name = quote(column.getString("name"));
        String query = "SELECT DEFAULT(t.%1$s) FROM (SELECT 1) one LEFT JOIN (SELECT %1$s FROM %2$s LIMIT 0) t ON true"
                .formatted(name, table.source());
        boolean isText = column.getString("collation_name") != null;
        return Queries.list(connection, query, row -> {
                    if (row.getObject(1) == null) {
                        return shown.replace("?", LOST_CHARACTER);
                    }
                    return isText
                            ? MySqlStrings.literal(row.getString(1))
                            : "X'" + HexFormat.of().formatHex(row.getBytes(1)) + "'";
                })
                .get(0);
    }

    @Override
    public String withStandardStrings(String expression) {
        return MySqlStrings.rewrite(expression, text -> Token.literal(text.replace(LOST_EMOJI, LOST_CHARACTER)));
    }

    @Override
    public String checks() {
        return """
                SELECT table_name, constraint_name AS name, check_clause AS expression, NULL AS column_name
                FROM information_schema.check_constraints WHERE constraint_schema = ? ORDER BY 2""";
    }

    @Override
    public String leftOut() {
        return super.leftOut() + "ORDER BY 2";
    }
}
