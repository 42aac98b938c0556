package io.lightraft.cluster.failover;

import static io.lightraft.cluster.fixture.LocalCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NodeProxy;
import io.lightraft.common.tls.Authority;
import io.lightraft.common.tls.TlsFiles;
import io.lightraft.jdbc.Driver;
import io.lightraft.jdbc.OneNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The driver leaves a connection that makes no progress, and keeps one that does. These tests take real seconds. */
@Tag("thorough")
@Timeout(120)
class JdbcHeartbeatTests {

    private static final List<String> PROTOCOLS = List.of("protocol=auto", "protocol=http");

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Deque<AutoCloseable> opened = new ConcurrentLinkedDeque<>();

    @AfterEach
    void closeAll() throws Exception {
        threads.shutdownNow();
        for (AutoCloseable one : opened) {
            one.close();
        }
    }

    @Test
    void busyAndIdleConnectionsRecoverWhenAFirewallForgetsThem() throws Exception {
        OneNode node = nodeWithTable();
        overEachProtocol(protocol -> {
            NodeProxy firewall = proxy(node);
            Connection busy = connect(firewall.address(), protocol);
            Connection idle = connect(firewall.address(), protocol);
            firewall.forgetConnections();

            assertThat(run(busy, "SELECT 7")).isEqualTo(7);
            assertThat(run(idle, "INSERT INTO t VALUES(1)"))
                    .as("a write, which can't be resent")
                    .isOne();
        });
    }

    @Test
    void aRequestThatIsStuckInTheSocketGoesToAnotherNode(@TempDir Path directory) throws Exception {
        TlsFiles tls = new Authority().issue(directory.resolve("tls"), UnaryOperator.identity());
        OneNode node = encryptedNode(directory, tls);
        overEachProtocol(protocol -> {
            NodeProxy vanishing = proxy(node);
            Connection connection =
                    connect(vanishing.address() + "," + proxy(node).address(), protocol + "&ca=" + tls.ca());
            vanishing.frozen = true;
            vanishing.forgetConnections();

            PreparedStatement length = connection.prepareStatement("SELECT length(?)");
            length.setString(1, "x".repeat(9_000_000));
            ResultSet row = length.executeQuery();

            assertThat(row.next()).isTrue();
            assertThat(row.getInt(1)).isEqualTo(9_000_000);
        });
    }

    @Test
    void aReadLeavesANodeThatAnswersButHasLostItsPeers() throws Exception {
        LocalCluster cluster = open(LocalCluster.shared());
        int cutOff = cluster.awaitLeader();
        String hosts = "127.0.0.1:" + cluster.files.http(cutOff) + ",";
        OneNode majority = nodeWithTable(); // stands for the nodes that go on
        CyclicBarrier connected = new CyclicBarrier(PROTOCOLS.size(), () -> {
            cluster.stop((cutOff + 1) % ClusterFiles.NODES);
            cluster.stop((cutOff + 2) % ClusterFiles.NODES);
            // Until its lease ends, it may answer by itself.
            soon().until(() -> refusesToRead(cluster.http(cutOff)));
        });
        overEachProtocol(protocol -> {
            // The node itself would keep the read for all of this time.
            Connection connection = connect(hosts + proxy(majority).address(), protocol + "&socketTimeout=60s");
            connected.await();

            assertThat(run(connection, "SELECT count(*) FROM t")).isZero();
        });
    }

    @Test
    void aLongStatementFinishesBehindALoadBalancerAndOverTls(@TempDir Path directory) throws Exception {
        TlsFiles tls = new Authority().issue(directory.resolve("tls"), UnaryOperator.identity());
        String encrypted = proxy(encryptedNode(directory, tls)).address();
        LocalCluster cluster = open(LocalCluster.shared());
        List<Connection> holders =
                List.of(connect(encrypted, "ca=" + tls.ca()), connect("127.0.0.1:" + cluster.files.http(0), ""));
        for (Connection holder : holders) {
            run(holder, "CREATE TABLE t(x)");
            run(holder, "BEGIN IMMEDIATE");
        }
        List<Future<Long>> writes = new ArrayList<>();
        for (String protocol : PROTOCOLS) {
            AtomicInteger sockets = new AtomicInteger();
            NodeProxy balancer = open(new NodeProxy(() -> cluster.files.http(sockets.getAndIncrement() == 0 ? 1 : 2)));
            for (Connection waiter :
                    List.of(connect(balancer.address(), protocol), connect(encrypted, protocol + "&ca=" + tls.ca()))) {
                run(waiter, "BEGIN");
                writes.add(threads.submit(() -> run(waiter, "INSERT INTO t VALUES(1)") + run(waiter, "COMMIT")));
            }
        }

        soon().pollInterval(Duration.ofMillis(500))
                .during(Duration.ofSeconds(14))
                .until(() -> run(holders.get(0), "SELECT 1") == run(holders.get(1), "SELECT 1"));
        for (Connection holder : holders) {
            run(holder, "COMMIT");
        }

        for (Future<Long> write : writes) {
            assertThat(write.get()).isOne();
        }
    }

    /** On a busy machine each new thread would hold the other heartbeats up, and their clients would leave. */
    @Test
    void theHeartbeatsOfManyWaitersNeedNoThreadEach(@TempDir Path directory) throws Exception {
        Set<Thread> before = heartbeatThreads();
        OneNode node = open(new OneNode(directory, "", ""));
        Connection holder = open(node.connect());
        run(holder, "CREATE TABLE t(x)");
        run(holder, "BEGIN IMMEDIATE");
        CyclicBarrier together = new CyclicBarrier(200);
        List<Future<Long>> writes = new ArrayList<>();
        for (int i = 0; i < together.getParties(); i++) {
            Connection waiter = open(node.connect());
            writes.add(threads.submit(() -> {
                together.await();
                return run(waiter, "INSERT INTO t VALUES(1)");
            }));
        }

        soon().during(Duration.ofSeconds(5))
                .until(() -> run(holder, "SELECT 1") == 1 && writes.stream().noneMatch(Future::isDone));

        assertThat(heartbeatThreads())
                .filteredOn(thread -> !before.contains(thread))
                .hasSizeLessThan(5);
        run(holder, "COMMIT");
        for (Future<Long> write : writes) {
            assertThat(write.get()).isOne();
        }
    }

    private static Set<Thread> heartbeatThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("n0-heartbeat"))
                .collect(Collectors.toSet());
    }

    @Test
    void heartbeatsBetweenRowsLeaveAResultWhole() throws Exception {
        OneNode node = nodeWithTable();
        Statement statement = open(node.connect()).createStatement();
        statement.setFetchSize(1);
        statement.setQueryTimeout(3);
        ResultSet rows = statement.executeQuery(
                "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT hex(zeroblob(2500)) FROM n WHERE i <= 10 OR i % 500000 = 0");

        assertThatThrownBy(() -> {
                    while (rows.next()) {
                        assertThat(rows.getString(1)).isEqualTo("0".repeat(5_000));
                    }
                })
                .isInstanceOf(SQLTimeoutException.class);
    }

    @Test
    void aTimeoutOfAnEndlessUpdateIsReportedAsOne() throws Exception {
        OneNode node = nodeWithTable();
        run(open(node.connect()), "INSERT INTO t VALUES(1)");
        for (String protocol : PROTOCOLS) {
            for (boolean autoCommit : List.of(true, false)) {
                try (Connection connection = node.connect("?" + protocol + "&socketTimeout=1s")) {
                    connection.setAutoCommit(autoCommit);
                    assertThatThrownBy(
                                    () -> run(
                                            connection,
                                            "UPDATE t SET x = (WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT max(i) FROM n)"))
                            .as("%s, auto-commit: %s", protocol, autoCommit)
                            .isInstanceOf(SQLTimeoutException.class);
                }
            }
        }
    }

    @Test
    void theWaitersOfAVanishedClientEndTogetherWithItsHolder() throws Exception {
        OneNode node = nodeWithTable();
        NodeProxy network = proxy(node);
        run(connect(network.address(), ""), "BEGIN IMMEDIATE");
        for (int i = 0; i < 10; i++) {
            Connection waiter = connect(network.address(), PROTOCOLS.get(i % 2));
            String begin = "BEGIN IMMEDIATE /* " + i + " */";
            Future<Long> unanswered = threads.submit(() -> run(waiter, begin));
            soon().until(() -> network.hasSeen(begin) || unanswered.isDone());
        }
        network.frozen = true;
        open(network); // closes it first, so that its clients stop waiting

        // Five seconds for each waiter of either protocol would be more than this.
        assertThat(run(open(node.connect("?socketTimeout=20s")), "INSERT INTO t VALUES(1)"))
                .isOne();
    }

    @Test
    void aClientThatIsSilentDuringAStatementKeepsItsTransactionIfNobodyWaits() throws Exception {
        OneNode node = nodeWithTable();
        Connection holder = open(node.connect());
        run(holder, "BEGIN IMMEDIATE");
        Future<HttpResponse<String>> answer = beginWithoutHeartbeats(node);
        soon().during(Duration.ofSeconds(5)).until(() -> run(holder, "SELECT 1") == 1 && !answer.isDone());

        run(holder, "ROLLBACK");

        assertThat(answer.get().body()).contains("\"baton\":\"", "\"type\":\"ok\"");
    }

    /** The driver reports a broken connection as 40001, and an HTTP 500 as an error that invites no retry. */
    @Test
    void ifSomebodyWaitsItsConnectionBreaks() throws Exception {
        OneNode node = nodeWithTable();
        Connection holder = open(node.connect());
        Connection next = open(node.connect());
        run(holder, "BEGIN IMMEDIATE");
        Future<HttpResponse<String>> answer = beginWithoutHeartbeats(node);
        soon().during(Duration.ofSeconds(3)).until(() -> run(holder, "SELECT 1") == 1 && !answer.isDone());
        Future<Long> waiting = threads.submit(() -> run(next, "INSERT INTO t VALUES(1)"));
        soon().during(Duration.ofSeconds(2)).until(() -> run(holder, "SELECT 1") == 1 && !waiting.isDone());

        run(holder, "ROLLBACK");

        assertThatThrownBy(answer::get).hasCauseInstanceOf(IOException.class);
        assertThat(waiting.get()).isOne();
    }

    /** Names its request as the driver does, but never sends a heartbeat. */
    private static Future<HttpResponse<String>> beginWithoutHeartbeats(OneNode node) {
        URI address = URI.create(node.url.substring("jdbc:".length()));
        String begin = "{\"requests\":[{\"type\":\"execute\",\"stmt\":{\"sql\":\"BEGIN IMMEDIATE\"}}]}";
        HttpRequest silent = HttpRequest.newBuilder(URI.create("http://" + address.getAuthority() + "/v3/pipeline"))
                .header("Lightraft-Request", "paused")
                .POST(HttpRequest.BodyPublishers.ofString(begin))
                .build();
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        return http.sendAsync(silent, HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void aClientThatVanishesWhileItWaitsForARowLosesItsOtherRows() throws Exception {
        OneNode node = nodeWithTable();
        run(open(node.connect()), "INSERT INTO t VALUES(0), (1), (2)");
        String mode = "&isolation=read-committed&socketTimeout=";
        Connection holder = connect(proxy(node).address(), "protocol=auto" + mode + "100s");
        holder.setAutoCommit(false);
        run(holder, "DELETE FROM t WHERE x = 2");
        overEachProtocol(protocol -> {
            String takeOwnRow = "DELETE FROM t WHERE x = " + PROTOCOLS.indexOf(protocol);
            NodeProxy network = proxy(node);
            Connection vanishing = connect(network.address(), protocol + mode + "100s");
            Connection next = connect(proxy(node).address(), protocol + mode + "25s");
            vanishing.setAutoCommit(false);
            next.setAutoCommit(false);
            run(vanishing, takeOwnRow);
            Future<Long> waiting = threads.submit(() -> run(next, takeOwnRow));
            Future<Long> unanswered = threads.submit(() -> run(vanishing, "DELETE FROM t WHERE x = 2"));
            soon().until(() -> network.hasSeen("x = 2") || unanswered.isDone());
            soon().during(Duration.ofSeconds(2)).until(() -> !waiting.isDone()); // so it outlasts a lease too
            network.frozen = true;
            open(network); // closes it first, so that its client stops waiting
            assertThat(waiting.get()).isOne();
        });
    }

    @Test
    void aProxyThatClosesIdleSocketsCostsNeitherATransactionNorAWriteAfterSlowRows() throws Exception {
        OneNode node = nodeWithTable();
        overEachProtocol(protocol -> {
            NodeProxy proxy = proxy(node);
            proxy.idleMillis = 3_000;
            Connection pausing = connect(proxy.address(), protocol);
            run(pausing, "BEGIN CONCURRENT");
            run(pausing, "UPDATE t SET x = 0 WHERE x < 0");
            Connection reading = connect(proxy.address(), protocol);
            Statement query = reading.createStatement();
            query.setFetchSize(1);
            ResultSet rows = query.executeQuery("VALUES (1), (2), (3)");

            NodeProxy clock = proxy(node);
            clock.idleMillis = proxy.idleMillis + 500;
            connect(clock.address(), protocol);
            soon().until(() -> !clock.hasOpenConnections());

            while (rows.next()) {
                assertThat(rows.getInt(1)).isPositive();
            }
            assertThat(run(reading, "INSERT INTO t VALUES(1)")).isOne();
            assertThat(run(pausing, "COMMIT")).isZero();
        });
    }

    private static boolean refusesToRead(HttpSql node) throws IOException {
        return node.get("/db/query?q=SELECT+*+FROM+sqlite_schema&timeout=100ms").status() == 503;
    }

    private interface Case {
        void run(String protocol) throws Exception;
    }

    /** Runs both at once, as they mostly wait. */
    private void overEachProtocol(Case test) throws Exception {
        List<Callable<String>> runs = PROTOCOLS.stream()
                .<Callable<String>>map(protocol -> () -> {
                    assertThatCode(() -> test.run(protocol)).as(protocol).doesNotThrowAnyException();
                    return protocol;
                })
                .toList();
        for (Future<String> run : threads.invokeAll(runs)) {
            run.get();
        }
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.addFirst(resource);
        return resource;
    }

    private OneNode nodeWithTable() throws SQLException {
        OneNode node = open(OneNode.shared());
        run(open(node.connect()), "CREATE TABLE t(x)");
        return node;
    }

    private OneNode encryptedNode(Path directory, TlsFiles tls) throws IOException {
        return open(new OneNode(
                directory,
                "",
                "[clientTls]\ncertificate = \"%s\"\nprivateKey = \"%s\"\nca = \"%s\""
                        .formatted(tls.certificate(), tls.privateKey(), tls.ca())));
    }

    private NodeProxy proxy(OneNode node) throws IOException {
        return open(new NodeProxy(URI.create(node.url.substring("jdbc:".length()))::getPort));
    }

    private Connection connect(String hosts, String properties) throws SQLException {
        // No lookup of the schema may take the fault that is meant for a statement.
        return open(
                new Driver().connect("jdbc:lightraft://" + hosts + "/?types=sqlite&" + properties, new Properties()));
    }

    /** Returns the first value of a query, or the count of another statement. */
    private static long run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            if (!statement.execute(sql)) {
                return statement.getUpdateCount();
            }
            ResultSet rows = statement.getResultSet();
            assertThat(rows.next()).isTrue();
            return rows.getLong(1);
        }
    }
}
