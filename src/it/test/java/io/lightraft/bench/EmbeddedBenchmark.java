package io.lightraft.bench;

import io.lightraft.embedded.EmbeddedNode;
import io.lightraft.embedded.LightraftProperties;
import io.lightraft.jdbc.Driver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.util.FileSystemUtils;

/**
 * Compares the latency of a statement on an embedded node with its latency over local HTTP.
 *
 * <p>Usage: {@code EmbeddedBenchmark PORT [ROUNDS]}, with a free port and how often to measure.
 */
final class EmbeddedBenchmark {

    private static final int ROWS = 10_000;
    private static final int STATEMENTS = 20_000;
    private static final String SELECT = "SELECT name FROM fruit WHERE id = ?";
    private static final String INSERT = "INSERT INTO fruit(name) VALUES(?)";

    private EmbeddedBenchmark() {}

    private interface Work {
        void once(int i) throws SQLException;
    }

    public static void main(String[] args) throws Exception {
        int port = Integer.parseInt(args[0]);
        int rounds = args.length > 1 ? Integer.parseInt(args[1]) : 3;
        new Driver(); // loading the class registers the driver
        Path directory = Files.createTempDirectory("lightraft-bench");
        String url = "jdbc:lightraft://127.0.0.1:" + port + "/?level=";
        try (EmbeddedNode node = new EmbeddedNode(properties(directory, port, "linearizable"), failure -> {})) {
            node.start();
            DataSource within = node.dataSource();
            DataSource quick = node.dataSource(Map.of("level", "none"));
            try (Connection connection = within.getConnection();
                    Connection none = quick.getConnection();
                    Connection http = DriverManager.getConnection(url + "linearizable");
                    Connection httpNone = DriverManager.getConnection(url + "none")) {
                connection.createStatement().execute("CREATE TABLE fruit(id INTEGER PRIMARY KEY, name TEXT)");
                connection
                        .createStatement()
                        .execute("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < " + ROWS
                                + ") INSERT INTO fruit SELECT i, 'fruit ' || i FROM n");
                for (int round = 0; round < rounds; round++) {
                    compare("read by key, none", STATEMENTS, reads(none), reads(httpNone));
                    compare("the same with a new connection each", STATEMENTS, opening(quick), reads(httpNone));
                    compare("read by key, linearizable", STATEMENTS / 4, reads(connection), reads(http));
                    compare("write", STATEMENTS / 20, writes(connection), writes(http));
                }
            }
        } finally {
            FileSystemUtils.deleteRecursively(directory);
        }
    }

    private static LightraftProperties properties(Path directory, int port, String level) {
        return new LightraftProperties(
                directory,
                List.of(),
                null,
                null,
                port,
                null,
                null,
                Duration.ofSeconds(30),
                null,
                Duration.ZERO,
                Map.of("level", level));
    }

    private static Work reads(Connection connection) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(SELECT);
        return i -> read(statement, i);
    }

    private static Work opening(DataSource source) {
        return i -> {
            try (Connection connection = source.getConnection();
                    PreparedStatement statement = connection.prepareStatement(SELECT)) {
                read(statement, i);
            }
        };
    }

    private static void read(PreparedStatement statement, int i) throws SQLException {
        statement.setLong(1, 1 + i * 31L % ROWS);
        try (ResultSet row = statement.executeQuery()) {
            if (!row.next() || row.getString(1).isEmpty()) {
                throw new IllegalStateException("no row " + i);
            }
        }
    }

    private static Work writes(Connection connection) throws SQLException {
        PreparedStatement statement = connection.prepareStatement(INSERT);
        return i -> {
            statement.setString(1, "new " + i);
            statement.executeUpdate();
        };
    }

    private static void compare(String name, int count, Work within, Work http) throws SQLException {
        long[] here = measure(count, within);
        long[] there = measure(count, http);
        System.out.printf(
                "%-36s %7.1f us within (p10 %.1f, p99 %.1f), %7.1f us by HTTP%n",
                name,
                here[count / 2] / 1e3,
                here[count / 10] / 1e3,
                here[count * 99 / 100] / 1e3,
                there[count / 2] / 1e3);
    }

    /** Returns the nanoseconds that each run took, shortest first. */
    private static long[] measure(int count, Work work) throws SQLException {
        long[] nanos = new long[count];
        for (int i = 0; i < count; i++) {
            long begin = System.nanoTime();
            work.once(i);
            nanos[i] = System.nanoTime() - begin;
        }
        Arrays.sort(nanos);
        return nanos;
    }
}
