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
import java.util.Collections;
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

    private final Table table;
    private final List<KeyPart> key;
    private final long deleted;
    private final long updated;
    private final long inserted;
    private final Set<String> updatedColumns = new HashSet<>();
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
        deleted = count(Rows.DELETED);
        updated = count(Rows.BEFORE_UPDATE);
        inserted = count(Rows.INSERTED);
        if (updated > 0) {
            findUpdatedColumns();
        }
    }

    Table table() {
        return table;
    }

    /** Returns what identifies a row: the primary key, or else the rowid. */
    List<KeyPart> key() {
        return key;
    }

    long deleted() {
        return deleted;
    }

    long updated() {
        return updated;
    }

    long inserted() {
        return inserted;
    }

    /** Returns the columns that differ in at least one updated row. */
    Set<String> updatedColumns() {
        return Collections.unmodifiableSet(updatedColumns);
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
                if (countFrom(state + "." + table.quoted() + " WHERE " + part.expression() + " IS NULL") > 0) {
                    return true;
                }
            }
        }
        return false;
    }

    private long count(Rows rows) throws SQLException {
        boolean canHaveRows = switch (rows) {
            case DELETED -> states.contains(BEFORE);
            case BEFORE_UPDATE, AFTER_UPDATE -> states.contains(BEFORE) && states.contains(AFTER);
            case INSERTED -> states.contains(AFTER);
        };
        return canHaveRows ? countFrom(from(rows)) : 0;
    }

    private long countFrom(String from) throws SQLException {
        return Queries.list(connection, "SELECT count(*) FROM " + from, row -> row.getLong(1))
                .get(0);
    }

    /** Returns what follows FROM to select a group of rows as {@code r}. {@code c} is the row in the other state. */
    private String from(Rows rows) {
        String own = rows.isOld() ? BEFORE : AFTER;
        String other = rows.isOld() ? AFTER : BEFORE;
        String selected = own + "." + table.quoted() + " AS r";
        String counterpart = other + "." + table.quoted() + " AS c WHERE " + Sql.sameKey(key, "c", "r");
        if (rows == Rows.BEFORE_UPDATE || rows == Rows.AFTER_UPDATE) {
            String differs = "NOT (" + Sql.sameValues(comparedColumns(), "c", "r") + ")";
            return selected + " CROSS JOIN " + counterpart + " AND " + differs;
        }
        return states.contains(other) ? selected + " WHERE NOT EXISTS(SELECT 1 FROM " + counterpart + ")" : selected;
    }

    /** Writes the values of some expressions for each row {@code r} of a group, as a list of literals. */
    void write(Rows rows, List<String> expressions, RowWriter writer) throws SQLException, IOException {
        long size = switch (rows) {
            case DELETED -> deleted;
            case BEFORE_UPDATE, AFTER_UPDATE -> updated;
            case INSERTED -> inserted;
        };
        if (size == 0) {
            return;
        }
        String values = Sql.list(expressions, SqlLiterals::asLiteral);
        String order = Sql.list(key, part -> "r." + part.expression() + part.collation());
        try (PreparedStatement select =
                        connection.prepareStatement("SELECT " + values + " FROM " + from(rows) + " ORDER BY " + order);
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
