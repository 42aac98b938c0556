package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Step;
import io.lightraft.jdbc.hrana.Step.When;
import io.lightraft.jdbc.text.Pragmas;
import io.lightraft.jdbc.text.SqlKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The settings that a program has made by PRAGMA. They are replayed on each stream that replaces an earlier one. */
final class SessionSettings {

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
                    String name = Pragmas.assigned(statement);
                    // Within a transaction SQLite doesn't change foreign_keys.
                    if (Pragmas.OF_SESSION.contains(name) && !(open && name.equals("foreign_keys"))) {
                        pragmas.remove(name);
                        pragmas.put(name, statement);
                    }
                }
                default -> {}
            }
        }
    }

    boolean isEmpty() {
        return pragmas.isEmpty();
    }

    List<Step> steps() {
        return pragmas.values().stream()
                .map(pragma -> new Step(When.ALWAYS, Attribution.DRIVER.noteIn(pragma)))
                .toList();
    }
}
