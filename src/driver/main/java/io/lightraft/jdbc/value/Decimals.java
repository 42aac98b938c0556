package io.lightraft.jdbc.value;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;

/** Converts between decimals and SQLite's numbers. */
public final class Decimals {

    /** Every decimal of this many digits comes back from a double unchanged. */
    public static final int DIGITS = 15;

    private static final int MAX_ERROR_ULPS = 4;
    private static final BigDecimal MIN_LONG = BigDecimal.valueOf(Long.MIN_VALUE);
    private static final BigDecimal MAX_LONG = BigDecimal.valueOf(Long.MAX_VALUE);

    private Decimals() {}

    /** Returns the value of a finite number, or of a text that is one. */
    public static Optional<BigDecimal> parse(Object value) {
        try {
            return Optional.of(
                    value instanceof Double real
                            ? shortest(real)
                            : new BigDecimal(value.toString().strip()));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** Returns the shortest decimal that gives this double. */
    static BigDecimal shortest(double real) {
        return BigDecimal.valueOf(real).stripTrailingZeros();
    }

    /** Returns the Long or Double that reads back as this number, if there is one. */
    public static Optional<Object> exactValue(BigDecimal number) {
        boolean isWhole = number.stripTrailingZeros().scale() <= 0;
        if (isWhole && number.compareTo(MIN_LONG) >= 0 && number.compareTo(MAX_LONG) <= 0) {
            return Optional.of(number.longValue());
        }
        double real = number.doubleValue();
        return Double.isFinite(real) && shortest(real).compareTo(number) == 0 ? Optional.of(real) : Optional.empty();
    }

    /** Returns the number of 15 digits from which a computed one differs only by floating point, or else that itself. */
    public static double withoutError(double computed) {
        double rounded = Double.isFinite(computed)
                ? new BigDecimal(computed).round(new MathContext(DIGITS)).doubleValue()
                : computed;
        return Math.abs(rounded - computed) <= MAX_ERROR_ULPS * Math.ulp(computed) ? rounded : computed;
    }
}
