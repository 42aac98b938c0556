package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.Name;
import io.lightraft.jdbc.value.Values;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Quotes and compares names as SQLite does. It ignores the case of ASCII letters only. */
public final class SqlNames {

    private SqlNames() {}

    public static String quote(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    public static boolean same(String one, String other) {
        if (one.length() != other.length()) {
            return false;
        }
        for (int i = 0; i < one.length(); i++) {
            if (upper(one.charAt(i)) != upper(other.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    public static String upper(String name) {
        return Name.key(name);
    }

    private static char upper(char letter) {
        return letter >= 'a' && letter <= 'z' ? (char) (letter - 'a' + 'A') : letter;
    }

    /** Returns the SQL for a Long, Double, String, byte[] or null. */
    public static String literal(@Nullable Object value) {
        if (value instanceof byte[] bytes) {
            return "x'" + HexFormat.of().formatHex(bytes) + "'";
        } else if (value instanceof String text) {
            return "'" + text.replace("'", "''") + "'";
        }
        return value == null ? "NULL" : Values.shortestText(value);
    }
}
