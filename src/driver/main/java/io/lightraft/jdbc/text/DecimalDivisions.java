package io.lightraft.jdbc.text;

import io.lightraft.jdbc.text.Tokens.Range;
import java.sql.SQLException;
import java.util.List;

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

    void rewrite(Edits edits) throws SQLException {
        for (int at = 0; at < tokens.size(); at++) {
            if (tokens.is(at, "/") && dividesDecimal(at)) {
                edits.replace(new Range(at, at), () -> "* 1.0 /");
            }
        }
    }

    /** Looks at the divisor, and then back over the factors before it. */
    private boolean dividesDecimal(int slash) throws SQLException {
        List<Range> following = operands.termsFrom(slash + 1, slash + 1);
        if (following.isEmpty()) {
            return false;
        }
        Range factor = following.get(0);
        while (!isReal(factor)) {
            if (sources.isDecimal(factor)) {
                return true;
            }
            int operator = factor.first() - 1;
            while (tokens.is(operator, "+", "-") && !tokens.endsOperand(operator - 1)) { // a sign
                operator--;
            }
            if (!tokens.is(operator, "*", "/") || !tokens.endsOperand(operator - 1)) {
                return false;
            }
            factor = new Range(operands.startOfTerm(operator - 1), operator - 1);
        }
        return false;
    }

    /** A literal with a decimal point makes the division a real one by itself. */
    private boolean isReal(Range factor) {
        return factor.first() < factor.last() && operands.isConstant(factor);
    }
}
