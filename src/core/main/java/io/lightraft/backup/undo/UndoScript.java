package io.lightraft.backup.undo;

import static io.lightraft.backup.dump.SqlLiterals.literal;
import static io.lightraft.backup.undo.ChangedTable.NUMBER;
import static io.lightraft.backup.undo.ChangedTable.ORPHAN;
import static io.lightraft.backup.undo.ConflictChecks.NEEDS;
import static io.lightraft.backup.undo.ConflictChecks.SKIPPED;

import io.lightraft.backup.dump.SqlDump;
import io.lightraft.backup.dump.SqlLiterals;
import io.lightraft.backup.undo.Schema.Definition;
import io.lightraft.backup.undo.Table.Column;
import io.lightraft.backup.undo.Table.KeyPart;
import io.lightraft.backup.undo.TableDiff.Rows;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.StatementScanner;
import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the SQL that carries out a plan, one row at a time. */
final class UndoScript {

    private static final String GUARD = "\"undo guard\"";
    private static final String REPORT = "\"undo report\"";

    /** Keeps the report well below returnedBytes, beyond which the transaction would fail. */
    private static final int MAX_REPORTED_ROWS = 50_000;

    private static final int BYTES_PER_INSERT = 100_000;

    private final UndoPlan plan;
    private final OutputStream out;
    private long bytes;
    private long bytesOfInsert;
    private long longestInsert;
    private long nextNumber;

    UndoScript(UndoPlan plan, OutputStream out) {
        this.plan = plan;
        this.out = out;
    }

    long bytes() {
        return bytes;
    }

    long longestInsert() {
        return longestInsert;
    }

    void write(List<String> heading) throws IOException, SQLException {
        for (String line : heading) {
            print("-- " + StatementText.oneLine(line) + "\n");
        }
        section("With foreign keys off nothing cascades. The script checks the references itself.");
        statement("PRAGMA foreign_keys=OFF");
        statement("BEGIN IMMEDIATE");
        guard();
        for (ChangedTable table : plan.changed.values()) {
            copyRows(table);
        }
        section("Triggers are dropped here and recreated at the end. The rows above include their effects.");
        List<Definition> triggers = plan.now.definitions().values().stream()
                .filter(each ->
                        each.isTrigger() && plan.changed.containsKey(each.table()) && !plan.toDrop.contains(each))
                .toList();
        for (Definition each :
                Stream.concat(triggers.stream(), plan.toDrop.stream()).toList()) {
            // IF EXISTS, because a view takes its triggers with it
            statement("DROP " + each.type().toUpperCase(Locale.ROOT) + " IF EXISTS main." + Token.quoted(each.name()));
        }
        create(plan.toCreate.stream().filter(Definition::isTable).toList());
        section("Find the rows that can't be reversed because of later writes.");
        for (String check : ConflictChecks.of(plan)) {
            statement(check);
        }
        statement("CREATE TEMP TABLE " + REPORT + "(line TEXT)");
        for (ChangedTable table : plan.changed.values()) {
            section("Reverse the other rows of " + table.table().name() + ".");
            reportSkipped(table);
            reverse(table);
        }
        section("Restore the schema, and report.");
        create(plan.toCreate.stream().filter(each -> !each.isTable()).toList());
        create(triggers);
        restoreDerivedData();
        finish();
    }

    /** Makes the script fail if it was written for other definitions than those it meets. */
    private void guard() throws IOException {
        Set<String> tables = new TreeSet<>(plan.changed.keySet());
        Stream.concat(plan.toDrop.stream(), plan.toCreate.stream()).forEach(each -> tables.add(each.table()));
        plan.references().stream()
                .flatMap(reference -> Stream.of(reference.child(), reference.parent()))
                .forEach(table -> tables.add(AsciiCase.lower(table.name())));
        List<String> expected = plan.now.definitions().values().stream()
                .filter(each -> tables.contains(each.table()) && !each.sql().startsWith("CREATE INDEX "))
                .map(Definition::sql)
                .toList();
        statement(
                "CREATE TEMP TABLE " + GUARD + "(same_schema CONSTRAINT \"the schema has changed since this script was"
                        + " written, or it has already run. Run undo again once the change is in the backup\" CHECK (same_schema))");
        statement("INSERT INTO " + GUARD + " SELECT count(*) = " + expected.size()
                + " AND count(*) = count(*) FILTER (WHERE sql IN ("
                + Sql.list(expected, sql -> "\n    " + literal(sql))
                + "))\n  FROM main.sqlite_master WHERE lower(tbl_name) IN ("
                + Sql.list(tables, SqlLiterals::literal) + ") AND sql NOT GLOB 'CREATE INDEX *'");
        long foreignKeys = plan.now.tables().values().stream()
                .flatMap(table -> table.foreignKeys().stream())
                .filter(key -> plan.changed.containsKey(AsciiCase.lower(key.parent())))
                .count();
        statement("INSERT INTO " + GUARD + " SELECT count(*) = " + foreignKeys
                + " FROM main.sqlite_master AS s, pragma_foreign_key_list(s.name) AS f\n  WHERE s.type = 'table' AND f.seq = 0 AND lower(f.\"table\") IN ("
                + Sql.list(plan.changed.keySet(), SqlLiterals::literal) + ")");
    }

    private void copyRows(ChangedTable table) throws IOException, SQLException {
        section("The rows of " + table.table().name()
                + " before the entry (old) and after it (new). An updated row has the same number in both.");
        String columns = NUMBER + " INTEGER PRIMARY KEY, "
                + Sql.list(table.columns(), column -> column.name() + " " + column.affinity());
        boolean hasParents = !table.table().foreignKeys().isEmpty();
        statement("CREATE TEMP TABLE " + table.oldRows() + "(" + columns + (hasParents ? ", " + ORPHAN : "") + ")");
        statement("CREATE TEMP TABLE " + table.newRows() + "(" + columns + ")");
        for (Rows rows : Rows.values()) {
            List<String> values =
                    new ArrayList<>(table.columns().stream().map(table::source).toList());
            if (hasParents && rows.isOld()) {
                values.add(table.references().stream()
                        .map(reference -> " OR " + reference.isDangling("r", TableDiff.BEFORE))
                        .collect(Collectors.joining("", "(0", ")")));
            }
            nextNumber = table.firstNumber()
                    + (rows == Rows.DELETED ? 0 : table.diff().deleted)
                    + (rows == Rows.INSERTED ? table.diff().updated : 0);
            String target = rows.isOld() ? table.oldRows() : table.newRows();
            table.diff().write(rows, values, literals -> insert(target, literals));
            endInsert();
        }
    }

    private void insert(String table, String literals) throws IOException {
        long start = bytes;
        print(bytesOfInsert == 0 ? "INSERT INTO " + table + " VALUES\n(" : ",\n(");
        print(nextNumber++ + ", " + literals + ")");
        bytesOfInsert += bytes - start;
        if (bytesOfInsert > BYTES_PER_INSERT) {
            endInsert();
        }
    }

    private void endInsert() throws IOException {
        if (bytesOfInsert > 0) {
            print(";\n");
        }
        longestInsert = Math.max(longestInsert, bytesOfInsert);
        bytesOfInsert = 0;
    }

    private void reportSkipped(ChangedTable table) throws IOException {
        List<String> key = Sql.names(table.key());
        String keys = "SELECT " + NUMBER + ", " + String.join(", ", key) + " FROM ";
        String text = key.stream()
                .map(column -> literal(column.replace("\"", "") + "=") + " || quote(r." + column + ")")
                .collect(Collectors.joining(" || ', ' || "));
        statement("INSERT INTO " + REPORT + " SELECT "
                + literal("skipped " + table.table().name() + " (") + " || substr(" + text
                + ", 1, 120) || '): ' || s.reason"
                + "\n  FROM (" + keys + table.oldRows() + " UNION ALL " + keys + table.newRows() + " WHERE " + NUMBER
                + " NOT IN (SELECT " + NUMBER + " FROM " + table.oldRows() + ")) AS r"
                + "\n  JOIN " + SKIPPED + " AS s ON s.number = r." + NUMBER + " WHERE s.reason IS NOT NULL");
        for (String rows : List.of(table.oldRows(), table.newRows())) {
            statement("DELETE FROM " + rows + " WHERE " + NUMBER + " IN (SELECT number FROM " + SKIPPED + ")");
        }
    }

    /**
     * Writes to the live table. SQLite checks unique values row by row, so an updated row whose value another one needs is
     * deleted first and inserted again. OR ABORT overrides a table's ON CONFLICT REPLACE.
     */
    private void reverse(ChangedTable table) throws IOException {
        String isUpdate = NUMBER + " IN (SELECT " + NUMBER + " FROM " + table.newRows() + ")";
        if (table.diff().inserted + table.diff().updated > 0) {
            String removed = " FROM " + table.newRows()
                    + (table.isVirtual()
                            ? ""
                            : " WHERE " + NUMBER + " NOT IN (SELECT " + NUMBER + " FROM " + table.oldRows() + ") OR "
                                    + NUMBER + " IN (SELECT needs FROM " + NEEDS + " WHERE frees)");
            statement("DELETE FROM " + table.live() + " WHERE ("
                    + Sql.list(table.key(), part -> part.expression() + part.collation()) + ") IN (SELECT "
                    + Sql.list(table.key(), KeyPart::expression) + removed + ")");
            statement("DELETE" + removed);
        }
        List<String> updatable = table.table().storedColumns().stream()
                .filter(column -> !table.key().contains(new KeyPart(column, "")))
                .toList();
        if (table.diff().updated > 0 && !table.isVirtual() && !updatable.isEmpty()) {
            statement("UPDATE OR ABORT " + table.live() + " AS l SET "
                    + Sql.list(updatable, column -> column + " = o." + column) + "\n  FROM " + table.oldRows()
                    + " AS o WHERE " + Sql.sameKey(table.key(), "l", "o") + " AND o." + isUpdate);
        }
        if (table.diff().deleted + table.diff().updated == 0) {
            return;
        }
        String order = "";
        if (table.hasHiddenRowid()) {
            String rowid = table.table().rowid();
            statement("UPDATE " + table.oldRows() + " SET " + rowid + " = NULL WHERE " + rowid + " IN (SELECT " + rowid
                    + " FROM " + table.live() + ")");
            order = " ORDER BY " + rowid + " IS NULL, " + NUMBER;
        }
        String columns = Sql.list(
                table.columns().stream().filter(column -> !column.generated()).toList(), Column::name);
        statement("INSERT OR ABORT INTO " + table.live() + "(" + columns + ")\n  SELECT " + columns + " FROM "
                + table.oldRows() + " WHERE NOT " + isUpdate + order);
    }

    private void restoreDerivedData() throws IOException {
        for (Table index : plan.toRebuild) {
            statement("INSERT INTO main." + index.quoted() + "(" + index.quoted() + ") VALUES('rebuild')");
        }
        for (Map.Entry<String, Long> sequence : plan.sequences.entrySet()) {
            String name = literal(sequence.getKey());
            statement(
                    "UPDATE main.sqlite_sequence SET seq = max(seq, " + sequence.getValue() + ") WHERE name = " + name);
            statement("INSERT INTO main.sqlite_sequence SELECT " + name + ", " + sequence.getValue() + " WHERE " + name
                    + " NOT IN (SELECT name FROM main.sqlite_sequence)");
        }
    }

    private void finish() throws IOException {
        statement("SELECT line AS " + SqlDump.REPORT_COLUMN + " FROM " + REPORT + " ORDER BY rowid LIMIT "
                + MAX_REPORTED_ROWS);
        statement("""
                SELECT 'rows reversed: ' || (%1$s - count(*)) || ', already as before: ' || (count(*) - count(reason))
                  || ', skipped: ' || count(reason) || iif(count(reason) > %2$s, ' (the first %2$s are listed)', '')
                  AS %3$s FROM %4$s""".formatted(plan.rows(), MAX_REPORTED_ROWS, SqlDump.REPORT_COLUMN, SKIPPED));
        List<String> temporary = new ArrayList<>(List.of(GUARD, SKIPPED, NEEDS, REPORT));
        plan.changed.values().forEach(table -> temporary.addAll(List.of(table.oldRows(), table.newRows())));
        for (String table : temporary) {
            statement("DROP TABLE temp." + table);
        }
        statement("COMMIT");
    }

    private void create(List<Definition> definitions) throws IOException {
        for (Definition each : definitions) {
            print(StatementScanner.terminated(each.sql()) + "\n");
        }
    }

    private void section(String comment) throws IOException {
        print("\n-- " + StatementText.oneLine(comment) + "\n");
    }

    private void statement(String sql) throws IOException {
        print(sql + ";\n");
    }

    private void print(String text) throws IOException {
        byte[] encoded = text.getBytes(StandardCharsets.UTF_8);
        out.write(encoded);
        bytes += encoded.length;
    }
}
