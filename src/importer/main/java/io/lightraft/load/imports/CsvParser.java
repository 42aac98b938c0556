package io.lightraft.load.imports;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** Splits delimited text into records with FastCSV, and reports malformed quotes with their line. */
final class CsvParser implements Closeable {

    /** A spreadsheet may pad rows with many empty fields. */
    private static final int MAX_FIELDS = 10 * RowFile.MAX_COLUMNS;

    // FastCSV has one exception class for all its errors, so only these parts of its messages tell them apart.
    private static final String FASTCSV_TEXT_AFTER_QUOTE = "after closing quote";
    private static final String FASTCSV_UNCLOSED_QUOTE = "Unclosed quote";

    private static final String NO_QUOTES_ADVICE = "--quote none if quotes are ordinary text in this file";
    private static final String SKIP_ADVICE = ". If the line is not part of the table, use --skip or --skip-last";

    /**
     * How a file is written.
     *
     * @param padded whether spaces follow each delimiter, which are not part of the values
     */
    record Dialect(char delimiter, Quoting quoting, boolean padded) {

        /** Returns the delimiter as messages show it. */
        String shownDelimiter() {
            return shown(delimiter);
        }

        static String shown(char delimiter) {
            return delimiter == '\t' ? "tab" : "'" + delimiter + "'";
        }
    }

    private final CsvReader<CsvRecord> reader;
    private final Iterator<CsvRecord> records;
    private final Dialect dialect;
    private final int skippedLines;
    private final RowLimit limit;

    /** The record that is being read, so that errors can name its line. */
    private CsvRecord current = new CsvRecord(0, false);

    CsvParser(Reader text, Dialect dialect, int skippedLines, RowLimit limit) {
        this.dialect = dialect;
        this.skippedLines = skippedLines;
        this.limit = limit;
        reader = CsvReader.builder()
                .fieldSeparator(dialect.delimiter)
                .quoteCharacter(dialect.quoting.quote())
                .trimWhitespacesAroundQuotes(dialect.padded || !dialect.quoting.loose())
                .allowUnclosedQuote(false)
                .skipEmptyLines(false)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .maxBufferSize(limit.size())
                .build(new Collector(), dialect.quoting.loose() ? new LooseQuotes(text, dialect) : text);
        records = reader.iterator();
    }

    /** Returns the next record, or null at the end. */
    @Nullable
    CsvRecord next() throws IOException {
        try {
            return records.hasNext() ? records.next() : null;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (CsvParseException e) {
            throw e.getCause() instanceof ImportException known ? known : explain(String.valueOf(e.getMessage()));
        }
    }

    private ImportException explain(String message) {
        if (message.contains(FASTCSV_TEXT_AFTER_QUOTE)) {
            return new ImportException(
                    current.line,
                    "text follows a closing quote. Use --quote loose if quotes within quoted fields are not doubled, or "
                            + NO_QUOTES_ADVICE + SKIP_ADVICE);
        } else if (message.contains(FASTCSV_UNCLOSED_QUOTE)) {
            return new ImportException(
                    current.line, "a quote is never closed. Correct it, or use " + NO_QUOTES_ADVICE + SKIP_ADVICE);
        }
        return tooLong(); // the buffer has reached its maximum size
    }

    private ImportException tooLong() {
        return new ImportException(
                current.line, limit.exceeded() + ", or has a quote that is never closed. Use " + NO_QUOTES_ADVICE);
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }

    private final class Collector extends AbstractBaseCsvCallbackHandler<CsvRecord> {
        private long chars;

        @Override
        protected void handleBegin(long line) {
            current = new CsvRecord(line + skippedLines, current.isBlank());
            chars = 0;
        }

        @Override
        protected void handleField(int index, char[] buffer, int offset, int length, boolean quoted) {
            chars += length;
            if (chars > limit.size()) {
                throw tooLong();
            } else if (index > MAX_FIELDS) {
                throw new ImportException(current.line, "the row has more than " + RowFile.MAX_COLUMNS + " fields");
            }
            String value = new String(buffer, offset, length);
            current.values.add(dialect.padded && !quoted ? value.strip() : value);
            if (quoted) {
                current.quoted.set(index);
            }
        }

        @Override
        protected CsvRecord buildRecord() {
            if (current.values.isEmpty()) {
                current.values.add(""); // an empty line
            }
            return current;
        }
    }
}
