package io.lightraft.cli.source;

import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Properties;

/** H2 2. Names keep their case, which SQLite ignores. */
final class H2Dialect implements Dialect {

    private static final int FETCH_ROWS = 20;

    /** H2 reports this precision, or a larger one, for a type without a limit. */
    private static final int UNLIMITED = 100_000;

    /** Otherwise a mistyped file name would create a database. */
    @Override
    public void configure(String url, Properties properties) {
        if (!url.toUpperCase(Locale.ROOT).contains(";IFEXISTS=")) {
            properties.setProperty("IFEXISTS", "TRUE");
        }
    }

    @Override
    public List<String> begin() {
        return List.of(
                "SET LAZY_QUERY_EXECUTION TRUE", "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SNAPSHOT");
    }

    @Override
    public String currentSchema() {
        return "SELECT CURRENT_SCHEMA";
    }

    @Override
    public String tables() {
        return """
                SELECT table_name AS name, QUOTE_IDENT(table_schema) || '.' || QUOTE_IDENT(table_name) AS source
                FROM information_schema.tables
                WHERE table_schema = ? AND table_type = 'BASE TABLE' AND storage_type <> 'TABLE LINK' ORDER BY 1""";
    }

    @Override
    public String columns() {
        return """
                SELECT table_name, column_name AS name, is_nullable = 'YES' AS nullable,
                  COALESCE(column_default, domain_default) AS default_value, generation_expression AS generated_as,
                  CASE WHEN is_identity = 'YES' THEN CONCAT('SELECT ', COALESCE(identity_base, 1), ', 1') END AS next_id,
                  c.data_type, c.character_maximum_length, c.numeric_precision, c.numeric_scale
                FROM information_schema.columns c LEFT JOIN information_schema.domains d
                  ON d.domain_schema = c.domain_schema AND d.domain_name = c.domain_name
                WHERE table_schema = ? ORDER BY ordinal_position""";
    }

    @Override
    public ColumnType type(Connection connection, ResultSet column) throws SQLException {
        String name = column.getString("data_type").toUpperCase(Locale.ROOT);
        long length = limit(column.getLong("character_maximum_length"));
        return switch (name) {
            case "BOOLEAN" -> ColumnType.BOOLEAN;
            case "TINYINT", "SMALLINT" -> ColumnType.SMALLINT;
            case "INTEGER" -> ColumnType.INTEGER;
            case "BIGINT" -> ColumnType.BIGINT;
            case "NUMERIC" ->
                ColumnType.decimal((int) limit(column.getInt("numeric_precision")), column.getInt("numeric_scale"));
            case "DECFLOAT" -> ColumnType.NUMERIC;
            case "REAL" -> ColumnType.FLOAT;
            case "DOUBLE PRECISION" -> ColumnType.DOUBLE;
            case "CHARACTER VARYING" -> ColumnType.varchar(length);
            case "VARCHAR_IGNORECASE" -> ColumnType.varchar(length).ignoringCase();
            case "CHARACTER" -> ColumnType.padded(length);
            case "CHARACTER LARGE OBJECT", "JSON" -> ColumnType.TEXT;
            case "ENUM" -> ColumnType.ENUM;
            case "ARRAY" -> ColumnType.ARRAY.readAs("CAST(%s AS JSON)");
            case "BINARY", "BINARY VARYING", "BINARY LARGE OBJECT", "JAVA_OBJECT" -> ColumnType.BLOB;
            case "UUID" -> ColumnType.UUID;
            case "DATE" -> ColumnType.DATE;
            case "TIME" -> ColumnType.TIME;
            case "TIME WITH TIME ZONE" -> ColumnType.OFFSET_TIME;
            case "TIMESTAMP" -> ColumnType.DATE_TIME;
            case "TIMESTAMP WITH TIME ZONE" ->
                ColumnType.INSTANT.withRemark("timestamps keep their instant, not their offset");
            default -> ColumnType.unknown(name);
        };
    }

    private static long limit(long reported) {
        return reported < UNLIMITED ? reported : ColumnType.NO_LIMIT;
    }

    /** H2 invents a name for the index of a constraint. The user's name for it is the constraint's. */
    @Override
    public String indexes() {
        return """
                SELECT i.table_name, COALESCE((SELECT MIN(constraint_name) FROM information_schema.table_constraints k
                    WHERE k.index_schema = i.index_schema AND k.index_name = i.index_name
                    AND constraint_type = 'UNIQUE' AND i.is_generated), i.index_name) AS name,
                  index_type_name = 'PRIMARY KEY' AS is_primary, is_unique, NULL AS predicate,
                  ordering_specification = 'DESC' AS descending, column_name, NULL AS expression
                FROM information_schema.indexes i JOIN information_schema.index_columns c
                  ON c.index_schema = i.index_schema AND c.index_name = i.index_name AND c.table_name = i.table_name
                WHERE i.table_schema = ? AND index_type_name <> 'SPATIAL INDEX'
                AND (is_unique OR index_type_name NOT IN ('PRIMARY KEY', 'UNIQUE INDEX'))
                ORDER BY i.index_name, ordinal_position""";
    }

    @Override
    public String foreignKeys() {
        return """
                SELECT k.table_name, k.constraint_name AS name, k.column_name, p.table_schema AS parent_schema,
                  p.table_name AS parent_table, p.column_name AS parent_column,
                  CONCAT(' ON UPDATE ', update_rule, ' ON DELETE ', delete_rule) AS actions
                FROM information_schema.referential_constraints r
                JOIN information_schema.key_column_usage k
                  ON k.constraint_schema = r.constraint_schema AND k.constraint_name = r.constraint_name
                JOIN information_schema.key_column_usage p
                  ON p.constraint_schema = unique_constraint_schema AND p.constraint_name = unique_constraint_name
                  AND p.ordinal_position = k.position_in_unique_constraint
                WHERE r.constraint_schema = ? ORDER BY k.constraint_name, k.ordinal_position""";
    }

    @Override
    public String checks() {
        return """
                SELECT table_name, k.constraint_name AS name, check_clause AS expression
                FROM information_schema.table_constraints k JOIN information_schema.check_constraints c
                  ON c.constraint_schema = k.constraint_schema AND c.constraint_name = k.constraint_name
                WHERE table_schema = ? ORDER BY 2""";
    }

    @Override
    public String sequences() {
        return """
                SELECT sequence_name AS name,
                  CONCAT('SELECT ', COALESCE(base_value, maximum_value), ', ', increment) AS query
                FROM information_schema.sequences WHERE sequence_schema = ? ORDER BY 1""";
    }

    @Override
    public String leftOut() {
        return """
                SELECT CAST(NULL AS VARCHAR) AS table_name, CONCAT(LOWER(CASE storage_type WHEN 'TABLE LINK'
                    THEN 'linked table' ELSE table_type END), ' ', table_name) AS description
                  FROM information_schema.tables
                  WHERE table_schema = ? AND (table_type <> 'BASE TABLE' OR storage_type = 'TABLE LINK')
                UNION SELECT NULL, CONCAT('schema ', table_schema, ' (import it with --schema)')
                  FROM information_schema.tables
                  WHERE table_schema <> ? AND UPPER(table_schema) NOT IN ('INFORMATION_SCHEMA', 'PG_CATALOG')
                UNION SELECT NULL, CONCAT(LOWER(routine_type), ' ', routine_name)
                  FROM information_schema.routines WHERE routine_schema = ?
                UNION SELECT NULL, CONCAT('synonym ', synonym_name) FROM information_schema.synonyms WHERE synonym_schema = ?
                UNION SELECT NULL, CONCAT('constant ', constant_name)
                  FROM information_schema.constants WHERE constant_schema = ?
                UNION SELECT NULL, CONCAT('CHECK ', constraint_name, ' of the domain ', domain_name)
                  FROM information_schema.domain_constraints WHERE domain_schema = ?
                UNION SELECT NULL, CONCAT('collation ', setting_value)
                  FROM information_schema.settings WHERE setting_name = 'COLLATION' AND setting_value <> 'OFF'
                UNION SELECT event_object_table, CONCAT('trigger ', trigger_name)
                  FROM information_schema.triggers WHERE trigger_schema = ?
                UNION SELECT table_name, CONCAT('ON UPDATE ', column_on_update, ' of ', column_name)
                  FROM information_schema.columns WHERE table_schema = ? AND column_on_update IS NOT NULL
                UNION SELECT table_name, CONCAT('DEFAULT ON NULL of ', column_name)
                  FROM information_schema.columns WHERE table_schema = ? AND default_on_null AND is_identity = 'NO'
                UNION SELECT table_name, CONCAT('INCREMENT BY ', identity_increment, ' of its identity column')
                  FROM information_schema.columns WHERE table_schema = ? AND identity_increment <> 1
                UNION SELECT table_name, CONCAT('index ', index_name, ' (spatial)')
                  FROM information_schema.indexes WHERE table_schema = ? AND index_type_name = 'SPATIAL INDEX'
                UNION SELECT table_name, CONCAT('NULLS NOT DISTINCT of ', index_name) FROM information_schema.indexes
                  WHERE table_schema = ? AND index_type_name = 'UNIQUE INDEX' AND nulls_distinct <> 'YES'
                UNION SELECT table_name, CONCAT('other spellings of ', name, ' (SQLite ignores only the case of A to Z)')
                  FROM (SELECT table_name, CONCAT(table_name, '.', column_name) AS name
                    FROM information_schema.columns WHERE table_schema = ?) WHERE REGEXP_LIKE(name, '[\\p{Lu}&&[^A-Z]]')
                ORDER BY 2""";
    }

    @Override
    public String quote(String name) {
        return Token.quoted(name);
    }

    @Override
    public int fetchSize(Connection connection, SourceTable table) {
        return FETCH_ROWS;
    }
}
