package io.lightraft.sql.oldentries;

import io.lightraft.sql.command.ReachedRows;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.Cleanup;
import io.lightraft.sql.connection.Counts;
import io.lightraft.sql.connection.SessionCounts;
import io.lightraft.sql.connection.SqliteConnections;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.feed.ChangeRecorder;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.List;
import org.sqlite.Function;

/**
 * Keeps a statement's triggers from updating or deleting other rows than its {@link ReachedRows}. For that time each table
 * has TEMP triggers, which SQLite runs before the user's, and which skip all other rows.
 */
public final class ReachLimits extends Function {

    private static final String NAME = "_lightraft_is_out_of_reach";
    private static final List<String> VERBS = List.of("UPDATE", "DELETE");

    private static final String TRIGGER = """
            CREATE TEMP TRIGGER %s BEFORE %s ON main.%s WHEN %s(%d, old.rowid) BEGIN SELECT RAISE(IGNORE); END""";

    private final WriteConnection writer;
    private final SessionCounts counts;
    private final ChangeRecorder feed;
    private List<ReachedRows> limits = List.of();

    public ReachLimits(WriteConnection writer, SessionCounts counts, ChangeRecorder feed) throws SQLException {
        this.writer = writer;
        this.counts = counts;
        this.feed = feed;
        create(writer.connection(), NAME, this);
    }

    public <E extends Exception> StatementResult run(List<ReachedRows> reached, LoggedWrite<E> write)
            throws E, SQLException {
        limits = reached;
        Cleanup lift = this::lift;
        Cleanup ignoring = feed.ignoreRowsBeyond(reached);
        try (lift;
                ignoring) {
            try {
                createTriggers();
            } catch (SQLException e) {
                if (SqlErrors.isDeterministic(e)) {
                    return SqlErrors.failed(e);
                }
                throw e;
            }
            return write.run();
        }
    }

    private void createTriggers() throws SQLException {
        for (int number = 0; number < limits.size(); number++) {
            String table = Token.quoted(limits.get(number).table());
            for (String verb : VERBS) {
                SqliteConnections.execute(
                        writer.connection(), TRIGGER.formatted(nameOf(number, verb), verb, table, NAME, number));
            }
        }
    }

    private void lift() throws SQLException {
        int tables = limits.size();
        limits = List.of();
        Counts ofStatement = counts.current();
        for (int number = 0; number < tables; number++) {
            for (String verb : VERBS) {
                SqliteConnections.execute(writer.connection(), "DROP TRIGGER IF EXISTS temp." + nameOf(number, verb));
            }
        }
        counts.continueAfterOwnWrites(ofStatement);
    }

    private static String nameOf(int number, String verb) {
        return NAME + "_" + number + "_" + verb;
    }

    @Override
    protected void xFunc() throws SQLException {
        result(limits.get(value_int(0)).contains(value_long(1)) ? 0 : 1);
    }
}
