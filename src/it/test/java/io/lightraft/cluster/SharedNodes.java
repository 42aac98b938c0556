package io.lightraft.cluster;

import io.lightraft.jdbc.Driver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.springframework.util.function.ThrowingFunction;

/**
 * Lends running nodes to one test or class at a time, as starting them takes longer than most tests. A borrower gets a
 * database without tables. A test that changes users, members or settings must start its own nodes.
 *
 * @param <T> a node or a cluster. It runs until the JVM ends
 */
public final class SharedNodes<T> {

    /** Views and virtual tables have no root page, and go first. The latter take their own tables with them. */
    private static final String DROPS = """
            SELECT format('DROP %s IF EXISTS "%w"', type, name) FROM sqlite_schema
            WHERE type IN ('table', 'view') AND name NOT GLOB 'sqlite_*' AND name NOT GLOB '_lightraft_*'
            ORDER BY rootpage
            """;

    private final Deque<T> idle = new ConcurrentLinkedDeque<>();
    private final ThrowingFunction<Path, T> start;

    /** @param start starts the nodes in a new directory */
    public SharedNodes(ThrowingFunction<Path, T> start) {
        this.start = start;
    }

    public T borrow() {
        T nodes = idle.poll();
        return nodes != null ? nodes : start.apply(newDirectory());
    }

    private static Path newDirectory() {
        try {
            Path parent =
                    Files.createDirectories(Path.of("target", "shared-nodes").toAbsolutePath());
            return Files.createTempDirectory(parent, "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Drops all tables, and lets the next test have the nodes. */
    public void giveBack(T nodes, String jdbcUrl) {
        new Driver(); // loading the class registers it
        try (Connection connection = DriverManager.getConnection(jdbcUrl + "?foreign_keys=off");
                Statement statement = connection.createStatement()) {
            List<String> drops = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery(DROPS)) {
                while (rows.next()) {
                    drops.add(rows.getString(1));
                }
            }
            for (String drop : drops) {
                statement.execute(drop);
            }
        } catch (SQLException e) {
            throw new IllegalStateException("the shared database can't be emptied", e);
        }
        idle.push(nodes);
    }
}
