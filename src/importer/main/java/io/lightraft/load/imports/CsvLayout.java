package io.lightraft.load.imports;

import io.lightraft.load.imports.CsvParser.Dialect;
import java.util.List;

/**
 * The dialect of a CSV file and where its table begins, judging by its first records.
 *
 * @param skippedLines the lines above the table
 * @param sample the first records of the table that are not blank; at least one
 */
record CsvLayout(Dialect dialect, int skippedLines, List<CsvRecord> sample) {

    CsvRecord first() {
        return sample.get(0);
    }
}
