package io.lightraft.backup.undo;

import static io.lightraft.backup.undo.EntryStates.AFTER;
import static io.lightraft.backup.undo.EntryStates.BEFORE;

import io.lightraft.sql.text.Token;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Set;
import org.sqlite.SQLiteErrorCode;

/** Runs a plan's script on the state right after the entry, to see what becomes of one table, and rolls it back. */
final class Trial implements UndoScript.Output {

    /** These are the machine's faults, and say nothing about the plan. */
    private static final Set<Integer> OUT_OF_RESOURCES = Set.of(
            SQLiteErrorCode.SQLITE_FULL.code,
            SQLiteErrorCode.SQLITE_IOERR.code,
            SQLiteErrorCode.SQLITE_NOMEM.code,
            SQLiteErrorCode.SQLITE_CANTOPEN.code);

    private final EntryStates states;

    Trial(EntryStates states) {
        this.states = states;
    }

    /** Whether the script leaves a table as it was before the entry. After an exception, close the states. */
    boolean restores(UndoPlan plan, Table table) throws SQLException, IOException {
        states.execute("BEGIN");
        boolean isRestored = runAndCompare(plan, table);
        states.execute("SAVEPOINT ended"); // begins a transaction, in case a failure has ended ours
        states.execute("ROLLBACK");
        return isRestored;
    }

    private boolean runAndCompare(UndoPlan plan, Table table) throws SQLException, IOException {
        try {
            new UndoScript(plan, this).writeChanges();
            states.execute("SAVEPOINT written"); // makes full-text tables write what they have buffered
            return states.haveSameRows(contents(table, BEFORE), contents(table, AFTER));
        } catch (SQLException e) {
            if (OUT_OF_RESOURCES.contains(e.getErrorCode())) {
                throw e;
            }
            return false;
        }
    }

    /** Returns a query for what a table holds in one state. Hidden rowids are left out, as triggers may choose others. */
    private String contents(Table table, String state) throws SQLException {
        if (table.hasRows()) {
            String columns = Sql.list(table.storedColumns(), column -> column + " COLLATE BINARY");
            return "SELECT " + columns + ", count(*) FROM " + state + "." + table.quoted() + " GROUP BY " + columns;
        }
        // A full-text index whose rows can't be read back is compared by its terms.
        String terms = "temp." + Token.quoted("undo terms " + state);
        String source = state + ", " + table.quoted();
        boolean isFts3Or4 = table.shadow("segdir") != null;
        if (isFts3Or4) {
            states.execute("CREATE VIRTUAL TABLE " + terms + " USING fts4aux(" + source + ")");
            return "SELECT * FROM " + terms;
        }
        states.execute("CREATE VIRTUAL TABLE " + terms + " USING fts5vocab(" + source + ", instance)");
        return "SELECT term, count(*), total(doc), total(offset) FROM " + terms + " GROUP BY term";
    }

    @Override
    public void comment(String text) {}

    @Override
    public void statement(String sql) throws SQLException {
        states.execute(sql);
    }
}
