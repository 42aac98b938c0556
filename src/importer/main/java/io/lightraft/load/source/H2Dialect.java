package io.lightraft.load.source;

import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * H2 2. Names keep their case, which SQLite ignores.
 *
 * <p>H2 builds a table of its catalog anew for each row of a join, which takes minutes with many tables. So the queries
 * read each once, with UNION ALL, and bring the rows together in windows or groups.
 */
final class H2Dialect implements Dialect {

    private static final int FETCH_ROWS = 20;

    /** H2 reports this precision, or a larger one, for a type without a limit. */
    private static final int UNLIMITED = 100_000;

    /** A string or a quoted name. With the prefix, its backslashes begin Unicode escapes. */
    private static final Pattern QUOTED = Pattern.compile("(U&)?('(?:[^']++|'')*+'|\"(?:[^\"]++|\"\")*+\")");

    private static final Pattern UNICODE_ESCAPE = Pattern.compile("\\\\(\\\\|\\+\\p{XDigit}{6}|\\p{XDigit}{4})");
    private static final Pattern STRING_OR_WORD = Pattern.compile("'[^']*'|(\\w+)");

    /** Whether the catalog says how a unique index treats NULL, as it does since H2 2.2. */
    private final boolean hasNullsDistinct;

    H2Dialect(DatabaseMetaData database) throws SQLException {
        if (database.getDatabaseMajorVersion() < 2) {
            throw new CopyException(
                    "H2 1 is too old. Export the database with SCRIPT, load that into H2 2 with RUNSCRIPT ... FROM_1X, and import the result");
        }
        hasNullsDistinct = database.getDatabaseMajorVersion() > 2 || database.getDatabaseMinorVersion() >= 2;
    }

    /** With DATABASE_TO_UPPER=FALSE, H2 knows the names of its catalog only in upper case. */
    private static String inUpperCase(String query) {
        return STRING_OR_WORD
                .matcher(query)
                .replaceAll(
                        match -> match.group(1) == null ? "$0" : match.group().toUpperCase(Locale.ROOT));
    }

    /** Otherwise a mistyped file name would create a database. */
    static void configure(String url, Properties properties) {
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
        return inUpperCase("""
                SELECT table_name AS name, QUOTE_IDENT(table_schema) || '.' || QUOTE_IDENT(table_name) AS source
                FROM information_schema.tables
                WHERE table_schema = ? AND table_type = 'BASE TABLE' AND storage_type <> 'TABLE LINK' ORDER BY 1""");
    }

    @Override
    public String columns() {
        return inUpperCase("""
                SELECT table_name, column_name AS name, is_nullable = 'YES' AS nullable,
                  COALESCE(column_default, domain_default) AS default_value, generation_expression AS generated_as,
                  CASE WHEN is_identity = 'YES' THEN CONCAT('SELECT ', COALESCE(identity_base, 1), ', 1') END AS next_id,
                  COALESCE(column_on_update, domain_on_update) AS on_update, identity_generation, is_visible,
                  table_schema, c.dtd_identifier, c.datetime_precision,
                  c.data_type, c.character_maximum_length, c.numeric_precision, c.numeric_scale
                FROM information_schema.columns c LEFT JOIN information_schema.domains d
                  ON d.domain_schema = c.domain_schema AND d.domain_name = c.domain_name
                WHERE table_schema = ? ORDER BY ordinal_position""");
    }

    @Override
    public ColumnType type(Connection connection, ResultSet column) throws SQLException {
        ColumnType type = baseType(connection, column);
        if (type.kind().isTemporal() && type.kind() != ValueKind.DATE) {
            type = type.withScale(column.getInt("datetime_precision"));
        }
        if ("ALWAYS".equals(column.getString("identity_generation"))) {
            type = type.withRemark(ACCEPTS_IDS);
        }
        return column.getBoolean("is_visible") ? type : type.withRemark(NOW_VISIBLE);
    }

    private ColumnType baseType(Connection connection, ResultSet column) throws SQLException {
        String name = column.getString("data_type").toUpperCase(Locale.ROOT);
        long length = limit(column.getLong("character_maximum_length"));
        return switch (name) {
            case "BOOLEAN" -> ColumnType.BOOLEAN;
            case "TINYINT" -> ColumnType.SMALLINT.signed(Byte.SIZE);
            case "SMALLINT" -> ColumnType.SMALLINT;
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
            case "CHARACTER LARGE OBJECT" -> ColumnType.TEXT;
            case "JSON" -> ColumnType.JSON.unlimited(); // H2 takes any text, as a JSON string
            case "ENUM" -> ColumnType.enumOf(labels(connection, column)).collate(Collation.NOCASE);
            case "ARRAY" -> ColumnType.ARRAY.readAs("CAST(%s AS JSON)");
            case "BINARY", "BINARY VARYING", "BINARY LARGE OBJECT", "JAVA_OBJECT" -> ColumnType.BLOB;
            case "UUID" -> ColumnType.UUID;
            case "DATE" -> ColumnType.DATE;
            case "TIME" -> ColumnType.TIME;
            case "TIME WITH TIME ZONE" -> ColumnType.OFFSET_TIME;
            case "TIMESTAMP" -> ColumnType.DATE_TIME.withTimeKind();
            case "TIMESTAMP WITH TIME ZONE" ->
                ColumnType.INSTANT
                        .withTimeKind()
                        .withRemark(
                                "timestamps keep their instant, not their offset. If you need it, give it a column");
            default -> ColumnType.unknown(name);
        };
    }

    private List<String> labels(Connection connection, ResultSet column) throws SQLException {
        String type = Queries.list(
                        connection,
                        "SELECT DATA_TYPE_SQL(?, ?, 'TABLE', ?)",
                        row -> row.getString(1),
                        column.getString("table_schema"),
                        column.getString("table_name"),
                        column.getString("dtd_identifier"))
                .get(0);
        return SqlLexer.tokens(withStandardStrings(type)).stream()
                .filter(token -> token.kind() == Token.Kind.STRING)
                .map(Token::text)
                .toList();
    }

    @Override
    public String withStandardStrings(String expression) {
        return QUOTED.matcher(expression)
                .replaceAll(
                        match -> match.group(1) == null ? "$0" : Matcher.quoteReplacement(unescape(match.group(2))));
    }

    private static String unescape(String text) {
        return UNICODE_ESCAPE.matcher(text).replaceAll(escape -> {
            String code = escape.group(1);
            return Matcher.quoteReplacement(code.equals("\\") ? code : Character.toString(Integer.parseInt(code, 16)));
        });
    }

    @Override
    public String queryDifferences() {
        return "a cast to a date gives a number";
    }

    private static long limit(long reported) {
        return reported < UNLIMITED ? reported : ColumnType.NO_LIMIT;
    }

    /** H2 invents a name for the index of a constraint. The user's name for it is the constraint's. */
    @Override
    public String indexes() {
        return inUpperCase("""
                SELECT table_name, COALESCE(CASE WHEN BOOL_OR(is_generated) OVER same_index
                    THEN MIN(constraint_name) OVER same_index END, index_name) AS name,
                  MAX(kind) OVER same_index = 'PRIMARY KEY' AS is_primary, is_unique, NULL AS predicate,
                  ordering = 'DESC' AS descending, column_name, NULL AS expression
                FROM (SELECT index_name, table_name, column_name, ordinal_position, ordering_specification AS ordering,
                    is_unique, NULL AS kind, NULL AS is_generated, NULL AS constraint_name
                    FROM information_schema.index_columns WHERE table_schema = ?
                  UNION ALL SELECT index_name, table_name, NULL, NULL, NULL, NULL, index_type_name, is_generated, NULL
                    FROM information_schema.indexes WHERE table_schema = ?
                  UNION ALL SELECT index_name, table_name, NULL, NULL, NULL, NULL, NULL, NULL, constraint_name
                    FROM information_schema.table_constraints WHERE table_schema = ? AND constraint_type = 'UNIQUE')
                WINDOW same_index AS (PARTITION BY table_name, index_name)
                QUALIFY column_name IS NOT NULL AND MAX(kind) OVER same_index <> 'SPATIAL INDEX'
                AND (is_unique OR MAX(kind) OVER same_index NOT IN ('PRIMARY KEY', 'UNIQUE INDEX'))
                ORDER BY index_name, ordinal_position""");
    }

    @Override
    public String foreignKeys() {
        return inUpperCase("""
                SELECT table_name, name, column_name, actions, key_schema AS parent_schema,
                  MAX(table_name) FILTER (WHERE actions IS NULL) OVER same_key_column AS parent_table,
                  MAX(column_name) FILTER (WHERE actions IS NULL) OVER same_key_column AS parent_column
                FROM (SELECT owner, name, table_name, column_name, ordinal_position, key_position,
                    COALESCE(MAX(to_schema) OVER same_constraint, owner) AS key_schema,
                    COALESCE(MAX(to_key) OVER same_constraint, name) AS key_name, MAX(rules) OVER same_constraint AS actions
                  FROM (SELECT constraint_schema AS owner, constraint_name AS name, table_name, column_name,
                      ordinal_position, COALESCE(position_in_unique_constraint, ordinal_position) AS key_position,
                      NULL AS to_schema, NULL AS to_key, NULL AS rules FROM information_schema.key_column_usage
                    UNION ALL SELECT constraint_schema, constraint_name, NULL, NULL, NULL, NULL, unique_constraint_schema,
                      unique_constraint_name, CONCAT(' ON UPDATE ', update_rule, ' ON DELETE ', delete_rule)
                      FROM information_schema.referential_constraints)
                  WINDOW same_constraint AS (PARTITION BY owner, name))
                WINDOW same_key_column AS (PARTITION BY key_schema, key_name, key_position)
                QUALIFY owner = ? AND actions IS NOT NULL AND column_name IS NOT NULL
                ORDER BY name, ordinal_position""");
    }

    @Override
    public String checks() {
        return inUpperCase("""
                SELECT MAX(owner) AS table_name, constraint_name AS name, MAX(clause) AS expression, NULL AS column_name
                FROM (SELECT constraint_name, table_name AS owner, NULL AS clause
                    FROM information_schema.table_constraints WHERE table_schema = ?
                  UNION ALL SELECT constraint_name, NULL, check_clause
                    FROM information_schema.check_constraints WHERE constraint_schema = ?)
                GROUP BY constraint_name HAVING COUNT(*) = 2
                UNION ALL SELECT table_name, CONCAT(k.constraint_name, ' of ', column_name), check_clause, column_name
                FROM information_schema.domain_constraints k LEFT JOIN information_schema.check_constraints c
                  ON c.constraint_schema = k.constraint_schema AND c.constraint_name = k.constraint_name
                LEFT JOIN information_schema.columns o
                  ON o.domain_schema = k.domain_schema AND o.domain_name = k.domain_name
                WHERE table_schema = ? ORDER BY 2""");
    }

    @Override
    public String sequences() {
        return inUpperCase("""
                SELECT sequence_name AS name,
                  CONCAT('SELECT ', COALESCE(base_value, maximum_value), ', ', increment) AS query
                FROM information_schema.sequences WHERE sequence_schema = ? ORDER BY 1""");
    }

    @Override
    public String leftOut() {
        return inUpperCase("""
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
                UNION SELECT NULL, CONCAT('CHECK ', constraint_name, ' in the domains based on ', domain_name)
                  FROM information_schema.domain_constraints
                  WHERE domain_name IN (SELECT parent_domain_name FROM information_schema.domains)
                UNION SELECT NULL, CONCAT('collation ', setting_value)
                  FROM information_schema.settings WHERE setting_name = 'COLLATION' AND setting_value <> 'OFF'
                UNION SELECT event_object_table, CONCAT('trigger ', trigger_name)
                  FROM information_schema.triggers WHERE trigger_schema = ?
                UNION SELECT table_name, CONCAT('DEFAULT ON NULL of ', column_name)
                  FROM information_schema.columns WHERE table_schema = ? AND default_on_null AND is_identity = 'NO'
                UNION SELECT table_name, CONCAT('INCREMENT BY ', identity_increment, ' of its identity column')
                  FROM information_schema.columns WHERE table_schema = ? AND identity_increment <> 1
                UNION SELECT table_name, CONCAT('index ', index_name, ' (spatial)')
                  FROM information_schema.indexes WHERE table_schema = ? AND index_type_name = 'SPATIAL INDEX'
                UNION SELECT table_name, CONCAT('NULLS NOT DISTINCT of ', index_name) FROM information_schema.indexes
                  WHERE table_schema = ? AND index_type_name = 'UNIQUE INDEX' AND %s
                UNION SELECT table_name, CONCAT('other spellings of ', name, ' (SQLite ignores only the case of A to Z)')
                  FROM (SELECT table_name, CONCAT(table_name, '.', column_name) AS name
                    FROM information_schema.columns WHERE table_schema = ?) WHERE REGEXP_LIKE(name, '[\\p{Lu}&&[^A-Z]]')
                ORDER BY 2""".formatted(hasNullsDistinct ? "nulls_distinct <> 'YES'" : "FALSE"));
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
