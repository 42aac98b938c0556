package io.lightraft.load.imports;

import io.lightraft.load.imports.CsvParser.Fields;
import io.lightraft.load.imports.ImportOptions.Header;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The rows of a CSV or TSV file, and the names of its columns. */
final class CsvRows implements RowSource {

    private final TextFile file;
    private final CsvLayout layout;
    private final ImportOptions options;
    private final int maxChars;
    private final Fields first;
    private final boolean hasHeader;
    private final List<String> names = new ArrayList<>();

    /** The number of fields that each row needs. */
    private final int required;

    CsvRows(TextFile file, ImportOptions options, @Nullable TargetTable existing, int maxChars, List<String> notes)
            throws IOException {
        this.file = file;
        this.options = options;
        this.maxChars = maxChars;
        Predicate<Fields> isHeader = existing == null ? CsvRows::looksLikeHeader : row -> namesAColumn(row, existing);
        layout = CsvLayout.detect(file, options, isHeader, maxChars, notes);
        first = layout.sample().get(0);
        hasHeader = hasHeader(existing);
        if (hasHeader) {
            first.values.forEach(name -> names.add(name.replace('\u00A0', ' ').strip()));
            required = first.width();
            int width = layout.sample().stream().mapToInt(Fields::width).max().orElse(0);
            if (names.size() > Math.max(width, RowFile.MAX_COLUMNS)) {
                names.subList(width, names.size()).clear();
            }
        } else if (existing != null) {
            names.addAll(existing.insertableNames());
            required = names.size();
        } else {
            names.addAll(Collections.nCopies(first.size(), ""));
            required = names.size();
        }
    }

    private boolean hasHeader(@Nullable TargetTable existing) {
        if (options.header() == Header.YES || options.header() == Header.NO) {
            return options.header() == Header.YES;
        } else if (existing == null) {
            if (options.header() == Header.DETECT) {
                checkHeaderOfNewTable();
            }
            return true;
        } else if (namesAColumn(first, existing)) {
            return true;
        } else if (options.header() == Header.MATCH) {
            return false;
        }
        throw new ImportException(
                first.line,
                "the header row matches no column of table " + ImportException.shown(existing.name())
                        + " (" + String.join(", ", existing.insertableNames())
                        + "). If it is data, use --no-header. If the"
                        + " header is further down, use --skip LINES. To fill the columns in order whatever their names, use"
                        + " both");
    }

    private void checkHeaderOfNewTable() {
        List<Fields> rows = layout.sample().subList(1, layout.sample().size());
        int[] numeric = IntStream.range(0, first.size())
                .filter(i -> rows.stream().anyMatch(row -> row.isNumber(i)) || rows.isEmpty() && first.isNumber(i))
                .toArray();
        if (numeric.length > 0 && IntStream.of(numeric).allMatch(i -> first.isNumber(i))) {
            throw new ImportException(
                    first.line,
                    "the row may be data rather than a header, as it has numbers like"
                            + " the rows below. Use --header if it names the columns, or else --no-header");
        }
        Fields second = rows.isEmpty() ? null : rows.get(0);
        if (second != null
                && options.skip() == null
                && second.size() == first.size()
                && second.filled() > first.filled() + (first.values.get(0).isBlank() ? 1 : 0)
                && second.filled() == second.width()
                && looksLikeHeader(second)) {
            throw new ImportException(
                    first.line,
                    "the header is ambiguous: this row leaves columns without a name,"
                            + " and line " + second.line + " names them all. Use --skip " + (second.line - 1)
                            + " to begin there, or --header to begin here");
        }
    }

    private static boolean namesAColumn(Fields fields, TargetTable table) {
        return fields.values.stream().anyMatch(name -> table.find(name.strip()) != null);
    }

    private static boolean looksLikeHeader(Fields fields) {
        return IntStream.range(0, fields.size())
                .noneMatch(i ->
                        fields.isNumber(i) && !(i > 0 && fields.values.get(i).matches("(19|20)\\d\\d")));
    }

    @Override
    public List<String> names() {
        return names;
    }

    @Override
    public Character delimiter() {
        return layout.dialect().delimiter();
    }

    @Override
    public void read(Handler handler) throws IOException {
        int skipped = layout.skippedLines();
        try (CsvParser parser = new CsvParser(file.reader(skipped), layout.dialect(), skipped, maxChars)) {
            for (Fields fields; (fields = parser.next()) != null; ) {
                boolean isBlank = fields.width() == 0 && !(names.size() == 1 && fields.quoted.get(0));
                boolean isData = !isBlank && (fields.line > first.line || !hasHeader);
                if (isData && !handler.row(fields.line, values(fields))) {
                    return;
                }
            }
        }
    }

    private @Nullable Object[] values(Fields fields) {
        if (fields.size() < required || fields.size() > names.size() && fields.width() > names.size()) {
            throw wrongSize(fields);
        }
        @Nullable Object[] values = new Object[Math.min(fields.size(), names.size())];
        String nullText = options.nullText();
        for (int i = 0; i < values.length; i++) {
            String value = fields.values.get(i);
            // Quotes tell text from NULL, unless the file quotes everything.
            boolean isNull =
                    value.equals(nullText) && (!fields.quoted.get(i) || first.isAllQuoted() && fields.isAllQuoted());
            values[i] = isNull ? null : value;
        }
        return values;
    }

    private ImportException wrongSize(Fields fields) {
        String delimiter = delimiter() == '\t' ? "tab" : "'" + delimiter() + "'";
        boolean isEarly = layout.sample().stream()
                                .filter(row -> row.size() == first.size())
                                .count()
                        * 2
                <= layout.sample().size();
        return new ImportException(
                fields.line,
                "expected " + required + (required == 1 ? " field" : " fields")
                        + (hasHeader ? " as in the header on line " + first.line : "") + ", but found " + fields.size()
                        + ". "
                        + (fields.size() > required
                                ? "Put quotes around a value that contains " + delimiter
                                : "Correct the row")
                        + (isEarly
                                ? ". If the table begins further down, use --skip LINES; if its delimiter is not "
                                        + delimiter + ", use --delimiter"
                                : ""));
    }
}
