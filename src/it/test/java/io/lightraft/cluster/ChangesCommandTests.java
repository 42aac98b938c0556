package io.lightraft.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.lightraft.cli.Commands;
import io.lightraft.jdbc.Driver;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The command {@code changes}, against three nodes. */
@Tag("thorough")
@Timeout(120)
class ChangesCommandTests {

    private static LocalCluster cluster;
    private static JdbcTemplate db;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = new LocalCluster(directory, 20_000);
        cluster.startAll();
        cluster.awaitLeader();
        new Driver(); // loading the class registers it
        db = new JdbcTemplate(new DriverManagerDataSource(JdbcFailOverTests.url(cluster.files) + "?once=true"));
        for (String table : List.of("printed", "posted", "tunnelled")) {
            db.execute("CREATE TABLE " + table + "(id INTEGER PRIMARY KEY, v)");
            db.execute("PRAGMA watch='" + table + "'");
        }
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** The command, running on a thread. */
    private static final class Command implements AutoCloseable {

        private final ByteArrayOutputStream out = new ByteArrayOutputStream();
        private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
        private final FutureTask<Integer> exit;
        private final Thread thread;

        Command(int node, String arguments) {
            this("127.0.0.1:" + cluster.files.http(node), arguments);
        }

        Command(String address, String arguments) {
            String[] words = ("changes " + address + " " + arguments).split(" ");
            exit = new FutureTask<>(() ->
                    Commands.run(new PrintStream(out), new PrintStream(errors, true, UTF_8), name -> null, words));
            thread = new Thread(exit);
            thread.start();
        }

        List<String> printed() {
            return out.toString(UTF_8)
                    .lines()
                    .map(JsonMapper.shared()::readTree)
                    .map(line ->
                            line.path("op").asString() + line.at("/after/v").asString(""))
                    .toList();
        }

        void awaitError(String phrase) {
            await().atMost(LocalCluster.TIMEOUT)
                    .untilAsserted(() -> assertThat(errors.toString(UTF_8)).contains(phrase));
        }

        @Override
        public void close() {
            thread.interrupt();
            await().atMost(LocalCluster.TIMEOUT).until(exit::isDone);
        }
    }

    @Test
    void printsASnapshotAndThenEachChangeOnceThoughItsNodeIsLost() {
        int node = cluster.awaitLeader();
        db.update("INSERT INTO printed(v) VALUES('é')");
        try (Command command = new Command(node, "--tables printed --after snapshot")) {
            command.awaitError("Following");
            db.update("INSERT INTO printed(v) VALUES('1')");

            cluster.stop(node);
            db.update("INSERT INTO printed(v) VALUES('2'), ('3')");

            await().atMost(LocalCluster.TIMEOUT)
                    .untilAsserted(
                            () -> assertThat(command.printed()).containsExactly("ré", "position", "c1", "c2", "c3"));
        } finally {
            cluster.startAll();
            cluster.awaitLeader();
        }
    }

    /** The members' addresses are those of another network then, and might lead to another cluster. */
    @Test
    void reconnectsThroughATunnelInsteadOfFailingOverToTheMembers() throws IOException {
        try (NodeProxy tunnel = new NodeProxy(() -> cluster.files.http(0));
                Command command = new Command(tunnel.address(), "--tables tunnelled")) {
            command.awaitError("Following");
            int connections = tunnel.connections();

            tunnel.disconnectClients();
            db.update("INSERT INTO tunnelled(v) VALUES('1')");

            await().atMost(LocalCluster.TIMEOUT).until(() -> command.printed().contains("c1"));
            assertThat(tunnel.connections()).isGreaterThan(connections);
        }
    }

    @Test
    void postsEachChangeUntilTheWebhookAcceptsItAndAnotherProcessContinues() throws IOException {
        List<Long> accepted = new CopyOnWriteArrayList<>();
        AtomicInteger refusals = new AtomicInteger(2);
        HttpServer webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/hook", exchange -> {
            JsonNode changes =
                    JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes());
            boolean accepts = refusals.getAndDecrement() <= 0
                    && changes.size() <= 2
                    && "7".equals(exchange.getRequestHeaders().getFirst("X-Key"));
            if (accepts) {
                changes.forEach(change -> accepted.add(change.at("/after/id").asLong()));
            }
            exchange.sendResponseHeaders(accepts ? 204 : 500, -1);
            exchange.close();
        });
        webhook.start();
        String arguments = "--tables posted --consumer hook --batch 2 --header X-Key:7 --post http://127.0.0.1:"
                + webhook.getAddress().getPort() + "/hook";
        Command first = new Command(0, arguments);
        first.awaitError("Following");
        try (Command second = new Command(1, arguments)) {
            try (first) {
                second.awaitError("Standing by");
                db.update("INSERT INTO posted(id) VALUES(1), (2), (3)");
                first.awaitError("returned HTTP 500");
                await().atMost(LocalCluster.TIMEOUT).until(() -> accepted.size() >= 3);
            }
            db.update("INSERT INTO posted(id) VALUES(4)");

            await().atMost(LocalCluster.TIMEOUT).until(() -> accepted.contains(4L));
            assertThat(accepted.stream().distinct()).containsExactly(1L, 2L, 3L, 4L);
        } finally {
            webhook.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --tables missing                 | missing
            --after 999999.0badf00d          | no longer available
            --consumer a/b                   | consumer must be
            --post http://127.0.0.1/         | needs --consumer
            --consumer a --post hook         | invalid URL
            --consumer a --after oldest      | cannot be combined
            """)
    void endsWithAnErrorIfRetryingCannotHelp(String arguments, String phrase) throws Exception {
        try (Command command = new Command(0, arguments)) {
            assertThat(command.exit.get()).isEqualTo(1);
            command.awaitError(phrase);
        }
    }
}
