package io.lightraft.backup.undo;

import static io.lightraft.backup.undo.EntryStates.AFTER;
import static io.lightraft.backup.undo.EntryStates.BEFORE;

import io.lightraft.backup.dump.SqlLiterals;
import io.lightraft.backup.undo.Table.KeyPart;
import io.lightraft.sql.connection.Queries;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** The rows of one table that differ between the states before and after an entry. SQLite compares and sorts them. */
final class TableDiff {

    /** The groups of rows. Both groups of updated rows are in the same order. */
    enum Rows {
        DELETED,
        BEFORE_UPDATE,
        AFTER_UPDATE,
        INSERTED;

        boolean isOld() {
            return this == DELETED || this == BEFORE_UPDATE;
        }
    }

    interface RowWriter {
        void write(String literals) throws IOException, SQLException;
    }

    final Table table;

    /** What identifies a row: the primary key, or else the rowid. */
    final List<KeyPart> key;

    final long deleted;
    final long updated;
    final long inserted;

    /** The columns that differ in at least one updated row. */
    final Set<String> updatedColumns = new HashSet<>();

    private final Connection connection;
    private final boolean hasRowidAfter;
    /** The states in which the table exists. */
    private final List<String> states = new ArrayList<>();

    /**
     * Compares a table that exists in at least one of the states.
     *
     * @param later the table after the entry; null if it was dropped
     */
    TableDiff(Connection connection, Table table, boolean existsBefore, @Nullable Table later)
            throws SQLException, IOException {
        this.connection = connection;
        this.table = table;
        if (existsBefore) {
            states.add(BEFORE);
        }
        hasRowidAfter = later != null && later.rowid() != null;
        if (later != null) {
            states.add(AFTER);
        }
        key = chooseKey();
        deleted = count(from(Rows.DELETED));
        updated = count(from(Rows.BEFORE_UPDATE));
        inserted = count(from(Rows.INSERTED));
        if (updated > 0) {
            findUpdatedColumns();
        }
    }

    private void findUpdatedColumns() throws SQLException {
        List<String> columns = table.storedColumns();
        String unchanged = Sql.list(columns, column -> "min(" + Sql.sameValues(List.of(column), "c", "r") + ")");
        Queries.forEach(connection, "SELECT " + unchanged + " FROM " + from(Rows.BEFORE_UPDATE), row -> {
            for (int i = 0; i < columns.size(); i++) {
                if (!row.getBoolean(i + 1)) {
                    updatedColumns.add(columns.get(i));
                }
            }
        });
    }

    /** Returns the stored columns and the rowid. REPLACE changes that, and other tables may refer to it. */
    private List<String> comparedColumns() {
        List<String> columns = new ArrayList<>(table.storedColumns());
        if (table.rowid() != null && hasRowidAfter) {
            columns.add(table.rowid());
        }
        return columns;
    }

    long size() {
        return deleted + updated + inserted;
    }

    /** SQLite allows NULLs in most primary keys, and such a key identifies no row. */
    private List<KeyPart> chooseKey() throws SQLException, IOException {
        if (!table.primaryKey().isEmpty() && !hasNullInPrimaryKey()) {
            return table.primaryKey();
        }
        if (table.rowid() == null) {
            throw UndoPlan.unsupported(table.name(), "has no primary key, and its columns hide the rowid");
        }
        return List.of(new KeyPart(table.rowid(), ""));
    }

    private boolean hasNullInPrimaryKey() throws SQLException {
        if (table.rowid() == null) {
            return false; // there is no separate rowid to use instead
        }
        for (String state : states) {
            for (KeyPart part : table.primaryKey()) {
                if (count(state + "." + table.quoted() + " WHERE " + part.expression() + " IS NULL") > 0) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Returns what follows FROM to select a group of rows as {@code r}, or null if the group is empty anyway. */
    private @Nullable String from(Rows rows) {
        String own = rows.isOld() ? BEFORE : AFTER;
        String other = rows.isOld() ? AFTER : BEFORE;
        String selected = own + "." + table.quoted() + " AS r";
        String counterpart = other + "." + table.quoted() + " AS c WHERE " + Sql.sameKey(key, "c", "r");
        if (!states.contains(own)) {
            return null;
        }
        if (rows == Rows.BEFORE_UPDATE || rows == Rows.AFTER_UPDATE) {
            String differs = "NOT (" + Sql.sameValues(comparedColumns(), "c", "r") + ")";
            return states.contains(other) ? selected + " CROSS JOIN " + counterpart + " AND " + differs : null;
        }
        return states.contains(other) ? selected + " WHERE NOT EXISTS(SELECT 1 FROM " + counterpart + ")" : selected;
    }

    private long count(@Nullable String from) throws SQLException {
        return from == null
                ? 0
                : Queries.list(connection, "SELECT count(*) FROM " + from, row -> row.getLong(1))
                        .get(0);
    }

    /** Writes the values of some expressions for each row {@code r} of a group, as a list of literals. */
    void write(Rows rows, List<String> expressions, RowWriter writer) throws SQLException, IOException {
        String from = from(rows);
        long size = switch (rows) {
            case DELETED -> deleted;
            case BEFORE_UPDATE, AFTER_UPDATE -> updated;
            case INSERTED -> inserted;
        };
        if (size == 0) {
            return;
        }
        try (PreparedStatement select = connection.prepareStatement(
                        "SELECT " + Sql.list(expressions, SqlLiterals::asLiteral) + " FROM " + from + " ORDER BY "
                                + Sql.list(key, part -> "r." + part.expression() + part.collation()));
                ResultSet row = select.executeQuery()) {
            while (row.next()) {
                StringJoiner literals = new StringJoiner(",");
                for (int i = 1; i <= expressions.size(); i++) {
                    literals.add(new String(SqlLiterals.readable(row.getBytes(i)), StandardCharsets.UTF_8));
                }
                writer.write(literals.toString());
            }
        }
    }
}
