package io.lightraft.load.imports;

import de.siegmar.fastcsv.reader.AbstractBaseCsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Splits delimited text into records with FastCSV, and reports malformed quotes with their line. */
final class CsvParser implements Closeable {

    /**
     * A last line that is added to the text. FastCSV accepts a quote that is never closed, which would swallow all
     * later rows; it then swallows this too. A Unicode noncharacter, which text files don't contain.
     */
    private static final String END = "\uFDD0";

    /**
     * How a file is written.
     *
     * @param padded whether spaces follow each delimiter, which are no part of the values
     */
    record Dialect(char delimiter, char quote, boolean padded) {}

    /** The fields of one line, or of several if quotes contain line breaks. */
    static final class Fields {
        long line;
        final List<String> values = new ArrayList<>();
        final BitSet quoted = new BitSet();

        int size() {
            return values.size();
        }

        boolean isAllQuoted() {
            return quoted.cardinality() == size();
        }

        /** Returns the number of fields up to the last one that is not blank. */
        int width() {
            int width = size();
            while (width > 0 && values.get(width - 1).isBlank()) {
                width--;
            }
            return width;
        }

        boolean isNumber(int index) {
            return index < size() && values.get(index).strip().matches("-?\\d[\\d.,]*");
        }

        long filled() {
            return values.stream().filter(value -> !value.isBlank()).count();
        }
    }

    private final CsvReader<Fields> reader;
    private final Iterator<Fields> records;
    private final Dialect dialect;
    private final int skippedLines;
    private final int maxChars;
    private Fields current = new Fields();

    /** @param maxChars the limit for one record */
    CsvParser(Reader text, Dialect dialect, int skippedLines, int maxChars) {
        this.dialect = dialect;
        this.skippedLines = skippedLines;
        this.maxChars = maxChars;
        reader = CsvReader.builder()
                .fieldSeparator(dialect.delimiter)
                .quoteCharacter(dialect.quote)
                .commentCharacter(END.charAt(0)) // comments are off, but it must differ from the other two
                .trimWhitespacesAroundQuotes(dialect.padded)
                .skipEmptyLines(false)
                .allowExtraFields(true)
                .allowMissingFields(true)
                .maxBufferSize(maxChars)
                .build(new Collector(), new WithEnd(text));
        records = reader.iterator();
    }

    /** Returns the next record, or null at the end. */
    @Nullable
    Fields next() throws IOException {
        Fields fields;
        try {
            fields = records.next();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (CsvParseException e) {
            throw e.getCause() instanceof ImportException known
                    ? known
                    : String.valueOf(e.getCause()).contains("closing quote")
                            ? badQuote("text follows a closing quote")
                            : tooLong();
        }
        if (fields.size() == 0 || !fields.values.get(fields.size() - 1).endsWith(END)) {
            return fields;
        } else if (fields.size() > 1 || fields.quoted.get(0)) {
            throw badQuote("a quote is never closed");
        }
        return null;
    }

    private ImportException badQuote(String problem) {
        return new ImportException(
                current.line,
                problem + ". Write a quote within a quoted field twice, or use"
                        + " --quote none if quotes are ordinary text in this file");
    }

    private ImportException tooLong() {
        return new ImportException(
                current.line,
                "the row is longer than " + maxChars + " bytes (valueBytes), or has" + " a quote that is never closed");
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }

    private final class Collector extends AbstractBaseCsvCallbackHandler<Fields> {
        private long chars;

        @Override
        protected void handleBegin(long line) {
            current = new Fields();
            current.line = line + skippedLines;
            chars = 0;
        }

        @Override
        protected void handleField(int index, char[] buffer, int offset, int length, boolean quoted) {
            chars += length;
            if (chars > maxChars) {
                throw tooLong();
            } else if (index > RowFile.MAX_COLUMNS * 10) { // a spreadsheet may pad rows with many empty fields
                throw new ImportException(current.line, "the row has more than " + RowFile.MAX_COLUMNS + " fields");
            }
            String value = new String(buffer, offset, length);
            current.values.add(dialect.padded && !quoted ? value.strip() : value);
            if (quoted) {
                current.quoted.set(index);
            }
        }

        @Override
        protected Fields buildRecord() {
            return current;
        }
    }

    private static final class WithEnd extends Reader {
        private final Reader text;
        private final Reader end = new StringReader("\n" + END);

        WithEnd(Reader text) {
            this.text = text;
        }

        @Override
        public int read(char[] buffer, int offset, int length) throws IOException {
            int count = text.read(buffer, offset, length);
            return count >= 0 ? count : end.read(buffer, offset, length);
        }

        @Override
        public void close() throws IOException {
            text.close();
        }
    }
}
