package io.lightraft.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.lightraft.embedded.actuator.LightraftEndpoint;
import io.lightraft.server.console.ClusterView;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.reflect.Constructor;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import tools.jackson.databind.json.JsonMapper;

/**
 * One instance of the application of {@link StarterDeploymentIT}. It runs with the previous release too. It answers
 * each line of its input. At the end it finishes its requests and stops, as a web application does.
 */
final class DeployedInstance {

    static final String ANSWER = "@answer ";
    static final String PAID = "@paid ";
    static final String NOT_PAID = "@not paid ";
    static final String FAILED = "failed with ";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final long PAUSE_MILLIS = 20;
    private static final int PAYERS = 2;

    private DeployedInstance() {}

    /** Takes the list of nodes, its own index, {@code upgrade-after}, and optionally a folder for backups. */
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
                Map.of("compatibility", "postgresql-15"),
                args.length > 3 ? new LightraftProperties.Backup(args[3], 1, 30, null, null, null, false, false) : null,
                /* limits= */ null);
        EmbeddedNode node = new EmbeddedNode(properties, failure -> System.exit(1));
        node.start();
        Map<String, DataSource> sources =
                Map.of("postgresql", node.dataSource(), "sqlite", node.dataSource(Map.of("compatibility", "sqlite")));
        List<Connection> held = new ArrayList<>();
        ScheduledExecutorService requests = Executors.newScheduledThreadPool(PAYERS);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] words = line.split(" ", 2);
            String answer = "";
            switch (words[0]) {
                case "lead" -> node.lead(index, TIMEOUT);
                case "hold" -> held.add(hold(node.dataSource()));
                case "rules" ->
                    answer = node.part(ClusterView.class).state().rules().summary();
                case "GET", "POST" -> answer = callEndpoint(node, line.split(" ", -1));
                case "pay" -> startPayments(requests, node.dataSource(), index);
                default -> answer = run(sources.get(words[0]), words[1]);
            }
            System.out.println(ANSWER + answer);
        }
        for (Connection connection : held) {
            connection.close();
        }
        requests.shutdown();
        if (!requests.awaitTermination(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            System.out.println(NOT_PAID + "a request has not ended");
        }
        node.stop();
        System.exit(0);
    }

    /** Takes the method, the operation, and a node's or transaction's id if it needs one. Returns the status and the body. */
    private static String callEndpoint(EmbeddedNode node, String[] words) throws Exception {
        Constructor<LightraftEndpoint> constructor = LightraftEndpoint.class.getDeclaredConstructor(EmbeddedNode.class);
        constructor.setAccessible(true);
        LightraftEndpoint endpoint = constructor.newInstance(node);
        String id = words.length > 2 ? words[2] : "";
        Integer nodeId = id.length() == 1 ? Integer.valueOf(id) : null;
        UUID transaction = id.length() > 1 ? UUID.fromString(id) : null;
        WebEndpointResponse<?> reply = words[0].equals("GET")
                ? (WebEndpointResponse<?>) endpoint.read(words[1])
                : endpoint.run(words[1], nodeId, null, null, transaction, null, null, null, TIMEOUT);
        return reply.getStatus() + " " + JsonMapper.shared().writeValueAsString(reply.getBody());
    }

    /** Leaves a transaction open that holds the write lock. */
    private static Connection hold(DataSource source) throws SQLException {
        Connection connection = source.getConnection();
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute("CREATE TABLE held(a integer)");
        }
        return connection;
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

    private static void startPayments(ScheduledExecutorService requests, DataSource source, int account) {
        for (int i = 0; i < PAYERS; i++) {
            var unused =
                    requests.scheduleWithFixedDelay(() -> pay(source, account), 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    /** One request, which retries nothing: a write with random values, a transaction, and a query that must see it. */
    private static void pay(DataSource source, int account) {
        String id = UUID.randomUUID().toString();
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO visit VALUES(gen_random_uuid(), now())");
            connection.setAutoCommit(false);
            statement.execute("UPDATE account SET balance = balance + 1 WHERE id = " + account);
            statement.execute("INSERT INTO payment(id, account_id) VALUES('" + id + "', " + account + ")");
            connection.commit();
            connection.setAutoCommit(true);
            try (ResultSet payment = statement.executeQuery("SELECT 1 FROM payment WHERE id = '" + id + "'")) {
                System.out.println(payment.next() ? PAID + id : NOT_PAID + id + " is missing");
            }
        } catch (SQLException | RuntimeException e) {
            System.out.println(NOT_PAID + e);
        }
    }
}
