package io.lightraft.backup.undo;

import static io.lightraft.backup.dump.SqlLiterals.literal;
import static io.lightraft.backup.undo.ChangedTable.NUMBER;

import java.util.ArrayList;
import java.util.List;

/**
 * The statements of an undo script that bring later writes into the two versions of each updated row.
 *
 * <p>Afterwards the new version ({@code n}) is the live row ({@code l}). The old version ({@code o}) is what the row
 * shall become: the live row, with the old value in each column that the entry changed and that still has the
 * entry's value.
 */
final class ColumnMerge {

    /** The rows in which a later write has changed a column that the entry changed too, with a reason that names it. */
    static final String OVERWRITTEN = "\"undo overwritten\"";

    static final String CREATE = "CREATE TEMP TABLE " + OVERWRITTEN + "(number INTEGER PRIMARY KEY, reason TEXT)";

    private static final String NAME_SEPARATOR = ", ";

    /** Keeps the reason short if many columns were overwritten. */
    private static final int MAX_NAMES_CHARS = 200;

    private static final String SAME_NUMBER = "n." + NUMBER + " = o." + NUMBER;

    private ColumnMerge() {}

    /** Returns the statements in the order in which they must run: each reads values that the next one replaces. */
    static List<String> of(ChangedTable table) {
        if (table.diff().updated() == 0) {
            return List.of();
        }
        List<String> statements = new ArrayList<>();
        if (!table.updatedColumns().isEmpty()) {
            statements.add(recordOverwrittenRows(table));
        }
        statements.add(mergeIntoOldRows(table));
        statements.add(copyLiveToNewRows(table));
        return statements;
    }

    /** Returns the condition that an updated row is now in neither of its versions. It is valid before the merge. */
    static String hasLaterWrites(ChangedTable table) {
        return "EXISTS(SELECT 1 FROM " + newAndLive(table) + " JOIN " + table.oldRows() + " AS o ON " + SAME_NUMBER
                + "\n  WHERE NOT (" + table.sameRow("l", "n") + ")\n  AND NOT (" + table.sameRow("l", "o") + "))";
    }

    /** Fills {@link #OVERWRITTEN}. Each name comes with a separator before it, and substr() cuts off the first. */
    private static String recordOverwrittenRows(ChangedTable table) {
        String names = Sql.concatenated(table.updatedColumns().stream()
                .map(ColumnMerge::nameIfOverwritten)
                .toList());
        int firstName = NAME_SEPARATOR.length() + 1; // SQL counts from 1
        String reason = "substr(names, " + firstName + ", " + MAX_NAMES_CHARS + ") || ' changed since'";
        return "INSERT INTO " + OVERWRITTEN + " SELECT number, " + reason
                + "\n  FROM (SELECT o." + NUMBER + " AS number, " + names + " AS names"
                + "\n  FROM " + newAndLive(table) + " JOIN " + table.oldRows() + " AS o ON " + SAME_NUMBER
                + ") WHERE names <> ''";
    }

    /** Turns each old version into what its row shall become. */
    private static String mergeIntoOldRows(ChangedTable table) {
        String assignments = Sql.list(table.writtenColumns(), column -> column + " = " + merged(table, column));
        return "UPDATE " + table.oldRows() + " AS o SET " + assignments + "\n  FROM " + newAndLive(table) + " WHERE "
                + SAME_NUMBER;
    }

    /** Leaves inserted rows as they are, so that {@link ConflictChecks} can tell whether they have changed since. */
    private static String copyLiveToNewRows(ChangedTable table) {
        String assignments = Sql.list(table.writtenColumns(), column -> column + " = l." + column);
        // The unary plus keeps SQLite from looking rows up by this list, so that it joins them by their key.
        String wasUpdated = "+n." + NUMBER + " IN (SELECT " + NUMBER + " FROM " + table.oldRows() + ")";
        return "UPDATE " + table.newRows() + " AS n SET " + assignments + "\n  FROM " + table.live() + " AS l WHERE "
                + Sql.sameKey(table.key(), "l", "n") + " AND " + wasUpdated;
    }

    private static String newAndLive(ChangedTable table) {
        return table.newRows() + " AS n JOIN " + table.live() + " AS l ON " + Sql.sameKey(table.key(), "l", "n");
    }

    /** A column is overwritten if its old, new and live values all differ. */
    private static String nameIfOverwritten(String column) {
        return "\n    iif(" + same(column, "o", "n") + "\n      OR " + same(column, "l", "n") + "\n      OR "
                + same(column, "l", "o") + ", '', " + literal(NAME_SEPARATOR + Sql.plain(column)) + ")";
    }

    /** Returns the value that a column shall get. */
    private static String merged(ChangedTable table, String column) {
        String isUntouched = same(column, "l", "n");
        if (table.hasHiddenRowid() && column.equals(table.table().rowid())) {
            // REPLACE gives a row a new rowid. Only a row that is restored in all its columns gets the old one back.
            String isRestoredWhole = "o." + NUMBER + " NOT IN (SELECT number FROM " + OVERWRITTEN + ")";
            return oldValueIf(isUntouched + " AND " + isRestoredWhole, column);
        }
        return table.updatedColumns().contains(column) ? oldValueIf(isUntouched, column) : "l." + column;
    }

    private static String oldValueIf(String condition, String column) {
        return "\n    iif(" + condition + ", o." + column + ", l." + column + ")";
    }

    private static String same(String column, String one, String other) {
        return Sql.sameValues(List.of(column), one, other);
    }
}
