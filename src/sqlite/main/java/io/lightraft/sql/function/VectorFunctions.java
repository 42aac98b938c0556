package io.lightraft.sql.function;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;
import org.sqlite.core.DB;

/**
 * libSQL's vector functions, with the same formats, results and errors: {@code vector32('[1, 2, 3]')}, {@code
 * vector_distance_cos(a, b)}. Its vector indexes are built into its fork of SQLite and don't exist here. Confined to
 * the thread that uses the connection.
 */
public final class VectorFunctions {

    private static final Map<String, VectorFormat> FORMATS = Map.of(
            "vector", VectorFormat.FLOAT32,
            "vector32", VectorFormat.FLOAT32,
            "vector64", VectorFormat.FLOAT64,
            "vector1bit", VectorFormat.FLOAT1BIT,
            "vector8", VectorFormat.FLOAT8,
            "vector16", VectorFormat.FLOAT16,
            "vectorb16", VectorFormat.FLOATB16);

    /** The longest text of a vector, with 32 characters for each number. */
    private static final int MAX_TEXT = VectorFormat.MAX_NUMBERS * 32;

    private static final Pattern SPACE = Pattern.compile("[ \t\n\u000B\f\r]+");

    /** Possessive, as backtracking would take quadratic time to reject a long run of digits. */
    private static final Pattern NUMBER = Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d++)([eE][+-]?\\d++)?");

    /** The precision of C's {@code %g}. */
    private static final MathContext SIX_DIGITS = new MathContext(6, RoundingMode.HALF_UP);

    /** Below this power of ten, {@code %g} writes an exponent. */
    private static final int MIN_PLAIN_EXPONENT = -4;

    private record Vector(VectorFormat format, double[] numbers) {}

    /** The text that was parsed last. In a search it is the same for every row. */
    private @Nullable String knownText;

    private Vector known = new Vector(VectorFormat.FLOAT32, new double[0]);

    private final Rules rules;

    private VectorFunctions(Rules rules) {
        this.rules = rules;
    }

    public static void define(SQLiteConnection connection) throws SQLException {
        define(connection, Rules.NEWEST);
    }

    public static void define(SQLiteConnection connection, Rules rules) throws SQLException {
        VectorFunctions functions = new VectorFunctions(rules);
        for (Map.Entry<String, VectorFormat> function : FORMATS.entrySet()) {
            VectorFormat format = function.getValue();
            define(
                    connection,
                    function.getKey(),
                    1,
                    given -> format.write(functions.vector(given.get(0), format).numbers));
        }
        define(
                connection,
                "vector_extract",
                1,
                given -> functions.text(functions.vector(given.get(0), VectorFormat.FLOAT32)));
        define(connection, "vector_distance_cos", 2, given -> functions.distance(given, VectorMetric.COSINE));
        define(connection, "vector_distance_l2", 2, given -> functions.distance(given, VectorMetric.EUCLIDEAN));
    }

    private static void define(SQLiteConnection connection, String name, int arguments, OverridingFunction.Body body)
            throws SQLException {
        OverridingFunction.define(connection, name, arguments, OverridingFunction.DETERMINISTIC, given -> {
            try {
                return body.answer(given);
            } catch (IllegalArgumentException e) {
                throw DB.newSQLException(SqlErrors.ERROR, e.getMessage());
            }
        });
    }

    /**
     * Reads a vector from a blob or a text.
     *
     * @param wanted the target format; the numbers of a text are rounded to floats unless it is FLOAT64
     */
    private Vector vector(@Nullable Object value, VectorFormat wanted) throws SQLException {
        if (value instanceof byte[] blob) {
            VectorFormat format = VectorFormat.of(blob);
            return new Vector(format, format.read(blob));
        }
        if (!(value instanceof String text)) {
            throw new IllegalArgumentException(
                    "vector: unexpected value type: got " + typeName(value) + ", expected TEXT or BLOB");
        }
        if (wanted == VectorFormat.FLOAT64) {
            return new Vector(wanted, parse(text));
        }
        if (!text.equals(knownText)) {
            known = new Vector(
                    VectorFormat.FLOAT32,
                    Arrays.stream(parse(text)).map(number -> (float) number).toArray());
            knownText = text;
        }
        return known;
    }

    private static String typeName(@Nullable Object numberOrNull) {
        if (numberOrNull == null) {
            return "NULL";
        }
        return numberOrNull instanceof Long ? "INTEGER" : "FLOAT";
    }

    private static double[] parse(String text) throws SQLException {
        if (text.length() > MAX_TEXT) {
            throw DB.newSQLException(SqlErrors.TOO_BIG, "string or blob too big");
        }
        String list = SPACE.matcher(text).replaceAll("");
        int end = list.indexOf(']');
        if (!list.startsWith("[")) {
            throw new IllegalArgumentException("vector: must start with '['");
        }
        boolean isClosed = end >= 0;
        String content = list.substring(1, isClosed ? end : list.length());
        String[] numbers = isClosed && content.isEmpty() ? new String[0] : content.split(",", -1);
        double[] vector = new double[VectorFormat.checked(numbers.length)];
        // If the closing bracket is missing, the last number is not checked.
        int complete = isClosed ? numbers.length : numbers.length - 1;
        for (int i = 0; i < complete; i++) {
            if (!NUMBER.matcher(numbers[i]).matches()) {
                throw new IllegalArgumentException("vector: invalid float at position " + i + ": '" + numbers[i] + "'");
            }
            vector[i] = Double.parseDouble(numbers[i]);
        }
        if (!isClosed) {
            throw new IllegalArgumentException("vector: must end with ']'");
        }
        if (end < list.length() - 1) {
            throw new IllegalArgumentException("vector: non-space symbols after closing ']' are forbidden");
        }
        return vector;
    }

    private String text(Vector vector) {
        boolean exact = vector.format == VectorFormat.FLOAT64;
        return Arrays.stream(vector.numbers)
                .map(number -> exact ? number : (float) number)
                .mapToObj(number -> keepsSignOfZero(number) ? "-0" : text(number))
                .collect(Collectors.joining(",", "[", "]"));
    }

    private boolean keepsSignOfZero(double number) {
        return !rules.dropsSignOfZeroInVectors() && Double.compare(number, -0.0) == 0;
    }

    /** Writes a number as SQLite's {@code %g} does. */
    static String text(double number) {
        if (Double.isNaN(number)) {
            return "NaN";
        }
        if (Double.isInfinite(number)) {
            return number > 0 ? "Inf" : "-Inf";
        }
        BigDecimal rounded = new BigDecimal(number).round(SIX_DIGITS).stripTrailingZeros();
        int exponent = rounded.precision() - rounded.scale() - 1;
        return exponent < MIN_PLAIN_EXPONENT || exponent >= SIX_DIGITS.getPrecision()
                ? rounded.movePointLeft(exponent).toPlainString() + String.format(Locale.ROOT, "e%+03d", exponent)
                : rounded.toPlainString();
    }

    private double distance(OverridingFunction.Arguments given, VectorMetric metric) throws SQLException {
        Vector a = vector(given.get(0), VectorFormat.FLOAT32);
        Vector b = vector(given.get(1), VectorFormat.FLOAT32);
        if (a.format != b.format) {
            throw new IllegalArgumentException("vector_distance: vectors must have the same type: " + a.format.number()
                    + " != " + b.format.number());
        }
        if (a.numbers.length != b.numbers.length) {
            throw new IllegalArgumentException("vector_distance: vectors must have the same length: " + a.numbers.length
                    + " != " + b.numbers.length);
        }
        return metric.distance(a.format, a.numbers, b.numbers);
    }
}
