package io.lightraft.sql.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.connection.SqliteConnections;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.sqlite.SQLiteConnection;

/** Two nodes that apply the same entries. One keeps running, and the other is restarted before each entry. */
final class TwinNodes implements AutoCloseable {

    private final Path directory;
    private SqliteStateMachine steady;
    private SqliteStateMachine restarted;
    private final Log log;
    private final ExecutorService apply = Executors.newSingleThreadExecutor(new DaemonThreads(NodeId.of(0), "apply"));

    TwinNodes(Path directory) {
        this.directory = directory;
        steady = open("steady");
        restarted = open("restarted");
        log = new Log(steady.applied().index());
    }

    private SqliteStateMachine open(String name) {
        return SqliteStateMachine.open(directory.resolve(name), Log.ROOMY);
    }

    /** Applies statements as one entry, and compares the nodes. */
    List<StatementResult> run(String... statements) throws Exception {
        return run(log.entry(statements));
    }

    List<StatementResult> run(Command command) throws Exception {
        return run(log.entry(command));
    }

    /** Applies statements as an interactive transaction, and compares the nodes. */
    List<StatementResult> runAsTransaction(String... statements) throws Exception {
        return run(Log.recorded(steady, Log.command(false, statements), new Random(1)));
    }

    List<StatementResult> runAsTransaction(Command.Write command, Instant clock) throws Exception {
        return run(Log.recorded(steady, command, new Random(1), clock.toEpochMilli()));
    }

    private List<StatementResult> run(CommittedEntry entry) throws Exception {
        Future<List<StatementResult>> work = apply.submit(() -> {
            restarted.close();
            restarted = open("restarted");
            List<StatementResult> results =
                    steady.apply(new ArrayList<>(List.of(entry))).get(0);
            assertThat(restarted.apply(new ArrayList<>(List.of(entry))).get(0)).isEqualTo(results);
            assertThat(restarted.runningHash()).isEqualTo(steady.runningHash());
            assertThat(content(restarted)).isEqualTo(content(steady));
            return results;
        });
        try {
            return work.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof AssertionError difference) {
                throw difference;
            }
            throw e;
        }
    }

    /** Changes both files behind the nodes' backs, and restarts the nodes. */
    void edit(String sql) throws SQLException {
        steady.close();
        restarted.close();
        for (String name : List.of("steady", "restarted")) {
            try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + directory.resolve(name));
                    PreparedStatement statement = plain.prepareStatement(sql)) {
                statement.execute();
            }
        }
        steady = open("steady");
        restarted = open("restarted");
    }

    /** Runs a query and returns its only value. */
    Object value(String query) throws Exception {
        StatementResult result = run(query).get(0);
        assertThat(result).isInstanceOf(StatementResult.Rows.class);
        return ((StatementResult.Rows) result).rows().get(0).get(0);
    }

    private static String content(SqliteStateMachine machine) throws SQLException {
        try (SQLiteConnection reader = SqliteConnections.openReader(machine.file(), machine.limits())) {
            SqliteConnections.execute(reader, "BEGIN");
            return ContentHash.of(reader);
        }
    }

    @Override
    public void close() {
        apply.shutdown();
        steady.close();
        restarted.close();
    }
}
