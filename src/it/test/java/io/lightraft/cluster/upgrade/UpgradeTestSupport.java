package io.lightraft.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.lightraft.Oracles;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.NodeProcess;
import io.lightraft.cluster.fixture.ProcessCluster;
import io.lightraft.nemesis.Ledger;
import io.lightraft.nemesis.Tellers;
import io.lightraft.sql.command.Rules;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

/**
 * Runs nodes of the last release and of this one side by side, while the drivers of both, and HTTP clients with
 * idempotency keys, transfer money. After each step, every kind of client must commit again.
 */
@Isolated("Its clients keep all processors busy, so beside other tests a node takes minutes to start")
abstract class UpgradeTestSupport {

    private static final int CLIENTS_OF_A_KIND = 2;
    static final int TRANSFERS_PER_STEP = 15;

    /** Generous, since /admin comes up after SQL, and slowly while clients keep the machine busy. */
    private static final Duration HANDOVER_TIMEOUT = Duration.ofMinutes(3);

    final Ledger ledger = new Ledger(Duration.ofMillis(100));
    private final List<HikariDataSource> pools = new ArrayList<>();
    ProcessCluster cluster;
    Path oldJar;
    Path newJar;

    @BeforeEach
    void findReleases(@TempDir Path directory) {
        cluster = new ProcessCluster(directory);
        oldJar = Oracles.folder("previous-release", "target/lightraft.jar", "lightraft.jar");
        newJar = NodeProcess.jar();
    }

    @AfterEach
    void destroy() throws InterruptedException {
        pools.forEach(HikariDataSource::close);
        cluster.destroy();
        ledger.finish();
    }

    /** Upgrades a cluster of the old release node by node, and lets both releases lead meanwhile. */
    void upgradeNodeByNode() throws Exception {
        start(oldJar, oldJar, oldJar);
        int oldRules = rulesInForce(0);
        startClientsOfAllNodes();
        lead(2);

        restart(0, newJar);
        startClientsOfNode(0);
        lead(2);
        lead(0);
        cluster.node(0).kill();
        cluster.leaderBesides(0);
        cluster.start(0, newJar).awaitReady();

        restart(1, newJar);
        lead(1);
        lead(2);
        assertThat(rulesInForce(0)).isEqualTo(oldRules);

        restart(2, newJar);
        awaitNewestRules();
    }

    void assertUpgradeFailsNoTransactionWithRowLocks() throws Exception {
        start(oldJar, oldJar, oldJar);
        String url = cluster.files.jdbcUrl() + "?isolation=read-committed";
        startClients("old driver", driverBeside(oldJar), url, "FOR UPDATE");
        startClients("new driver", new io.lightraft.jdbc.Driver(), url, "FOR UPDATE");
        lead(2);

        restart(0, newJar);
        lead(0);
        restart(1, newJar);
        lead(2);
        restart(2, newJar);
        awaitNewestRules();

        assertNothingLostAndFilesEqual();
        assertThat(ledger.failures()).isEmpty();
    }

    void start(Path... jars) throws IOException {
        for (int node = 0; node < jars.length; node++) {
            cluster.start(node, jars[node]);
        }
        cluster.startAll();
        cluster.http(0).run(Ledger.SCHEMA.toArray(String[]::new));
        cluster.http(0).run("PRAGMA watch = account");
    }

    void restart(int node, Path jar) throws Exception {
        cluster.terminate(node);
        cluster.start(node, jar).awaitReady();
        ledger.awaitMore(TRANSFERS_PER_STEP);
    }

    void lead(int node) {
        await("node " + node + " leads").atMost(HANDOVER_TIMEOUT).until(() -> {
            cluster.http(node).post("/admin/leader", "{\"nodeId\":" + node + "}");
            return cluster.leader() == node;
        });
        ledger.awaitMore(TRANSFERS_PER_STEP);
    }

    void startClientsOfAllNodes() throws Exception {
        String url = cluster.files.jdbcUrl();
        startClients("old driver", driverBeside(oldJar), url, "");
        startClients("old driver, concurrent", driverBeside(oldJar), url + "?begin=concurrent", "");
        startClients("default mode", new io.lightraft.jdbc.Driver(), url, "");
        startClients("concurrent", new io.lightraft.jdbc.Driver(), url + "?begin=concurrent", "");
        List<String> hosts = Stream.of(0, 1, 2)
                .map(node -> "127.0.0.1:" + cluster.files.http(node))
                .toList();
        ledger.start("keyed", Tellers.keyed(hosts, false), -1);
        ledger.start("keyed and heavy", Tellers.keyed(hosts, true), -2);
    }

    /** Starts clients that know only this upgraded node, so that it passes their statements on to any leader. */
    void startClientsOfNode(int node) {
        String url = "jdbc:lightraft://127.0.0.1:" + cluster.files.http(node) + "/";
        Driver driver = new io.lightraft.jdbc.Driver();
        startClients("concurrent at one node", driver, url + "?begin=concurrent", "");
        startClients("concurrent FOR UPDATE", driver, url + "?begin=concurrent", "FOR UPDATE");
        startClients("default mode FOR UPDATE", driver, url, "FOR UPDATE");
    }

    void startClients(String name, Driver driver, String url, String lockClause) {
        HikariDataSource pool = new HikariDataSource();
        pool.setDataSource(new SimpleDriverDataSource(driver, url));
        pool.setMaximumPoolSize(CLIENTS_OF_A_KIND);
        pool.setConnectionTimeout(1_000);
        pools.add(pool);
        for (int client = 0; client < CLIENTS_OF_A_KIND; client++) {
            ledger.start(name, Tellers.jdbc(pool, lockClause), (long) pools.size() * CLIENTS_OF_A_KIND + client);
        }
    }

    static Driver driverBeside(Path serverJar) throws Exception {
        try (Stream<Path> files = Files.list(serverJar.getParent())) {
            Path jar = files.filter(file -> file.toString().matches(".*lightraft-jdbc-[\\d.]+(-SNAPSHOT)?\\.jar"))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError("No JDBC driver beside " + serverJar));
            ClassLoader loader =
                    new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader());
            return loader.loadClass("io.lightraft.jdbc.Driver")
                    .asSubclass(Driver.class)
                    .getConstructor()
                    .newInstance();
        }
    }

    private int rulesInForce(int node) throws SQLException {
        try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + cluster.files.database(node));
                Statement statement = file.createStatement();
                ResultSet state = statement.executeQuery("SELECT format_version FROM _lightraft_state")) {
            state.next();
            return state.getInt(1);
        }
    }

    void awaitNewestRules() {
        await().atMost(LocalCluster.TIMEOUT)
                .untilAsserted(() -> assertThat(List.of(rulesInForce(0), rulesInForce(1), rulesInForce(2)))
                        .containsOnly(Rules.NEWEST.version()));
        ledger.awaitMore(4 * TRANSFERS_PER_STEP);
    }

    void assertNothingLostAndFilesEqual() throws Exception {
        ledger.finish();
        pools.forEach(HikariDataSource::close);
        HttpSql sql = cluster.http(0);
        System.out.println(ledger.assertExact(sql.rows(Ledger.ENTRIES), sql.rows(Ledger.BALANCES)));
        cluster.terminateAll();
        cluster.files.assertSameRows();
        assertThat(cluster.said().lines()).noneMatch(line -> line.contains(" ERROR ") || line.startsWith("\tat "));
    }
}
