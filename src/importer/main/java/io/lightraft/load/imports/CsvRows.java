package io.lightraft.load.imports;

import io.lightraft.common.LiteralLookalikes;
import io.lightraft.load.imports.CsvParser.Dialect;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The rows of a CSV or TSV file, and the names of its columns. */
final class CsvRows implements RowSource {

    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\\x00-\\x1F\",;|]|\\A |\\A\\z| \\z");

    private static final Pattern TOTAL = Pattern.compile("(?iU)\\W*((grand|sub|closing|ending|end|final|new) ?)?"
            + "(totals?|sum|summe|gesamt(summe)?|balance|saldo|solde|kontostand|合計|合计)\\W*");

    private static final int MAX_LABEL_CHARS = 40;

    private final TextFile file;
    private final CsvLayout layout;
    private final ImportOptions options;
    private final RowLimit limit;
    private final CsvRecord first;
    private final boolean hasHeader;

    /** Whether the file quotes ordinary text that would mean the same without quotes. */
    private final boolean quotesWithoutNeed;

    /** Whether quotes around something like a number mean that it is text. */
    private final boolean quotesMarkText;

    /** Grows when --ragged lets a wider row in. */
    private final List<String> names = new ArrayList<>();

    private final int minFields;

    /** Blank fields at the end of a row don't count against this. */
    private final int maxFields;

    // What the last call of read() has found.
    private Tally emptyRows = new Tally();
    private Tally unevenRows = new Tally();
    private Tally repeatedHeaders = new Tally();
    private @Nullable CsvRecord last;

    /** Counts lines of one kind. */
    private static final class Tally {
        private long count;
        private long firstLine;

        void add(CsvRecord record) {
            if (count++ == 0) {
                firstLine = record.line;
            }
        }

        void report(String what, List<String> notes) {
            if (count > 0) {
                notes.add("line " + firstLine + (count > 1 ? " and " + (count - 1) + " more" : "") + ": " + what);
            }
        }
    }

    CsvRows(TextFile file, ImportOptions options, @Nullable TargetTable existing, RowLimit limit, List<String> notes)
            throws IOException {
        this.file = file;
        this.options = options;
        this.limit = limit;
        layout = new CsvLayoutDetector(file, options, existing, notes).detect(limit);
        first = layout.first();
        hasHeader = CsvHeader.isPresent(layout.sample(), options, existing, notes);
        quotesWithoutNeed = !options.exact && hasNeedlessQuotes();
        quotesMarkText = options.decimal == null && !quotesWithoutNeed && hasUnquotedValue();
        if (hasHeader) {
            names.addAll(headerNames());
            minFields = first.width();
        } else {
            names.addAll(existing != null ? existing.insertableNames() : Collections.nCopies(first.size(), ""));
            minFields = names.size();
        }
        maxFields = names.size();
        if (first.values.stream().allMatch(value -> value.startsWith("'") && value.endsWith("'"))) {
            notes.add("apostrophes around the values were kept. If they are quotes, use --quote \"'\".");
        }
    }

    /** Leaves out the blank names with which a spreadsheet pads the header, if there are too many for a table. */
    private List<String> headerNames() {
        int width = layout.sample().stream().mapToInt(CsvRecord::width).max().orElse(0);
        int count = first.size() > RowFile.MAX_COLUMNS ? width : first.size();
        return first.values.stream()
                .limit(count)
                .map(name -> name.replace('\u00A0', ' ').strip())
                .toList();
    }

    private boolean hasNeedlessQuotes() {
        return layout.sample().stream()
                .anyMatch(record -> record.quoted.stream()
                        .mapToObj(record.values::get)
                        .anyMatch(value -> !needsQuotes(value) && !LiteralLookalikes.matches(value)));
    }

    private boolean hasUnquotedValue() {
        return layout.sample().stream().anyMatch(record -> record.quoted.nextClearBit(0) < record.width());
    }

    private boolean needsQuotes(String value) {
        return value.indexOf(layout.dialect().delimiter()) >= 0
                || NEEDS_QUOTES.matcher(value).find();
    }

    @Override
    public List<String> names() {
        return names;
    }

    @Override
    public Syntax syntax() {
        if (options.exact) {
            return Syntax.EXACT;
        }
        return switch (layout.dialect().delimiter()) {
            case ',' -> Syntax.COMMAS;
            case ';' -> Syntax.SEMICOLONS;
            default -> Syntax.OTHER_DELIMITER;
        };
    }

    @Override
    public String description() {
        Dialect dialect = layout.dialect();
        String delimiter = dialect.shownDelimiter() + (dialect.padded() ? " with spaces" : "");
        String start = hasHeader ? "header on line " : "no header, data from line ";
        return "CSV in " + file.charset() + ", delimiter " + delimiter + ", " + start + first.line;
    }

    @Override
    public void read(Handler handler) throws IOException {
        emptyRows = new Tally();
        unevenRows = new Tally();
        repeatedHeaders = new Tally();
        EscapeCheck escapes = new EscapeCheck(layout.dialect(), options, file.hasByteOrderMark());
        int skipped = layout.skippedLines();
        try (CsvParser parser = new CsvParser(file.reader(skipped), layout.dialect(), skipped, limit)) {
            for (CsvRecord record; (record = parser.next()) != null; ) {
                if (isHeaderOrFiller(record)) {
                    continue;
                }
                if (record.isBlank() && !keepsBlankRow(record)) {
                    emptyRows.add(record);
                    continue;
                }
                if (isUneven(record)) {
                    acceptUneven(record, parser);
                } else if (hasHeader && record.values.equals(first.values) && !options.exact) {
                    repeatedHeaders.add(record);
                }
                last = record;
                escapes.add(record, names);
                if (!handler.row(record.line, values(record))) {
                    return;
                }
            }
        }
        escapes.finish();
    }

    /** Blank lines are filler, unless they have exactly the fields of a row. */
    private boolean isHeaderOrFiller(CsvRecord record) {
        if (hasHeader && record.line <= first.line) {
            return true;
        }
        return record.isBlank() && record.size() != maxFields;
    }

    private boolean keepsBlankRow(CsvRecord record) {
        boolean quotesAreMeaningful = maxFields == 1 || !quotesWithoutNeed;
        boolean hasEmptyText = !record.quoted.isEmpty() && quotesAreMeaningful;
        return options.exact || hasEmptyText;
    }

    private boolean isUneven(CsvRecord record) {
        return record.size() < minFields || record.width() > maxFields;
    }

    private void acceptUneven(CsvRecord record, CsvParser parser) throws IOException {
        if (!options.ragged) {
            throw new UnevenRow(layout, record, minFields).refusal(file, parser, hasHeader);
        }
        unevenRows.add(record);
        while (names.size() < record.width()) {
            names.add("");
        }
    }

    private @Nullable Object[] values(CsvRecord record) {
        @Nullable Object[] values = new Object[Math.min(record.size(), names.size())];
        // Quotes tell text from NULL, unless the file quotes everything.
        boolean quotesAll = quotesWithoutNeed && first.isAllQuoted() && record.isAllQuoted();
        for (int i = 0; i < values.length; i++) {
            values[i] = value(record.values.get(i), record.quoted.get(i) && !quotesAll);
        }
        return values;
    }

    private @Nullable Object value(String text, boolean isQuoted) {
        if (text.equals(options.nullText) && !isQuoted) {
            return null;
        } else if (options.exact) {
            return new Typed(isQuoted ? text : Objects.requireNonNullElse(Literals.parse(text), text), text);
        }
        boolean isMarked = isQuoted && quotesMarkText && LiteralLookalikes.matches(text) && !needsQuotes(text);
        return isMarked ? new Quoted(text) : text;
    }

    @Override
    public List<String> notes() {
        List<String> notes = new ArrayList<>();
        emptyRows.report("a row without any value was skipped. --exact imports such rows.", notes);
        unevenRows.report("the row doesn't have " + minFields + " fields, and was imported as --ragged allows.", notes);
        repeatedHeaders.report("the header is repeated, and was imported as data.", notes);
        if (last != null && last.line != first.line && !options.exact && mayBeFooter(last)) {
            notes.add("line " + last.line + " looks like a row of totals or a footer, and was imported like the others."
                    + " To leave it out, use --skip-last.");
        }
        return notes;
    }

    private boolean mayBeFooter(CsvRecord record) {
        boolean isSetApart = record.followsBlankLine && 2 * record.filled() <= minFields;
        boolean hasLabel = record.size() > 1 && record.values.stream().anyMatch(CsvRows::isTotal);
        return isSetApart || hasLabel;
    }

    private static boolean isTotal(String value) {
        return value.length() <= MAX_LABEL_CHARS && TOTAL.matcher(value).matches();
    }
}
