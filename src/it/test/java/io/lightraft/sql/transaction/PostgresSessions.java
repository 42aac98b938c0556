package io.lightraft.sql.transaction;

import static org.awaitility.Awaitility.await;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.postgresql.PGConnection;

/** Sessions on a real PostgreSQL, set up so that its answers don't depend on timing or on plans. */
final class PostgresSessions implements LockingSessions {

    /** Rows are visited in key order. Deadlocks are left standing, as PostgreSQL chooses its victim by a timer. */
    private static final String SETTINGS =
            "SET enable_seqscan = off; SET enable_bitmapscan = off; SET jit = off; SET deadlock_timeout = '1h'";

    private final Connection observer;
    private final List<Connection> connections = new ArrayList<>();
    private final List<Integer> processIds = new ArrayList<>();
    private final Map<Integer, CompletableFuture<String>> answers = new HashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    PostgresSessions(String url, int sessions) throws SQLException {
        observer = DriverManager.getConnection(url);
        for (int i = 0; i < sessions; i++) {
            // With autosave a failed statement leaves its transaction open, as it does in Lightraft.
            Connection connection = DriverManager.getConnection(url + "&autosave=always");
            run(connection, SETTINGS);
            connections.add(connection);
            processIds.add(connection.unwrap(PGConnection.class).getBackendPID());
        }
    }

    @Override
    public void send(int session, String sql) {
        answers.put(session, CompletableFuture.supplyAsync(() -> run(connections.get(session), sql), threads));
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .atMost(Duration.ofMinutes(1))
                .until(() -> {
                    Map<Integer, Set<Integer>> waits = unanswered();
                    return !waits.containsValue(Set.of()) && waits.equals(unanswered());
                });
    }

    private Map<Integer, Set<Integer>> unanswered() throws SQLException {
        Map<Integer, Set<Integer>> waits = new HashMap<>();
        for (int session : answers.keySet()) {
            if (!answers.get(session).isDone()) {
                waits.put(session, blockers(session));
            }
        }
        return waits;
    }

    private static String run(Connection connection, String sql) {
        try (Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return "changed " + statement.getUpdateCount();
            }
            StringJoiner rows = new StringJoiner(" ", "[", "]");
            for (ResultSet result = statement.getResultSet(); result.next(); ) {
                StringJoiner row = new StringJoiner(":");
                for (int column = 1; column <= result.getMetaData().getColumnCount(); column++) {
                    row.add(result.getString(column));
                }
                rows.add(row.toString());
            }
            return rows.toString();
        } catch (SQLException e) {
            return e.getSQLState();
        }
    }

    @Override
    public String answer(int session) {
        return answers.get(session).getNow(WAITS);
    }

    @Override
    public Set<Integer> blockers(int session) throws SQLException {
        Set<Integer> blockers = new HashSet<>();
        try (Statement query = observer.createStatement();
                ResultSet rows =
                        query.executeQuery("SELECT unnest(pg_blocking_pids(" + processIds.get(session) + "))")) {
            while (rows.next()) {
                blockers.add(processIds.indexOf(rows.getInt(1)));
            }
        }
        blockers.remove(-1); // a background process, which soon lets go
        return blockers;
    }

    @Override
    public void abort(int session) {
        if (answer(session).equals(WAITS)) {
            run(observer, "SELECT pg_cancel_backend(" + processIds.get(session) + ")");
            answers.get(session).join();
        }
        send(session, "ROLLBACK");
    }

    @Override
    public void close() throws SQLException {
        processIds.forEach(process -> run(observer, "SELECT pg_terminate_backend(" + process + ")"));
        for (Connection connection : connections) {
            connection.abort(Runnable::run);
        }
        observer.close();
        threads.shutdown();
    }
}
