package io.lightraft.cli.source;

import io.lightraft.sql.connection.Queries;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** MariaDB, where a schema is called a database. */
final class MariaDbDialect implements Dialect {

    /** The values of a tinyint(1) are kept as they are, also those other than 0 and 1. */
    private static final ColumnType FLAG =
            ColumnType.of(ValueKind.INTEGER, "BOOLEAN").readAs("%s + 0");

    /** The largest unsigned 64-bit number, which turns {@code sql_select_limit} off. */
    private static final String ALL_ROWS = "18446744073709551615";

    @Override
    public List<String> begin() {
        return List.of(
                "SET time_zone = '+00:00', sql_mode = '', sql_select_limit = " + ALL_ROWS
                        + ", max_statement_time = 0, net_write_timeout = 3600, sql_quote_show_create = 1",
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
    public String columns() {
        return """
                SELECT c.table_name, column_name AS name, is_nullable = 'YES' AS nullable,
                  column_default AS default_value, generation_expression AS generated_as,
                  if(extra LIKE '%auto_increment%', concat('SELECT ', coalesce(auto_increment, 1), ', 1'), NULL) AS next_id,
                  data_type, column_type, character_maximum_length, numeric_precision, numeric_scale, collation_name
                FROM information_schema.columns c JOIN information_schema.tables t ON BINARY t.table_name = c.table_name
                WHERE c.table_schema = ? AND t.table_schema = ? ORDER BY ordinal_position""";
    }

    @Override
    public ColumnType type(Connection connection, ResultSet column) throws SQLException {
        ColumnType type = typeWithoutCollation(column);
        boolean ignoresCase = String.valueOf(column.getString("collation_name")).endsWith("_ci");
        if (!ignoresCase) {
            return type;
        }
        return type.ignoringCase()
                .withRemark(type.remark().orElse("comparisons still ignore case, but not accents or trailing spaces"));
    }

    /** Most types are read through an expression, or else the JDBC driver would reinterpret them. */
    private static ColumnType typeWithoutCollation(ResultSet column) throws SQLException {
        String name = column.getString("data_type");
        String fullName = column.getString("column_type");
        return switch (name) {
            case "tinyint" -> fullName.startsWith("tinyint(1)") ? FLAG : ColumnType.SMALLINT;
            case "bit" -> fullName.equals("bit(1)") ? FLAG : ColumnType.BIGINT.readAs("CAST(%s AS UNSIGNED)");
            case "smallint" -> fullName.contains("unsigned") ? ColumnType.INTEGER : ColumnType.SMALLINT;
            case "year" -> ColumnType.SMALLINT.readAs("%s + 0");
            case "mediumint", "int" -> fullName.contains("unsigned") ? ColumnType.BIGINT : ColumnType.INTEGER;
            case "bigint" -> ColumnType.BIGINT;
            case "decimal" -> ColumnType.decimal(column.getInt("numeric_precision"), column.getInt("numeric_scale"));
            case "float" -> ColumnType.FLOAT.readAs("CAST(%s AS DOUBLE)"); // a float is sent with only six digits
            case "double" -> ColumnType.DOUBLE;
            case "char", "varchar" -> ColumnType.varchar(column.getLong("character_maximum_length"));
            case "tinytext", "text", "mediumtext", "longtext" -> ColumnType.TEXT;
            case "enum" -> ColumnType.ENUM;
            case "binary", "varbinary", "tinyblob", "blob", "mediumblob", "longblob" -> ColumnType.BLOB;
            case "uuid" -> ColumnType.UUID;
            case "date" -> ColumnType.DATE.readAs("CAST(%s AS CHAR)");
            case "time" -> ColumnType.TIME.readAs("CAST(%s AS CHAR)");
            case "datetime" -> ColumnType.DATE_TIME.readAs("CAST(%s AS CHAR)");
            case "timestamp" -> ColumnType.INSTANT.readAs("concat(%s, 'Z')");
            case "set", "inet4", "inet6" -> ColumnType.unknown(name);
            default -> ColumnType.BLOB.withRemark("values of the type " + name + " are blobs, as MariaDB stores them");
        };
    }

    @Override
    public String indexes() {
        return """
                SELECT table_name, index_name AS name, index_name = 'PRIMARY' AS is_primary, NOT non_unique AS is_unique,
                  NULL AS predicate, collation <=> 'D' AS descending, column_name, NULL AS expression
                FROM information_schema.statistics
                WHERE table_schema = ? AND index_type NOT IN ('FULLTEXT', 'SPATIAL', 'VECTOR')
                ORDER BY index_name, seq_in_index""";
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
        String definition = Queries.list(connection, "SHOW CREATE TABLE " + table.source(), row -> row.getString(2))
                .get(0);
        String name = quote(key.getString("name"));
        Matcher line = Pattern.compile("(?m)^ *CONSTRAINT " + Pattern.quote(name) + " FOREIGN KEY .*\\)([A-Z ]*),?$")
                .matcher(definition);
        if (!line.find()) {
            throw new CopyException("the definition of the foreign key " + name + " can't be read");
        }
        return line.group(1);
    }

    @Override
    public String checks() {
        return """
                SELECT table_name, constraint_name AS name, check_clause AS expression
                FROM information_schema.check_constraints WHERE constraint_schema = ? ORDER BY 2""";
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
                UNION ALL SELECT NULL, 'what MariaDB hides from this user, who has no ALL PRIVILEGES: perhaps tables,'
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
                  FROM information_schema.tables WHERE table_schema = ? AND create_options LIKE '%partitioned%'
                UNION ALL SELECT table_name, concat(extra, ' of ', column_name)
                  FROM information_schema.columns WHERE table_schema = ? AND extra LIKE '%on update%'
                UNION ALL SELECT DISTINCT table_name, concat('index ', index_name, ' (', lower(index_type), ')')
                  FROM information_schema.statistics
                  WHERE table_schema = ? AND index_type IN ('FULLTEXT', 'SPATIAL', 'VECTOR')
                UNION ALL SELECT table_name, concat('the prefix length of ', column_name, ' in the key ', index_name)
                  FROM information_schema.statistics WHERE table_schema = ? AND sub_part > 0 AND NOT non_unique
                ORDER BY 2""";
    }

    @Override
    public String quote(String name) {
        return "`" + name.replace("`", "``") + "`";
    }

    /** The server sends all rows without being asked, so a small fetch costs no round trips. */
    @Override
    public int fetchSize(Connection connection, SourceTable table) {
        return 1;
    }
}
