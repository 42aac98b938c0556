package io.lightraft.load.imports;

import io.lightraft.load.imports.CsvParser.Dialect;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Reader;

/** Doubles the quotes that a CSV file has left single within its quoted fields. Only one at a field's end closes it. */
final class LooseQuotes extends Reader {

    private static final char QUOTE = '"';
    private static final int END = -1;

    private final BufferedReader in;
    private final Dialect dialect;
    private boolean atFieldStart = true;
    private boolean inQuotes;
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
            inQuotes = atFieldStart && c == QUOTE;
            atFieldStart = endsField(c) || (atFieldStart && c == ' ' && dialect.padded());
            return c;
        }
        if (c != QUOTE && c != '\\') {
            return c;
        }
        in.mark(2);
        int second = in.read();
        int third = in.read();
        in.reset();
        if (second == QUOTE && (c == '\\' || !endsField(third))) {
            owesQuote = true;
            return in.read();
        }
        if (c == QUOTE) {
            inQuotes = !endsField(second);
            owesQuote = inQuotes;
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
