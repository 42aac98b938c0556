package io.lightraft.load.imports;

import io.lightraft.load.imports.CsvParser.Dialect;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Chooses the delimiter that splits a file's first records most evenly, unless another does as well. */
final class DelimiterDetector {

    private static final List<Character> DELIMITERS = List.of('\t', ',', ';', '|');

    /** A tab with text on both sides. Others only pad a value, as some exports do to protect it from Excel. */
    private static final Pattern SEPARATING_TAB =
            Pattern.compile("[^,;|\t\r\n](?<![,;|\r\n]\")\t++(?!\"?([,;|\r\n]|\\z))");

    /** A comma that is not part of an amount like 4,20. */
    private static final Pattern SEPARATING_COMMA = Pattern.compile("(?<!\\d),|,(?!\\d\\d([^\\d,.]|\\z))");

    private static final Comparator<Split> BEST_FIRST = Comparator.comparing(Split::isEven)
            .thenComparingLong(Split::usualRecords)
            .thenComparing(Split::splitsFirst)
            .reversed();

    /**
     * What a delimiter makes of the sample.
     *
     * @param isEven whether all records have the fields of the first
     * @param usualRecords how many have the most frequent number of fields
     */
    private record Split(char delimiter, boolean isEven, long usualRecords, boolean splitsFirst, boolean splitsAll) {}

    private DelimiterDetector() {}

    static char detect(String text, ImportOptions options) throws IOException {
        char expected = options.hasExtension("tsv|tab") ? '\t' : ',';
        List<Split> splits = splits(text, options.quoting);
        if (splits.isEmpty()) {
            return expected;
        }
        boolean commasMarkCents = !SEPARATING_COMMA.matcher(text).find();
        if (commasMarkCents && splits.stream().anyMatch(split -> split.delimiter != ',' && split.splitsAll)) {
            splits.removeIf(split -> split.delimiter == ',');
        }
        splits.sort(BEST_FIRST);
        Split best = splits.get(0);
        if (best.delimiter == '\t' && expected == '\t') {
            return expected;
        }
        for (Split rival : splits.subList(1, splits.size())) {
            boolean splitsMore = rival.splitsAll && !best.splitsFirst;
            if (splitsMore || BEST_FIRST.compare(best, rival) == 0) {
                throw new ImportException("the delimiter is ambiguous: both " + Dialect.shown(best.delimiter) + " and "
                        + Dialect.shown(rival.delimiter) + " split the lines into fields. Choose one with --delimiter");
            }
        }
        return best.delimiter;
    }

    private static List<Split> splits(String text, Quoting quoting) throws IOException {
        List<Split> splits = new ArrayList<>();
        for (char delimiter : DELIMITERS) {
            boolean isPadding =
                    delimiter == '\t' && !SEPARATING_TAB.matcher(text).find();
            if (!isPadding && delimiter != quoting.quote()) {
                List<CsvRecord> sample = CsvSample.tryReading(text, new Dialect(delimiter, quoting, false), 0);
                rate(delimiter, sample).ifPresent(splits::add);
            }
        }
        return splits;
    }

    /** Returns nothing if the character splits no record, or so few that it is only punctuation. */
    private static Optional<Split> rate(char delimiter, List<CsvRecord> sample) {
        int size = CsvSample.usualSize(sample);
        if (size == 1) {
            return Optional.empty();
        }
        CsvRecord first = sample.get(0);
        long usual =
                sample.stream().filter(record -> hasUsualSize(record, size)).count();
        boolean splitsFirst = first.size() > 1;
        boolean splitsUnderAThird = 3 * usual < sample.size();
        if (!splitsFirst && splitsUnderAThird) {
            return Optional.empty();
        }
        boolean splitsAll = sample.size() > 1 && sample.stream().allMatch(row -> row.size() > 1);
        boolean isEven = splitsAll && sample.stream().allMatch(row -> row.fits(first));
        return Optional.of(new Split(delimiter, isEven, usual, splitsFirst, splitsAll));
    }

    /** A header may lack the delimiter with which each row ends, and so have one field less. */
    private static boolean hasUsualSize(CsvRecord record, int usualSize) {
        return record.size() > 1 && (record.size() == usualSize || record.size() == usualSize - 1);
    }
}
