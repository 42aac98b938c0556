package io.lightraft.jdbc.metadata;

import static java.sql.DatabaseMetaData.importedKeyCascade;
import static java.sql.DatabaseMetaData.importedKeyInitiallyDeferred;
import static java.sql.DatabaseMetaData.importedKeyNoAction;
import static java.sql.DatabaseMetaData.importedKeyNotDeferrable;
import static java.sql.DatabaseMetaData.importedKeyRestrict;
import static java.sql.DatabaseMetaData.importedKeySetDefault;
import static java.sql.DatabaseMetaData.importedKeySetNull;

import io.lightraft.jdbc.text.SqlNames;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers of {@code DatabaseMetaData} about primary and foreign keys. A table that is null stands for any table. */
final class KeyMetaData {

    private static final String PRIMARY_KEYS = """
            SELECT t.name, t.sql, c.name, c.pk FROM sqlite_schema t JOIN pragma_table_info(t.name) c
            WHERE t.type = 'table' AND c.pk > 0 AND (?1 IS NULL OR t.name = ?1 COLLATE NOCASE) ORDER BY t.name, c.pk
            """;

    /** A row of {@link #PRIMARY_KEYS}. The position in the key counts from 1. */
    private record PrimaryKeyColumn(String table, String createTable, String name, long position) {

        static PrimaryKeyColumn of(@Nullable Object[] row) {
            return new PrimaryKeyColumn(text(row[0]), text(row[1]), text(row[2]), number(row[3]));
        }

        @Nullable
        String keyName() {
            return new KeyNames(createTable).primaryKey();
        }
    }

    private static final String FOREIGN_KEYS = """
            SELECT t.name, t.sql, k.id, k.seq + 1, coalesce(p.name, k."table"), k."from", k."to", k.on_update, k.on_delete
            FROM sqlite_schema t JOIN pragma_foreign_key_list(t.name) k
            LEFT JOIN sqlite_schema p ON p.type = 'table' AND p.name = k."table" COLLATE NOCASE AND ?1 IS NOT NULL
            WHERE t.type = 'table' AND (?1 IS NULL OR k."table" = ?1 COLLATE NOCASE)
            AND (?2 IS NULL OR t.name = ?2 COLLATE NOCASE) ORDER BY t.name, k.id, k.seq
            """;

    /**
     * A row of {@link #FOREIGN_KEYS}. The position in the key counts from 1.
     *
     * @param parentColumn null if the key names none, and so references the parent's primary key
     */
    private record ForeignKeyColumn(
            String childTable,
            KeyNames.ForeignKey key,
            long position,
            String parentTable,
            String childColumn,
            @Nullable String parentColumn,
            String onUpdate,
            String onDelete) {

        static ForeignKeyColumn of(@Nullable Object[] row) {
            return new ForeignKeyColumn(
                    text(row[0]),
                    new KeyNames(text(row[1])).foreignKey(number(row[2])),
                    number(row[3]),
                    text(row[4]),
                    text(row[5]),
                    (String) row[6],
                    text(row[7]),
                    text(row[8]));
        }

        boolean references(PrimaryKeyColumn primary) {
            if (!SqlNames.same(parentTable, primary.table())) {
                return false;
            }
            return parentColumn == null ? position == primary.position() : SqlNames.same(parentColumn, primary.name());
        }
    }

    private final Schema schema;

    KeyMetaData(Schema schema) {
        this.schema = schema;
    }

    ResultSet primaryKeys(@Nullable String table) throws SQLException {
        List<PrimaryKeyColumn> columns = primaryKeyColumns(table);
        columns.sort(Comparator.comparing(PrimaryKeyColumn::name));
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (PrimaryKeyColumn column : columns) {
            rows.add(new @Nullable Object[] {
                null, null, column.table(), column.name(), column.position(), column.keyName()
            });
        }
        return schema.result("TABLE_CAT TABLE_SCHEM TABLE_NAME COLUMN_NAME KEY_SEQ PK_NAME", rows);
    }

    private List<PrimaryKeyColumn> primaryKeyColumns(@Nullable String table) throws SQLException {
        List<PrimaryKeyColumn> columns = new ArrayList<>();
        for (@Nullable Object[] row : schema.query(PRIMARY_KEYS, table)) {
            columns.add(PrimaryKeyColumn.of(row));
        }
        return columns;
    }

    /** Returns the foreign keys of a child table, ordered by their parent tables. */
    ResultSet importedKeys(@Nullable String catalog, @Nullable String schemaName, @Nullable String child)
            throws SQLException {
        return foreignKeys(catalog, schemaName, null, child, Comparator.comparing(ForeignKeyColumn::parentTable));
    }

    /** Returns the foreign keys from a child table to a parent table, ordered by their child tables. */
    ResultSet exportedKeys(
            @Nullable String catalog, @Nullable String schemaName, @Nullable String parent, @Nullable String child)
            throws SQLException {
        return foreignKeys(catalog, schemaName, parent, child, Comparator.comparing(ForeignKeyColumn::childTable));
    }

    private ResultSet foreignKeys(
            @Nullable String catalog,
            @Nullable String schemaName,
            @Nullable String parent,
            @Nullable String child,
            Comparator<ForeignKeyColumn> order)
            throws SQLException {
        List<PrimaryKeyColumn> primaryKeys = primaryKeyColumns(parent);
        List<ForeignKeyColumn> columns = new ArrayList<>();
        for (@Nullable Object[] row : schema.query(FOREIGN_KEYS, parent, child)) {
            columns.add(ForeignKeyColumn.of(row));
        }
        columns.sort(order);
        List<@Nullable Object[]> rows = new ArrayList<>();
        for (ForeignKeyColumn column : columns) {
            rows.add(describe(catalog, schemaName, column, primaryKeys));
        }
        return schema.result(
                "PKTABLE_CAT PKTABLE_SCHEM PKTABLE_NAME PKCOLUMN_NAME FKTABLE_CAT FKTABLE_SCHEM"
                        + " FKTABLE_NAME FKCOLUMN_NAME KEY_SEQ UPDATE_RULE DELETE_RULE FK_NAME PK_NAME DEFERRABILITY",
                rows);
    }

    private static @Nullable Object[] describe(
            @Nullable String catalog,
            @Nullable String schemaName,
            ForeignKeyColumn column,
            List<PrimaryKeyColumn> primaryKeys) {
        Optional<PrimaryKeyColumn> primary =
                primaryKeys.stream().filter(column::references).findFirst();
        String primaryColumn = primary.map(PrimaryKeyColumn::name).orElse("");
        long deferrability = column.key().deferred() ? importedKeyInitiallyDeferred : importedKeyNotDeferrable;
        return new @Nullable Object[] {
            catalog,
            schemaName,
            column.parentTable(),
            Objects.requireNonNullElse(column.parentColumn(), primaryColumn),
            catalog,
            schemaName,
            column.childTable(),
            column.childColumn(),
            column.position(),
            rule(column.onUpdate()),
            rule(column.onDelete()),
            Objects.requireNonNullElse(column.key().name(), ""),
            primary.map(PrimaryKeyColumn::keyName).orElse(""),
            deferrability
        };
    }

    private static long rule(String action) {
        return switch (action) {
            case "CASCADE" -> importedKeyCascade;
            case "SET NULL" -> importedKeySetNull;
            case "SET DEFAULT" -> importedKeySetDefault;
            case "RESTRICT" -> importedKeyRestrict;
            default -> importedKeyNoAction;
        };
    }

    private static String text(@Nullable Object value) {
        return String.valueOf(value);
    }

    private static long number(@Nullable Object value) {
        return (Long) Objects.requireNonNull(value);
    }
}
