package io.lightraft.backup.dump;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

/** Writes stored values as SQL that gives exactly the same value and type. */
public final class SqlLiterals {

    private SqlLiterals() {}

    /**
     * Returns an expression that formats a column as an SQL literal. Text with a NUL or CR is written in hexadecimal:
     * SQL can't contain a NUL and quote() stops there, and sqlite3's shell drops carriage returns.
     */
    public static String asLiteral(String column) {
        return "iif(typeof(" + column + ") = 'text' AND (instr(" + column + ", char(0)) OR instr(" + column
                + ", char(13))), 'CAST(x''' || hex(" + column
                + ") || ''' AS TEXT)', quote(" + column + "))";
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
        return text.indexOf('\r') >= 0
                ? NonUtf8Text.literal(text.getBytes(UTF_8))
                : "'" + text.replace("'", "''") + "'";
    }
}
