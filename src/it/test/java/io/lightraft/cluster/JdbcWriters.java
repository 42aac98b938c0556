package io.lightraft.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.Driver;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Programs that write through the driver while nodes stop and start, and trust what it reports. Every second write is a
 * transaction of two rows. In the end each row reported as written must be there once, and each row reported as not
 * written must be absent.
 */
final class JdbcWriters implements AutoCloseable {

    private final String url;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> running = new ArrayList<>();
    private final AtomicInteger next = new AtomicInteger();
    private volatile boolean over;

    final Set<Integer> done = ConcurrentHashMap.newKeySet();
    final Set<Integer> unknown = ConcurrentHashMap.newKeySet();
    final Set<Integer> failed = ConcurrentHashMap.newKeySet();

    private final String table;

    /**
     * @param table the name of the table to create for these writers
     */
    JdbcWriters(String url, String table) throws SQLException {
        this.url = url;
        this.table = table;
        new Driver(); // loading the class registers the driver
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE " + table + "(id INTEGER, part INTEGER)");
        }
    }

    void start(int writers) {
        for (int i = 0; i < writers; i++) {
            running.add(threads.submit(this::work));
        }
    }

    /** Writes until the end, and replaces each connection that fails, as a pool does. */
    private void work() {
        while (!over) {
            try (Connection connection = DriverManager.getConnection(url)) {
                while (!over) {
                    write(connection, next.incrementAndGet());
                }
            } catch (SQLException e) {
                // The next connection may find a node.
            }
        }
    }

    private void write(Connection connection, int id) throws SQLException {
        boolean transaction = isTransaction(id);
        connection.setAutoCommit(!transaction);
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO " + table + " VALUES(?, ?)")) {
            for (int part = 0; part < (transaction ? 2 : 1); part++) {
                insert.setInt(1, id);
                insert.setInt(2, part);
                insert.executeUpdate();
            }
            if (transaction) {
                connection.commit();
            }
            done.add(id);
        } catch (SQLException e) {
            ("08007".equals(e.getSQLState()) ? unknown : failed).add(id);
            if (transaction) {
                connection.rollback();
            }
            if (String.valueOf(e.getSQLState()).startsWith("08")) {
                throw e;
            }
        }
    }

    /** Stops the writers and checks the table's content. */
    void check() throws Exception {
        over = true;
        for (Future<?> writer : running) {
            writer.get();
        }
        Map<Integer, Integer> rows = new HashMap<>();
        try (Connection connection = DriverManager.getConnection(url);
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("SELECT id, count(*) FROM " + table + " GROUP BY id, part")) {
            while (result.next()) {
                assertThat(result.getInt(2))
                        .as("row %d is there once", result.getInt(1))
                        .isOne();
                rows.merge(result.getInt(1), 1, Integer::sum);
            }
        }
        for (int id = 1; id <= next.get(); id++) {
            int whole = isTransaction(id) ? 2 : 1;
            int found = rows.getOrDefault(id, 0);
            if (done.contains(id)) {
                assertThat(found).as("write %d was told done", id).isEqualTo(whole);
            } else if (unknown.contains(id)) {
                assertThat(found)
                        .as("write %d is unknown, but not half done", id)
                        .isIn(0, whole);
            } else {
                assertThat(found).as("write %d was told not done", id).isZero();
            }
        }
    }

    /** Whether the write with this id was a transaction. */
    static boolean isTransaction(int id) {
        return id % 2 == 0;
    }

    @Override
    public void close() {
        over = true;
        threads.shutdownNow();
    }

    @Override
    public String toString() {
        return done.size() + " done, " + failed.size() + " not done, " + unknown.size() + " unknown";
    }
}
