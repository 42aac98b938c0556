package io.lightraft.cluster.changes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import io.lightraft.cli.Commands;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NodeProxy;
import io.lightraft.jdbc.Driver;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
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
        db = new JdbcTemplate(new DriverManagerDataSource(cluster.files.jdbcUrl() + "?once=true"));
        for (String table : List.of("printed", "posted", "tunnelled", "paused", "large", "searched")) {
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

    private record Post(long nanos, Headers headers, JsonNode changes, int status) {}

    /** A webhook's receiver, which chooses a status by the length of the body. It always asks for a pause of 1 s. */
    private static final class Receiver implements AutoCloseable {

        private final List<Post> posts = new CopyOnWriteArrayList<>();
        private final HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

        Receiver(IntUnaryOperator statusOfLength) throws IOException {
            server.createContext("/", exchange -> {
                byte[] body = exchange.getRequestBody().readAllBytes();
                int status = statusOfLength.applyAsInt(body.length);
                posts.add(new Post(
                        System.nanoTime(),
                        exchange.getRequestHeaders(),
                        JsonMapper.shared().readTree(body),
                        status));
                exchange.getResponseHeaders().set("Retry-After", "1");
                exchange.sendResponseHeaders(status, -1);
                exchange.close();
            });
            server.start();
        }

        Command follow(String table, String options) {
            return follow(table, options, table);
        }

        Command follow(String consumer, String options, String table) {
            return new Command(
                    0,
                    "--tables " + table + " --consumer " + consumer + " --post http://127.0.0.1:"
                            + server.getAddress().getPort() + options);
        }

        /** Waits until the accepted changes, each as its operation and id, are these. */
        void awaitAccepted(String... changes) {
            await().atMost(LocalCluster.TIMEOUT)
                    .untilAsserted(() -> assertThat(posts.stream()
                                    .filter(post -> post.status == 200)
                                    .flatMap(post -> post.changes.valueStream())
                                    .map(change -> change.path("op").asString()
                                            + change.at("/after/id").asString("")))
                            .containsExactly(changes));
        }

        @Override
        public void close() {
            server.stop(0);
        }
    }

    @Test
    void repeatsTheSameSignedMessageAfterThePauseThatTheReceiverAsksFor(@TempDir Path directory) throws IOException {
        Path secret = Files.writeString(directory.resolve("secret"), "whsec_" + "YWFh".repeat(8));
        AtomicInteger attempts = new AtomicInteger();
        try (Receiver receiver = new Receiver(length -> attempts.incrementAndGet() == 1 ? 429 : 200);
                Command command = receiver.follow("paused", " --secret-file " + secret)) {
            command.awaitError("Following");
            db.update("INSERT INTO paused(id) VALUES(1)");
            command.awaitError("HTTP 429");
            db.update("INSERT INTO paused(id) VALUES(2)");

            receiver.awaitAccepted("c1", "c2");
            List<String> ids = receiver.posts.stream()
                    .map(post -> post.headers.getFirst("webhook-id"))
                    .toList();
            assertThat(ids.get(1)).isEqualTo(ids.get(0)).isNotEqualTo(ids.get(2));
            assertThat(receiver.posts.get(1).nanos - receiver.posts.get(0).nanos)
                    .isGreaterThanOrEqualTo(1_000_000_000);
            assertThat(receiver.posts.get(1).headers.getFirst("webhook-signature"))
                    .startsWith("v1,");
        }
    }

    @Test
    void dividesABatchThatIsTooLargeAndStopsAtASingleChangeThatIs() throws Exception {
        try (Receiver receiver = new Receiver(length -> length > 3_000 ? 413 : 200);
                Command command = receiver.follow("large", "")) {
            command.awaitError("Following");

            db.update(
                    "INSERT INTO large SELECT value, hex(zeroblob(iif(value = 6, 2000, 500))) FROM json_each('[1,2,3,4,5,6,7]')");

            assertThat(command.exit.get()).isEqualTo(1);
            receiver.awaitAccepted("c1", "c2", "c3", "c4", "c5");
            command.awaitError("skip the change: PRAGMA consumed='large ");
        }
    }

    @Test
    @SuppressWarnings("try")
    void aConsumerGetsASnapshotWhenItIsNewOrLostAndOtherwiseContinues() throws Exception {
        db.update("INSERT INTO searched(id) VALUES(1)");
        try (Receiver receiver = new Receiver(length -> 200)) {
            try (Command command = receiver.follow("searched", " --after snapshot --batch 1")) {
                command.awaitError("Following");
            }
            db.update("INSERT INTO searched(id) VALUES(2)");
            try (Command command = receiver.follow("searched", " --after snapshot")) {
                receiver.awaitAccepted("reset", "r1", "position", "c2");
            }
            receiver.posts.clear();

            assertThat(cluster.http(0)
                            .post("/admin/settings", "{\"changeBytes\": 1048576}")
                            .status())
                    .isEqualTo(200);
            for (int i = 0; i < 8; i++) {
                db.update("UPDATE searched SET v = randomblob(100000) WHERE id = 1");
            }

            try (Command command = receiver.follow("searched", " --after snapshot")) {
                receiver.awaitAccepted("reset", "r1", "r2", "position");
            }
        }
    }

    @Test
    @SuppressWarnings("try")
    void aSnapshotResetsOnlyTheTablesThatAreFollowed() throws Exception {
        for (String table : List.of("été", "Été")) {
            db.execute("CREATE TABLE " + table + "(id INTEGER PRIMARY KEY)");
            db.execute("PRAGMA watch='" + table + "'");
        }
        try (Receiver receiver = new Receiver(length -> 200);
                Command command = receiver.follow("cased", " --after snapshot", "été")) {
            receiver.awaitAccepted("reset", "position");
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
