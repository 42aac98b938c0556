package io.lightraft.load.imports;

import io.lightraft.load.imports.CsvParser.Dialect;
import io.lightraft.load.imports.ImportOptions.Header;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the dialect of a CSV file and the line on which its table begins. */
final class CsvLayoutDetector {

    private static final int MAX_TITLE_RECORDS = 30;
    private static final int SEPARATOR_LINE_CHARS = 1_000;

    /** The line by which a file tells Excel its delimiter. */
    private static final Pattern SEPARATOR_LINE = Pattern.compile("(?i)\"?sep=([^\"\r\n])\"?[,;\t]*[\r\n]");

    private final TextFile file;
    private final ImportOptions options;
    private final @Nullable TargetTable existing;
    private final List<String> notes;

    CsvLayoutDetector(TextFile file, ImportOptions options, @Nullable TargetTable existing, List<String> notes) {
        this.file = file;
        this.options = options;
        this.existing = existing;
        this.notes = notes;
    }

    CsvLayout detect(RowLimit limit) throws IOException {
        int skipped = Objects.requireNonNullElse(options.skip, 0);
        Character named = options.delimiter;
        Matcher separator = SEPARATOR_LINE.matcher(file.start(skipped, SEPARATOR_LINE_CHARS));
        if (separator.lookingAt()) {
            skipped++;
            named = Objects.requireNonNullElse(named, separator.group(1).charAt(0));
        }
        String text = file.start(skipped, CsvSample.CHARS);
        char delimiter = named != null ? named : DelimiterDetector.detect(text, options);
        if (delimiter == options.quoting.quote()) {
            throw new ImportException("the quote and the delimiter are the same character. Check --quote");
        }
        if (mayHaveTitle()) {
            skipped = skipTitle(text, delimiter, skipped);
        }
        boolean padded = !options.exact && isPadded(skipped, delimiter);
        return read(new Dialect(delimiter, options.quoting, padded), skipped, limit);
    }

    private boolean mayHaveTitle() {
        boolean readsLikeSqlite3 = options.header == Header.MATCH && options.delimiter != null;
        return options.skip == null && options.header != Header.NO && !options.exact && !readsLikeSqlite3;
    }

    /**
     * Returns the number of lines above the table, including its title if it has one.
     *
     * @param text the start of the file after the lines that are skipped already
     */
    private int skipTitle(String text, char delimiter, int skipped) throws IOException {
        List<CsvRecord> records = CsvSample.tryReading(text, new Dialect(delimiter, options.quoting, false), skipped);
        int title = titleRecords(records);
        if (title == 0 || !mayBeTitle(records, title)) {
            return skipped;
        }
        int headerLine = (int) records.get(title).line;
        if (existing == null) {
            checkTitle(records, title, isPadded(headerLine - 1, delimiter));
        }
        notes.add("the header is on line " + headerLine + "; the text above it was skipped.");
        return headerLine - 1;
    }

    private CsvLayout read(Dialect dialect, int skipped, RowLimit limit) throws IOException {
        try (CsvParser parser = new CsvParser(file.reader(skipped), dialect, skipped, limit)) {
            List<CsvRecord> sample = CsvSample.read(parser);
            if (sample.isEmpty()) {
                throw new ImportException("the file has no rows" + (skipped > 0 ? " after line " + skipped : ""));
            }
            return new CsvLayout(dialect, skipped, sample);
        }
    }

    /** Whether a space follows each delimiter of the first line with text. */
    private boolean isPadded(int skipped, char delimiter) throws IOException {
        String line = file.start(skipped, CsvSample.CHARS)
                .lines()
                .filter(text -> !text.isBlank())
                .findFirst()
                .orElse("")
                .replaceAll("\"[^\"]*\"", "x")
                .strip();
        String mark = Pattern.quote(String.valueOf(delimiter));
        return delimiter != ' '
                && line.indexOf(delimiter) >= 0
                && !Pattern.compile(mark + "[^ ]").matcher(line).find();
    }

    /**
     * Counts the records above the header: comments, titles of one cell, and narrow ones that a blank line sets apart.
     * Narrow records without a blank line after them may be short rows of the table, and don't count. The record that
     * follows must be as wide as the table, with at most one name missing, as for an index column.
     */
    private static int titleRecords(List<CsvRecord> records) {
        int size = CsvSample.usualSize(records);
        int width = records.stream()
                .filter(record -> record.size() == size)
                .mapToInt(CsvRecord::width)
                .max()
                .orElse(0);
        int title = 0;
        boolean hasNarrowRecords = false;
        for (int i = 0; i < Math.min(records.size() - 1, MAX_TITLE_RECORDS); i++) {
            CsvRecord record = records.get(i);
            boolean isComment = record.size() != size && isComment(record);
            if (record.width() >= width && !isComment) {
                break;
            }
            hasNarrowRecords |= record.width() > 1 && !isComment;
            if (!hasNarrowRecords || records.get(i + 1).followsBlankLine) {
                title = i + 1;
                hasNarrowRecords = false;
            }
        }
        boolean isFollowedByTable = title > 0
                && records.get(title).size() >= width
                && records.get(title).filled() >= width - 1;
        return isFollowedByTable ? title : 0;
    }

    /** Whether the first records are no table of their own, and a header may follow them. */
    private boolean mayBeTitle(List<CsvRecord> records, int title) {
        boolean isAnotherTable = records.get(0).width() > 1 && CsvHeader.isProven(records.subList(0, title));
        return !isAnotherTable && CsvHeader.mayBeHeader(records.get(title), existing);
    }

    private static boolean isComment(CsvRecord record) {
        return record.values.get(0).startsWith("#");
    }

    /** Refuses a title that may be the header of a single column, whose values are like "Doe, Jo". */
    private static void checkTitle(List<CsvRecord> records, int title, boolean padded) {
        CsvRecord first = records.get(0);
        CsvRecord header = records.get(title);
        boolean isSetApart = first.size() > 1 || isComment(first) || header.followsBlankLine;
        boolean isProven = !padded && CsvHeader.isProven(records.subList(title, records.size()));
        if (!isSetApart && !isProven) {
            throw new ImportException(
                    first.line,
                    first.shown() + " may be a title, or the header of the only column. Use --skip " + (header.line - 1)
                            + " to skip it, or --delimiter tab for one column");
        }
    }
}
