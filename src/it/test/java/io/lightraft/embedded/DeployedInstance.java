package io.lightraft.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.server.console.ClusterView;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

/**
 * One instance of the application of {@link StarterDeploymentIT}. It runs with the previous release too, except for
 * the command "rules". It answers each line of its input, and stops at the end.
 */
final class DeployedInstance {

    static final String ANSWER = "@answer ";
    static final String PAID = "@paid ";
    static final String FAILED = "failed with ";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private DeployedInstance() {}

    /** Takes the list of nodes, its own index, and {@code upgrade-after}. */
    public static void main(String[] args) throws Exception {
        int index = Integer.parseInt(args[1]);
        LightraftProperties properties = new LightraftProperties(
                Path.of("data"),
                List.of(args[0].split(",", -1)),
                args[1],
                /* secretFile= */ null,
                /* httpPort= */ null,
                /* ncPort= */ null,
                /* adminPasswordFile= */ null,
                TIMEOUT,
                /* memory= */ null,
                Duration.parse(args[2]),
                Map.of("compatibility", "postgresql"),
                /* backup= */ null,
                /* limits= */ null);
        EmbeddedNode node = new EmbeddedNode(properties, failure -> System.exit(1));
        node.start();
        Map<String, DataSource> sources =
                Map.of("postgresql", node.dataSource(), "sqlite", node.dataSource(Map.of("compatibility", "sqlite")));
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ", 2);
            String answer = "";
            switch (words[0]) {
                case "lead" -> node.lead(index, TIMEOUT);
                case "rules" ->
                    answer = node.part(ClusterView.class).state().rules().summary();
                case "pay" -> new Thread(() -> pay(node.dataSource(), index)).start();
                default -> answer = run(sources.get(words[0]), words[1]);
            }
            System.out.println(ANSWER + answer);
        }
        node.stop();
        System.exit(0);
    }

    /** Runs several statements in a transaction, as Flyway does, or one in auto-commit mode. Returns a query's value. */
    private static String run(DataSource source, String script) {
        String[] statements = script.split(";", -1);
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(statements.length == 1);
            for (String sql : statements) {
                if (statement.execute(sql)) {
                    ResultSet row = statement.getResultSet();
                    return row.next() ? row.getString(1) : "";
                }
            }
            connection.setAutoCommit(true);
            return "";
        } catch (SQLException e) {
            return FAILED + e.getSQLState() + " " + e.getMessage();
        }
    }

    private static void pay(DataSource source, int account) {
        while (true) {
            String id = UUID.randomUUID().toString();
            try (Connection connection = source.getConnection();
                    Statement statement = connection.createStatement()) {
                connection.setAutoCommit(false);
                statement.execute("UPDATE account SET balance = balance + 1 WHERE id = " + account);
                statement.execute("INSERT INTO payment(id, account_id) VALUES('" + id + "', " + account + ")");
                connection.commit();
                System.out.println(PAID + id);
            } catch (SQLException e) {
                System.out.println("not paid: " + e.getMessage());
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }
}
