package io.lightraft.sql.function;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import org.sqlite.SQLiteConnection;

/**
 * A fingerprint of how this machine computes sin(), exp() and similar functions. They come from the C library, and
 * their last digits depend on the processor: with or without FMA, x86 or ARM. Replacing them would make reads ten times
 * slower.
 */
public final class MathFingerprint {

    /**
     * The calls to compute. With x from 0 to 20 and u from 0 to 1, most results are between 0.5 and 1000, so no digit
     * is lost.
     */
    private static final List<String> CALLS = List.of(
            "acos(u)",
            "acosh(1 + x)",
            "asin(u)",
            "asinh(x)",
            "atan(x)",
            "atan2(x, u)",
            "atanh(u)",
            "cos(x)",
            "cosh(x)",
            "exp(x)",
            "ln(x)",
            "log(2 + u, x)",
            "log10(x)",
            "log2(x)",
            "pow(1 + u, x)",
            "pow(x, 3 * u)",
            "sin(x)",
            "sinh(x)",
            "sqrt(x)",
            "tan(x)",
            "tanh(u)");

    /**
     * How many arguments to try. One result in a thousand differs between processors, so this many catch a difference.
     */
    private static final int ARGUMENTS = 2_000;

    private static final String QUERY = """
            WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM n WHERE i < %d),
              v(x, u) AS (SELECT i * 20.0 / %1$d, i * 7919 %% %1$d / %1$d.0 FROM n)
            SELECT %s FROM v
            """.formatted(
                    ARGUMENTS,
                    // Multiplying by 2^53 turns all the bits of a number between 0.5 and 1 into an integer.
                    CALLS.stream()
                            .map(call -> "sum(CAST(" + call + " * (1 << 53) AS INTEGER) % 1000003)")
                            .collect(Collectors.joining(", ")));

    private MathFingerprint() {}

    /** Returns 16 hexadecimal digits that are equal on machines with equal results. Takes tens of milliseconds. */
    public static String ofThisMachine() throws SQLException {
        try (SQLiteConnection plain = BuiltInFunctions.connect();
                PreparedStatement query = ((java.sql.Connection) plain).prepareStatement(QUERY);
                ResultSet sums = query.executeQuery()) {
            long hash = 0;
            for (int i = 1; i <= CALLS.size(); i++) {
                hash = 31 * hash + sums.getLong(i);
            }
            // Mix, so that a small difference changes all digits.
            return "%016x".formatted(SplitMix64.mix(hash));
        }
    }
}
