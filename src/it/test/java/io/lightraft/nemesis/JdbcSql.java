package io.lightraft.nemesis;

import io.lightraft.jdbc.Driver;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A JDBC client whose URL lists all nodes. It reconnects when the driver tells it to. */
final class JdbcSql implements Sql {

    private static final String OUTCOME_UNKNOWN = "08007";

    /** The SQL states that are documented to mean that nothing was done. */
    private static final List<String> NOT_DONE = List.of("08001", "40001", "40P01", "55P03", "57014");

    private final String url;
    private final int timeoutSeconds;
    private @Nullable Connection connection;

    JdbcSql(String url, int timeoutSeconds) {
        this.url = url;
        this.timeoutSeconds = timeoutSeconds;
    }

    private interface Work {
        Reply with(Connection open, Statement statement) throws SQLException;
    }

    @Override
    public Reply write(String... statements) {
        return run((open, statement) -> {
            open.setAutoCommit(statements.length == 1);
            List<Long> affected = new ArrayList<>();
            for (String sql : statements) {
                affected.add(statement.executeLargeUpdate(sql));
            }
            if (statements.length > 1) {
                open.commit();
            }
            return new Reply(Fate.DONE, affected, List.of(), "done: " + affected);
        });
    }

    @Override
    public Reply read(String query) {
        return run((open, statement) -> {
            open.setAutoCommit(true);
            List<List<String>> rows = new ArrayList<>();
            try (ResultSet result = statement.executeQuery(query)) {
                while (result.next()) {
                    List<String> row = new ArrayList<>();
                    for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                        row.add(Objects.requireNonNullElse(result.getString(i), ""));
                    }
                    rows.add(row);
                }
            }
            return new Reply(Fate.DONE, List.of(), rows, rows.toString());
        });
    }

    private Reply run(Work work) {
        Connection open = connection;
        try {
            if (open == null) {
                open = new Driver().connect(url, null);
                connection = open;
            }
            try (Statement statement = open.createStatement()) {
                statement.setQueryTimeout(timeoutSeconds);
                return work.with(open, statement);
            }
        } catch (SQLException e) {
            rollBack();
            return Reply.without(fate(e), e.getSQLState() + ": " + e.getMessage());
        }
    }

    static Fate fate(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        if (state.equals(OUTCOME_UNKNOWN)) {
            return Fate.UNKNOWN;
        }
        return NOT_DONE.contains(state) ? Fate.REFUSED : Fate.FAILED;
    }

    /** Rolls back. A connection that can't roll back is of no more use. */
    private void rollBack() {
        Connection open = connection;
        try {
            if (open != null && !open.getAutoCommit()) {
                open.rollback();
            }
        } catch (SQLException e) {
            close();
        }
    }

    @Override
    public boolean transactions() {
        return true;
    }

    @Override
    public void close() {
        Connection old = connection;
        connection = null;
        try {
            if (old != null) {
                old.close();
            }
        } catch (SQLException e) {
            // The connection is already closed.
        }
    }
}
