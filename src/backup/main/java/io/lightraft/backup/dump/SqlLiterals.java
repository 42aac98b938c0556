package io.lightraft.backup.dump;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.sql.text.Token;

/** Writes stored values as SQL that gives exactly the same value and type. */
public final class SqlLiterals {

    private SqlLiterals() {}

    /**
     * Returns an expression that formats a column as an SQL literal. Text with a NUL or CR is written in hexadecimal:
     * SQL can't contain a NUL and quote() stops there, and sqlite3's shell drops carriage returns. quote() also loses the sign of zero.
     */
    public static String asLiteral(String column) {
        return ("CASE WHEN typeof(%1$s) = 'text' AND (instr(%1$s, char(0)) OR instr(%1$s, char(13)))"
                        + " THEN 'CAST(x''' || hex(%1$s) || ''' AS TEXT)'"
                        + " WHEN typeof(%1$s) = 'real' AND %1$s = 0 AND atan2(%1$s, -1) < 0 THEN '-0.0' ELSE quote(%1$s) END")
                .formatted(column);
    }

    /**
     * Rewrites a result of {@link #asLiteral} in hexadecimal if it is not valid UTF-8, as old applications leave it. It
     * would not load otherwise.
     */
    public static byte[] readable(byte[] literal) {
        if (NonUtf8Text.isUtf8(literal)) {
            return literal;
        }
        String quoted = new String(literal, ISO_8859_1);
        byte[] text =
                quoted.substring(1, quoted.length() - 1).replace("''", "'").getBytes(ISO_8859_1);
        return NonUtf8Text.literal(text).getBytes(UTF_8);
    }

    /** Returns a name or a definition as a literal. */
    public static String literal(String text) {
        return text.indexOf('\r') >= 0 ? NonUtf8Text.literal(text.getBytes(UTF_8)) : Token.literal(text);
    }
}
