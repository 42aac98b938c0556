package io.lightraft.load.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** MySQL 8.0.17 and later. */
final class MySqlDialect extends MySqlFamilyDialect {

    private static final Pattern OLDER_VERSION = Pattern.compile("[0-7]\\.|8\\.0\\.(\\d|1[0-6])\\b");

    /** What follows a column's name in SHOW CREATE TABLE, up to a constant default, which it captures. */
    private static final String UP_TO_DEFAULT =
            "(?:(?! DEFAULT )[^'\\n]|" + MySqlStrings.LITERAL + ")*+ DEFAULT (0x\\w+|b?" + MySqlStrings.LITERAL + ")";

    MySqlDialect(String version) throws CopyException {
        if (OLDER_VERSION.matcher(version).lookingAt()) {
            throw new CopyException(
                    "MySQL " + version + " is too old. Load a dump of it into MySQL 8.0.17 or later, and import that");
        }
    }

    @Override
    String product() {
        return "MySQL";
    }

    /** Otherwise the catalog may show yesterday's AUTO_INCREMENT. */
    @Override
    String sessionSettings() {
        return "information_schema_stats_expiry = 0, max_execution_time = 0";
    }

    @Override
    String indexExpression() {
        return "expression";
    }

    @Override
    String declaredDefault(Connection connection, SourceTable table, ResultSet column, String shown)
            throws SQLException {
        if (column.getString("extra").contains("DEFAULT_GENERATED")) {
            return MySqlStrings.rewrite(decode(shown), MySqlStrings::literal);
        }
        String characterSet = column.getString("character_set_name");
        Matcher line = Pattern.compile("(?m)^ *" + Pattern.quote(quote(column.getString("name"))) + UP_TO_DEFAULT)
                .matcher(definition(connection, table).orElse(""));
        if (!line.find()) {
            return characterSet == null && shown.matches("0x\\w+|b'.*")
                    ? shown
                    : MySqlStrings.literal(shown.replace("?", LOST_CHARACTER));
        }
        String constant = line.group(1);
        boolean isTextInHex = characterSet != null && constant.startsWith("0x");
        return isTextInHex ? "_" + characterSet + " X'" + constant.substring(2) + "'" : constant;
    }

    @Override
    public String withStandardStrings(String expression) {
        return MySqlStrings.rewrite(decode(expression), Token::literal);
    }

    /** The catalog escapes a whole expression like a string, and shows each of its bytes as a character. */
    private static String decode(String expression) {
        String sql = MySqlStrings.unescape(expression);
        return ISO_8859_1.newEncoder().canEncode(sql) ? new String(sql.getBytes(ISO_8859_1), UTF_8) : sql;
    }

    /** A join of these two views would take time with the square of their rows. */
    @Override
    public String checks() {
        return """
                SELECT max(owner) AS table_name, constraint_name AS name, max(clause) AS expression, NULL AS column_name
                FROM (SELECT constraint_name, table_name AS owner, NULL AS clause FROM information_schema.table_constraints
                    WHERE table_schema = ? AND constraint_type = 'CHECK' AND enforced = 'YES'
                  UNION ALL SELECT constraint_name, NULL, check_clause
                    FROM information_schema.check_constraints WHERE constraint_schema = ?) both_views
                GROUP BY constraint_name HAVING count(*) = 2 ORDER BY 2""";
    }

    @Override
    public String leftOut() {
        return super.leftOut() + """
                UNION ALL SELECT table_name, concat('constraint ', constraint_name, ' (NOT ENFORCED)')
                  FROM information_schema.table_constraints WHERE table_schema = ? AND enforced = 'NO'
                ORDER BY 2""";
    }
}
