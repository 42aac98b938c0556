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

    final List<ImportStep> steps = new ArrayList<>();
    final List<ImportResult.Table> tables = new ArrayList<>();
    final List<String> notes = new ArrayList<>();

    /** Tells the user how the file was read. */
    String readAs = "";

    /** For each step that reads rows, describes one of them by its rowid and line. */
    private final Map<Integer, Location> locations = new HashMap<>();

    private boolean mayIgnoreRows;

    interface Location {
        String of(long row, long line);
    }

    /** Adds a statement, unless the cluster would refuse it from a client. */
    void run(String sql) {
        steps.add(new ImportStep(ImportStep.Kind.STATEMENT, checked(sql)));
    }

    private static String checked(String sql) {
        SqlText text = SqlText.parse(sql);
        if (text.kind() != SqlText.Kind.WRITE) {
            // A client's writes to Lightraft's own tables are ignored rather than refused, and so have no reason.
            String reason = text.refusal().isEmpty() ? "names beginning with _lightraft_ are reserved" : text.refusal();
            throw new ImportException("can't run " + ImportException.shown(sql) + ": " + reason);
        }
        return text.sql();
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
        steps.add(new ImportStep(ImportStep.Kind.UNWATCHED_IF, """
        SELECT 1 FROM main.sqlite_schema WHERE name = %s COLLATE NOCASE AND rootpage > 0
        AND NOT instr(lower(sql), 'replace') AND NOT instr(lower(sql), 'autoincrement')
        AND NOT instr(lower(sql), 'rowid') AND coalesce((SELECT max(rowid) FROM main.%s), 0) < 1 << 62
        AND NOT EXISTS(SELECT 1 FROM main.sqlite_schema WHERE type = 'trigger' AND tbl_name = %1$s COLLATE NOCASE)""".formatted(Token.literal(table), quoted(table))));
    }

    void insert(Rows rows) {
        String into = "INSERT INTO main." + quoted(rows.table) + "("
                + rows.values.keySet().stream().map(Token::quoted).collect(Collectors.joining(", ")) + ")";
        checked(into + " SELECT 1");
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
    void count(long inserted) {
        long ignored = mayIgnoreRows ? tables.get(0).rows() - inserted : 0;
        if (ignored > 0) {
            notes.add(ignored + " of the file's " + tables.get(0).rows()
                    + " rows were not stored, because of the table's ON CONFLICT IGNORE or a trigger.");
            tables.set(0, tables.get(0).withRows(inserted));
        }
    }

    /** Throws the failure among the results of the import's entry, if there is one. */
    void check(List<StatementResult> results) {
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
