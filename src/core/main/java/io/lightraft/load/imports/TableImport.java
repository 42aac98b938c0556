package io.lightraft.load.imports;

import static io.lightraft.load.imports.ImportException.shown;
import static io.lightraft.sql.text.Token.quoted;

import io.lightraft.load.imports.ColumnTypes.Decision;
import io.lightraft.sql.schema.TableColumn;
import io.lightraft.sql.text.AsciiCase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Imports the rows of a text file into one table. How to convert the values is only known when all have been seen. The
 * first rows usually tell, so the file is read a second time only if they have misled.
 */
final class TableImport {

    private static final int SAMPLE_ROWS = 1_000;

    /** Tells a JSON null from a missing key, for a column with a default. JSON has no blobs. */
    private static final byte[] NULL_MARKER = {};

    private static final Pattern TOTAL = Pattern.compile("(?i)\\s*(grand total|totals?|sum|summe|gesamt):?\\s*");

    private final RowSource source;
    private final ImportOptions options;
    private final String table;
    private final @Nullable TargetTable existing;
    private final ImportPlan plan;
    private final boolean isTyped;

    private final List<Field> fields = new ArrayList<>();
    private final Set<String> usedNames = new HashSet<>();
    private long rows;
    private long lastLine;
    private @Nullable Object lastLabel;

    /** A column of the file. */
    private static final class Field {
        final String name;
        final @Nullable TableColumn target;
        ColumnProfile profile = new ColumnProfile();
        Decision decision = Decision.text(null);

        Field(String name, @Nullable TableColumn target) {
            this.name = name;
            this.target = target;
        }
    }

    TableImport(RowSource source, ImportOptions options, @Nullable TargetTable existing, ImportPlan plan) {
        this.source = source;
        this.options = options;
        this.existing = existing;
        this.plan = plan;
        table = options.tableName();
        isTyped = source.delimiter() == null;
    }

    /** Writes the rows to the file, and adds the statements to the plan. */
    void run(RowFile file, boolean checksForeignKeys) throws IOException {
        read(null);
        decide();
        do {
            file.clear();
            read(file);
        } while (decide());
        options.checkTextColumns(fields.stream().map(field -> field.name).toList());
        Map<String, String> values = new LinkedHashMap<>();
        List<ImportResult.Column> columns = new ArrayList<>();
        for (int i = 0; i < fields.size(); i++) {
            Field field = fields.get(i);
            if (isImported(field, source.names().get(i))) {
                TableColumn target = field.target;
                String name = target == null ? field.name : target.name();
                values.put(name, expression(RowFile.column(i), target));
                columns.add(new ImportResult.Column(
                        name, target == null ? field.decision.type() : ColumnTypes.typeOf(target)));
            }
        }
        plan.tables.add(new ImportResult.Table(table, existing == null, rows, columns));
        if (values.isEmpty()) {
            if (existing == null || rows > 0) {
                throw new ImportException("the file has no columns to import");
            }
            return;
        }
        file.widen(fields.size());
        addSteps(values, columns, checksForeignKeys);
        if (lastLabel instanceof String label && TOTAL.matcher(label).matches()) {
            plan.notes.add("line " + lastLine + " looks like a row of totals, and was imported like the others.");
        }
    }

    private void addSteps(Map<String, String> values, List<ImportResult.Column> columns, boolean checksForeignKeys) {
        ImportPlan.Rows all = new ImportPlan.Rows(
                table,
                values,
                1,
                rows,
                (row, line) -> "line " + line + (isTyped && row != line ? " (object " + row + ")" : ""));
        if (existing == null) {
            plan.run(columns.stream()
                    .map(column -> (quoted(column.name()) + " " + column.type()).strip())
                    .collect(Collectors.joining(", ", "CREATE TABLE " + quoted(table) + "(", ")")));
        }
        if (fields.stream().allMatch(TableImport::isNoLargeKey)) {
            plan.expectSmallRowids(table);
        }
        plan.insert(all);
        if (existing != null && checksForeignKeys) {
            plan.checkForeignKeys(existing, all);
        }
    }

    private static boolean isNoLargeKey(Field field) {
        TableColumn target = field.target;
        ColumnProfile.Reading values = field.profile.in(NumberStyle.POINT);
        return target == null
                || target.keyPosition() == 0
                || ColumnTypes.isText(target)
                || target.defaultSql() == null
                        && field.decision.conversion() == null
                        && values.other == null
                        && !values.hasReals
                        && !values.hasLargeIntegers;
    }

    /** Reads all rows into the file, or only a sample if that is null. */
    private void read(@Nullable RowFile file) throws IOException {
        rows = 0;
        fields.forEach(field -> field.profile = new ColumnProfile());
        addFields();
        source.read((line, values) -> {
            if (values.length > fields.size()) {
                addFields();
            }
            lastLine = line;
            lastLabel = values.length > 1 ? values[0] : null;
            for (int i = 0; i < values.length; i++) {
                Object value = values[i];
                if (value != null) {
                    values[i] = convert(fields.get(i), line, value);
                }
            }
            if (file != null) {
                file.add(line, values);
            }
            return ++rows < SAMPLE_ROWS || file != null;
        });
    }

    private @Nullable Object convert(Field field, long line, Object value) {
        if (value == RowSource.EXPLICIT_NULL) {
            return field.target != null && field.target.defaultSql() != null ? NULL_MARKER : null;
        } else if (isTyped) {
            field.profile.addTyped(line, value);
            return value;
        }
        String text = (String) value;
        NumberStyle style = field.decision.conversion();
        Number number = field.profile.addText(line, text, style);
        return number != null ? number : style != null && text.isBlank() ? null : text;
    }

    private void addFields() {
        List<String> names = source.names();
        if (names.size() > RowFile.MAX_COLUMNS) {
            throw new ImportException("the file has more than " + RowFile.MAX_COLUMNS + " columns");
        }
        for (int i = fields.size(); i < names.size(); i++) {
            String given = names.get(i).replace('\0', ' ');
            TableColumn target = existing == null || given.isEmpty() ? null : existing.find(given);
            if (target != null && !usedNames.add(target.name())) {
                throw new ImportException("the file names the column " + shown(target.name()) + " twice. Remove one");
            }
            fields.add(new Field(
                    existing == null ? unusedName(given.isEmpty() ? "column" + (i + 1) : given) : given, target));
        }
    }

    private String unusedName(String wanted) {
        String name = wanted;
        for (int number = 2; !usedNames.add(AsciiCase.lower(name)); number++) {
            name = wanted + "_" + number;
        }
        if (!name.equals(wanted)) {
            plan.notes.add("the header repeats the column " + shown(wanted) + "; the duplicate was renamed to "
                    + shown(name) + ".");
        }
        return name;
    }

    /** Decides the types from what was read last, and returns whether a conversion has changed. */
    private boolean decide() {
        ColumnTypes types = new ColumnTypes(
                options,
                source.delimiter(),
                fields.stream().map(field -> field.profile).toList());
        boolean changed = false;
        for (Field field : fields) {
            Decision before = field.decision;
            field.decision = types.decide(field.name, field.profile, field.target);
            changed |= before.conversion() != field.decision.conversion();
        }
        return changed;
    }

    private boolean isImported(Field field, String given) {
        if (given.isEmpty() && field.profile.values == 0 && options.header() != ImportOptions.Header.NO) {
            return false; // a delimiter at the end of each line
        } else if (existing != null && field.target == null) {
            if (options.ignoreUnknown()) {
                return false;
            }
            throw new ImportException((given.isEmpty()
                            ? "a column of the file has no name: " + field.profile.first
                            : "table " + shown(table) + " has no column " + shown(given))
                    + ". The table's columns are: " + String.join(", ", existing.insertableNames())
                    + ". Use --ignore-unknown to leave it out, or --table NAME for a new table");
        } else if (field.target != null && field.target.generated()) {
            plan.notes.add("column " + shown(given) + " was skipped, because it is a generated column.");
            return false;
        } else if (field.target != null
                && ColumnTypes.convertsToInteger(field.target)
                && field.profile.oversized != null) {
            throw new ImportException(
                    "column " + shown(given) + " is " + ColumnTypes.typeOf(field.target) + ", and would round an"
                            + " integer beyond 64 bits: " + field.profile.oversized + ". Import it into a TEXT column");
        } else if (field.decision.ambiguity() != null) {
            throw new ImportException(field.decision.ambiguity());
        }
        if (field.decision.note() != null) {
            plan.notes.add(field.decision.note());
        }
        return true;
    }

    /** A missing JSON key gets the column's default. So does an empty CSV field, where NULL is not allowed. */
    private String expression(String value, @Nullable TableColumn target) {
        if (target == null || target.defaultSql() == null || !isTyped && !target.notNull()) {
            return value;
        }
        return "CASE WHEN " + value + " IS NULL THEN " + target.defaultSql() + " WHEN " + value + " <> x'' THEN "
                + value + " END";
    }
}
