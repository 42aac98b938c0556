package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Step;
import io.lightraft.jdbc.hrana.Step.When;
import io.lightraft.jdbc.text.SqlKind;
import io.lightraft.jdbc.text.SqlScanner;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The settings that a program has made by PRAGMA. They are replayed on each stream that replaces an earlier one. */
final class SessionSettings {

    /**
     * The PRAGMAs that belong to a session. Others belong to the database, and another program may have changed them
     * since.
     */
    static final Set<String> NAMES = Set.of(
            "foreign_keys",
            "recursive_triggers",
            "legacy_alter_table",
            "ignore_check_constraints",
            "case_sensitive_like",
            "reverse_unordered_selects",
            "writable_schema",
            "query_only");

    /** The latest statement for each PRAGMA name, newest last. */
    private final Map<String, String> pragmas = new LinkedHashMap<>();

    /**
     * Records the settings among statements that have succeeded.
     *
     * @param inTransaction whether a transaction was open before the first of them
     */
    void remember(List<String> statements, boolean inTransaction) {
        boolean open = inTransaction;
        for (String statement : statements) {
            switch (SqlKind.firstWord(statement)) {
                case "BEGIN", "SAVEPOINT" -> open = true;
                case "COMMIT", "END" -> open = false;
                case "ROLLBACK" -> open &= SqlKind.of(statement) == SqlKind.SAVEPOINT;
                case "PRAGMA" -> {
                    String name = assigned(statement);
                    // Within a transaction SQLite doesn't change foreign_keys.
                    if (NAMES.contains(name) && !(open && name.equals("foreign_keys"))) {
                        pragmas.remove(name);
                        pragmas.put(name, statement);
                    }
                }
                default -> {}
            }
        }
    }

    /**
     * Returns the name in {@code PRAGMA main.name = value} or {@code PRAGMA name(value)}, or "" if no value is given.
     */
    private static String assigned(String pragma) {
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

    boolean isEmpty() {
        return pragmas.isEmpty();
    }

    List<Step> steps() {
        return pragmas.values().stream()
                .map(pragma -> new Step(When.ALWAYS, pragma))
                .toList();
    }
}
