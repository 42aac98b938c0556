package io.lightraft.backup.undo;

import static io.lightraft.backup.dump.SqlLiterals.literal;
import static io.lightraft.backup.undo.ChangedTable.NUMBER;
import static io.lightraft.backup.undo.ChangedTable.ORPHAN;

import io.lightraft.backup.undo.Table.KeyPart;
import io.lightraft.backup.undo.Table.UniqueKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The statements of an undo script that find the rows that can't be reversed, before anything is written.
 *
 * <p>An inserted row that differs from what the entry left is skipped; for updated rows see {@link ColumnMerge}. Other
 * rows may depend on each other: a child needs its parent restored, and an old unique value needs the row that has it
 * now reversed. Such a row is skipped if the one that it needs is. A need that no row can meet points to {@link
 * #NO_ROW}, which is always skipped.
 *
 * <p>In the SQL, {@code o} is a row's old version, {@code n} its new version, {@code l} a live row, and {@code p} a
 * version of a parent. A unary plus keeps SQLite from looking rows up by that term.
 */
final class ConflictChecks {

    /** The rows that the script leaves alone, with a reason; without one if they are already as before the entry. */
    static final String SKIPPED = "\"undo skipped\"";

    /** Which row needs which. {@code frees} says that it needs a unique value of the other. */
    static final String NEEDS = "\"undo needs\"";

    private static final String SKIP = "INSERT OR IGNORE INTO " + SKIPPED + " SELECT ";

    /** Rows are numbered from 1. */
    private static final int NO_ROW = 0;

    /** What one row needs of another. */
    private enum Need {
        UNIQUE_VALUE,
        REFERENCE
    }

    private final UndoPlan plan;
    private final List<String> statements = new ArrayList<>();
    private final Set<String> indexes = new HashSet<>();

    private ConflictChecks(UndoPlan plan) {
        this.plan = plan;
    }

    static List<String> of(UndoPlan plan) {
        ConflictChecks checks = new ConflictChecks(plan);
        checks.addAll();
        return checks.statements;
    }

    private void addAll() {
        statements.add("CREATE TEMP TABLE " + SKIPPED + "(number INTEGER PRIMARY KEY, reason TEXT)");
        statements.add("CREATE TEMP TABLE " + NEEDS + "(number INTEGER, needs INTEGER, frees INTEGER, reason TEXT)");
        statements.add(ColumnMerge.CREATE);
        for (ChangedTable table : plan.changed().values()) {
            createIndex(table.newRows(), table.key());
            statements.addAll(ColumnMerge.of(table));
            checkLaterChanges(table);
            skipBrokenChecks(table);
            checkUniqueKeys(table);
        }
        for (Reference reference : plan.references()) {
            requireParents(reference);
            requireChildrenReversed(reference);
        }
        skipBlockedRows();
    }

    /** Skips each row that needs a skipped one, directly or through others. */
    private void skipBlockedRows() {
        statements.add("CREATE INDEX \"undo needed\" ON " + NEEDS + "(needs)");
        statements.add("""
                WITH RECURSIVE blocked(number, reason) AS (
                    SELECT %3$s, '' UNION SELECT number, reason FROM %1$s WHERE reason IS NOT NULL
                    UNION SELECT n.number, n.reason FROM blocked JOIN %2$s AS n ON n.needs = blocked.number
                      WHERE n.number NOT IN (SELECT number FROM %1$s))
                  INSERT OR IGNORE INTO %1$s SELECT number, reason FROM blocked WHERE number > %3$s""".formatted(SKIPPED, NEEDS, NO_ROW));
    }

    private void checkLaterChanges(ChangedTable table) {
        TableDiff diff = table.diff();
        if (table.isKeyless() && diff.deleted() > 0) {
            skipIdenticalRows(table);
        }
        if (diff.deleted() + diff.updated() > 0) {
            skipRowsAsBefore(table);
        }
        if (diff.inserted() + diff.updated() > 0) {
            skipChangedRows(table);
        }
    }

    /** Without a key, a row whose rowid is taken gets another. This keeps a second run from adding it again. */
    private void skipIdenticalRows(ChangedTable table) {
        List<String> columns = table.table().storedColumns();
        createIndex(
                table.oldRows(),
                columns.stream()
                        .map(column -> new KeyPart(column, " COLLATE BINARY"))
                        .toList());
        String all = Sql.list(columns, column -> column + " COLLATE BINARY AS " + column);
        String identical = Sql.and(columns.stream()
                .map(column -> "o." + column + " IS l." + column + " COLLATE BINARY")
                .toList());
        String rowid = table.key().get(0).expression();
        String rowidIsTaken = "+o." + rowid + " IN (SELECT " + rowid + " FROM " + table.live() + ")";
        statements.add(SKIP + "o." + NUMBER + ", 'an identical row exists'"
                + "\n  FROM (SELECT " + all + " FROM " + table.oldRows() + " INTERSECT SELECT " + all + " FROM "
                + table.live()
                + ") AS l CROSS JOIN " + table.oldRows() + " AS o"
                + "\n  WHERE " + identical + " AND " + wasDeleted(table) + " AND " + rowidIsTaken);
    }

    /** A deleted row may have come back under any rowid; an updated one must have its old rowid again. */
    private void skipRowsAsBefore(ChangedTable table) {
        String rowid = table.table().rowid();
        String sameRowid =
                table.hasHiddenRowid() ? " AND (l." + rowid + " = o." + rowid + " OR " + wasDeleted(table) + ")" : "";
        statements.add(SKIP + NUMBER + ", (SELECT v.reason FROM " + ColumnMerge.OVERWRITTEN
                + " AS v WHERE v.number = o." + NUMBER + ")\n  FROM " + table.oldRows() + " AS o WHERE "
                + hasLiveRow(table, table.sameRow("l", "o") + sameRowid));
    }

    private void skipChangedRows(ChangedTable table) {
        String wasUpdated = NUMBER + " IN (SELECT " + NUMBER + " FROM " + table.oldRows() + ")";
        statements.add(SKIP + NUMBER + ", CASE WHEN " + hasLiveRow(table, Sql.sameKey(table.key(), "l", "n"))
                + " THEN 'it has changed since'\n    WHEN " + wasUpdated + " THEN 'it was deleted since' END"
                + "\n  FROM " + table.newRows() + " AS n WHERE NOT " + hasLiveRow(table, table.sameRow("l", "n")));
    }

    /** Returns the condition that the entry deleted old row {@code o}. */
    private static String wasDeleted(ChangedTable table) {
        return "+o." + NUMBER + " NOT IN (SELECT " + NUMBER + " FROM " + table.newRows() + ")";
    }

    /** Returns the condition that some live row {@code l} meets another condition. */
    private static String hasLiveRow(ChangedTable table, String condition) {
        return "EXISTS(SELECT 1 FROM " + table.live() + " AS l WHERE " + condition + ")";
    }

    /** Old values may not fit those that were written to other columns since. */
    private void skipBrokenChecks(ChangedTable table) {
        for (String check : table.table().text().checks()) {
            statements.add(SKIP + NUMBER + ", 'its old values now break a CHECK constraint'\n  FROM " + table.oldRows()
                    + " AS " + table.table().quoted() + " WHERE NOT " + check);
        }
    }

    private void checkUniqueKeys(ChangedTable table) {
        if (table.diff().deleted() > 0 && !table.isKeyless()) {
            requireUniqueValues(table, table.key(), "", "its key is now used by another row");
        }
        for (UniqueKey key : table.table().uniqueKeys()) {
            boolean isDropped =
                    plan.toDrop().stream().anyMatch(dropped -> dropped.name().equals(key.index()));
            if (!isDropped && !key.parts().equals(table.key())) {
                String reason = "another row now has the same " + String.join(", ", Sql.names(key.parts()));
                skipDuplicates(table, key, reason);
                requireUniqueValues(table, key.parts(), key.condition(), reason);
            }
        }
    }

    /** With later writes merged in, two old rows may want the same unique value. A row that has it already keeps it. */
    private void skipDuplicates(ChangedTable table, UniqueKey key, String reason) {
        List<Integer> parts = positions(key.parts());
        String oldValues = selectKey(table, key, table.oldRows());
        String newValues = selectKey(table, key, table.newRows());
        String values = Sql.list(parts, i -> "u" + i + key.parts().get(i).collation());
        String keepsValue = Sql.and(parts.stream()
                .map(i -> "n.u" + i + " = o.u" + i + key.parts().get(i).collation())
                .toList());
        String wantedTwice = "SELECT " + values + " FROM " + oldValues
                + "\n    WHERE number NOT IN (SELECT number FROM " + SKIPPED + " WHERE reason IS NOT NULL)"
                + " GROUP BY " + values + " HAVING count(*) > 1";
        String hasValueAlready =
                "EXISTS(SELECT 1 FROM " + newValues + " AS n WHERE n.number = o.number AND " + keepsValue + ")";
        statements.add(SKIP + "number, " + literal(reason) + " FROM " + oldValues + " AS o"
                + "\n  WHERE (" + values + ") IN (" + wantedTwice + ")"
                + "\n  AND NOT " + hasValueAlready);
    }

    /**
     * Returns a subquery for the number and the key's values, u0, u1 and so on, of the versions that the key covers.
     * They get the table's name, as the key's condition may use it.
     */
    private static String selectKey(ChangedTable table, UniqueKey key, String versions) {
        String values = Sql.list(positions(key.parts()), i -> key.parts().get(i).expression() + " AS u" + i);
        return "(SELECT " + NUMBER + " AS number, " + values + " FROM " + versions + " AS "
                + table.table().quoted() + key.condition() + ")";
    }

    /** An old row needs each live row with the same unique value to be reversed. */
    private void requireUniqueValues(ChangedTable table, List<KeyPart> unique, String condition, String reason) {
        List<KeyPart> key = table.key();
        String values = Sql.list(positions(unique), i -> unique.get(i).expression() + " AS u" + i);
        String keyValues = Sql.list(positions(key), i -> key.get(i).expression() + " AS k" + i);
        String sameValues = Sql.and(positions(unique).stream()
                .map(i -> "l.u" + i + " = o.u" + i + unique.get(i).collation())
                .toList());
        String sameKey = Sql.and(positions(key).stream()
                .map(i -> "n." + key.get(i).expression() + " = l.k" + i
                        + key.get(i).collation())
                .toList());
        statements.add(insertNeed("o.number", orNoRow("n." + NUMBER), Need.UNIQUE_VALUE, reason)
                + "\n  FROM (SELECT " + NUMBER + " AS number, " + values + " FROM " + table.oldRows() + " AS "
                + table.table().quoted() + condition + ") AS o"
                + "\n  JOIN (SELECT " + keyValues + ", " + values + " FROM " + table.live() + condition + ") AS l"
                + "\n    ON " + sameValues
                + "\n  LEFT JOIN " + table.newRows() + " AS n ON " + sameKey
                + "\n  WHERE n." + NUMBER + " IS NOT o.number");
    }

    /**
     * An old row that gets a reference back needs its parent. If the entry removed that parent, only the same row will
     * do: another that has its key now is somebody else.
     */
    private void requireParents(Reference reference) {
        ChangedTable child = plan.changeOf(reference.child());
        ChangedTable parent = plan.changeOf(reference.parent());
        if (child == null || child.diff().deleted() + child.diff().updated() == 0) {
            return;
        }
        String needed = "NULL";
        String join = "";
        if (parent != null) {
            createIndex(parent.oldRows(), reference.key());
            needed = "p." + NUMBER;
            join = "\n  LEFT JOIN " + parent.oldRows() + " AS p ON " + reference.matches("o", "p") + " AND "
                    + differs(parent.newRows(), "p", Sql.names(reference.key()));
        }
        String reason = "its parent in " + reference.parent().name() + " is gone or can't be restored";
        String getsReferenceBack = differs(child.newRows(), "o", reference.columns());
        String wouldBecomeOrphan = "NOT o." + ORPHAN + " AND " + reference.isDangling("o", "main");
        statements.add(insertNeed("o." + NUMBER, orNoRow(needed), Need.REFERENCE, reason)
                + "\n  FROM " + child.oldRows() + " AS o" + join
                + "\n  WHERE " + getsReferenceBack
                + "\n    AND (" + needed + " IS NOT NULL OR " + wouldBecomeOrphan + ")");
    }

    /** A new row that loses its key needs each row that refers to it to be reversed. */
    private void requireChildrenReversed(Reference reference) {
        ChangedTable child = plan.changeOf(reference.child());
        ChangedTable parent = plan.changeOf(reference.parent());
        if (parent == null) {
            return;
        }
        boolean mayHaveChangedKey = parent.diff().updated() > 0 && !parent.key().equals(reference.key());
        if (parent.diff().inserted() == 0 && !mayHaveChangedKey) {
            return;
        }
        createIndex(parent.newRows(), reference.key());
        String needed = String.valueOf(NO_ROW);
        String join = "";
        if (child != null) {
            needed = orNoRow("n." + NUMBER);
            join = "\n  LEFT JOIN " + child.newRows() + " AS n ON " + Sql.sameKey(child.key(), "n", "l") + " AND "
                    + differs(child.oldRows(), "n", reference.columns());
        }
        String reason = "rows in " + reference.child().name() + " refer to it";
        statements.add(insertNeed("DISTINCT p." + NUMBER, needed, Need.REFERENCE, reason)
                + "\n  FROM main." + reference.child().quoted() + " AS l CROSS JOIN " + parent.newRows()
                + " AS p ON " + reference.matches("l", "p") + join
                + "\n  WHERE " + differs(parent.oldRows(), "p", Sql.names(reference.key())));
    }

    /** Returns an INSERT into {@link #NEEDS} up to its FROM. Both rows are given as SQL for their numbers. */
    private static String insertNeed(String row, String neededRow, Need need, String reason) {
        int frees = need == Need.UNIQUE_VALUE ? 1 : 0;
        return "INSERT INTO " + NEEDS + " SELECT " + row + ", " + neededRow + ", " + frees + ", " + literal(reason);
    }

    private static String orNoRow(String number) {
        return "coalesce(" + number + ", " + NO_ROW + ")";
    }

    /** Returns the condition that a row's other version doesn't exist, or has different values in some columns. */
    private static String differs(String otherVersions, String row, List<String> columns) {
        return "NOT EXISTS(SELECT 1 FROM " + otherVersions + " AS v WHERE v." + NUMBER + " = " + row + "." + NUMBER
                + " AND " + Sql.sameValues(columns, "v", row) + ")";
    }

    /** The name has no "temp.": a session over nc would take the index for a TEMP object that was never dropped. */
    private void createIndex(String table, List<KeyPart> key) {
        String definition = table + "(" + Sql.list(key, part -> part.expression() + part.collation()) + ")";
        if (indexes.add(definition)) {
            statements.add("CREATE INDEX \"undo index " + indexes.size() + "\" ON " + definition);
        }
    }

    private static List<Integer> positions(List<KeyPart> key) {
        return IntStream.range(0, key.size()).boxed().toList();
    }
}
