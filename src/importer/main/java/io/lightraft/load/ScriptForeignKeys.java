package io.lightraft.load;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.schema.ClusterSchema;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.SqlText;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Fails a script whose result depends on a {@code PRAGMA foreign_keys} after its first write. The script runs as one
 * transaction, in which SQLite ignores that pragma. Most migrations that have one are not affected, and still load.
 * Confined to the request.
 */
final class ScriptForeignKeys {

    private static final String VIOLATIONS = "SELECT count(*) FROM pragma_foreign_key_check";
    private static final long NOT_COUNTED = -1;

    /** @param changesRows whether the statement itself can change existing rows */
    private record Write(String table, boolean changesRows) {}

    /**
     * A pragma that sqlite3 would obey.
     *
     * @param wanted whether sqlite3 would have foreign keys on after it
     * @param enforced whether the transaction has them on
     */
    private record Pragma(int line, boolean wanted, boolean enforced) {
        /** Before the first one, sqlite3 and the transaction agree. */
        static final Pragma NONE = new Pragma(0, false, false);
    }

    /** What all pragmas so far have asked for, even those that sqlite3 would ignore. */
    private enum History {
        NEVER_OFF,
        OFF,
        ON_AGAIN;

        History after(boolean on) {
            if (!on) {
                return OFF;
            }
            return this == NEVER_OFF ? NEVER_OFF : ON_AGAIN;
        }
    }

    private final ClusterSchema.Client transaction;

    /** The writes that run no action in the current schema. */
    private final Set<Write> harmless = new HashSet<>();

    private Pragma last = Pragma.NONE;
    private History history = History.NEVER_OFF;
    /** The number of violations before the first write that the script wants checked, and SQLite doesn't check. */
    private long violationsBefore = NOT_COUNTED;

    /** @param transaction runs a query in the script's transaction, after all its earlier statements */
    ScriptForeignKeys(ClusterSchema.Client transaction) {
        this.transaction = transaction;
    }

    /**
     * Notes a {@code PRAGMA foreign_keys} after the first write.
     *
     * @param inOwnTransaction whether it is between the script's own BEGIN and COMMIT, where sqlite3 ignores it too
     */
    void set(boolean on, boolean inOwnTransaction, int line) throws IOException {
        history = history.after(on);
        if (inOwnTransaction) {
            return;
        }
        if (!on) {
            checkViolations();
        }
        last = new Pragma(line, on, number("PRAGMA foreign_keys") == 1);
    }

    /** Checks a statement that is about to run. */
    void before(SqlText text, int line) throws IOException {
        SqlHead head = text.head();
        String table = head.table();
        if (head.changesSchema()) {
            harmless.clear();
        }
        if (table == null || !runsWithOtherSetting(head)) {
            return;
        }
        Write write = new Write(table, changesRows(text));
        if (!harmless.contains(write)) {
            if (ClusterSchema.read(transaction, schema -> mayRunAction(write, schema))) {
                throw refusal("this statement may run an ON DELETE or ON UPDATE action", line);
            }
            harmless.add(write);
        }
        if (last.wanted() && violationsBefore == NOT_COUNTED) {
            violationsBefore = number(VIOLATIONS);
        }
    }

    /** Whether sqlite3 would run a statement with foreign keys on and the transaction runs it with them off, or vice versa. */
    private boolean runsWithOtherSetting(SqlHead head) {
        if (head.verb().equals("DROP") && head.word().equals("TABLE")) {
            return switch (history) {
                case NEVER_OFF -> last.wanted() && !last.enforced();
                case OFF -> false;
                // After any foreign_keys=OFF, a transaction drops tables as if the keys were off.
                case ON_AGAIN -> last.wanted();
            };
        }
        return head.countsRows() && last.wanted() != last.enforced();
    }

    /** Whether a write may run an ON DELETE or ON UPDATE action. */
    private static boolean mayRunAction(Write write, SchemaReader schema) throws SQLException {
        List<String> parents = schema.parentsWithActions();
        if (parents.isEmpty()) {
            return false;
        }
        if (hasTrigger(write.table(), schema)) {
            return true; // it may write to any table
        }
        if (parents.stream().noneMatch(write.table()::equalsIgnoreCase)) {
            return false;
        }
        return write.changesRows() || mayReplaceOnConflict(schema.find(write.table()));
    }

    private static boolean hasTrigger(String table, SchemaReader schema) throws SQLException {
        return !schema.triggersOn(table).isEmpty()
                || schema.temporaryObjects().stream()
                        .filter(object -> object.type() == SchemaObject.Type.TRIGGER)
                        .filter(trigger -> !trigger.name().startsWith(SqlText.RESERVED_PREFIX))
                        .anyMatch(trigger -> trigger.table().equalsIgnoreCase(table));
    }

    private static boolean mayReplaceOnConflict(@Nullable SchemaObject table) {
        return table != null && table.resolvesConflictsBy("REPLACE");
    }

    private static boolean changesRows(SqlText text) {
        return !text.head().verb().equals("INSERT")
                || SqlLexer.tokens(text.sql()).stream()
                        .anyMatch(token -> token.isWord("REPLACE") || token.isWord("UPDATE"));
    }

    /** Does the check that SQLite left out. Call it before the script commits. */
    void checkViolations() throws IOException {
        if (violationsBefore != NOT_COUNTED && number(VIOLATIONS) > violationsBefore) {
            throw Script.failure(
                    SqlErrors.CONSTRAINT, "FOREIGN KEY constraint failed after this PRAGMA foreign_keys", last.line());
        }
        violationsBefore = NOT_COUNTED;
    }

    private long number(String query) throws IOException {
        return transaction.rows(query).get(0).get(0) instanceof Long number ? number : 0;
    }

    private RuntimeException refusal(String why, int line) {
        return Script.failure(
                SqlErrors.REFUSED,
                why + ", but the PRAGMA foreign_keys in line " + last.line() + " has no effect, because the script runs"
                        + " as one transaction. Move the PRAGMA before the first write, or split the script there",
                line);
    }
}
