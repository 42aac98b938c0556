package io.lightraft.jdbc.metadata;

import io.lightraft.jdbc.base.SelfWrapper;
import io.lightraft.jdbc.postgres.Compatibility;
import io.lightraft.jdbc.postgres.TableSchemas;
import io.lightraft.jdbc.value.CompatibilityMode;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers of {@code DatabaseMetaData} about tables, columns, keys and indexes, found by querying the schema. */
public final class SchemaMetaData extends EmptyAnswers implements SelfWrapper {

    private static final long UNLIMITED = 2_000_000_000;
    private static final long DECIMAL_RADIX = 10;

    /** SQLite's code for SQL that it can't compile. */
    private static final int SQLITE_ERROR = 1;

    private static final String TABLES_AND_VIEWS = """
            SELECT name FROM (SELECT name, type FROM sqlite_schema UNION ALL SELECT 'sqlite_schema', 'table')
            WHERE type IN ('table', 'view') AND name LIKE ? ESCAPE '\\' ORDER BY name
            """;

    /**
     * Returns all columns of the tables, not only those that match, so that their positions can be counted. The
     * parameters are the patterns for tables and columns, and the name of a single table, or NULL.
     */
    private static final String COLUMNS = """
            SELECT t.name, t.sql, c.name, c.type, c."notnull", c.dflt_value, c.pk, c.hidden, c.name LIKE ?2 ESCAPE '\\'
            FROM (SELECT name, type, sql FROM sqlite_schema UNION ALL SELECT 'sqlite_schema', 'table', NULL) t
            JOIN pragma_table_xinfo(t.name) c
            WHERE t.type IN ('table', 'view') AND t.name LIKE ?1 ESCAPE '\\' AND t.name = coalesce(?3, t.name)
              AND c.hidden <> 1 ORDER BY t.name, c.cid
            """;

    /** A row of {@link #COLUMNS}. The only hidden columns that it includes are the generated ones. */
    private record TableColumn(
            String table,
            @Nullable String createTable,
            String name,
            @Nullable String type,
            boolean notNull,
            @Nullable Object defaultValue,
            boolean inPrimaryKey,
            boolean generated,
            boolean matchesPattern) {

        static TableColumn of(@Nullable Object[] row) {
            return new TableColumn(
                    String.valueOf(row[0]),
                    (String) row[1],
                    String.valueOf(row[2]),
                    (String) row[3],
                    isTrue(row[4]),
                    row[5],
                    isTrue(row[6]),
                    isTrue(row[7]),
                    isTrue(row[8]));
        }

        private static boolean isTrue(@Nullable Object flag) {
            return flag instanceof Long number && number != 0;
        }
    }

    private final KeyMetaData keys;
    private final Connection connection;
    private final String url;
    private final @Nullable String user;
    private final String driverVersion;
    private @Nullable String version;

    /**
     * Creates the metadata of a connection.
     *
     * @param user the user's name, or null if there is none
     */
    public SchemaMetaData(
            Schema schema, Connection connection, String url, @Nullable String user, String driverVersion) {
        super(schema);
        this.keys = new KeyMetaData(schema);
        this.connection = connection;
        this.url = url;
        this.user = user;
        this.driverVersion = driverVersion;
    }

    @Override
    public int getDefaultTransactionIsolation() {
        return schema.defaultIsolation();
    }

    @Override
    public boolean supportsTransactionIsolationLevel(int level) {
        return level == Connection.TRANSACTION_SERIALIZABLE || level == schema.defaultIsolation();
    }

    @Override
    public Connection getConnection() {
        return connection;
    }

    @Override
    public String getURL() {
        return url;
    }

    @Override
    public @Nullable String getUserName() {
        return user;
    }

    /** Libraries choose their SQL by this name. The adapters in this jar go by the driver's. */
    @Override
    public String getDatabaseProductName() {
        return schema.compatibilityMode().isPostgresql() ? "PostgreSQL" : "SQLite";
    }

    @Override
    public boolean nullsAreSortedHigh() {
        return schema.compatibilityMode().isPostgresql();
    }

    @Override
    public boolean nullsAreSortedLow() {
        return !nullsAreSortedHigh();
    }

    @Override
    public String getDatabaseProductVersion() throws SQLException {
        if (schema.compatibilityMode().isPostgresql()) {
            return CompatibilityMode.POSTGRESQL_VERSION;
        }
        String known = version;
        if (known == null) {
            known = String.valueOf(schema.query("SELECT sqlite_version()").get(0)[0]);
            version = known;
        }
        return known;
    }

    @Override
    public int getDatabaseMajorVersion() throws SQLException {
        return versionPart(getDatabaseProductVersion(), 0);
    }

    @Override
    public int getDatabaseMinorVersion() throws SQLException {
        return versionPart(getDatabaseProductVersion(), 1);
    }

    @Override
    public String getDriverName() {
        return "Lightraft JDBC";
    }

    @Override
    public String getDriverVersion() {
        return driverVersion;
    }

    @Override
    public int getDriverMajorVersion() {
        return versionPart(driverVersion, 0);
    }

    @Override
    public int getDriverMinorVersion() {
        return versionPart(driverVersion, 1);
    }

    /** Returns the number at this index of a version such as {@code 3.50.1}, or 0 if there is none. */
    public static int versionPart(String version, int index) {
        String[] parts = version.split("\\D+");
        return index < parts.length && !parts[index].isEmpty() ? Integer.parseInt(parts[index]) : 0;
    }

    private static String pattern(@Nullable String pattern) {
        return pattern == null || pattern.isEmpty() ? "%" : pattern;
    }

    @Override
    public ResultSet getTableTypes() {
        List<@Nullable Object[]> types = new ArrayList<>();
        for (String type : List.of("GLOBAL TEMPORARY", "SEQUENCE", "SYSTEM TABLE", "TABLE", "VIEW")) {
            if (!type.equals("SEQUENCE") || !schema.listsSequencesAsTables()) {
                types.add(new Object[] {type});
            }
        }
        return schema.result("TABLE_TYPE", types);
    }

    @Override
    public ResultSet getTables(
            @Nullable String catalog,
            @Nullable String schemaPattern,
            @Nullable String tablePattern,
            String @Nullable [] types)
            throws SQLException {
        List<@Nullable Object[]> rows = new ArrayList<>();
        List<String> wanted = types == null
                ? List.of()
                : Arrays.stream(types)
                        .map(type -> type.toUpperCase(Locale.ROOT))
                        .toList();
        for (@Nullable
        Object[] table : schema.query("""
                SELECT name, CASE WHEN name LIKE 'sqlite\\_%' ESCAPE '\\' THEN 'SYSTEM TABLE'
                  WHEN ?1 OR type = 'view' OR rootpage = 0 THEN upper(type)
                  WHEN (SELECT group_concat(c.name) || ',increment_by' FROM pragma_table_info(t.name) c)
                    GLOB 'next_val,increment_by*' THEN 'SEQUENCE'
                  ELSE 'TABLE' END AS kind, sql
                FROM (SELECT name, type, rootpage, sql FROM sqlite_schema UNION ALL SELECT 'sqlite_schema', 'table', 1, '') t
                WHERE type IN ('table', 'view') AND name LIKE ?2 ESCAPE '\\' ORDER BY kind, name
                """, schema.listsSequencesAsTables() ? 1L : 0L, pattern(tablePattern))) {
            Object name = table[0];
            String type = String.valueOf(table[1]);
            if (types == null || wanted.contains(type)) {
                String schemaName = schemaOf(String.valueOf(table[2]), schemaPattern);
                rows.add(new @Nullable Object[] {null, schemaName, name, type, null, null, null, null, null, null});
            }
        }
        return schema.result(
                "TABLE_CAT TABLE_SCHEM TABLE_NAME TABLE_TYPE REMARKS TYPE_CAT TYPE_SCHEM TYPE_NAME"
                        + " SELF_REFERENCING_COL_NAME REF_GENERATION",
                rows);
    }

    /** Names a table's schema only if that was asked for, as Spring's SimpleJdbcInsert does. Hibernate expects none. */
    private @Nullable String schemaOf(String definition, @Nullable String asked) throws SQLException {
        if (asked == null || !schema.compatibilityMode().isPostgresql()) {
            return null;
        } else if (asked.equalsIgnoreCase("public")) {
            return "public";
        }
        String actual = TableSchemas.of(definition, connection.unwrap(Compatibility.class).variables);
        return actual.equalsIgnoreCase(asked.replace("\\_", "_")) ? actual : null;
    }

    @Override
    public ResultSet getColumns(
            @Nullable String catalog,
            @Nullable String schemaPattern,
            @Nullable String tablePattern,
            @Nullable String columnPattern)
            throws SQLException {
        List<@Nullable Object[]> rows = new ArrayList<>();
        String table = "";
        long position = 0;
        for (@Nullable Object[] row : queryColumns(pattern(tablePattern), pattern(columnPattern))) {
            TableColumn column = TableColumn.of(row);
            position = table.equals(column.table()) ? position + 1 : 1;
            table = column.table();
            if (column.matchesPattern()) {
                rows.add(describe(column, position));
            }
        }
        return schema.result(
                "TABLE_CAT TABLE_SCHEM TABLE_NAME COLUMN_NAME DATA_TYPE TYPE_NAME COLUMN_SIZE BUFFER_LENGTH DECIMAL_DIGITS"
                        + " NUM_PREC_RADIX NULLABLE REMARKS COLUMN_DEF SQL_DATA_TYPE SQL_DATETIME_SUB CHAR_OCTET_LENGTH"
                        + " ORDINAL_POSITION IS_NULLABLE SCOPE_CATALOG SCOPE_SCHEMA SCOPE_TABLE SOURCE_DATA_TYPE"
                        + " IS_AUTOINCREMENT IS_GENERATEDCOLUMN",
                rows);
    }

    /** A view whose table was dropped has no columns. SQLite fails on it, so then each table is asked for alone. */
    private List<@Nullable Object[]> queryColumns(String tablePattern, String columnPattern) throws SQLException {
        Optional<List<@Nullable Object[]>> together = tryColumns(tablePattern, columnPattern, null);
        if (together.isPresent()) {
            return together.get();
        }
        List<@Nullable Object[]> columns = new ArrayList<>();
        for (@Nullable Object[] table : schema.query(TABLES_AND_VIEWS, tablePattern)) {
            tryColumns(tablePattern, columnPattern, (String) table[0]).ifPresent(columns::addAll);
        }
        return columns;
    }

    private Optional<List<@Nullable Object[]>> tryColumns(
            String tablePattern, String columnPattern, @Nullable String onlyTable) throws SQLException {
        try {
            return Optional.of(schema.query(COLUMNS, tablePattern, columnPattern, onlyTable));
        } catch (SQLException e) {
            if (e.getErrorCode() != SQLITE_ERROR) {
                throw e;
            }
            return Optional.empty();
        }
    }

    private static @Nullable Object[] describe(TableColumn column, long position) {
        DeclaredType type = DeclaredType.of(column.type());
        boolean autoIncrement = column.inPrimaryKey() && new KeyNames(column.createTable()).hasAutoIncrement();
        long nullable = column.notNull() ? columnNoNulls : columnNullable;
        return new @Nullable Object[] {
            null, // TABLE_CAT
            null, // TABLE_SCHEM
            column.table(),
            column.name(),
            (long) reported(type),
            typeName(type),
            size(type),
            null, // BUFFER_LENGTH
            (long) type.scale(),
            DECIMAL_RADIX,
            nullable,
            null, // REMARKS
            column.defaultValue(),
            0L, // SQL_DATA_TYPE
            0L, // SQL_DATETIME_SUB
            size(type), // CHAR_OCTET_LENGTH
            position,
            yesOrNo(!column.notNull()),
            null, // SCOPE_CATALOG
            null, // SCOPE_SCHEMA
            null, // SCOPE_TABLE
            null, // SOURCE_DATA_TYPE
            yesOrNo(autoIncrement),
            yesOrNo(column.generated())
        };
    }

    private static String yesOrNo(boolean yes) {
        return yes ? "YES" : "NO";
    }

    /** A column without a type behaves like a BLOB, and Hibernate's validation fails on an empty name. */
    private static String typeName(DeclaredType type) {
        return type.name().isEmpty() ? "BLOB" : type.name();
    }

    private static long size(DeclaredType type) {
        return type.precision() == 0 ? UNLIMITED : type.precision();
    }

    /**
     * Returns the JDBC type to report for a column. INTEGER becomes BIGINT, because it has 64 bits in SQLite and
     * programs compare it with the types of their fields.
     */
    private static int reported(DeclaredType type) {
        boolean holdsText = type.name().isEmpty() || type.name().equals("UUID");
        int jdbcType = holdsText ? Types.VARCHAR : type.jdbcType(null);
        return jdbcType == Types.INTEGER ? Types.BIGINT : jdbcType;
    }

    @Override
    public ResultSet getPrimaryKeys(@Nullable String catalog, @Nullable String schemaName, @Nullable String table)
            throws SQLException {
        return keys.primaryKeys(table);
    }

    @Override
    public ResultSet getImportedKeys(@Nullable String catalog, @Nullable String schemaName, @Nullable String table)
            throws SQLException {
        return keys.importedKeys(catalog, schemaName, table);
    }

    @Override
    public ResultSet getExportedKeys(@Nullable String catalog, @Nullable String schemaName, @Nullable String table)
            throws SQLException {
        return keys.exportedKeys(catalog, schemaName, table, null);
    }

    @Override
    public ResultSet getCrossReference(
            @Nullable String parentCatalog,
            @Nullable String parentSchema,
            @Nullable String parentTable,
            @Nullable String foreignCatalog,
            @Nullable String foreignSchema,
            @Nullable String foreignTable)
            throws SQLException {
        return keys.exportedKeys(parentCatalog, parentSchema, parentTable, foreignTable);
    }

    @Override
    public ResultSet getIndexInfo(
            @Nullable String catalog,
            @Nullable String schemaName,
            @Nullable String table,
            boolean unique,
            boolean approximate)
            throws SQLException {
        List<@Nullable Object[]> rows = schema.query("""
                SELECT NULL AS table_cat, NULL AS table_schem, t.name, 1 - i."unique" AS non_unique,
                    NULL AS index_qualifier, i.name, ?3 AS index_type, c.seqno + 1, c.name,
                    CASE c."desc" WHEN 1 THEN 'D' ELSE 'A' END, 0 AS cardinality, 0 AS pages, NULL AS filter_condition
                FROM sqlite_schema t JOIN pragma_index_list(t.name) i JOIN pragma_index_xinfo(i.name) c
                WHERE t.type = 'table' AND t.name = ?1 COLLATE NOCASE AND c.key = 1 AND i."unique" >= ?2
                ORDER BY non_unique, i.name, c.seqno
                """, table, unique ? 1L : 0L, (long) tableIndexOther);
        return schema.result(
                "TABLE_CAT TABLE_SCHEM TABLE_NAME NON_UNIQUE INDEX_QUALIFIER INDEX_NAME TYPE ORDINAL_POSITION COLUMN_NAME"
                        + " ASC_OR_DESC CARDINALITY PAGES FILTER_CONDITION",
                rows);
    }

    /** Returns the primary key. A table without one has no lasting row identifier. */
    @Override
    public ResultSet getBestRowIdentifier(
            @Nullable String catalog, @Nullable String schemaName, @Nullable String table, int scope, boolean nullable)
            throws SQLException {
        List<@Nullable Object[]> rows = new ArrayList<>();
        String keyColumns = "SELECT name, type FROM pragma_table_info(?) WHERE pk > 0 ORDER BY pk";
        for (@Nullable Object[] column : schema.query(keyColumns, table)) {
            Object name = column[0];
            DeclaredType type = DeclaredType.of((String) column[1]);
            rows.add(new @Nullable Object[] {
                (long) bestRowSession,
                name,
                (long) reported(type),
                typeName(type),
                size(type),
                null, // BUFFER_LENGTH
                (long) type.scale(),
                (long) bestRowNotPseudo
            });
        }
        return schema.result(
                "SCOPE COLUMN_NAME DATA_TYPE TYPE_NAME COLUMN_SIZE BUFFER_LENGTH DECIMAL_DIGITS PSEUDO_COLUMN", rows);
    }

    @Override
    public ResultSet getTypeInfo() {
        List<@Nullable Object[]> rows = new ArrayList<>();
        rows.add(type("NULL", Types.NULL));
        rows.add(type("INTEGER", Types.INTEGER));
        rows.add(type("REAL", Types.REAL));
        rows.add(type("TEXT", Types.VARCHAR));
        rows.add(type("BLOB", Types.BLOB));
        return schema.result(
                "TYPE_NAME DATA_TYPE PRECISION LITERAL_PREFIX LITERAL_SUFFIX CREATE_PARAMS NULLABLE CASE_SENSITIVE SEARCHABLE"
                        + " UNSIGNED_ATTRIBUTE FIXED_PREC_SCALE AUTO_INCREMENT LOCAL_TYPE_NAME MINIMUM_SCALE MAXIMUM_SCALE"
                        + " SQL_DATA_TYPE SQL_DATETIME_SUB NUM_PREC_RADIX",
                rows);
    }

    private static @Nullable Object[] type(String name, int jdbcType) {
        long caseSensitive = jdbcType == Types.VARCHAR ? 1 : 0;
        long unsigned = jdbcType == Types.INTEGER || jdbcType == Types.REAL ? 0 : 1;
        long autoIncrement = jdbcType == Types.INTEGER ? 1 : 0;
        return new @Nullable Object[] {
            name,
            (long) jdbcType,
            0L, // PRECISION
            null, // LITERAL_PREFIX
            null, // LITERAL_SUFFIX
            null, // CREATE_PARAMS
            (long) typeNullable,
            caseSensitive,
            (long) typeSearchable,
            unsigned,
            0L, // FIXED_PREC_SCALE
            autoIncrement,
            null, // LOCAL_TYPE_NAME
            0L, // MINIMUM_SCALE
            0L, // MAXIMUM_SCALE
            0L, // SQL_DATA_TYPE
            0L, // SQL_DATETIME_SUB
            DECIMAL_RADIX
        };
    }
}
