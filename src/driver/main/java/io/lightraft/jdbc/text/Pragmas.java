package io.lightraft.jdbc.text;

import io.lightraft.jdbc.syntax.SqlScanner;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** Recognizes the PRAGMAs that change something in a cluster. */
public final class Pragmas {

    /**
     * The PRAGMAs that belong to a session. Others belong to the database, and another program may have changed them
     * since.
     */
    public static final Set<String> OF_SESSION = Set.of(
            "foreign_keys",
            "recursive_triggers",
            "legacy_alter_table",
            "ignore_check_constraints",
            "case_sensitive_like",
            "reverse_unordered_selects",
            "writable_schema",
            "query_only");

    private static final Set<String> OTHERS =
            Set.of("user_version", "application_id", "defer_foreign_keys", "watch", "unwatch", "consumed");

    private static final String CONSUMED = "PRAGMA consumed=";

    private Pragmas() {}

    /** The PRAGMAs of the change feed are no settings: they read or write as other statements do. */
    static SqlKind kind(String pragma) {
        return switch (assigned(pragma)) {
            case "changes" -> SqlKind.READ;
            case "consumed" -> SqlKind.WRITE;
            case "watch", "unwatch" -> SqlKind.NO_TRANSACTION;
            default -> SqlKind.PRAGMA;
        };
    }

    /**
     * Whether a PRAGMA makes a setting of the session, and so needs no transaction. Turning foreign keys off doesn't
     * count: migrations do that first in a transaction, and expect it to end with it.
     */
    public static boolean needsNoTransaction(String pragma) {
        String name = assigned(pragma);
        if (name.equals("foreign_keys")) {
            return Stream.of("ON", "TRUE", "YES", "1").anyMatch(on -> hasValue(pragma, on));
        }
        return OF_SESSION.contains(name);
    }

    /** A value may be written with or without quotes. */
    private static boolean hasValue(String pragma, String value) {
        SqlScanner scanner = new SqlScanner(pragma);
        while (scanner.next()) {
            if (SqlNames.same(scanner.name(), value)) {
                return true;
            }
        }
        return false;
    }

    /** Cuts the positions off {@code PRAGMA consumed}, which has no parameters. Returns other statements as they are. */
    public static String withoutPositions(String sql) {
        int end = sql.startsWith(CONSUMED) ? sql.indexOf(' ', CONSUMED.length()) : -1;
        return end < 0 ? sql : sql.substring(0, end);
    }

    /** Whether a PRAGMA sets something. An argument alone doesn't tell: {@code table_info(t)} has one too. */
    static boolean sets(String pragma) {
        String name = assigned(pragma);
        return OF_SESSION.contains(name) || OTHERS.contains(name);
    }

    /**
     * Returns the name in {@code PRAGMA main.name = value} or {@code PRAGMA name(value)}, or "" if no value is given.
     */
    public static String assigned(String pragma) {
        SqlScanner scanner = new SqlScanner(pragma);
        String before = "";
        while (scanner.next()) {
            if (scanner.first() == '=' || scanner.first() == '(') {
                return before.toLowerCase(Locale.ROOT);
            }
            before = scanner.name();
        }
        return "";
    }
}
