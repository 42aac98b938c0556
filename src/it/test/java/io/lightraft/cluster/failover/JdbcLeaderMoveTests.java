package io.lightraft.cluster.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NodeProxy;
import io.lightraft.jdbc.Driver;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The driver moves connections that run transactions to the leader. Proxies show where each statement goes. */
@Tag("thorough")
@ParameterizedClass
@ValueSource(strings = {"auto", "http"})
class JdbcLeaderMoveTests {

    @Parameter
    private String protocol;

    private static final int MANY = 30;

    private static LocalCluster cluster;

    private final List<AutoCloseable> opened = new ArrayList<>();
    private int leaderId;
    private int followerId;
    private NodeProxy leader;
    private NodeProxy follower;

    @BeforeAll
    static void start() throws IOException {
        new Driver(); // loading the class registers the driver
        cluster = LocalCluster.shared();
        cluster.http(cluster.awaitLeader())
                .run("CREATE TABLE t(id INTEGER PRIMARY KEY, v)", "CREATE TABLE child(parent REFERENCES t)");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void startProxies() throws IOException {
        leaderId = cluster.awaitLeader();
        followerId = (leaderId + 1) % ClusterFiles.NODES;
        leader = proxy(() -> cluster.files.http(leaderId));
        follower = proxy(() -> cluster.files.http(followerId));
    }

    @AfterEach
    void closeAll() throws Exception {
        for (int i = opened.size() - 1; i >= 0; i--) {
            opened.get(i).close();
        }
    }

    @Test
    void transactionsThatOnlyReadMoveTheConnectionToo() throws Exception {
        Connection connection = connect(follower, leader);
        assertThat(isAt(follower, connection)).isTrue();

        runTransactionsUntilAt(leader, connection);
    }

    @Test
    void transactionsWrittenInSqlMoveTheConnection() throws Exception {
        Connection connection = connect(follower, leader);

        soon().until(() -> {
            execute(connection, "SAVEPOINT a", "INSERT INTO t(v) VALUES(1)", "RELEASE a");
            return isAt(leader, connection);
        });
    }

    @Test
    void autoCommitWritesWithRowLocksMoveTheConnectionButReadsDoNot() throws Exception {
        Connection connection = DriverManager.getConnection(url(follower, leader) + "&isolation=read-committed");
        opened.add(connection);
        connect(follower, leader); // now the driver knows the leader
        execute(connection, "SELECT count(*) FROM t");
        assertThat(isAt(follower, connection)).isTrue();

        execute(connection, "INSERT INTO t(v) VALUES('moved')");

        assertThat(isAt(leader, connection)).isTrue();
        assertThat(value(connection, "SELECT v FROM t WHERE id = last_insert_rowid()"))
                .isEqualTo("moved");
    }

    @Test
    void readCommittedTransactionsMoveTheConnectionOnlyIfTheyWrite() throws Exception {
        cluster.awaitSameIndex(); // a follower that lags would leave them to the leader
        Connection connection = DriverManager.getConnection(url(follower, leader) + "&isolation=read-committed");
        opened.add(connection);
        connect(follower, leader); // now the driver knows the leader
        runTransactions(connection, MANY);
        assertThat(isAt(follower, connection)).isTrue();

        connection.setAutoCommit(false);
        execute(connection, "SELECT count(*) FROM t", "SAVEPOINT a", "INSERT INTO t(v) VALUES('undone')");
        execute(connection, "ROLLBACK TO a", "INSERT INTO t(v) VALUES('kept')");
        connection.commit();

        assertThat(isAt(leader, connection)).isTrue();
        assertThat(value(connection, "SELECT group_concat(DISTINCT v) FROM t WHERE v IN ('undone', 'kept')"))
                .isEqualTo("kept");
    }

    @Test
    void withoutLeasesForFollowersReadCommittedTransactionsThatOnlyReadMoveItToo() throws Exception {
        setReadLeases("leader");
        try {
            runTransactionsUntilAt(leader, beginReadCommittedAtFollower());
        } finally {
            setReadLeases("all");
        }
    }

    private void setReadLeases(String mode) throws IOException {
        assertThat(cluster.http(followerId)
                        .post("/admin/settings", "{\"readLeases\":\"" + mode + "\"}")
                        .text())
                .contains(mode);
    }

    @Test
    void keepsLastRowidAndChanges() throws Exception {
        Connection connection = connect(follower, leader);
        execute(connection, "REPLACE INTO t(id) VALUES(-8), (-7)");

        runTransactionsUntilAt(leader, connection);

        assertThat(value(connection, "SELECT last_insert_rowid() || ' ' || changes()"))
                .isEqualTo("-7 2");
    }

    @Test
    void keepsSettings() throws Exception {
        Connection connection = connect(follower, leader);
        execute(connection, "PRAGMA foreign_keys = OFF", "PRAGMA case_sensitive_like = ON", "PRAGMA query_only = ON");

        runTransactionsUntilAt(leader, connection);

        assertThat(value(connection, "PRAGMA foreign_keys")).isEqualTo("0");
        assertThat(value(connection, "SELECT 'a' LIKE 'A'")).isEqualTo("0");
        assertThatThrownBy(() -> execute(connection, "DELETE FROM t")).hasMessageContaining("readonly");
    }

    @Test
    void keepsEnforcingForeignKeys() throws Exception {
        Connection connection = connect(follower, leader);

        runTransactionsUntilAt(leader, connection);

        assertThatThrownBy(() -> execute(connection, "INSERT INTO child VALUES(-1)"))
                .hasMessageContaining("FOREIGN KEY");
    }

    @Test
    void sendsItsLoginToTheLeader() throws Exception {
        Connection connection = DriverManager.getConnection(url(follower, leader) + "&token=abc");
        opened.add(connection);

        runTransactionsUntilAt(leader, connection);

        assertThat(leader.hasSeen("Authorization: Bearer abc")).isTrue();
    }

    @Test
    void keepsOpenResultSetsAndPreparedStatements() throws Exception {
        Connection connection = connect(follower, leader);
        PreparedStatement numbers = connection.prepareStatement(
                "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < ?) SELECT i FROM n");
        numbers.setInt(1, 5_000);
        numbers.setFetchSize(10);
        ResultSet rows = numbers.executeQuery();

        runTransactionsUntilAt(leader, connection);

        assertThat(count(rows)).isEqualTo(5_000);
        assertThat(count(numbers.executeQuery())).isEqualTo(5_000);
    }

    @Test
    void plainStatementsAndReadOnlyTransactionsStayOnTheFollower() throws Exception {
        Connection reader = connect(follower, leader);
        connect(follower, leader); // the leader's turn
        runTransactionsUntilAt(leader, connect(follower, leader)); // now the driver knows the leader

        execute(reader, "INSERT INTO t(v) VALUES(1)", "SELECT 1");
        reader.setReadOnly(true);
        runTransactions(reader, MANY);

        assertThat(isAt(follower, reader)).isTrue();
    }

    @Test
    void aNewConnectionBeginsItsFirstTransactionAtAKnownLeader() throws Exception {
        runTransactionsUntilAt(leader, connect(follower, leader));
        connect(follower, leader); // the leader's turn
        Connection fresh = connect(follower, leader);

        fresh.setAutoCommit(false);

        assertThat(isAt(leader, fresh)).isTrue();
    }

    @Test
    void theLeaderIsKnownOnceAnyConnectionHasOpenedThere() throws Exception {
        Connection first = connect(follower, leader);
        connect(follower, leader); // the leader's turn

        first.setAutoCommit(false);

        assertThat(isAt(leader, first)).isTrue();
    }

    @Test
    void followsANewLeader() throws Exception {
        Connection connection = connect(follower, leader);
        execute(connection, "REPLACE INTO t(id) VALUES(-20)");
        runTransactionsUntilAt(leader, connection);

        transferLeadershipToFollower();

        runTransactionsUntilAt(follower, connection);
        assertThat(value(connection, "SELECT last_insert_rowid()")).isEqualTo("-20");
    }

    @Test
    void neverConnectsToALeaderThatTheUrlDoesNotName() throws Exception {
        Connection connection = connect(follower);

        runTransactions(connection, MANY);

        assertThat(isAt(follower, connection)).isTrue();
        assertThat(follower.connectionsWithQueries()).isOne();
    }

    @Test
    void doesNotReconnectThroughALoadBalancer() throws Exception {
        AtomicInteger turn = new AtomicInteger(followerId);
        NodeProxy balancer = proxy(() -> cluster.files.http(turn.getAndIncrement() % ClusterFiles.NODES));

        runTransactions(connect(balancer), MANY);

        assertThat(balancer.connectionsWithQueries()).isOne();
    }

    @Test
    void staysWhileTheLeaderIsUnreachableAndMovesAfterwards() throws Exception {
        leader.frozen = true;
        Connection connection = connect(follower, leader);

        runTransactions(connection, MANY);

        assertThat(isAt(follower, connection)).isTrue();
        assertThat(leader.connections()).isLessThan(MANY / 2);
        leader.frozen = false;
        runTransactionsUntilAt(leader, connection);
    }

    @Test
    void keepsItsSessionIfTheKnownLeaderStopsAnswering() throws Exception {
        Connection connection = connect(follower, leader);
        connect(follower, leader); // the leader's turn
        runTransactionsUntilAt(leader, connect(follower, leader));
        execute(connection, "REPLACE INTO t(id) VALUES(-30)");
        leader.frozen = true;

        runTransactions(connection, MANY);

        assertThat(value(connection, "SELECT last_insert_rowid()")).isEqualTo("-30");
    }

    @Test
    void leavesAFrozenLeaderOnceAnotherNodeLeads() throws Exception {
        Connection connection = connect(follower, leader);
        runTransactionsUntilAt(leader, connection);

        leader.frozen = true;
        transferLeadershipToFollower();

        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(9); // before the driver would give up on any silent node
            statement.execute("SELECT 'after the freeze'");
        }
        assertThat(follower.hasSeen("after the freeze")).isTrue();
    }

    @Test
    void staysIfAProxyHidesWhoLeads() throws Exception {
        leader.rewritesRequests = request -> request.replace("Lightraft-Client", "Ignored");
        Connection connection = connect(follower, leader);

        soon().until(() -> {
            runTransactions(connection, 1);
            return leader.connections() > 1; // so one search is complete
        });

        assertThat(isAt(follower, connection)).isTrue();
    }

    @Test
    void refusesAProxyThatDropsItsHeader() {
        follower.rewritesRequests = request -> request.replace("Lightraft-Client", "Ignored");

        assertThatThrownBy(() -> runTransactions(connect(follower), 1))
                .isInstanceOf(SQLException.class)
                .hasMessageContaining("Lightraft-Client");
    }

    private NodeProxy proxy(IntSupplier port) throws IOException {
        NodeProxy proxy = new NodeProxy(port);
        opened.add(proxy);
        return proxy;
    }

    /** Opens a connection. Connections with one URL start at its hosts in turn. */
    private Connection connect(NodeProxy... hosts) throws SQLException {
        Connection connection = DriverManager.getConnection(url(hosts));
        opened.add(connection);
        return connection;
    }

    private Connection beginReadCommittedAtFollower() throws SQLException {
        Connection connection = DriverManager.getConnection(url(follower, leader) + "&isolation=read-committed");
        opened.add(connection);
        connect(follower, leader); // the leader's turn
        connection.setAutoCommit(false);
        return connection;
    }

    private String url(NodeProxy... hosts) {
        return Stream.of(hosts)
                .map(NodeProxy::address)
                .collect(Collectors.joining(",", "jdbc:lightraft://", "/?types=sqlite&protocol=" + protocol));
    }

    private void transferLeadershipToFollower() {
        soon().untilAsserted(() -> {
            cluster.http(leaderId).post("/admin/leader", "{\"nodeId\":" + followerId + "}");
            assertThat(cluster.awaitLeader()).isEqualTo(followerId);
        });
    }

    private static ConditionFactory soon() {
        return await().atMost(LocalCluster.TIMEOUT).pollInterval(Duration.ofMillis(20));
    }

    private static void runTransactionsUntilAt(NodeProxy node, Connection connection) {
        soon().until(() -> {
            runTransactions(connection, 1);
            return isAt(node, connection);
        });
    }

    private static void runTransactions(Connection connection, int count) throws SQLException {
        connection.setAutoCommit(false);
        for (int i = 0; i < count; i++) {
            value(connection, "SELECT count(*) FROM t");
            connection.commit();
        }
        connection.setAutoCommit(true);
    }

    private static boolean isAt(NodeProxy node, Connection connection) throws SQLException {
        return node.hasSeen(value(connection, "SELECT '" + UUID.randomUUID() + "'"));
    }

    private static void execute(Connection connection, String... statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    private static String value(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            assertThat(row.next()).isTrue();
            return row.getString(1);
        }
    }

    private static int count(ResultSet rows) throws SQLException {
        int count = 0;
        while (rows.next()) {
            count++;
        }
        return count;
    }
}
