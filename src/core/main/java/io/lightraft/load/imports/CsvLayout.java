package io.lightraft.load.imports;

import static io.lightraft.load.imports.ImportException.shown;

import io.lightraft.load.imports.CsvParser.Dialect;
import io.lightraft.load.imports.CsvParser.Fields;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The dialect of a CSV file and where its table begins, judging by its first records.
 *
 * @param skippedLines the lines above the table
 * @param sample the first records of the table that are not blank; at least one
 */
record CsvLayout(Dialect dialect, int skippedLines, List<Fields> sample) {

    private static final String DELIMITERS = "\t,;|";
    private static final int SAMPLE_RECORDS = 200;
    private static final int SAMPLE_CHARS = 256 << 10;
    private static final int MAX_TITLE_RECORDS = 30;

    /** The line by which a file tells Excel its delimiter. */
    private static final Pattern SEPARATOR_LINE = Pattern.compile("(?i)\"?sep=([^\"\r\n])\"?[,;\t]*[\r\n]");

    /** @param isHeader whether a row below a title may be the header */
    static CsvLayout detect(
            TextFile file, ImportOptions options, Predicate<Fields> isHeader, int maxChars, List<String> notes)
            throws IOException {
        int skipped = Objects.requireNonNullElse(options.skip(), 0);
        Character delimiter = options.delimiter();
        Matcher separator = SEPARATOR_LINE.matcher(file.start(skipped, 1_000));
        if (separator.lookingAt()) {
            skipped++;
            delimiter = delimiter == null ? Character.valueOf(separator.group(1).charAt(0)) : delimiter;
        }
        String text = file.start(skipped, SAMPLE_CHARS);
        char chosen = delimiter != null ? delimiter : chooseDelimiter(text, options);
        if (chosen == options.quote()) {
            throw new ImportException("the quote and the delimiter are the same character. Check --quote");
        }
        List<Fields> records =
                trySample(text, new Dialect(chosen, options.quote(), !Character.isWhitespace(chosen)), skipped);
        if (options.skip() == null && options.header() != ImportOptions.Header.NO) {
            int title = titleRecords(records);
            if (title > 0 && isHeader.test(records.get(title))) {
                checkTitle(records, title, isPadded(file.start(records.get(title).line - 1, SAMPLE_CHARS), chosen));
                skipped = (int) records.get(title).line - 1;
                if (records.subList(0, title).stream().anyMatch(fields -> fields.width() > 0)) {
                    notes.add("the header is on line " + (skipped + 1) + "; the text above it was skipped.");
                }
            }
        }
        Dialect dialect = new Dialect(chosen, options.quote(), isPadded(file.start(skipped, SAMPLE_CHARS), chosen));
        List<Fields> sample = new ArrayList<>();
        try (CsvParser parser = new CsvParser(file.reader(skipped), dialect, skipped, maxChars)) {
            long chars = 0;
            for (Fields fields;
                    sample.size() < SAMPLE_RECORDS && chars < SAMPLE_CHARS && (fields = parser.next()) != null; ) {
                if (fields.width() > 0) {
                    sample.add(fields);
                    chars += fields.values.stream().mapToInt(String::length).sum();
                }
            }
        }
        if (sample.isEmpty()) {
            throw new ImportException("the file has no rows" + (skipped > 0 ? " after line " + skipped : ""));
        }
        return new CsvLayout(dialect, skipped, sample);
    }

    /** Whether a space follows each delimiter of the first line. */
    private static boolean isPadded(String text, char delimiter) {
        String line = text.lines()
                .findFirst()
                .orElse("")
                .replaceAll("\"[^\"]*\"", "x")
                .strip();
        String mark = Pattern.quote(String.valueOf(delimiter));
        return delimiter != ' '
                && line.indexOf(delimiter) >= 0
                && !Pattern.compile(mark + "[^ ]").matcher(line).find();
    }

    /** Chooses the delimiter that splits the most records into the same number of fields. */
    private static char chooseDelimiter(String text, ImportOptions options) throws IOException {
        char best = options.hasExtension("tsv|tab") ? '\t' : ',';
        Character rival = null;
        long bestScore = 0;
        for (char candidate :
                DELIMITERS.replace(String.valueOf(options.quote()), "").toCharArray()) {
            List<Fields> records =
                    trySample(text, new Dialect(candidate, options.quote(), candidate != '\t'), 0).stream()
                            .filter(fields -> fields.width() > 0)
                            .toList();
            int size = usualSize(records);
            long score = records.stream()
                    .filter(fields -> size > 1 && fields.size() == size)
                    .count();
            if (score == 0 || records.get(0).size() == 1 && 3 * score < records.size()) {
                continue; // punctuation in a file with one column
            }
            score = 2 * score + (records.get(0).size() == size ? 1 : 0);
            if (score > bestScore) {
                best = candidate;
                bestScore = score;
                rival = null;
            } else if (score == bestScore && best != '\t') {
                rival = candidate;
            }
        }
        if (rival != null) {
            throw new ImportException("the delimiter is ambiguous: both '" + best + "' and '" + rival
                    + "' give the same number of fields on each line. Choose one with --delimiter");
        }
        return best;
    }

    /** Returns the first records, up to one that is malformed or cut off. */
    private static List<Fields> trySample(String text, Dialect dialect, int skipped) throws IOException {
        List<Fields> records = new ArrayList<>();
        try (CsvParser parser = new CsvParser(new StringReader(text), dialect, skipped, 2 * SAMPLE_CHARS)) {
            for (Fields fields; records.size() < SAMPLE_RECORDS && (fields = parser.next()) != null; ) {
                records.add(fields);
            }
        } catch (ImportException e) {
            // The delimiter is wrong, or the error is reported when the file is read.
        }
        return records;
    }

    /** Returns the most frequent number of fields above 1, the earliest of equals; or else 1. */
    private static int usualSize(List<Fields> records) {
        Map<Integer, Integer> counts = new LinkedHashMap<>();
        records.stream()
                .filter(fields -> fields.size() > 1 && fields.width() > 0)
                .forEach(fields -> counts.merge(fields.size(), 1, Integer::sum));
        return counts.isEmpty()
                ? 1
                : Collections.max(counts.entrySet(), Map.Entry.comparingByValue())
                        .getKey();
    }

    /**
     * Counts the records above the header: blank ones, comments, titles of one cell, and narrow ones that a blank line
     * sets apart.
     */
    private static int titleRecords(List<Fields> records) {
        int size = usualSize(records);
        int width = records.stream()
                .filter(fields -> fields.size() == size)
                .mapToInt(Fields::width)
                .max()
                .orElse(0);
        int header = 0;
        boolean narrow = false;
        for (int i = 0; i < Math.min(records.size() - 1, MAX_TITLE_RECORDS); i++) {
            Fields fields = records.get(i);
            boolean isComment = fields.size() != size
                    && fields.width() > 0
                    && fields.values.get(0).startsWith("#");
            if (fields.width() >= width && !isComment) {
                break;
            }
            narrow |= fields.width() > 1 && !isComment;
            if (fields.width() == 0 || !narrow) {
                header = i + 1;
                narrow = false;
            }
        }
        if (records.subList(0, header).stream().allMatch(fields -> fields.width() == 0)) {
            return header;
        }
        Fields next = records.get(header);
        return next.size() == size && next.filled() >= width - 1 ? header : 0;
    }

    /** Refuses a title that may be the header of a single column, whose values are like "Doe, Jo". */
    private static void checkTitle(List<Fields> records, int header, boolean padded) {
        Fields first = records.get(0);
        boolean isOneCell = header == 1 && first.size() == 1 && first.width() == 1;
        boolean hasNumbers = records.stream()
                .skip(header + 1L)
                .anyMatch(row -> IntStream.range(0, row.size()).anyMatch(row::isNumber));
        if (isOneCell && (padded || first.values.get(0).matches("(?U)\\w+") && !hasNumbers)) {
            throw new ImportException(
                    first.line,
                    shown(first.values.get(0)) + " may be a title, or the header of the only column. Use --skip "
                            + first.line + " to skip it, or --delimiter tab for one column");
        }
    }
}
