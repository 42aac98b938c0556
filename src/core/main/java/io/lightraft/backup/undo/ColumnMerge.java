package io.lightraft.backup.undo;

import static io.lightraft.backup.dump.SqlLiterals.literal;
import static io.lightraft.backup.undo.ChangedTable.NUMBER;

import java.util.ArrayList;
import java.util.List;

/**
 * The statements of an undo script that bring later writes into the two versions of each updated row.
 *
 * <p>Afterwards the new version is the live row ({@code l}). The old version is what the row shall become: the live row,
 * with the old value in each column that the entry changed and that still has the entry's value.
 */
final class ColumnMerge {

    /** The rows in which a later write has changed a column that the entry changed too, with a reason that names it. */
    static final String OVERWRITTEN = "\"undo overwritten\"";

    static final String CREATE = "CREATE TEMP TABLE " + OVERWRITTEN + "(number INTEGER PRIMARY KEY, reason TEXT)";

    private ColumnMerge() {}

    static List<String> of(ChangedTable table) {
        if (table.diff().updated == 0) {
            return List.of();
        }
        String newAndLive =
                table.newRows() + " AS n JOIN " + table.live() + " AS l ON " + Sql.sameKey(table.key(), "l", "n");
        String sameNumber = "n." + NUMBER + " = o." + NUMBER;
        List<String> statements = new ArrayList<>();
        if (!table.updatedColumns().isEmpty()) {
            List<String> names = table.updatedColumns().stream()
                    .map(ColumnMerge::nameIfOverwritten)
                    .toList();
            statements.add("INSERT INTO " + OVERWRITTEN + " SELECT number, substr(names, 3, 200) || ' changed since'"
                    + "\n  FROM (SELECT o." + NUMBER + " AS number, " + Sql.concatenated(names) + " AS names"
                    + "\n  FROM " + newAndLive + " JOIN " + table.oldRows() + " AS o ON " + sameNumber
                    + ") WHERE names <> ''");
        }
        List<String> columns = table.writtenColumns();
        statements.add("UPDATE " + table.oldRows() + " AS o SET "
                + Sql.list(columns, column -> column + " = " + merged(table, column))
                + "\n  FROM " + newAndLive + " WHERE " + sameNumber);
        statements.add("UPDATE " + table.newRows() + " AS n SET "
                + Sql.list(columns, column -> column + " = l." + column)
                + "\n  FROM " + table.live() + " AS l WHERE " + Sql.sameKey(table.key(), "l", "n") + " AND +n." + NUMBER
                + " IN (SELECT " + NUMBER + " FROM " + table.oldRows() + ")");
        return statements;
    }

    private static String nameIfOverwritten(String column) {
        return "\n    iif(" + same(column, "o", "n") + "\n      OR " + same(column, "l", "n") + "\n      OR "
                + same(column, "l", "o") + ", '', " + literal(", " + Sql.plain(column)) + ")";
    }

    private static String merged(ChangedTable table, String column) {
        String condition = same(column, "l", "n");
        if (table.hasHiddenRowid() && column.equals(table.table().rowid())) {
            condition += " AND o." + NUMBER + " NOT IN (SELECT number FROM " + OVERWRITTEN + ")";
        } else if (!table.updatedColumns().contains(column)) {
            return "l." + column;
        }
        return "\n    iif(" + condition + ", o." + column + ", l." + column + ")";
    }

    private static String same(String column, String one, String other) {
        return Sql.sameValues(List.of(column), one, other);
    }
}
