package io.lightraft.load.source;

import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.text.Token;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

/** PostgreSQL 12 and later. A partitioned table is copied as one table. */
final class PostgresDialect implements Dialect {

    private static final String INSUFFICIENT_PRIVILEGE = "42501";
    private static final int FETCH_BYTES = 4 << 20;
    private static final int MAX_FETCH_ROWS = 5_000;

    /** A type modifier counts the header of a value too. */
    private static final int HEADER_BYTES = 4;

    private static final int SCALE_BITS = 11;

    /** Money is a 64-bit count of cents. */
    private static final ColumnType MONEY = ColumnType.decimal(19, 2).readAs("(%s)::numeric");

    /** The estimated size of a value that is neither text nor bytes. */
    private static final int SMALL_VALUE_BYTES = 32;

    /** Defines {@code s}, the schema, and {@code t}, its tables with what follows FROM to read them. */
    private static final String WITH_TABLES = """
            WITH RECURSIVE s AS (SELECT oid, nspname FROM pg_namespace WHERE nspname = ?),
            t AS (SELECT c.oid, c.relname, c.relkind, c.relrowsecurity,
                    CASE c.relkind WHEN 'r' THEN 'ONLY ' ELSE '' END || c.oid::regclass AS source
                  FROM pg_class c JOIN s ON s.oid = c.relnamespace
                  WHERE c.relkind IN ('r', 'p') AND NOT c.relispartition)
            """;

    /**
     * Adds {@code q}, all sequences. They are read directly if that is allowed, because pg_sequence_last_value hides a
     * value that is not used yet.
     */
    private static final String WITH_SEQUENCES = WITH_TABLES + """
            , q AS NOT MATERIALIZED (SELECT seqrelid, seqincrement, seqcycle, format(CASE
                      WHEN has_sequence_privilege(seqrelid, 'SELECT') AND has_schema_privilege(relnamespace, 'USAGE')
                        THEN 'SELECT last_value + CASE WHEN is_called THEN %1$s ELSE 0 END, %1$s FROM %2$s'
                      WHEN has_sequence_privilege(seqrelid, 'SELECT, USAGE')
                        THEN 'SELECT coalesce(pg_sequence_last_value(%3$s) + %1$s, %4$s), %1$s'
                      ELSE 'SELECT NULL, %1$s' END, seqincrement, seqrelid::regclass, seqrelid, seqstart) AS query
                    FROM pg_sequence JOIN pg_class ON oid = seqrelid)
            """;

    /** Adds {@code c}, which has each column with its type, and again with each type that a domain is based on. */
    private static final String WITH_COLUMNS = WITH_SEQUENCES + """
            , c AS (SELECT attrelid, attnum, atttypid AS type, atttypmod AS modifier, attnotnull AS required,
                      NULL::text COLLATE "C" AS domain_default
                    FROM pg_attribute JOIN t ON t.oid = attrelid WHERE attnum > 0 AND NOT attisdropped
                    UNION ALL
                    SELECT attrelid, attnum, typbasetype, typtypmod, required OR typnotnull,
                      coalesce(domain_default, pg_get_expr(typdefaultbin, 0))
                    FROM c JOIN pg_type y ON y.oid = c.type AND typtype = 'd')
            """;

    @Override
    public List<String> begin() {
        return List.of(
                "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY",
                "SET LOCAL TimeZone = 'UTC'",
                "SET LOCAL IntervalStyle = iso_8601",
                "SET LOCAL standard_conforming_strings = on",
                "SET LOCAL extra_float_digits = 3",
                "SET LOCAL statement_timeout = 0",
                "SET LOCAL idle_in_transaction_session_timeout = 0",
                "SET LOCAL row_security = off"); // fails a query that would miss rows
    }

    @Override
    public String currentSchema() {
        return "SELECT current_schema()";
    }

    @Override
    public String tables() {
        return WITH_TABLES + "SELECT relname AS name, source FROM t ORDER BY 1";
    }

    /** After a TRUNCATE, or an ALTER TABLE that rewrites it, a table is empty in older snapshots. */
    @Override
    public void protect(Connection connection, String source) throws SQLException {
        try {
            SqliteConnections.execute(connection, "LOCK TABLE " + source + " IN ACCESS SHARE MODE");
        } catch (SQLException e) {
            if (INSUFFICIENT_PRIVILEGE.equals(e.getSQLState())) {
                throw new CopyException(
                        e.getMessage()
                                + ". GRANT this user USAGE on the schema and SELECT on the whole table, or list the other tables with --table");
            }
            throw e;
        }
    }

    @Override
    public String columns() {
        return WITH_COLUMNS + """
                SELECT t.relname AS table_name, t.source, attname AS name, NOT required AS nullable,
                  CASE WHEN attgenerated = '' THEN coalesce(pg_get_expr(adbin, adrelid), domain_default) END
                    AS default_value,
                  CASE WHEN attgenerated <> '' THEN pg_get_expr(adbin, adrelid) END AS generated_as,
                  (SELECT query FROM q JOIN pg_depend ON classid = 'pg_class'::regclass AND objid = seqrelid
                   WHERE deptype = 'i' AND refclassid = 'pg_class'::regclass AND refobjid = t.oid
                   AND refobjsubid = c.attnum AND attidentity <> '') AS next_id,
                  CASE WHEN typcategory = 'A' THEN '[]' WHEN typtype = 'e' THEN 'enum' ELSE typname END AS type_name,
                  ARRAY(SELECT enumlabel::text FROM pg_enum WHERE enumtypid = y.oid ORDER BY enumsortorder) AS labels,
                  NULL AS on_update, attidentity = 'a' AS is_always_generated,
                  modifier, EXISTS(SELECT FROM pg_largeobject_metadata) AS has_large_objects
                FROM c JOIN t ON t.oid = c.attrelid JOIN pg_attribute USING (attrelid, attnum)
                JOIN pg_type y ON y.oid = c.type AND typtype <> 'd'
                LEFT JOIN pg_attrdef ON adrelid = c.attrelid AND adnum = c.attnum
                ORDER BY t.relname, c.attnum""";
    }

    @Override
    public ColumnType type(Connection connection, ResultSet column) throws SQLException {
        String name = column.getString("type_name");
        int modifier = column.getInt("modifier");
        int size = Math.max(0, modifier - HEADER_BYTES);
        ColumnType type = switch (name) {
            case "bool" -> ColumnType.BOOLEAN;
            case "bit" -> modifier == 1 ? ColumnType.BOOLEAN.readAs("(%s)::int") : ColumnType.unknown(name);
            case "int2" -> ColumnType.SMALLINT;
            case "int4" -> ColumnType.INTEGER;
            case "int8" -> ColumnType.BIGINT;
            case "numeric" -> numeric(size);
            case "money" -> MONEY;
            case "float4" -> ColumnType.FLOAT;
            case "float8" -> ColumnType.DOUBLE;
            case "varchar" -> ColumnType.varchar(size);
            case "bpchar" -> ColumnType.padded(size);
            case "text" ->
                holdsIdsOfLargeObjects(connection, column)
                        ? ColumnType.largeObjectText("convert_from(lo_get((%s)::oid), 'UTF8')")
                        : ColumnType.TEXT;
            case "name", "char", "xml" -> ColumnType.TEXT;
            case "json", "jsonb" -> ColumnType.JSON;
            case "citext" -> ColumnType.TEXT.ignoringCase();
            case "enum" ->
                ColumnType.enumOf(List.of((String[]) column.getArray("labels").getArray()));
            case "[]" -> ColumnType.ARRAY.readAs("to_json(%s)");
            case "bytea" -> ColumnType.BLOB;
            case "oid" -> largeObjectOrNumber(connection, column);
            case "uuid" -> ColumnType.UUID;
            case "date" -> ColumnType.DATE;
            case "time" -> ColumnType.TIME;
            case "timetz" -> ColumnType.OFFSET_TIME;
            case "timestamp" -> ColumnType.DATE_TIME;
            case "timestamptz" -> ColumnType.INSTANT;
            case "interval" -> ColumnType.INTERVAL;
            default -> ColumnType.unknown(name);
        };
        if (type.kind().isTemporal()) {
            return (modifier < 0 ? type : type.withScale(modifier))
                    .withTimeKind()
                    .readAs("(%s)::text");
        }
        return column.getBoolean("is_always_generated") ? type.withRemark(ACCEPTS_IDS) : type;
    }

    @Override
    public String queryDifferences() {
        return "ORDER BY puts NULL first, and a cast to a date gives a number";
    }

    /** The upper half of the size is the precision. Its lowest bits are the scale, which may be negative. */
    private static ColumnType numeric(int size) {
        int precision = size >> Short.SIZE;
        int aboveScale = Integer.SIZE - SCALE_BITS;
        int scale = (size << aboveScale) >> aboveScale; // extends the sign
        return ColumnType.decimal(precision, scale);
    }

    /** Hibernate keeps a {@code @Lob} as a large object, whether it is text or bytes. The driver reads a blob as both. */
    private ColumnType largeObjectOrNumber(Connection connection, ResultSet column) throws SQLException {
        String query = "SELECT count(c.%1$s) = 0 OR count(o.oid) > 0 FROM %2$s c"
                + " LEFT JOIN pg_largeobject_metadata o ON o.oid = c.%1$s";
        String sql = query.formatted(quote(column.getString("name")), column.getString("source"));
        return Queries.list(connection, sql, row -> row.getBoolean(1)).get(0)
                ? ColumnType.BLOB.readAs("lo_get(%s)").withRemark("large objects are blobs in their rows")
                : ColumnType.BIGINT.withRemark("oids that name no large object are numbers");
    }

    /** Hibernate makes a large object of a {@code @Lob} even if its column is text, and stores the id there. */
    private boolean holdsIdsOfLargeObjects(Connection connection, ResultSet column) throws SQLException {
        if (!column.getBoolean("has_large_objects")) {
            return false;
        }
        String query = """
                SELECT EXISTS(SELECT FROM %2$s c WHERE c.%1$s IS NOT NULL)
                  AND NOT EXISTS(SELECT FROM %2$s c WHERE c.%1$s IS NOT NULL AND NOT EXISTS(
                    SELECT FROM pg_largeobject_metadata o WHERE o.oid = CASE
                      WHEN c.%1$s COLLATE "C" ~ '^[0-9]{1,10}$' THEN least(c.%1$s::bigint, 4294967295)::oid END))""";
        String sql = query.formatted(quote(column.getString("name")), column.getString("source"));
        return Queries.list(connection, sql, row -> row.getBoolean(1)).get(0);
    }

    @Override
    public String indexes() {
        return WITH_TABLES + """
                SELECT t.relname AS table_name, x.relname AS name, indisprimary AS is_primary, indisunique AS is_unique,
                  pg_get_expr(indpred, indrelid) AS predicate, indoption[n] & 1 = 1 AS descending,
                  attname AS column_name, pg_get_indexdef(indexrelid, n + 1, false) AS expression
                FROM pg_index JOIN t ON t.oid = indrelid JOIN pg_class x ON x.oid = indexrelid
                JOIN pg_am m ON m.oid = x.relam CROSS JOIN generate_series(0, indnkeyatts - 1) n
                LEFT JOIN pg_attribute ON attrelid = indrelid AND attnum = indkey[n]
                WHERE amname IN ('btree', 'hash') AND indisvalid AND NOT indisexclusion
                ORDER BY x.relname, n""";
    }

    @Override
    public String foreignKeys() {
        return WITH_TABLES + """
                , rule(code, action) AS (VALUES ('a', 'NO ACTION'), ('r', 'RESTRICT'), ('c', 'CASCADE'),
                    ('n', 'SET NULL'), ('d', 'SET DEFAULT'))
                SELECT t.relname AS table_name, conname AS name, a.attname AS column_name, nspname AS parent_schema,
                  p.relname AS parent_table, b.attname AS parent_column,
                  concat(' ON UPDATE ' || u.action,
                    CASE WHEN to_jsonb(k) ->> 'confdelsetcols' IS NULL THEN ' ON DELETE ' || d.action END,
                    CASE WHEN condeferred THEN ' DEFERRABLE INITIALLY DEFERRED' END) AS actions
                FROM pg_constraint k JOIN t ON t.oid = conrelid JOIN pg_class p ON p.oid = confrelid
                JOIN pg_namespace ps ON ps.oid = p.relnamespace CROSS JOIN generate_subscripts(conkey, 1) n
                JOIN pg_attribute a ON a.attrelid = conrelid AND a.attnum = conkey[n]
                JOIN pg_attribute b ON b.attrelid = confrelid AND b.attnum = confkey[n]
                JOIN rule u ON u.code = confupdtype::text JOIN rule d ON d.code = confdeltype::text
                WHERE contype = 'f' AND conparentid = 0 AND to_jsonb(k) ->> 'conenforced' IS DISTINCT FROM 'false'
                ORDER BY conname, n""";
    }

    @Override
    public String checks() {
        return WITH_COLUMNS + """
                SELECT relname AS table_name, conname::text AS name, pg_get_expr(conbin, conrelid) AS expression,
                  NULL AS column_name
                FROM pg_constraint k JOIN t ON t.oid = conrelid
                WHERE contype = 'c' AND to_jsonb(k) ->> 'conenforced' IS DISTINCT FROM 'false'
                UNION ALL SELECT relname, conname || ' of ' || attname, pg_get_expr(conbin, 0), attname
                FROM c JOIN pg_constraint ON contypid = c.type AND contype = 'c' JOIN t ON t.oid = c.attrelid
                JOIN pg_attribute USING (attrelid, attnum)
                ORDER BY 2""";
    }

    @Override
    public String sequences() {
        return WITH_SEQUENCES + """
                SELECT relname AS name, query FROM q JOIN pg_class c ON c.oid = seqrelid JOIN s ON s.oid = relnamespace
                WHERE NOT EXISTS(
                  SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = seqrelid AND deptype = 'i')
                ORDER BY 1""";
    }

    @Override
    public String leftOut() {
        return WITH_SEQUENCES + """
                SELECT NULL::name AS table_name,
                  CASE relkind WHEN 'v' THEN 'view ' WHEN 'm' THEN 'materialized view ' ELSE 'foreign table ' END
                    || relname AS description
                FROM pg_class JOIN s ON s.oid = relnamespace WHERE relkind IN ('v', 'm', 'f') AND NOT relispartition
                UNION ALL SELECT NULL, format('schema %s (import it with --schema)', nspname) FROM pg_namespace n
                  WHERE nspname !~ '^pg_|^information_schema$' AND n.oid NOT IN (SELECT oid FROM s)
                  AND EXISTS(SELECT FROM pg_depend WHERE refclassid = 'pg_namespace'::regclass AND refobjid = n.oid)
                UNION ALL SELECT NULL, CASE prokind WHEN 'p' THEN 'procedure ' ELSE 'function ' END || proname
                  FROM pg_proc p JOIN s ON s.oid = pronamespace WHERE NOT EXISTS(
                    SELECT FROM pg_depend WHERE classid = 'pg_proc'::regclass AND objid = p.oid AND deptype IN ('e', 'i'))
                UNION ALL SELECT NULL, 'extension ' || extname FROM pg_extension WHERE extname <> 'plpgsql'
                UNION ALL SELECT NULL, 'event trigger ' || evtname FROM pg_event_trigger
                UNION ALL SELECT NULL, 'large objects that no imported column refers to, if there are any'
                  WHERE EXISTS(SELECT FROM pg_largeobject_metadata)
                UNION ALL SELECT NULL, 'CYCLE of the sequence ' || relname
                  FROM q JOIN pg_class c ON c.oid = seqrelid JOIN s ON s.oid = relnamespace WHERE seqcycle
                UNION ALL SELECT relname, format('constraint %s (NOT ENFORCED)', conname)
                  FROM pg_constraint k JOIN t ON t.oid = conrelid WHERE to_jsonb(k) ->> 'conenforced' = 'false'
                UNION ALL SELECT relname, 'trigger ' || tgname
                  FROM pg_trigger JOIN t ON t.oid = tgrelid WHERE NOT tgisinternal
                UNION ALL SELECT relname, 'rule ' || rulename FROM pg_rewrite JOIN t ON t.oid = ev_class
                UNION ALL SELECT relname, 'row security policy ' || polname FROM pg_policy JOIN t ON t.oid = polrelid
                UNION ALL SELECT relname, format('partition %s, with its own indexes, constraints and triggers'
                    || ' (its rows are in the table)', relid)
                  FROM t, pg_partition_tree(t.oid) WHERE level > 0
                UNION ALL SELECT NULL, format('partition %s (import the schema of its table)', relname)
                  FROM pg_class c JOIN s ON s.oid = relnamespace WHERE relispartition AND relkind IN ('r', 'p', 'f')
                  AND pg_partition_root(c.oid) NOT IN (SELECT oid FROM t)
                UNION ALL SELECT relname, format('inheritance by %s, whose rows are not in this table', inhrelid::regclass)
                  FROM pg_inherits JOIN t ON t.oid = inhparent WHERE relkind = 'r'
                UNION ALL SELECT t.relname, format('%s %s (%s)', CASE WHEN indisexclusion THEN 'exclusion constraint'
                    WHEN indisvalid THEN 'index' ELSE 'invalid index' END, x.relname, amname)
                  FROM pg_index JOIN t ON t.oid = indrelid JOIN pg_class x ON x.oid = indexrelid
                  JOIN pg_am m ON m.oid = x.relam WHERE amname NOT IN ('btree', 'hash') OR NOT indisvalid OR indisexclusion
                UNION ALL SELECT relname, format('NULLS NOT DISTINCT of %s', indexrelid::regclass)
                  FROM pg_index i JOIN t ON t.oid = indrelid WHERE to_jsonb(i) ->> 'indnullsnotdistinct' = 'true'
                UNION ALL SELECT relname, format('%s of %s', clause, conname)
                  FROM pg_constraint k JOIN t ON t.oid = conrelid, LATERAL (VALUES
                    ('DEFERRABLE', condeferrable AND NOT (contype = 'f' AND condeferred) AND contype <> 't'),
                    ('MATCH FULL', confmatchtype = 'f' AND cardinality(conkey) > 1),
                    ('ON DELETE SET (columns)', to_jsonb(k) ->> 'confdelsetcols' IS NOT NULL)) c(clause, applies)
                  WHERE applies AND conparentid = 0
                UNION ALL SELECT relname, format('collation %s of %s', collname, attname)
                  FROM pg_attribute JOIN t ON t.oid = attrelid JOIN pg_collation c ON c.oid = attcollation
                  WHERE collname NOT IN ('default', 'C', 'POSIX')
                UNION ALL SELECT relname, format('INCREMENT BY %s of its identity column', seqincrement)
                  FROM q JOIN pg_depend ON classid = 'pg_class'::regclass AND objid = seqrelid AND deptype = 'i'
                  JOIN t ON t.oid = refobjid WHERE seqincrement <> 1
                ORDER BY 2""";
    }

    @Override
    public String quote(String name) {
        return Token.quoted(name);
    }

    /** Each fetch is a round trip, so it takes as many rows as fit if all were the largest. */
    @Override
    public int fetchSize(Connection connection, SourceTable table) throws SQLException {
        String sizes = table.columns().stream()
                .map(PostgresDialect::size)
                .collect(Collectors.joining(" + ", "SELECT max(1::bigint + ", ") FROM " + table.source()));
        long largest = Queries.list(connection, sizes, row -> row.getLong(1)).get(0);
        return (int) Math.min(MAX_FETCH_ROWS, 1 + FETCH_BYTES / Math.max(1, largest));
    }

    private static String size(SourceTable.Column column) {
        return switch (column.type().kind()) {
            case BYTES -> "coalesce(octet_length(" + column.select() + "), 0)";
            case TEXT, JSON -> "coalesce(octet_length((" + column.select() + ")::text), 0)";
            default -> String.valueOf(SMALL_VALUE_BYTES);
        };
    }
}
