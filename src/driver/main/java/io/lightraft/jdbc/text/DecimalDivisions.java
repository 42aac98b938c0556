package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import java.sql.SQLException;

/** SQLite stores 5.00 as the integer 5, so {@code price / 2} would give 2. This makes such a division a real one. */
final class DecimalDivisions {

    private final Tokens tokens;
    private final Operands operands;
    private final ValueSources sources;

    DecimalDivisions(Tokens tokens, ValueSources sources) {
        this.tokens = tokens;
        this.sources = sources;
        operands = new Operands(tokens);
    }

    void rewrite() throws SQLException {
        for (int at = 0; at < tokens.size(); at++) {
            if (tokens.is(at, "/") && hasDecimalColumn(new Range(startOfDividend(at), endOfDivisor(at)))) {
                tokens.replace(at, "* 1.0 /");
            }
        }
    }

    /** Goes back over the factors before a division. */
    private int startOfDividend(int slash) {
        int first = slash;
        while (first > 0
                && (tokens.is(first, "*", "/", ".")
                        || tokens.is(first - 1, "*", "/", ".")
                        || operands.opensArguments(first))) {
            int partner = tokens.partner(first - 1);
            first = partner >= 0 && partner < first ? partner : first - 1;
        }
        return first;
    }

    private int endOfDivisor(int slash) {
        int last = operands.lastName(slash + 1);
        return tokens.skip(operands.opensArguments(last + 1) ? last + 1 : last) - 1;
    }

    /** Looks into parentheses, and into the functions that give a decimal for a decimal. */
    private boolean hasDecimalColumn(Range range) throws SQLException {
        for (int at = range.first(); at <= range.last() && at < tokens.size(); at = tokens.skip(at)) {
            if (tokens.is(at, "(") && !operands.opensQuery(at)) {
                boolean keepsType = !operands.opensArguments(at)
                        || tokens.is(at - 1, "SUM", "ABS", "MIN", "MAX", "COALESCE", "IFNULL", "NULLIF");
                if (keepsType && hasDecimalColumn(operands.inside(at))) {
                    return true;
                }
            } else if (!tokens.is(at + 1, ".")
                    && !operands.opensArguments(at + 1)
                    && isDecimalColumn(new Range(at, tokens.skip(at) - 1))) {
                return true;
            }
        }
        return false;
    }

    private boolean isDecimalColumn(Range value) throws SQLException {
        return sources.of(value).stream()
                .anyMatch(source -> source instanceof ValueSources.FromColumn from
                        && from.column().type().isDecimal());
    }
}
