package io.lightraft.backup.undo;

import static io.lightraft.backup.dump.SqlLiterals.literal;
import static io.lightraft.backup.undo.ChangedTable.NUMBER;
import static io.lightraft.backup.undo.ChangedTable.ORPHAN;
import static io.lightraft.backup.undo.ColumnMerge.OVERWRITTEN;
import static io.lightraft.backup.undo.ConflictChecks.NEEDS;
import static io.lightraft.backup.undo.ConflictChecks.SKIPPED;

import io.lightraft.backup.dump.SqlDump;
import io.lightraft.backup.undo.Table.KeyPart;
import io.lightraft.backup.undo.TableDiff.Rows;
import io.lightraft.backup.undo.UndoPlan.OwnUpdate;
import io.lightraft.backup.undo.UndoPlan.Upkeep;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Writes the SQL that carries out a plan, one row at a time. */
final class UndoScript {

    interface Output {
        void comment(String text) throws IOException;

        /** Takes a statement without its semicolon. */
        void statement(String sql) throws IOException, SQLException;
    }

    private static final String REPORT = "\"undo report\"";

    /** Keeps the report well below returnedBytes, beyond which the transaction would fail. */
    private static final int MAX_REPORTED_ROWS = 50_000;

    private static final int MAX_REPORTED_KEY_CHARS = 120;
    private static final int CHARS_PER_INSERT = 100_000;

    private final UndoPlan plan;
    private final Output out;
    private final StringBuilder insert = new StringBuilder();
    private long nextNumber;

    UndoScript(UndoPlan plan, Output out) {
        this.plan = plan;
        this.out = out;
    }

    void write() throws IOException, SQLException {
        section("With foreign keys off nothing cascades. The script checks the references itself.");
        statement("PRAGMA foreign_keys=OFF");
        statement("BEGIN IMMEDIATE");
        for (String guard : UndoGuards.of(plan)) {
            statement(guard);
        }
        writeChanges();
        reportTotals();
        dropTemporaryTables();
        statement("COMMIT");
    }

    /** Writes the part of the script that changes the database. */
    void writeChanges() throws IOException, SQLException {
        for (ChangedTable table : plan.changed().values()) {
            copyRows(table);
        }
        section("Triggers are dropped here and recreated at the end. The rows above include their effects.");
        List<TriggerText> triggers = plan.now().triggers().stream()
                .filter(each -> plan.writes(each.table()) && !plan.toDrop().contains(each.definition()))
                .toList();
        List<SchemaObject> originals =
                triggers.stream().map(TriggerText::definition).toList();
        drop(originals);
        drop(plan.toDrop());
        create(plan.toCreate().stream()
                .filter(each -> each.type() == SchemaObject.Type.TABLE)
                .toList());
        List<SchemaObject> upkeep = createUpkeep(triggers);
        reverseRows();
        section("Restore the schema, and report.");
        drop(upkeep);
        create(plan.toCreate().stream()
                .filter(each -> each.type() != SchemaObject.Type.TABLE)
                .toList());
        create(originals);
        restoreDerivedData();
    }

    private void reverseRows() throws IOException, SQLException {
        section("Merge later writes into the rows, and find those that can't be reversed.");
        statement("CREATE TEMP TABLE " + REPORT + "(line TEXT)");
        warnOfMixedRows();
        for (String check : ConflictChecks.of(plan)) {
            statement(check);
        }

        for (ChangedTable table : plan.changed().values()) {
            section("Reverse the other rows of " + table.table().name() + ".");
            reportSkipped(table);
            forgetSkipped(table);
            reverse(table);
        }
    }

    /** A row that was written since gets old values beside new ones, which a trigger that is not in force never sees. */
    private void warnOfMixedRows() throws IOException, SQLException {
        List<TriggerText> suspended = plan.ownUpdates().stream()
                .filter(update -> !plan.isInForce(update))
                .map(OwnUpdate::trigger)
                .distinct()
                .toList();
        for (TriggerText trigger : suspended) {
            ChangedTable table = Objects.requireNonNull(plan.changed().get(trigger.table()));
            String warning =
                    SqlDump.WARNING + "table " + table.table().name() + " may be out of date after the undo: trigger "
                            + trigger.definition().name()
                            + " doesn't fire for the reversed rows, and some were written since. If it maintains a total, recompute that.";
            statement("INSERT INTO " + REPORT + " SELECT " + literal(warning) + "\n  WHERE "
                    + ColumnMerge.hasLaterWrites(table));
        }
    }

    /** Creates triggers with only the statements that write derived tables, and returns their originals. */
    private List<SchemaObject> createUpkeep(List<TriggerText> triggers) throws IOException, SQLException {
        List<SchemaObject> created = new ArrayList<>();
        for (TriggerText trigger : triggers) {
            StringBuilder body = new StringBuilder();
            for (TriggerText.Step step : trigger.steps()) {
                Table target = plan.tables().get(step.target());
                boolean isUpkeep = plan.derived().get(step.target()) == Upkeep.TRIGGERS
                        || plan.isInForce(new OwnUpdate(trigger, step));
                if (target != null && isUpkeep) {
                    // REPLACE fires no delete trigger, so the index may still have the row that comes back.
                    body.append("\n  ")
                            .append(target.kind() == Table.Kind.VIRTUAL ? step.replacing() : step.sql())
                            .append(';');
                }
            }
            if (!body.isEmpty()) {
                section("This part of " + trigger.definition().name()
                        + " stays in force, to keep derived data in step.");
                statement(trigger.header() + body + "\nEND");
                created.add(trigger.definition());
            }
        }
        return created;
    }

    private void copyRows(ChangedTable table) throws IOException, SQLException {
        section("The rows of " + table.table().name()
                + " before the entry (old) and after it (new). An updated row has the same number in both.");
        String columns = NUMBER + " INTEGER PRIMARY KEY, "
                + Sql.list(table.columns(), column -> column.name() + " " + column.affinity() + column.clauses());
        boolean hasParents = !table.table().foreignKeys().isEmpty();
        statement("CREATE TEMP TABLE " + table.oldRows() + "(" + columns + (hasParents ? ", " + ORPHAN : "") + ")");
        statement("CREATE TEMP TABLE " + table.newRows() + "(" + columns + ")");
        for (Rows rows : Rows.values()) {
            List<String> values = new ArrayList<>(table.columns().stream()
                    .filter(column -> !column.generated())
                    .map(table::source)
                    .toList());
            if (hasParents && rows.isOld()) {
                values.add(wasOrphan(table));
            }
            nextNumber = table.firstNumber() + rowsBefore(rows, table.diff());
            String target = rows.isOld() ? table.oldRows() : table.newRows();
            table.diff().write(rows, values, literals -> insert(target, literals));
            endInsert();
        }
    }

    /** Returns the condition that row {@code r} lacked one of its parents before the entry. */
    private static String wasOrphan(ChangedTable table) {
        return table.references().stream()
                .map(reference -> " OR " + reference.isDangling("r", EntryStates.BEFORE))
                .collect(Collectors.joining("", "(0", ")"));
    }

    /** A table's rows are numbered in the order deleted, updated, inserted. */
    private static long rowsBefore(Rows rows, TableDiff diff) {
        return switch (rows) {
            case DELETED -> 0;
            case BEFORE_UPDATE, AFTER_UPDATE -> diff.deleted();
            case INSERTED -> diff.deleted() + diff.updated();
        };
    }

    private void insert(String table, String literals) throws IOException, SQLException {
        insert.append(insert.isEmpty() ? "INSERT INTO " + table + " VALUES\n(" : ",\n(");
        insert.append(nextNumber++).append(", ").append(literals).append(')');
        if (insert.length() > CHARS_PER_INSERT) {
            endInsert();
        }
    }

    private void endInsert() throws IOException, SQLException {
        if (!insert.isEmpty()) {
            statement(insert.toString());
            insert.setLength(0);
        }
    }

    private void reportSkipped(ChangedTable table) throws IOException, SQLException {
        List<String> key = Sql.names(table.key());
        String keys = "SELECT " + NUMBER + ", " + String.join(", ", key) + " FROM ";
        String text = key.stream()
                .map(column -> literal(column.replace("\"", "") + "=") + " || quote(r." + column + ")")
                .collect(Collectors.joining(" || ', ' || "));
        String line = literal("skipped " + table.table().name() + " (") + " || substr(" + text + ", 1, "
                + MAX_REPORTED_KEY_CHARS
                + ") || '): ' || coalesce(s.reason, v.reason || '; its other columns were restored')";
        String insertedKeys = keys + table.newRows() + " WHERE " + NUMBER + " NOT IN (SELECT " + NUMBER + " FROM "
                + table.oldRows() + ")";
        statement("INSERT INTO " + REPORT + " SELECT " + line
                + "\n  FROM (" + keys + table.oldRows() + " UNION ALL " + insertedKeys + ") AS r"
                + "\n  LEFT JOIN " + SKIPPED + " AS s ON s.number = r." + NUMBER + " LEFT JOIN " + OVERWRITTEN
                + " AS v ON v.number = r." + NUMBER + "\n  WHERE coalesce(s.reason, v.reason) IS NOT NULL");
    }

    private void forgetSkipped(ChangedTable table) throws IOException, SQLException {
        for (String rows : List.of(table.oldRows(), table.newRows())) {
            statement("DELETE FROM " + rows + " WHERE " + NUMBER + " IN (SELECT number FROM " + SKIPPED + ")");
        }
    }

    /**
     * Writes to the live table. SQLite checks unique values row by row, so an updated row whose value another one needs is
     * deleted first and inserted again. So is a row that gets its old rowid back, as REPLACE inserted it.
     */
    private void reverse(ChangedTable table) throws IOException, SQLException {
        TableDiff diff = table.diff();
        if (diff.inserted() + diff.updated() > 0) {
            deleteNewRows(table);
        }
        if (diff.updated() > 0 && !table.isVirtual() && !table.updatedColumns().isEmpty()) {
            updateInPlace(table);
        }
        if (diff.deleted() + diff.updated() > 0) {
            insertOldRows(table);
        }
    }

    private void deleteNewRows(ChangedTable table) throws IOException, SQLException {
        String removed = " FROM " + table.newRows() + " AS n" + (table.isVirtual() ? "" : " WHERE " + isRemoved(table));
        statement("DELETE FROM " + table.live() + " WHERE ("
                + Sql.list(table.key(), part -> part.expression() + part.collation()) + ") IN (SELECT "
                + Sql.list(table.key(), KeyPart::expression) + removed + ")");
        statement("DELETE" + removed);
    }

    private void updateInPlace(ChangedTable table) throws IOException, SQLException {
        statement("UPDATE" + table.conflictClause() + " " + table.live() + " AS l SET "
                + Sql.list(table.updatedColumns(), column -> column + " = o." + column) + "\n  FROM " + table.oldRows()
                + " AS o WHERE " + Sql.sameKey(table.key(), "l", "o") + " AND " + isUpdate(table, "o." + NUMBER));
    }

    private void insertOldRows(ChangedTable table) throws IOException, SQLException {
        String order = "";
        if (table.hasHiddenRowid()) {
            // A row gets a new rowid if a live row or a later old row has its own. Such rows are inserted last, so that
            // their new rowids take none that another row wants.
            String rowid = table.table().rowid();
            statement("UPDATE " + table.oldRows() + " SET " + rowid + " = NULL WHERE " + rowid + " IN (SELECT " + rowid
                    + " FROM " + table.live() + ")\n  OR " + NUMBER + " NOT IN (SELECT max(" + NUMBER + ") FROM "
                    + table.oldRows() + " GROUP BY " + rowid + ")");
            order = " ORDER BY " + rowid + " IS NULL, " + NUMBER;
        }
        String columns = String.join(", ", table.writtenColumns());
        statement("INSERT" + table.conflictClause() + " INTO " + table.live() + "(" + columns + ")\n  SELECT " + columns
                + " FROM " + table.oldRows() + " WHERE NOT " + isUpdate(table, NUMBER) + order);
    }

    /** Returns the condition that an old row still has its new version, and so is updated in place. */
    private static String isUpdate(ChangedTable table, String number) {
        return number + " IN (SELECT " + NUMBER + " FROM " + table.newRows() + ")";
    }

    /** Returns the condition that new row {@code n} can't be updated in place. */
    private static String isRemoved(ChangedTable table) {
        String rowid = table.table().rowid();
        String sameRowid = table.hasHiddenRowid() ? " AND o." + rowid + " = n." + rowid : "";
        return "NOT EXISTS(SELECT 1 FROM " + table.oldRows() + " AS o WHERE o." + NUMBER + " = n." + NUMBER + sameRowid
                + ")\n    OR " + NUMBER + " IN (SELECT needs FROM " + NEEDS + " WHERE frees)";
    }

    private void restoreDerivedData() throws IOException, SQLException {
        for (Table index : plan.derivedTables(Upkeep.REBUILD, Upkeep.REBUILD_IF_COMPLETE)) {
            statement("INSERT INTO main." + index.quoted() + "(" + index.quoted() + ") VALUES('rebuild')");
        }
        for (Map.Entry<String, Long> sequence : plan.sequences().entrySet()) {
            String name = literal(sequence.getKey());
            statement(
                    "UPDATE main.sqlite_sequence SET seq = max(seq, " + sequence.getValue() + ") WHERE name = " + name);
            statement("INSERT INTO main.sqlite_sequence SELECT " + name + ", " + sequence.getValue() + " WHERE " + name
                    + " NOT IN (SELECT name FROM main.sqlite_sequence)");
        }
    }

    private void reportTotals() throws IOException, SQLException {
        statement("SELECT line AS " + SqlDump.REPORT_COLUMN + " FROM " + REPORT + " ORDER BY rowid LIMIT "
                + MAX_REPORTED_ROWS);
        statement("INSERT OR IGNORE INTO " + SKIPPED + " SELECT * FROM " + OVERWRITTEN);
        statement("""
                SELECT 'rows reversed: ' || (%1$s - count(*)) || ', already as before: ' || (count(*) - count(reason))
                  || ', skipped: ' || count(reason) || iif(count(reason) > %2$s, ' (the first %2$s are listed)', '')
                  AS %3$s FROM %4$s""".formatted(plan.rows(), MAX_REPORTED_ROWS, SqlDump.REPORT_COLUMN, SKIPPED));
        statement("""
                SELECT '%1$sthe undo is incomplete: ' || count(reason) || ' of %2$s rows were skipped, wholly or in some'
                  || ' columns. Check the rows listed above; the script has their old values.'
                  AS %3$s FROM %4$s HAVING count(reason) > 0""".formatted(SqlDump.WARNING, plan.rows(), SqlDump.REPORT_COLUMN, SKIPPED));
        for (String warning : plan.warnings()) {
            statement("SELECT " + literal(warning) + " AS " + SqlDump.REPORT_COLUMN);
        }
    }

    private void dropTemporaryTables() throws IOException, SQLException {
        List<String> temporary = new ArrayList<>(List.of(UndoGuards.TABLE, SKIPPED, NEEDS, OVERWRITTEN, REPORT));
        plan.changed().values().forEach(table -> temporary.addAll(List.of(table.oldRows(), table.newRows())));
        for (String table : temporary) {
            statement("DROP TABLE temp." + table);
        }
    }

    private void create(List<SchemaObject> definitions) throws IOException, SQLException {
        for (SchemaObject each : definitions) {
            statement(each.sql());
        }
    }

    private void drop(List<SchemaObject> definitions) throws IOException, SQLException {
        for (SchemaObject each : definitions) {
            // IF EXISTS, because a view takes its triggers with it
            statement("DROP " + each.type() + " IF EXISTS main." + Token.quoted(each.name()));
        }
    }

    private void section(String comment) throws IOException {
        out.comment(comment);
    }

    private void statement(String sql) throws IOException, SQLException {
        out.statement(sql);
    }
}
