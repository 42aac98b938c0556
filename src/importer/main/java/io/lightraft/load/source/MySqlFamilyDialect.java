package io.lightraft.load.source;

import io.lightraft.sql.connection.Queries;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What MySQL and MariaDB have in common. They call a schema a database. */
abstract sealed class MySqlFamilyDialect implements Dialect permits MySqlDialect, MariaDbDialect {

    /** The largest unsigned 64-bit number, which turns {@code sql_select_limit} off. */
    private static final String ALL_ROWS = "18446744073709551615";

    /** The error codes for a table and for a column that the user may not read. */
    private static final Set<Integer> ACCESS_DENIED = Set.of(1142, 1143);

    /** The results of SHOW CREATE TABLE, by the tables' names. */
    private final Map<String, String> definitions = new HashMap<>();

    static Dialect of(Connection connection) throws SQLException {
        String version = Queries.list(connection, "SELECT version()", row -> row.getString(1))
                .get(0);
        return version.contains("MariaDB") ? new MariaDbDialect() : new MySqlDialect(version);
    }

    abstract String product();

    /** The assignments to variables that only this product has. */
    abstract String sessionSettings();

    /** The SQL for the expression in a row of {@code information_schema.statistics}. */
    abstract String indexExpression();

    @Override
    public List<String> begin() {
        return List.of(
                "SET time_zone = '+00:00', sql_mode = '', sql_select_limit = " + ALL_ROWS
                        + ", net_write_timeout = 3600, sql_quote_show_create = 1, " + sessionSettings(),
                "SET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ",
                "START TRANSACTION WITH CONSISTENT SNAPSHOT, READ ONLY");
    }

    @Override
    public String currentSchema() {
        return "SELECT database()";
    }

    @Override
    public String tables() {
        return """
                SELECT table_name AS name,
                  concat('`', replace(table_schema, '`', '``'), '`.`', replace(table_name, '`', '``'), '`') AS source
                FROM information_schema.tables
                WHERE table_schema = ? AND table_type IN ('BASE TABLE', 'SYSTEM VERSIONED') ORDER BY 1""";
    }

    @Override
    public boolean hidesColumns(Connection connection, SourceTable table) throws SQLException {
        return queryIfAllowed(connection, "SELECT * FROM " + table.source() + " LIMIT 0", 1)
                .isEmpty();
    }

    /** Returns a table's CREATE statement, unless the user may read only some of its columns. */
    final Optional<String> definition(Connection connection, SourceTable table) throws SQLException {
        if (!definitions.containsKey(table.name())) {
            queryIfAllowed(connection, "SHOW CREATE TABLE " + table.source(), 2)
                    .ifPresent(rows -> definitions.put(table.name(), rows.get(0)));
        }
        return Optional.ofNullable(definitions.get(table.name()));
    }

    private static Optional<List<String>> queryIfAllowed(Connection connection, String query, int column)
            throws SQLException {
        try {
            return Optional.of(Queries.list(connection, query, row -> row.getString(column)));
        } catch (SQLException e) {
            if (ACCESS_DENIED.contains(e.getErrorCode())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public String columns() {
        return """
                SELECT table_name, column_name AS name, is_nullable = 'YES' AS nullable, column_default, extra,
                  if(lower(extra) LIKE '%on update%', 'CURRENT_TIMESTAMP', NULL) AS on_update,
                  nullif(generation_expression, '') AS generated_as,
                  if(extra LIKE '%auto_increment%', concat('SELECT coalesce(max(auto_increment), 1), 1',
                    ' FROM information_schema.tables WHERE table_schema = ', quote(table_schema),
                    ' AND table_name = ', quote(table_name)), NULL) AS next_id,
                  data_type, column_type, character_maximum_length, numeric_precision, numeric_scale, datetime_precision,
                  character_set_name, collation_name, @@global.sql_mode LIKE '%STRICT%' AS is_strict
                FROM information_schema.columns WHERE table_schema = ? ORDER BY ordinal_position""";
    }

    @Override
    public ColumnType type(Connection connection, ResultSet column) throws SQLException {
        return MySqlTypes.of(column);
    }

    /** An enum that is NOT NULL defaults to its first label. */
    @Override
    public Optional<String> defaultValue(Connection connection, SourceTable table, ResultSet column)
            throws SQLException {
        String shown = column.getString("column_default");
        if (shown != null) {
            return Optional.of(declaredDefault(connection, table, column, shown));
        } else if (column.getString("data_type").equals("enum") && !column.getBoolean("nullable")) {
            return Optional.of(MySqlStrings.literal(MySqlTypes.labels(column).get(0)));
        }
        return Optional.empty();
    }

    /** Returns the SQL for a default, which the catalog shows without its emojis and with damaged bytes. */
    abstract String declaredDefault(Connection connection, SourceTable table, ResultSet column, String shown)
            throws SQLException;

    @Override
    public String function(String name) {
        return switch (name) {
            case "length" -> "octet_length";
            case "concat" -> SourceFunctions.CONCATENATION;
            default -> name;
        };
    }

    @Override
    public String queryDifferences() {
        return "5 / 2 is 2, concat() skips NULL, and a backslash escapes nothing";
    }

    @Override
    public String indexes() {
        return """
                SELECT table_name, index_name AS name, index_name = 'PRIMARY' AS is_primary, NOT non_unique AS is_unique,
                  NULL AS predicate, collation <=> 'D' AS descending, column_name, %s AS expression
                FROM information_schema.statistics
                WHERE table_schema = ? AND index_type NOT IN ('FULLTEXT', 'SPATIAL', 'VECTOR')
                ORDER BY index_name, seq_in_index""".formatted(indexExpression());
    }

    @Override
    public String foreignKeys() {
        return """
                SELECT table_name, constraint_name AS name, column_name, referenced_table_schema AS parent_schema,
                  referenced_table_name AS parent_table, referenced_column_name AS parent_column
                FROM information_schema.key_column_usage WHERE table_schema = ? AND referenced_column_name IS NOT NULL
                ORDER BY constraint_name, ordinal_position""";
    }

    /** The information schema hides the actions from a user who may only read. */
    @Override
    public String actions(Connection connection, SourceTable table, ResultSet key) throws SQLException {
        String definition = definition(connection, table)
                .orElseThrow(() -> new CopyException("this user may not read the foreign keys of " + table.name()
                        + ". GRANT SELECT on the whole table"));
        String name = quote(key.getString("name"));
        Matcher line = Pattern.compile("(?m)^ *CONSTRAINT " + Pattern.quote(name) + " FOREIGN KEY .*\\)([A-Z ]*),?$")
                .matcher(definition);
        if (!line.find()) {
            throw new CopyException("the definition of the foreign key " + name + " can't be read");
        }
        return line.group(1);
    }

    @Override
    public String sequences() {
        return """
                SELECT table_name AS name, concat('SELECT next_not_cached_value, increment FROM `',
                  replace(table_schema, '`', '``'), '`.`', replace(table_name, '`', '``'), '`') AS query
                FROM information_schema.tables WHERE table_schema = ? AND table_type = 'SEQUENCE' ORDER BY 1""";
    }

    @Override
    public String leftOut() {
        return """
                SELECT NULL AS table_name, concat('view ', table_name) AS description
                  FROM information_schema.tables WHERE table_schema = ? AND table_type = 'VIEW'
                UNION ALL SELECT NULL, concat(lower(routine_type), ' ', routine_name)
                  FROM information_schema.routines WHERE routine_schema = ?
                UNION ALL SELECT NULL, concat('event ', event_name) FROM information_schema.events WHERE event_schema = ?
                UNION ALL SELECT NULL, 'what %s hides from this user, who has no ALL PRIVILEGES: perhaps tables,'
                    ' checks, triggers and procedures' FROM DUAL WHERE NOT EXISTS(
                  SELECT 1 FROM (SELECT grantee, privilege_type FROM information_schema.user_privileges UNION ALL
                    SELECT grantee, privilege_type FROM information_schema.schema_privileges WHERE ? LIKE table_schema) p
                  WHERE replace(grantee, '''', '') = current_user() AND privilege_type = 'TRIGGER')
                UNION ALL SELECT event_object_table, concat('trigger ', trigger_name)
                  FROM information_schema.triggers WHERE trigger_schema = ?
                UNION ALL SELECT table_name, 'the history of its rows'
                  FROM information_schema.tables WHERE table_schema = ? AND table_type = 'SYSTEM VERSIONED'
                UNION ALL SELECT table_name, concat('writes during the import, perhaps: ', engine, ' has no snapshots')
                  FROM information_schema.tables WHERE table_schema = ? AND table_type = 'BASE TABLE' AND engine <> 'InnoDB'
                UNION ALL SELECT table_name, 'partitions (their rows are in the table)'
                  FROM information_schema.tables WHERE table_schema = ? AND create_options LIKE '%%partitioned%%'
                UNION ALL SELECT DISTINCT table_name, concat('index ', index_name, ' (', lower(index_type), ')')
                  FROM information_schema.statistics
                  WHERE table_schema = ? AND index_type IN ('FULLTEXT', 'SPATIAL', 'VECTOR')
                UNION ALL SELECT table_name, concat('the prefix length of ', column_name, ' in the key ', index_name)
                  FROM information_schema.statistics WHERE table_schema = ? AND sub_part > 0 AND NOT non_unique
                """.formatted(product());
    }

    @Override
    public String quote(String name) {
        return "`" + name.replace("`", "``") + "`";
    }

    /**
     * The server sends all rows without being asked, so a small fetch costs no round trips. MySQL's driver reads them all
     * into memory, except for one special size.
     */
    @Override
    public int fetchSize(Connection connection, SourceTable table) throws SQLException {
        return connection.getMetaData().getDriverName().startsWith("MySQL") ? Integer.MIN_VALUE : 1;
    }
}
