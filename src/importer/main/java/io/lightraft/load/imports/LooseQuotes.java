package io.lightraft.load.imports;

import io.lightraft.load.imports.CsvParser.Dialect;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;

/** Doubles the quotes that a CSV file has left single within its quoted fields. Only one at a field's end closes it. */
final class LooseQuotes extends Reader {

    private static final char QUOTE = '"';
    private static final char BACKSLASH = '\\';
    private static final int END = -1;

    private final BufferedReader in;
    private final Dialect dialect;
    private boolean atFieldStart = true;
    private boolean inQuotes;

    /** Whether the next character to return is the second of a doubled quote. */
    private boolean owesQuote;

    LooseQuotes(Reader text, Dialect dialect) {
        in = new BufferedReader(text);
        this.dialect = dialect;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
        for (int count = 0; count < length; count++) {
            int c = next();
            if (c == END) {
                return count == 0 ? END : count;
            }
            buffer[offset + count] = (char) c;
        }
        return length;
    }

    private int next() throws IOException {
        if (owesQuote) {
            owesQuote = false;
            return QUOTE;
        }
        int c = in.read();
        if (!inQuotes) {
            boolean isPadding = atFieldStart && c == ' ' && dialect.padded();
            inQuotes = atFieldStart && c == QUOTE;
            atFieldStart = endsField(c) || isPadding;
            return c;
        }
        return c == QUOTE || c == BACKSLASH ? quoteOrBackslash(c) : c;
    }

    /** Returns what stands for such a character within a quoted field, which depends on the two after it. */
    private int quoteOrBackslash(int c) throws IOException {
        in.mark(2);
        int second = in.read();
        int third = in.read();
        in.reset();
        boolean isEscapedQuote = c == BACKSLASH && second == QUOTE;
        // Of two quotes at a field's end, the first is part of the text and the second closes the field.
        boolean isDoubledQuote = c == QUOTE && second == QUOTE && !endsField(third);
        if (isEscapedQuote || isDoubledQuote) {
            owesQuote = true;
            return in.read();
        }
        if (c == QUOTE) {
            boolean closesField = endsField(second);
            inQuotes = !closesField;
            owesQuote = !closesField;
        }
        return c;
    }

    private boolean endsField(int c) {
        return c == dialect.delimiter() || c == '\r' || c == '\n' || c == END;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
