package io.lightraft.backup.undo;

import io.lightraft.backup.undo.Table.Column;
import io.lightraft.backup.undo.Table.KeyPart;
import io.lightraft.sql.schema.Affinity;
import io.lightraft.sql.text.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * A table whose rows the script reverses. Each changed row has a number. The script keeps the row as it was before the
 * entry in one temporary table, and as it was after the entry in another; an updated row is in both.
 *
 * @param table its structure when the script runs
 * @param references its foreign keys before the entry
 * @param firstNumber the number of its first changed row
 */
record ChangedTable(Table table, TableDiff diff, List<Reference> references, long firstNumber) {

    /** The column of the temporary tables that has a row's number. */
    static final String NUMBER = "\"undo#\"";

    /** The column that says whether an old row lacked a parent even before the entry. */
    static final String ORPHAN = "\"undo orphan\"";

    String live() {
        return "main." + table.quoted();
    }

    String oldRows() {
        return Token.quoted("undo old " + table.name());
    }

    String newRows() {
        return Token.quoted("undo new " + table.name());
    }

    List<KeyPart> key() {
        return diff.key();
    }

    boolean isVirtual() {
        return table.kind() == Table.Kind.VIRTUAL;
    }

    /** Whether its rows have a rowid that means nothing to users, so that a row may come back with another one. */
    boolean hasHiddenRowid() {
        return !isVirtual() && keepsRowid();
    }

    boolean isKeyless() {
        return hasHiddenRowid() && key().get(0).expression().equals(table.rowid());
    }

    private boolean keepsRowid() {
        return table.rowid() != null
                && Objects.equals(table.rowid(), diff.table().rowid());
    }

    /** Returns the columns of both temporary tables, besides the number. Checks may need the generated ones. */
    List<Column> columns() {
        List<Column> columns = new ArrayList<>(table.columns());
        if (keepsRowid()) {
            columns.add(0, new Column(Objects.requireNonNull(table.rowid()), Affinity.INTEGER, "NULL", false, ""));
        }
        return columns;
    }

    /** Returns the names of those {@link #columns} that are not generated. */
    List<String> writtenColumns() {
        return columns().stream()
                .filter(column -> !column.generated())
                .map(Column::name)
                .toList();
    }

    /** Returns the columns that the entry changed in any updated row, as far as they still exist. */
    List<String> updatedColumns() {
        return table.storedColumns().stream()
                .filter(diff.updatedColumns()::contains)
                .toList();
    }

    /** Returns what follows INSERT or UPDATE. It overrides the table's ON CONFLICT, but also that of its triggers. */
    String conflictClause() {
        return table.text().hasConflictClause() ? " OR ABORT" : "";
    }

    /** Returns a column's value in row {@code r} of the backup. A column that was added since has its default. */
    String source(Column column) {
        boolean wasAddedSince = table.has(column.name()) && !diff.table().has(column.name());
        return wasAddedSince ? column.defaultValue() : "r." + column.name();
    }

    String sameRow(String one, String other) {
        return Sql.sameKey(key(), one, other) + "\n    AND " + Sql.sameValues(table.storedColumns(), one, other);
    }
}
