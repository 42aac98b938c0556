package io.lightraft.load.imports;

import io.lightraft.load.imports.CsvParser.Dialect;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the first records of a CSV file, from which its layout is decided. */
final class CsvSample {

    static final int CHARS = 256 << 10;

    private static final int RECORDS = 200;
    private static final RowLimit LIMIT = new RowLimit(2 * CHARS, "the sample");

    private CsvSample() {}

    /** Returns the first records that are not blank. Fails only for the first, so that errors come in the file's order. */
    static List<CsvRecord> read(CsvParser parser) throws IOException {
        List<CsvRecord> sample = new ArrayList<>();
        try {
            read(parser, sample);
        } catch (ImportException e) {
            if (sample.isEmpty()) {
                throw e;
            }
        }
        return sample;
    }

    /** Returns the first records of a text that are not blank, up to one that is malformed or cut off. */
    static List<CsvRecord> tryReading(String text, Dialect dialect, int skippedLines) throws IOException {
        List<CsvRecord> sample = new ArrayList<>();
        try (CsvParser parser = new CsvParser(new StringReader(text), dialect, skippedLines, LIMIT)) {
            read(parser, sample);
        } catch (ImportException e) {
            // The dialect is wrong, or the error is reported when the file is read.
        }
        if (text.length() == CHARS && sample.size() > 1) {
            sample.remove(sample.size() - 1);
        }
        return sample;
    }

    private static void read(CsvParser parser, List<CsvRecord> sample) throws IOException {
        long chars = 0;
        while (sample.size() < RECORDS && chars < CHARS) {
            CsvRecord record = parser.next();
            if (record == null) {
                return;
            }
            if (!record.isBlank()) {
                sample.add(record);
                chars += record.size()
                        + record.values.stream().mapToInt(String::length).sum();
            }
        }
    }

    /** Returns the most frequent number of fields above 1, the earliest of equals; or else 1. */
    static int usualSize(List<CsvRecord> sample) {
        Map<Integer, Integer> counts = new LinkedHashMap<>();
        sample.stream()
                .filter(record -> record.size() > 1)
                .forEach(record -> counts.merge(record.size(), 1, Integer::sum));
        return counts.isEmpty()
                ? 1
                : Collections.max(counts.entrySet(), Map.Entry.comparingByValue())
                        .getKey();
    }
}
