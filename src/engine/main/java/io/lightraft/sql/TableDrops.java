package io.lightraft.sql;

import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.plan.ParsedStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * Keeps DROP TABLE from cascading in a session that has foreign keys on without asking.
 * Migrations expect SQLite's default, which is off, and drop a table after copying it. With foreign keys on, that would
 * also delete the rows that refer to it. So the DROP is sent in a way that leaves other tables alone:
 *
 * <pre>
 * by itself            as its own entry, with foreign keys off
 * in a transaction     after a PRAGMA foreign_keys = 0, which has only this effect there, and whose answer is hidden
 * </pre>
 *
 * Thread-safe.
 */
final class TableDrops {

    private static final Statement FOREIGN_KEYS_OFF = Statement.of("PRAGMA foreign_keys = 0");

    private final Supplier<Settings> ofCluster;

    /** @param ofCluster supplies the settings that sessions begin with */
    TableDrops(Supplier<Settings> ofCluster) {
        this.ofCluster = ofCluster;
    }

    /**
     * Statements on their way to the log, including the PRAGMA that may have been added before a DROP TABLE.
     *
     * @param added the index of that PRAGMA, which the client doesn't know about
     */
    record OutgoingStatements(List<Statement> statements, SessionValues values, OptionalInt added) {

        /**
         * Returns the results of the client's own statements. If the results end with the failure of the added PRAGMA,
         * it is reported for the client's next statement.
         */
        List<StatementResult> answers(List<StatementResult> results) {
            if (added.isEmpty() || added.getAsInt() >= results.size()) {
                return results;
            }
            int index = added.getAsInt();
            if (index == results.size() - 1 && results.get(index) instanceof StatementResult.Failed) {
                return results;
            }
            List<StatementResult> answers = new ArrayList<>(results);
            answers.remove(index);
            return answers;
        }
    }

    /** Whether a statement is a DROP TABLE that must ignore foreign keys. It is sent alone if possible. */
    boolean ignoresForeignKeys(Session session, ParsedStatement statement) {
        return statement.dropsTable() && session.hasForeignKeysByDefault(ofCluster.get());
    }

    /**
     * Returns what a transaction runs before such a DROP. A serializable one first takes the write lock, or the PRAGMA
     * would take its snapshot too early. One that locks rows must not ask for it, because it would then never lend it.
     */
    static List<Statement> preparations(boolean locksRows) {
        return locksRows ? List.of(FOREIGN_KEYS_OFF) : List.of(Statement.of("BEGIN IMMEDIATE"), FOREIGN_KEYS_OFF);
    }

    OutgoingStatements toLog(Session session, List<ParsedStatement> parsed) {
        if (parsed.size() == 1 && ignoresForeignKeys(session, parsed.get(0))) {
            SessionValues values = session.values();
            Settings off = session.settings(Settings.NONE).with(Setting.FOREIGN_KEYS, false);
            return new OutgoingStatements(
                    List.of(parsed.get(0).statement()),
                    new SessionValues(values.rowid(), values.changes(), off),
                    OptionalInt.empty());
        }
        List<Statement> statements = new ArrayList<>(parsed.size() + 1);
        OptionalInt added = OptionalInt.empty();
        Settings settings = session.settings(ofCluster.get());
        for (ParsedStatement each : parsed) {
            if (added.isEmpty() && ignoresForeignKeys(session, each)) {
                added = OptionalInt.of(statements.size());
                statements.add(FOREIGN_KEYS_OFF);
            }
            Setting setting = each.text().setting();
            if (setting != null && setting != Setting.FOREIGN_KEYS) { // it can't be set within a transaction
                settings = settings.with(setting, each.text().on());
            }
            statements.add(each.forEntry(settings));
        }
        return new OutgoingStatements(statements, session.values(), added);
    }
}
