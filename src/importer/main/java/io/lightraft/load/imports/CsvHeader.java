package io.lightraft.load.imports;

import static io.lightraft.load.imports.ImportException.shown;

import io.lightraft.load.imports.ImportOptions.Header;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the first record of a table names its columns. A wrong yes would lose a row.
 *
 * <p>For an existing table, a header must name one of its columns. For a new table the first record is the header,
 * and the {@link CellKind}s of the sample say how far to trust that: a word above a column of dates proves it, and a
 * date above dates speaks against it. Without proof the user gets a note; with evidence against it, a question.
 */
final class CsvHeader {

    private static final int MAX_RECORDS_ABOVE = 100;
    private static final Pattern YEAR = Pattern.compile("(19|20)\\d\\d");

    private CsvHeader() {}

    /** @param table the first records that are not blank */
    static boolean isPresent(
            List<CsvRecord> table, ImportOptions options, @Nullable TargetTable existing, List<String> notes) {
        if (options.header == Header.YES || options.header == Header.NO) {
            return options.header == Header.YES;
        }
        if (existing == null) {
            if (!options.exact) {
                checkAssumedHeader(table, options, notes);
            }
            return true;
        }
        CsvRecord first = table.get(0);
        if (options.header == Header.MATCH) {
            return mayBeHeader(first, existing) && acceptMatch(first, options, notes);
        }
        if (!mayBeHeader(first, existing)) {
            throw noMatch(table, existing);
        }
        return true;
    }

    /** A new table's first record is taken as its header. Refuses or notes that where it is doubtful. */
    private static void checkAssumedHeader(List<CsvRecord> table, ImportOptions options, List<String> notes) {
        if (options.header == Header.DETECT) {
            refuseAmbiguousHeader(table);
        }
        if (resemblesData(table) || !isProven(table)) {
            notes.add("line " + table.get(0).line + " was taken as the header. If it is data, use --no-header.");
        }
    }

    /**
     * Decides whether a first record that names a column is the header, and notes that. sqlite3 inserts every row into
     * an existing table, so its users skip the header themselves.
     */
    private static boolean acceptMatch(CsvRecord first, ImportOptions options, List<String> notes) {
        boolean hasSkipped = options.skip != null && options.skip > 0;
        String decision = hasSkipped
                ? "but follows --skip and was imported as data. If it is the header, use --header."
                : "and was taken as the header. If it is data, use --no-header.";
        notes.add("line " + first.line + " names a column of the table, " + decision);
        return !hasSkipped;
    }

    private static void refuseAmbiguousHeader(List<CsvRecord> table) {
        CsvRecord first = table.get(0);
        CsvRecord lower = furtherDown(table);
        if (lower != null) {
            throw new ImportException(
                    first.line,
                    "the header is ambiguous: the table may begin on line " + lower.line + ", with " + lower.shown()
                            + ". Use --skip " + (lower.line - 1)
                            + " to begin there. To begin here, use --header if this"
                            + " row names the columns, or else --no-header");
        } else if (resemblesData(table)) {
            throw new ImportException(
                    first.line,
                    "the row may be data rather than a header, as it has values like the rows below. Use --no-header if"
                            + " it is data, or --header if it names the columns");
        }
    }

    private static ImportException noMatch(List<CsvRecord> table, TargetTable existing) {
        CsvRecord first = table.get(0);
        String problem = "the header row matches no column of table " + shown(existing.name()) + " ("
                + String.join(", ", existing.insertableNames()) + "). ";
        for (CsvRecord record : table) {
            if (namesMostlyColumns(record, existing)) {
                return new ImportException(
                        first.line, problem + "Line " + record.line + " does: use --skip " + (record.line - 1));
            }
        }
        CsvRecord lower = furtherDown(table);
        return new ImportException(
                first.line,
                problem
                        + "If it is data, use --no-header. To fill the columns in order whatever their names, use --skip "
                        + (lower == null ? first : lower).line + " --no-header. For a new table, use --table NAME");
    }

    private static boolean namesMostlyColumns(CsvRecord record, TargetTable existing) {
        long known = record.values.stream()
                .filter(name -> existing.find(name.strip()) != null)
                .count();
        return 2 * known > record.filled();
    }

    /** Whether a record names a column of the existing table, or has only names for a new one. */
    static boolean mayBeHeader(CsvRecord record, @Nullable TargetTable existing) {
        if (existing != null) {
            return record.values.stream().anyMatch(name -> existing.find(name.strip()) != null);
        }
        return IntStream.range(0, record.size()).allMatch(i -> mayBeName(record, i));
    }

    /** A year may name any column but the first. */
    private static boolean mayBeName(CsvRecord record, int index) {
        if (!record.kind(index).isValue()) {
            return true;
        }
        return index > 0 && YEAR.matcher(record.values.get(index)).matches();
    }

    /**
     * Returns a later record that makes a better header than the first, or null. It must consist of names, and fit the
     * rows below it. It is better if it has more names, or as many and begins a table of its own after a blank line.
     */
    static @Nullable CsvRecord furtherDown(List<CsvRecord> table) {
        CsvRecord first = table.get(0);
        CsvRecord best = null;
        long names = first.filled() + (first.kind(0) == CellKind.BLANK ? 1 : 0); // an index column needs no name
        for (int i = 1; i < Math.min(table.size(), MAX_RECORDS_ABOVE); i++) {
            CsvRecord record = table.get(i);
            List<CsvRecord> fromHere = table.subList(i, table.size());
            boolean isCandidate = record.filled() >= names && mayBeHeader(record, null) && leadsRows(fromHere);
            if (!isCandidate) {
                continue;
            }
            boolean isSetApart = best == null
                    && record.followsBlankLine
                    && isProven(fromHere)
                    && !record.values.equals(first.values);
            if (record.filled() > names || isSetApart) {
                best = record;
                names = record.filled();
            }
        }
        return best;
    }

    /** Whether at least half of the later records have the fields of the first. */
    static boolean leadsRows(List<CsvRecord> table) {
        long fitting =
                table.stream().skip(1).filter(row -> row.fits(table.get(0))).count();
        return fitting > 0 && 2 * fitting >= table.size() - 1;
    }

    /** Whether some column holds values of one kind, and the first record has something else there. */
    static boolean isProven(List<CsvRecord> table) {
        CsvRecord first = table.get(0);
        for (int i = 0; i < first.size(); i++) {
            CellKind column = kindBelow(table, i);
            if (column.isValue()
                    && first.kind(i) != CellKind.BLANK
                    && first.kind(i).ofColumn() != column) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether the first record looks like a row. One amount, date or identifier settles that, if its column holds the
     * same kind or is blank. The weaker signs count only if no column proves a header: a small number, any value above
     * text, a blank above values, or text that recurs below.
     */
    private static boolean resemblesData(List<CsvRecord> table) {
        CsvRecord first = table.get(0);
        boolean mayBeData = false;
        for (int i = 0; i < first.size(); i++) {
            CellKind kind = first.kind(i);
            CellKind column = kindBelow(table, i);
            boolean isLikeColumn = kind.isValue() && (column == kind.ofColumn() || !column.isValue());
            if (isLikeColumn && kind != CellKind.LABEL && column != CellKind.TEXT) {
                return true;
            }
            boolean lacksName = i > 0 && kind == CellKind.BLANK && column.isValue();
            boolean isRecurringText = kind == CellKind.TEXT && recurs(table, i);
            mayBeData |= isLikeColumn || lacksName || isRecurringText;
        }
        return mayBeData && !isProven(table);
    }

    /**
     * Whether a field of the first record appears again in its column, perhaps with other digits. One row among others
     * may have its column's name by chance.
     */
    private static boolean recurs(List<CsvRecord> table, int index) {
        CsvRecord first = table.get(0);
        String wanted = withoutDigits(first.values.get(index));
        long count = table.stream()
                .filter(row -> index < row.size() && !row.values.equals(first.values)) // a header may be repeated
                .filter(row -> withoutDigits(row.values.get(index)).equals(wanted))
                .count();
        return count > 1 || (count == 1 && table.size() == 2);
    }

    private static String withoutDigits(String text) {
        return text.length() > CellKind.MAX_CHARS ? text : text.replaceAll("\\d+", "0");
    }

    /** Returns the kind that at least half of a column's values have, leaving out the first record. */
    private static CellKind kindBelow(List<CsvRecord> table, int index) {
        Map<CellKind, Integer> counts = new EnumMap<>(CellKind.class);
        table.stream().skip(1).forEach(row -> counts.merge(row.kind(index).ofColumn(), 1, Integer::sum));
        counts.remove(CellKind.BLANK);
        int values = counts.values().stream().mapToInt(Integer::intValue).sum();
        return counts.entrySet().stream()
                .filter(count -> 2 * count.getValue() >= values)
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(values == 0 ? CellKind.BLANK : CellKind.TEXT);
    }
}
