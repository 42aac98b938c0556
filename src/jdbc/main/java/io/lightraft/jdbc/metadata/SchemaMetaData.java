package io.lightraft.jdbc.metadata;

import io.lightraft.jdbc.base.SelfWrapper;
import io.lightraft.jdbc.value.DeclaredType;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Answers of {@code DatabaseMetaData} about tables, columns, keys and indexes, found by querying the schema. */
public final class SchemaMetaData extends EmptyAnswers implements SelfWrapper {

    private static final long UNLIMITED = 2_000_000_000;

    private static final String KEYS = "PKTABLE_CAT PKTABLE_SCHEM PKTABLE_NAME PKCOLUMN_NAME FKTABLE_CAT FKTABLE_SCHEM"
            + " FKTABLE_NAME FKCOLUMN_NAME KEY_SEQ UPDATE_RULE DELETE_RULE FK_NAME PK_NAME DEFERRABILITY";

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
        this.connection = connection;
        this.url = url;
        this.user = user;
        this.driverVersion = driverVersion;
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

    @Override
    public String getDatabaseProductVersion() throws SQLException {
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
        for (String type : List.of("GLOBAL TEMPORARY", "SYSTEM TABLE", "TABLE", "VIEW")) {
            types.add(new Object[] {type});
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
        for (@Nullable Object[] table : schema.query("""
                SELECT name, CASE WHEN name LIKE 'sqlite\\_%' ESCAPE '\\' THEN 'SYSTEM TABLE' ELSE upper(type) END AS kind
                FROM (SELECT name, type FROM sqlite_schema UNION ALL SELECT 'sqlite_schema', 'table')
                WHERE type IN ('table', 'view') AND name LIKE ? ESCAPE '\\' ORDER BY kind, name
                """, pattern(tablePattern))) {
            if (types == null || wanted.contains(String.valueOf(table[1]))) {
                rows.add(new @Nullable Object[] {null, null, table[0], table[1], null, null, null, null, null, null});
            }
        }
        return schema.result(
                "TABLE_CAT TABLE_SCHEM TABLE_NAME TABLE_TYPE REMARKS TYPE_CAT TYPE_SCHEM TYPE_NAME"
                        + " SELF_REFERENCING_COL_NAME REF_GENERATION",
                rows);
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
        for (@Nullable Object[] column : schema.query("""
                SELECT t.name, c.name, c.type, c."notnull", c.dflt_value, c.pk, c.hidden, t.sql, c.name LIKE ?2 ESCAPE '\\'
                FROM (SELECT name, type, sql FROM sqlite_schema UNION ALL SELECT 'sqlite_schema', 'table', NULL) t
                JOIN pragma_table_xinfo(t.name) c
                WHERE t.type IN ('table', 'view') AND t.name LIKE ?1 ESCAPE '\\' AND c.hidden <> 1 ORDER BY t.name, c.cid
                """, pattern(tablePattern), pattern(columnPattern))) {
            position = table.equals(column[0]) ? position + 1 : 1;
            table = String.valueOf(column[0]);
            if (is(column[8])) {
                rows.add(column(column, position));
            }
        }
        return schema.result(
                "TABLE_CAT TABLE_SCHEM TABLE_NAME COLUMN_NAME DATA_TYPE TYPE_NAME COLUMN_SIZE BUFFER_LENGTH DECIMAL_DIGITS"
                        + " NUM_PREC_RADIX NULLABLE REMARKS COLUMN_DEF SQL_DATA_TYPE SQL_DATETIME_SUB CHAR_OCTET_LENGTH"
                        + " ORDINAL_POSITION IS_NULLABLE SCOPE_CATALOG SCOPE_SCHEMA SCOPE_TABLE SOURCE_DATA_TYPE"
                        + " IS_AUTOINCREMENT IS_GENERATEDCOLUMN",
                rows);
    }

    private static boolean is(@Nullable Object flag) {
        return flag instanceof Long number && number != 0;
    }

    private static @Nullable Object[] column(@Nullable Object[] column, long position) {
        DeclaredType type = DeclaredType.of((String) column[2]);
        boolean notNull = is(column[3]);
        boolean autoIncrement = is(column[5]) && new KeyNames((String) column[7]).hasAutoIncrement();
        return new @Nullable Object[] {
            null,
            null,
            column[0],
            column[1],
            (long) reported(type),
            // A column without a type behaves like a BLOB, and Hibernate's validation fails on an empty name.
            type.name().isEmpty() ? "BLOB" : type.name(),
            type.precision() == 0 ? UNLIMITED : type.precision(),
            null,
            (long) type.scale(),
            10L,
            (long) (notNull ? columnNoNulls : columnNullable),
            null,
            column[4],
            0L,
            0L,
            type.precision() == 0 ? UNLIMITED : type.precision(),
            position,
            notNull ? "NO" : "YES",
            null,
            null,
            null,
            null,
            autoIncrement ? "YES" : "NO",
            is(column[6]) ? "YES" : "NO"
        };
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
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (@Nullable Object[] column : primaryKeys(table)) {
            String name = new KeyNames((String) column[3]).primaryKey();
            rows.add(new @Nullable Object[] {null, null, column[0], column[1], column[2], name});
        }
        rows.sort(Comparator.comparing(row -> String.valueOf(row[3])));
        return schema.result("TABLE_CAT TABLE_SCHEM TABLE_NAME COLUMN_NAME KEY_SEQ PK_NAME", rows);
    }

    /**
     * Returns a row for each primary key column: the table, the column, its position in the key, and the CREATE TABLE.
     */
    private List<@Nullable Object[]> primaryKeys(@Nullable String table) throws SQLException {
        return schema.query("""
                SELECT t.name, c.name, c.pk, t.sql FROM sqlite_schema t JOIN pragma_table_info(t.name) c
                WHERE t.type = 'table' AND c.pk > 0 AND (?1 IS NULL OR t.name = ?1 COLLATE NOCASE) ORDER BY t.name, c.pk
                """, table);
    }

    @Override
    public ResultSet getImportedKeys(@Nullable String catalog, @Nullable String schemaName, @Nullable String table)
            throws SQLException {
        return keys(catalog, schemaName, null, table, 2);
    }

    @Override
    public ResultSet getExportedKeys(@Nullable String catalog, @Nullable String schemaName, @Nullable String table)
            throws SQLException {
        return keys(catalog, schemaName, table, null, 6);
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
        return keys(parentCatalog, parentSchema, parentTable, foreignTable, 6);
    }

    /**
     * Returns the foreign keys from a child table to a parent table. Null stands for any table.
     *
     * @param sortedBy the index of the result column to sort by, which has the name of the other table
     */
    private ResultSet keys(
            @Nullable String catalog,
            @Nullable String schemaName,
            @Nullable String parent,
            @Nullable String child,
            int sortedBy)
            throws SQLException {
        List<@Nullable Object[]> primaryKeys = primaryKeys(parent);
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (@Nullable Object[] key : schema.query("""
                SELECT t.name, t.sql, k.id, k.seq, coalesce(p.name, k."table"), k."from", k."to", k.on_update, k.on_delete
                FROM sqlite_schema t JOIN pragma_foreign_key_list(t.name) k
                LEFT JOIN sqlite_schema p ON p.type = 'table' AND p.name = k."table" COLLATE NOCASE AND ?1 IS NOT NULL
                WHERE t.type = 'table' AND (?1 IS NULL OR k."table" = ?1 COLLATE NOCASE)
                AND (?2 IS NULL OR t.name = ?2 COLLATE NOCASE) ORDER BY t.name, k.id, k.seq
                """, parent, child)) {
            KeyNames.ForeignKey names = new KeyNames((String) key[1]).foreignKey((Long) key[2]);
            String parentName = String.valueOf(key[4]);
            long place = (Long) key[3] + 1;
            String column = (String) key[6];
            String keyName = null;
            for (@Nullable Object[] primary : primaryKeys) {
                boolean same = parentName.equalsIgnoreCase(String.valueOf(primary[0]));
                if (same && column == null && primary[2] instanceof Long of && of == place) {
                    column = (String) primary[1];
                }
                if (same && String.valueOf(primary[1]).equalsIgnoreCase(column)) {
                    keyName = new KeyNames((String) primary[3]).primaryKey();
                }
            }
            rows.add(new @Nullable Object[] {
                catalog,
                schemaName,
                parentName,
                column == null ? "" : column,
                catalog,
                schemaName,
                key[0],
                key[5],
                place,
                rule(key[7]),
                rule(key[8]),
                names.name() == null ? "" : names.name(),
                keyName == null ? "" : keyName,
                (long) (names.deferred() ? importedKeyInitiallyDeferred : importedKeyNotDeferrable)
            });
        }
        rows.sort(Comparator.comparing(row -> String.valueOf(row[sortedBy])));
        return schema.result(KEYS, rows);
    }

    private static long rule(@Nullable Object action) {
        return switch (String.valueOf(action)) {
            case "CASCADE" -> importedKeyCascade;
            case "SET NULL" -> importedKeySetNull;
            case "SET DEFAULT" -> importedKeySetDefault;
            case "RESTRICT" -> importedKeyRestrict;
            default -> importedKeyNoAction;
        };
    }

    @Override
    public ResultSet getIndexInfo(
            @Nullable String catalog,
            @Nullable String schemaName,
            @Nullable String table,
            boolean unique,
            boolean approximate)
            throws SQLException {
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (@Nullable Object[] part : schema.query("""
                SELECT t.name, 1 - i."unique", i.name, c.seqno + 1, c.name, CASE c."desc" WHEN 1 THEN 'D' ELSE 'A' END
                FROM sqlite_schema t JOIN pragma_index_list(t.name) i JOIN pragma_index_xinfo(i.name) c
                WHERE t.type = 'table' AND t.name = ?1 COLLATE NOCASE AND c.key = 1 AND i."unique" >= ?2
                ORDER BY 2, i.name, c.seqno
                """, table, unique ? 1L : 0L)) {
            rows.add(new @Nullable Object[] {
                null,
                null,
                part[0],
                part[1],
                null,
                part[2],
                (long) tableIndexOther,
                part[3],
                part[4],
                part[5],
                0L,
                0L,
                null
            });
        }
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
        for (@Nullable
        Object[] column : schema.query("SELECT name, type FROM pragma_table_info(?) WHERE pk > 0 ORDER BY pk", table)) {
            DeclaredType type = DeclaredType.of((String) column[1]);
            rows.add(new @Nullable Object[] {
                (long) bestRowSession,
                column[0],
                (long) reported(type),
                type.name().isEmpty() ? "BLOB" : type.name(),
                type.precision() == 0 ? UNLIMITED : type.precision(),
                null,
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
        rows.add(type("NULL", Types.NULL, 0, 1, 0));
        rows.add(type("INTEGER", Types.INTEGER, 0, 0, 1));
        rows.add(type("REAL", Types.REAL, 0, 0, 0));
        rows.add(type("TEXT", Types.VARCHAR, 1, 1, 0));
        rows.add(type("BLOB", Types.BLOB, 0, 1, 0));
        return schema.result(
                "TYPE_NAME DATA_TYPE PRECISION LITERAL_PREFIX LITERAL_SUFFIX CREATE_PARAMS NULLABLE CASE_SENSITIVE SEARCHABLE"
                        + " UNSIGNED_ATTRIBUTE FIXED_PREC_SCALE AUTO_INCREMENT LOCAL_TYPE_NAME MINIMUM_SCALE MAXIMUM_SCALE"
                        + " SQL_DATA_TYPE SQL_DATETIME_SUB NUM_PREC_RADIX",
                rows);
    }

    private static @Nullable Object[] type(
            String name, int jdbcType, long caseSensitive, long unsigned, long autoIncrement) {
        return new @Nullable Object[] {
            name,
            (long) jdbcType,
            0L,
            null,
            null,
            null,
            (long) typeNullable,
            caseSensitive,
            (long) typeSearchable,
            unsigned,
            0L,
            autoIncrement,
            null,
            0L,
            0L,
            0L,
            0L,
            10L
        };
    }
}
