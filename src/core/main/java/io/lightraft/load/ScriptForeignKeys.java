package io.lightraft.load;

import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.SqlText;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Fails a script whose result depends on a {@code PRAGMA foreign_keys} after its first write. The script runs as one
 * transaction, in which SQLite ignores that pragma. Most migrations that have one are not affected, and still load.
 * Confined to the request.
 */
final class ScriptForeignKeys {

    /**
     * Whether a write to table ?1 may run an ON DELETE or ON UPDATE action. ?2 says whether the statement itself can
     * change existing rows. A trigger may write to any table.
     */
    private static final String MAY_RUN_ACTION = """
            SELECT count(*) FROM sqlite_schema AS child, pragma_foreign_key_list(child.name) AS reference
            WHERE child.type = 'table'
              AND (on_delete NOT IN ('NO ACTION', 'RESTRICT') OR on_update NOT IN ('NO ACTION', 'RESTRICT'))
              AND (reference."table" = ?1 COLLATE NOCASE AND (?2 OR EXISTS(SELECT 1 FROM sqlite_schema
                    WHERE type = 'table' AND name = ?1 COLLATE NOCASE AND instr(lower(sql), 'replace')))
                OR ?1 COLLATE NOCASE IN (SELECT tbl_name FROM sqlite_schema WHERE type = 'trigger'
                    UNION ALL SELECT tbl_name FROM sqlite_temp_schema WHERE type = 'trigger'))""";

    private static final Statement VIOLATIONS = Statement.of("SELECT count(*) FROM pragma_foreign_key_check");
    private static final long NOT_COUNTED = -1;

    /** Answers a query with one number, in the script's transaction and after all its earlier statements. */
    interface Queries {
        long number(Statement query) throws IOException;
    }

    private final Queries queries;

    /** The parameters for which {@link #MAY_RUN_ACTION} found nothing in the current schema. */
    private final Set<List<@Nullable Object>> harmless = new HashSet<>();

    /** The line of the last pragma that sqlite3 would obey; 0 if there is none. */
    private int pragmaLine;

    private boolean enforced;
    private boolean wanted;

    /** After any {@code foreign_keys=OFF}, a transaction drops tables as if the keys were off. */
    private boolean everOff;

    private boolean lastOn;

    /** The number of violations before the first write that the script wants checked, and SQLite doesn't check. */
    private long violationsBefore = NOT_COUNTED;

    ScriptForeignKeys(Queries queries) {
        this.queries = queries;
    }

    /**
     * Notes a {@code PRAGMA foreign_keys} after the first write.
     *
     * @param inOwnTransaction whether it is between the script's own BEGIN and COMMIT, where sqlite3 ignores it too
     */
    void set(boolean on, boolean inOwnTransaction, int line) throws IOException {
        everOff |= !on;
        lastOn = on;
        if (inOwnTransaction) {
            return;
        }
        if (!on) {
            checkViolations();
        }
        enforced = queries.number(Statement.of("PRAGMA foreign_keys")) == 1;
        wanted = on;
        pragmaLine = line;
    }

    /** Checks a statement that is about to run. */
    void before(SqlText text, int line) throws IOException {
        SqlHead head = text.head();
        String table = head.table();
        if (head.changesSchema()) {
            harmless.clear();
        }
        boolean drops = head.verb().equals("DROP") && head.word().equals("TABLE");
        boolean differs = drops ? wanted && lastOn && (everOff || !enforced) : head.countsRows() && wanted != enforced;
        if (!differs || table == null) {
            return;
        }
        List<@Nullable Object> parameters = List.of(table, changesRows(text) ? 1L : 0L);
        if (harmless.add(parameters) && queries.number(new Statement(MAY_RUN_ACTION, parameters, Map.of())) > 0) {
            throw refusal("this statement may run an ON DELETE or ON UPDATE action", line);
        }
        if (wanted && violationsBefore == NOT_COUNTED) {
            violationsBefore = queries.number(VIOLATIONS);
        }
    }

    private static boolean changesRows(SqlText text) {
        return !text.head().verb().equals("INSERT")
                || SqlLexer.tokens(text.sql()).stream()
                        .anyMatch(token -> token.isWord("REPLACE") || token.isWord("UPDATE"));
    }

    /** Does the check that SQLite left out. Call it before the script commits. */
    void checkViolations() throws IOException {
        if (violationsBefore != NOT_COUNTED && queries.number(VIOLATIONS) > violationsBefore) {
            throw Script.failure(
                    SqlErrors.CONSTRAINT, "FOREIGN KEY constraint failed after this PRAGMA foreign_keys", pragmaLine);
        }
        violationsBefore = NOT_COUNTED;
    }

    private RuntimeException refusal(String why, int line) {
        return Script.failure(
                SqlErrors.REFUSED,
                why + ", but the PRAGMA foreign_keys in line " + pragmaLine + " has no effect, because the script runs"
                        + " as one transaction. Move the PRAGMA before the first write, or split the script there",
                line);
    }
}
