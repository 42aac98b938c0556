package io.lightraft.jdbc.text;

import java.util.regex.Pattern;

/**
 * Finds {@code FOR UPDATE} and its variants at the end of a query, to know which queries take the write lock, and to
 * leave the clause out for an older server. The server accepts it in more places. The whole clause has to match, so
 * that nothing else is cut off with it.
 */
public final class LockingClause {

    /** Matches the tokens after FOR, each preceded by a space. */
    private static final Pattern REST = Pattern.compile(
            " (UPDATE|NO KEY UPDATE|SHARE|KEY SHARE)( OF \\S+( [,.] \\S+)*)?( NOWAIT| SKIP LOCKED)?( ;)*");

    private LockingClause() {}

    static boolean isIn(String query) {
        return start(query) >= 0;
    }

    /** Whether the query asks for the write lock, and would rather fail than wait for it. */
    public static boolean isNoWait(String query) {
        int start = start(query);
        return start >= 0 && SqlKind.hasWord(query.substring(start), "NOWAIT");
    }

    public static String removeFrom(String query) {
        int start = start(query);
        return start < 0 ? query : query.substring(0, start);
    }

    private static int start(String query) {
        if (!mayContainFor(query)) {
            return -1;
        }
        SqlScanner scanner = new SqlScanner(query);
        StringBuilder rest = new StringBuilder();
        int start = -1;
        while (scanner.next()) {
            if (scanner.text().equalsIgnoreCase("FOR")) {
                start = scanner.end() - "FOR".length();
                rest.setLength(0);
            } else if (start >= 0) {
                rest.append(' ').append(scanner.word().replaceAll("\\s", "_")); // a quoted name may have spaces
            }
        }
        return start >= 0 && REST.matcher(rest).matches() ? start : -1;
    }

    /** A quick test that spares most queries the scanner. */
    private static boolean mayContainFor(String query) {
        for (int i = query.length() - "FOR ".length(); i > 0; i--) {
            char c = query.charAt(i);
            if ((c == 'f' || c == 'F') && query.regionMatches(true, i, "FOR", 0, 3)) {
                return true;
            }
        }
        return false;
    }
}
