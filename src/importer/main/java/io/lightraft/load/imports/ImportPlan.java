package io.lightraft.load.imports;

import static io.lightraft.sql.text.Token.quoted;

import io.lightraft.sql.command.ImportStep;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.Token;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The statements of an import, and what to tell the user about it. */
final class ImportPlan {

    // The columns of the result in which a failed entry names the row to blame.
    private static final int STEP_COLUMN = 0;
    private static final int ROW_COLUMN = 1;
    private static final int LINE_COLUMN = 2;

    /**
     * Returns a row if the insert into a table needs no watching: the table is stored, its definition mentions neither
     * REPLACE, AUTOINCREMENT nor ROWID, its rowids are below 2^62, and it has no trigger. Takes the table's name as a
     * literal, and as an identifier.
     */
    private static final String HAS_SMALL_ROWIDS = """
            SELECT 1 FROM main.sqlite_schema WHERE name = %s COLLATE NOCASE AND rootpage > 0
            AND NOT instr(lower(sql), 'replace') AND NOT instr(lower(sql), 'autoincrement')
            AND NOT instr(lower(sql), 'rowid') AND coalesce((SELECT max(rowid) FROM main.%s), 0) < 1 << 62
            AND NOT EXISTS(SELECT 1 FROM main.sqlite_schema WHERE type = 'trigger' AND tbl_name = %1$s COLLATE NOCASE)""";

    private final List<ImportStep> steps = new ArrayList<>();
    private final List<ImportResult.Table> tables = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private String readAs = "";

    /** For each step that reads rows, describes one of them by its rowid and line. */
    private final Map<Integer, Location> locations = new HashMap<>();

    private boolean mayIgnoreRows;

    interface Location {
        String of(long row, long line);
    }

    List<ImportStep> steps() {
        return steps;
    }

    /** The notes for the user, to which each stage of the import adds its own. */
    List<String> notes() {
        return notes;
    }

    /** Tells the user how the file was read. */
    void setReadAs(String description) {
        readAs = description;
    }

    void addTable(ImportResult.Table table) {
        tables.add(table);
    }

    ImportResult result(boolean dryRun) {
        return new ImportResult(tables, notes, readAs, dryRun);
    }

    /** Adds a statement, unless the cluster would refuse it from a client. */
    void addStatement(String sql) {
        SqlText text = SqlText.parse(sql);
        checkIsAllowed(text, sql);
        steps.add(new ImportStep(ImportStep.Kind.STATEMENT, text.sql()));
    }

    private static void checkIsAllowed(SqlText text, String sql) {
        if (text.kind() != SqlText.Kind.WRITE) {
            // A client's writes to Lightraft's own tables are ignored rather than refused, and so have no reason.
            String reason = text.refusal().isEmpty() ? "names beginning with _lightraft_ are reserved" : text.refusal();
            throw new ImportException("can't run " + ImportException.shown(sql) + ": " + reason);
        }
    }

    /**
     * The rows that go into one table.
     *
     * @param values an expression for each column, by its name; see {@link RowFile#column}
     * @param first the rowid of the first row in the {@link RowFile}
     */
    record Rows(String table, Map<String, String> values, long first, long last, Location location) {}

    /**
     * Lets the next insert run faster, if the table is an ordinary one whose rowids are small, and no trigger writes
     * elsewhere. The nodes check that when they get there, as the database may change until then.
     */
    void expectSmallRowids(String table) {
        String query = HAS_SMALL_ROWIDS.formatted(Token.literal(table), quoted(table));
        steps.add(new ImportStep(ImportStep.Kind.UNWATCHED_IF, query));
    }

    void insert(Rows rows) {
        String into = "INSERT INTO main." + quoted(rows.table) + "("
                + rows.values.keySet().stream().map(Token::quoted).collect(Collectors.joining(", ")) + ")";
        // Only the table and its columns are checked, not the query for the rows.
        String withoutRows = into + " SELECT 1";
        checkIsAllowed(SqlText.parse(withoutRows), withoutRows);
        locations.put(steps.size(), rows.location);
        steps.add(new ImportStep(
                ImportStep.Kind.INSERT,
                into + " SELECT " + String.join(", ", rows.values.values()) + " FROM " + ImportStep.ROWS
                        + " r WHERE r.rowid BETWEEN ? AND ? ORDER BY r.rowid",
                rows.first,
                rows.last));
    }

    /** Inserts into a table that exists. It is then the only one of the import. */
    void fill(TargetTable table, Rows rows, boolean checksForeignKeys) {
        insert(rows);
        mayIgnoreRows = !table.isView();
        if (table.replacesOnConflict()) {
            notes.add("the table has ON CONFLICT REPLACE, so rows may have replaced others.");
        }
        if (checksForeignKeys) {
            for (String query : table.orphanQueries(rows.values, rows.first, rows.last)) {
                locations.put(steps.size(), rows.location);
                steps.add(new ImportStep(ImportStep.Kind.FOREIGN_KEY_CHECK, query));
            }
        }
    }

    /** Corrects the report if an existing table has taken fewer rows than the file has. */
    void correctRowCount(long inserted) {
        if (!mayIgnoreRows) {
            return;
        }
        ImportResult.Table filled = tables.get(0);
        long ignored = filled.rows() - inserted;
        if (ignored > 0) {
            notes.add(ignored + " of the file's " + filled.rows()
                    + " rows were not stored, because of the table's ON CONFLICT IGNORE or a trigger.");
            tables.set(0, filled.withRows(inserted));
        }
    }

    /** Throws the failure of the import's entry, if any. It is the last result; the first may name the row to blame. */
    void checkResults(List<StatementResult> results) {
        if (!(results.get(results.size() - 1) instanceof StatementResult.Failed failed)) {
            return;
        }
        String location = results.get(0) instanceof StatementResult.Rows culprit ? locate(culprit) : "";
        throw new ImportException(location + failed.message());
    }

    /** Returns the start of a message about the row that failed; empty if the failure concerns no row. */
    private String locate(StatementResult.Rows culprit) {
        List<@Nullable Object> values = culprit.rows().get(0);
        if (values.get(STEP_COLUMN) instanceof Long step
                && values.get(ROW_COLUMN) instanceof Long row
                && values.get(LINE_COLUMN) instanceof Long line
                && row > 0) {
            return Objects.requireNonNull(locations.get(step.intValue())).of(row, line) + ": ";
        }
        return "";
    }
}
