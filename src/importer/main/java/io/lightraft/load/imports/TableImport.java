package io.lightraft.load.imports;

import static io.lightraft.load.imports.ImportException.shown;
import static io.lightraft.sql.text.Token.quoted;

import io.lightraft.load.imports.ColumnProfile.Sample;
import io.lightraft.load.imports.ColumnProfile.Trait;
import io.lightraft.load.imports.RowSource.Syntax;
import io.lightraft.sql.schema.Affinity;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.text.AsciiCase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Imports the rows of a text file into one table. How to convert the values is only known when all have been seen. The
 * first rows usually tell, so the file is read a second time only if they have misled.
 */
final class TableImport {

    private static final int SAMPLE_ROWS = 1_000;
    private static final int MAX_HEADER_CHARS = 500_000;

    /** Tells a JSON null from a missing key, for a column with a default. No text file has such invalid UTF-8. */
    private static final RowFile.RawText NULL_MARKER = new RowFile.RawText(new byte[] {-1});

    private static final String NULL_MARKER_SQL = "CAST(x'ff' AS TEXT)";

    private final RowSource source;
    private final ImportOptions options;
    private final String table;
    private final @Nullable TargetTable existing;
    private final ImportPlan plan;

    private final List<FileColumn> columns = new ArrayList<>();
    private final Set<String> usedNames = new HashSet<>();
    private FirstRows firstRows;
    private long rows;

    TableImport(RowSource source, ImportOptions options, @Nullable TargetTable existing, ImportPlan plan) {
        this.source = source;
        this.options = options;
        this.existing = existing;
        this.plan = plan;
        table = options.tableName();
        firstRows = new FirstRows(options);
    }

    /** Writes the rows to the file, and adds the statements to the plan. */
    void run(RowFile file, boolean checksForeignKeys) throws IOException {
        readSample();
        decide();
        boolean hasMisread;
        do {
            readInto(file);
            hasMisread = decide();
        } while (hasMisread);
        options.checkTextColumns(columns.stream().map(column -> column.name).toList());
        addToPlan(file, checksForeignKeys);
    }

    private void addToPlan(RowFile file, boolean checksForeignKeys) {
        List<Integer> positions = chooseColumns();
        Map<String, String> values = new LinkedHashMap<>();
        List<ImportResult.Column> filled = new ArrayList<>();
        for (int position : positions) {
            FileColumn column = columns.get(position);
            ImportResult.Column reported = reported(column);
            values.put(reported.name(), expression(RowFile.column(position), column.target));
            filled.add(reported);
        }
        plan.setReadAs(source.description());
        plan.notes().addAll(source.notes());
        addColumnNotes(positions.stream().map(columns::get).toList());
        plan.addTable(new ImportResult.Table(table, existing == null, rows, filled, firstRows.select(positions)));
        if (!values.isEmpty()) {
            file.widen(columns.size());
            addSteps(values, filled, checksForeignKeys);
        } else if (existing == null || rows > 0) {
            throw new ImportException("the file has no columns to import");
        }
    }

    private static ImportResult.Column reported(FileColumn column) {
        TableColumn target = column.target;
        return target == null
                ? new ImportResult.Column(column.name, column.decision().type())
                : TargetTable.reported(target);
    }

    private void addColumnNotes(List<FileColumn> imported) {
        Map<String, List<String>> namesByNote = new LinkedHashMap<>();
        for (FileColumn column : imported) {
            for (String note : column.decision().notes()) {
                namesByNote.computeIfAbsent(note, key -> new ArrayList<>()).add(shown(column.name));
            }
        }
        namesByNote.forEach((note, names) -> plan.notes()
                .add((names.size() == 1 ? "column " : "columns ") + String.join(", ", names) + ": " + note + "."));
    }

    private void addSteps(Map<String, String> values, List<ImportResult.Column> filled, boolean checksForeignKeys) {
        ImportPlan.Rows all = new ImportPlan.Rows(table, values, 1, rows, this::locate);
        if (existing == null) {
            plan.addStatement(filled.stream()
                    .map(column -> (quoted(column.name()) + " " + column.type()).strip())
                    .collect(Collectors.joining(", ", "CREATE TABLE " + quoted(table) + "(", ")")));
        }
        if (columns.stream().allMatch(TableImport::keepsRowidsSmall)) {
            plan.expectSmallRowids(table);
        }
        if (existing == null) {
            plan.insert(all);
        } else {
            plan.fill(existing, all, checksForeignKeys);
        }
    }

    private String locate(long row, long line) {
        boolean namesObject = source.syntax() == Syntax.JSON && row != line;
        return "line " + line + (namesObject ? " (object " + row + ")" : "");
    }

    /** Whether a column can't supply a large rowid: it is text or no key, or all its values are small integers. */
    private static boolean keepsRowidsSmall(FileColumn column) {
        TableColumn target = column.target;
        if (target == null || target.keyPosition() == 0 || column.kind == TargetKind.TEXT) {
            return true;
        }
        ColumnProfile.Reading values = column.profile().in(NumberStyle.POINT);
        boolean areAllIntegers = values.numbers == column.profile().values && !values.hasReals;
        return target.defaultSql() == null
                && areAllIntegers
                && !column.profile().has(Trait.AMBIGUOUS)
                && !column.profile().has(Trait.LARGE_INTEGER);
    }

    private void readSample() throws IOException {
        read((line, values) -> rows < SAMPLE_ROWS);
    }

    private void readInto(RowFile file) throws IOException {
        file.clear();
        read((line, values) -> {
            write(file, line, values);
            return true;
        });
    }

    /** Reads from the first row, and passes on the converted values. */
    private void read(RowSource.Handler handler) throws IOException {
        rows = 0;
        firstRows = new FirstRows(options);
        columns.forEach(FileColumn::forgetValues);
        addColumns();
        source.read((line, values) -> {
            if (values.length > columns.size()) {
                addColumns();
            }
            for (int i = 0; i < values.length; i++) {
                Object value = values[i];
                if (value != null && value != RowSource.EXPLICIT_NULL) {
                    values[i] = columns.get(i).convert(line, value);
                }
            }
            rows++;
            return handler.row(line, values);
        });
        addColumns();
    }

    private void write(RowFile file, long line, @Nullable Object[] values) throws IOException {
        if (firstRows.wantsMore()) {
            firstRows.add(Arrays.stream(values)
                    .map(value -> value == RowSource.EXPLICIT_NULL ? null : value)
                    .toArray());
        }
        for (int i = 0; i < values.length; i++) {
            if (values[i] == RowSource.EXPLICIT_NULL) {
                TableColumn target = columns.get(i).target;
                values[i] = target != null && target.defaultSql() != null ? NULL_MARKER : null;
            }
        }
        file.add(line, values);
    }

    private void addColumns() {
        List<String> names = source.names();
        if (names.size() > RowFile.MAX_COLUMNS) {
            throw new ImportException("the file has more than " + RowFile.MAX_COLUMNS
                    + " columns, which no table can have. Check --delimiter and --skip, or split the file");
        }
        if (names.stream().mapToLong(String::length).sum() > MAX_HEADER_CHARS) {
            throw new ImportException("the names of the columns are longer than " + MAX_HEADER_CHARS
                    + " characters. If the first row is data, use --no-header");
        }
        for (int i = columns.size(); i < names.size(); i++) {
            String given = names.get(i).replace('\0', ' ');
            TableColumn target = existing == null || given.isEmpty() ? null : existing.find(given);
            if (target != null && !usedNames.add(target.name())) {
                throw new ImportException("the file names the column " + shown(target.name())
                        + " twice. Remove one, or use --table NAME for a new table");
            }
            String name = existing == null ? unusedName(given, i) : given;
            boolean isLeftOut = existing != null && target == null;
            TargetKind kind = isLeftOut || options.keepsText(name) ? TargetKind.AS_WRITTEN : TargetKind.of(target);
            Affinity affinity = existing == null || target == null ? Affinity.BLOB : existing.affinity(target);
            Optional<TimeLimit> limit =
                    existing == null || target == null ? Optional.empty() : existing.timeLimit(target);
            columns.add(new FileColumn(
                    name,
                    target,
                    affinity,
                    kind,
                    source.syntax(),
                    existing == null || target == null ? ValueForm.NONE : existing.form(target),
                    limit));
        }
    }

    private String unusedName(String given, int position) {
        String wanted = given.isEmpty() ? "column" + (position + 1) : given;
        String name = wanted;
        for (int number = 2; !usedNames.add(AsciiCase.lower(name)); number++) {
            name = wanted + "_" + number;
        }
        if (!name.equals(wanted)) {
            plan.notes()
                    .add("the header repeats the column " + shown(wanted) + "; the duplicate was renamed to "
                            + shown(name) + ".");
        }
        return name;
    }

    /** Decides the types from what was read last, and returns whether a conversion has changed. */
    private boolean decide() {
        FileNumbers numbers = FileNumbers.of(columns);
        boolean changed = false;
        for (FileColumn column : columns) {
            changed |= column.follow(new ColumnTypes(column, options.decimal, source.syntax(), numbers).decide());
        }
        return changed;
    }

    /** Returns the positions of the columns to import. Refuses the file if one can't be imported or left out. */
    private List<Integer> chooseColumns() {
        List<Integer> positions = new ArrayList<>();
        for (int i = 0; i < columns.size(); i++) {
            FileColumn column = columns.get(i);
            String given = source.names().get(i);
            TableColumn target = column.target;
            if (isTrailingDelimiter(column, given)) {
                continue;
            }
            if (existing != null && target == null) {
                if (!options.ignoreUnknown) {
                    throw unknownColumn(column, existing);
                }
            } else if (target != null && target.generated()) {
                plan.notes().add("column " + shown(given) + " was skipped, because it is a generated column.");
            } else {
                checkValues(column, given);
                positions.add(i);
            }
        }
        return positions;
    }

    /** Whether the column only exists because each line ends with a delimiter. */
    private boolean isTrailingDelimiter(FileColumn column, String given) {
        return given.isEmpty() && column.profile().values == 0 && options.header != ImportOptions.Header.NO;
    }

    private static void checkValues(FileColumn column, String given) {
        TableColumn target = column.target;
        Sample oversized = column.profile().first(Trait.OVERSIZED);
        if (target != null && oversized != null && convertsToInteger(column.affinity)) {
            throw new ImportException(
                    "column " + shown(given) + " is " + target.type().toUpperCase(Locale.ROOT)
                            + ", and would round an integer beyond 64 bits: " + oversized
                            + ". Import it into a TEXT column, or use --table NAME for a new table");
        } else if (column.decision().question() != null) {
            throw new ImportException(
                    "column " + shown(column.name) + ": " + column.decision().question());
        }
    }

    private ImportException unknownColumn(FileColumn column, TargetTable target) {
        String problem = column.name.isEmpty()
                ? "a column of the file has no name: " + column.profile().first(Trait.ANY)
                : "table " + shown(table) + " has no column " + shown(column.name);
        boolean isHeaderGuessed =
                options.header == ImportOptions.Header.MATCH || options.header == ImportOptions.Header.DETECT;
        boolean mayBeData = isHeaderGuessed && source.syntax() != Syntax.JSON;
        return new ImportException(problem + ". The table's columns are: " + String.join(", ", target.insertableNames())
                + ". Use --ignore-unknown to leave it out, or --table NAME for a new table"
                + (mayBeData ? ". If the first row is data, use --no-header" : ""));
    }

    /** Whether SQLite stores text like 12 as an integer in a column. It does for unknown types such as STRING, too. */
    private static boolean convertsToInteger(Affinity affinity) {
        return affinity == Affinity.INTEGER || affinity == Affinity.NUMERIC;
    }

    /** A missing JSON key gets the column's default. So does an empty CSV field, where NULL is not allowed. */
    private String expression(String value, @Nullable TableColumn target) {
        if (target == null || target.defaultSql() == null) {
            return value;
        } else if (source.syntax() != Syntax.JSON && !target.notNull()) {
            return value;
        }
        return "CASE WHEN " + value + " IS NULL THEN " + target.defaultSql() + " WHEN " + value + " <> "
                + NULL_MARKER_SQL + " THEN " + value + " END";
    }
}
