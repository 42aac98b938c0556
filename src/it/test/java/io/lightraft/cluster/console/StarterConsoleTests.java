package io.lightraft.cluster.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.lightraft.cluster.Ports;
import io.lightraft.cluster.fixture.Browser;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.embedded.EmbeddedNode;
import io.lightraft.embedded.LightraftProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.json.JsonMapper;

/**
 * An operator looks for a missing index and for a blocker in an application with two instances. Only the follower has
 * the console. {@code -Dconsole.pictures=FOLDER} saves what the operator sees.
 */
@Tag("thorough")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD)
class StarterConsoleTests {

    private static final Executor NEW_THREAD = task -> new Thread(task).start();

    private final List<EmbeddedNode> nodes = new ArrayList<>();
    private Browser browser;
    private HttpSql admin;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        List<Integer> ports = Ports.free(3);
        browser = Browser.open(ports.get(2));
        admin = new HttpSql(ports.get(2));
        List<String> addresses = List.of("localhost:" + ports.get(0), "localhost:" + ports.get(1));
        nodes.add(node(directory, addresses, 0, null));
        nodes.add(node(directory, addresses, 1, ports.get(2)));
        CompletableFuture<Void> first = CompletableFuture.runAsync(nodes.get(0)::start, NEW_THREAD);
        nodes.get(1).start();
        first.get(LocalCluster.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        await().atMost(LocalCluster.TIMEOUT)
                .until(() -> admin.post("/admin/leader", "{\"nodeId\":0}").status() == 200);
        jdbc(0).execute("CREATE TABLE orders(id INTEGER PRIMARY KEY, customer, paid)");
        jdbc(0).update("WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 2000)"
                + " INSERT INTO orders SELECT i, i, 0 FROM n");
    }

    private static EmbeddedNode node(Path directory, List<String> addresses, int index, Integer consolePort) {
        int idleMillis = 120_000;
        return new EmbeddedNode(
                new LightraftProperties(
                        directory,
                        addresses,
                        Integer.toString(index),
                        null,
                        consolePort,
                        null,
                        null,
                        LocalCluster.TIMEOUT,
                        null,
                        Duration.ZERO,
                        Map.of(),
                        null,
                        new LightraftProperties.Limits(idleMillis, idleMillis, null),
                        consolePort != null),
                failure -> {});
    }

    @AfterAll
    void stop() {
        if (browser != null) {
            browser.close();
        }
        nodes.forEach(EmbeddedNode::stop);
    }

    private DataSource dataSource(int node, String application) {
        return nodes.get(node).dataSource(Map.of("isolation", "read-committed", "application-name", application));
    }

    private JdbcTemplate jdbc(int node) {
        return new JdbcTemplate(dataSource(node, "shop"));
    }

    private void picture(String name) throws IOException {
        String folder = System.getProperty("console.pictures");
        if (folder != null) {
            browser.picture(Path.of(folder, name + ".png"));
        }
    }

    @Test
    void findsAMissingIndexInTheTotalOfAllInstances() throws IOException {
        String scan = "UPDATE orders SET paid = ? WHERE customer = ?";
        String lookup = "SELECT paid FROM orders WHERE id = ?";
        for (int i = 1; i <= 40; i++) {
            jdbc(i % 2).update(scan, 1, i);
            assertThat(jdbc(i % 2).queryForObject(lookup, Integer.class, i)).isOne();
        }
        browser.go("/");
        browser.see("main", "2 nodes");
        picture("cluster");

        browser.press("Statements");
        browser.see("tr:has(.mark)", scan);
        browser.see("tr:has(.mark) [data-name=Calls]", "40");
        await().atMost(LocalCluster.TIMEOUT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(browser.texts("tbody tr"))
                        .anyMatch(row -> row.startsWith(lookup) && row.endsWith(" 40") && !row.contains("scans")));
        browser.press(scan);
        browser.see(".plan", "SCAN orders");
        picture("statements");

        jdbc(0).execute("CREATE INDEX by_customer ON orders(customer)");
        browser.see(".plan", "by_customer");
        browser.assertNothingViolatedThePolicy();
    }

    @Test
    void findsABlockerByItsApplicationsNameAndEndsIt() throws Exception {
        String waits = "[aria-label='Waiting for other transactions']";
        browser.go("/console/#transactions");
        browser.see(waits, "None at the moment.");
        try (Connection blocker = dataSource(0, "billing").getConnection();
                Statement statement = blocker.createStatement()) {
            statement.execute("BEGIN ISOLATION LEVEL READ COMMITTED");
            statement.executeUpdate("UPDATE orders SET paid = 2 WHERE id = 700");
            CompletableFuture<Integer> victim = CompletableFuture.supplyAsync(
                    () -> jdbc(1).update("DELETE FROM orders WHERE id = 700"), NEW_THREAD);

            browser.see(waits, "row 700 of table orders");
            browser.see("[data-name='Blocked by']", "this application (billing) at node 0");
            picture("transactions");
            browser.press("End blocker");
            browser.press("Roll back");

            assertThat(victim.get(LocalCluster.TIMEOUT.toSeconds(), TimeUnit.SECONDS))
                    .isOne();
            assertThatExceptionOfType(SQLException.class).isThrownBy(() -> statement.execute("COMMIT"));
        }
    }

    @Test
    void onlyTheApplicationsOwnStatementsAreMarkedAsScans(@TempDir Path migrations) throws IOException {
        Files.writeString(migrations.resolve("V1__parcel.sql"), """
                CREATE SEQUENCE ticket;
                CREATE TABLE parcel(id BIGSERIAL PRIMARY KEY, ticket BIGINT DEFAULT nextval('ticket'), town VARCHAR(40));
                CREATE TABLE scan(id SERIAL PRIMARY KEY, parcel BIGINT REFERENCES parcel, at TIMESTAMP);
                CREATE INDEX ON scan(parcel);
                """);
        DataSource source = nodes.get(0).dataSource(Map.of("compatibility", "postgresql-15"));
        Flyway flyway = Flyway.configure()
                .dataSource(source)
                .locations("filesystem:" + migrations)
                .baselineOnMigrate(true)
                .baselineVersion("0")
                .load();
        flyway.migrate();
        flyway.migrate();
        JdbcTemplate application = new JdbcTemplate(source);
        application.update("INSERT INTO parcel(town) VALUES('Ulm')");
        application.update("INSERT INTO parcel(id, ticket) VALUES(7, nextval('ticket'))");
        application.queryForObject("SELECT nextval('ticket')", Long.class);
        application.queryForList("SELECT p.id FROM parcel p WHERE p.town = ?", "Ulm");

        await().atMost(LocalCluster.TIMEOUT)
                .until(() -> admin.get("/admin/statements").text().contains("p.town"));
        assertThat(JsonMapper.shared()
                        .readTree(admin.get("/admin/statements").text())
                        .path("statements"))
                .filteredOn(statement -> statement.path("scans").asBoolean(false))
                .map(statement -> statement.path("sql").asString())
                .filteredOn(sql -> !sql.contains("orders"))
                .singleElement()
                .asString()
                .contains("p.town");
    }

    @Test
    void theButtonsOfADialogStayInSightHoweverLongItsStatementIs() throws Exception {
        String columns = IntStream.range(0, 60).mapToObj(i -> "o1_0.customer").collect(Collectors.joining(","));
        browser.go("/console/#transactions");
        browser.resize(390, 600);
        try (Connection connection = dataSource(0, "billing").getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("BEGIN ISOLATION LEVEL READ COMMITTED");
            statement.execute("SELECT " + columns + " FROM orders o1_0 WHERE id = 1 FOR UPDATE");
            browser.press("End");

            assertThat(browser.evaluate("(box => document.elementFromPoint(box.right - 5, box.bottom - 5)?.innerText)"
                            + "(document.querySelector('dialog .danger').getBoundingClientRect())"))
                    .isEqualTo("Roll back");
            picture("dialog");
            browser.press("Roll back");
        } finally {
            browser.resize(1280, 900);
        }
    }

    @Test
    void noRowScrollsAboveTheHeaderOfItsTable() throws IOException {
        for (int i = 0; i < 40; i++) {
            jdbc(0).queryForList("SELECT id AS c" + i + " FROM orders WHERE id = 1");
        }
        browser.go("/console/#statements");
        await().atMost(LocalCluster.TIMEOUT)
                .ignoreExceptions()
                .until(() -> browser.texts("tbody tr").size() > 30);

        browser.evaluate("document.querySelector('.scroll').scrollTop = 200");

        assertThat(browser.evaluate(
                        "['.scroll', 'th'].map(one => document.querySelector(one).getBoundingClientRect().top)"
                                + ".reduce((list, header) => header - list < 1)"))
                .isEqualTo(true);
        picture("scrolled");
    }

    @Test
    void saysThatVacuumDoesNothing() throws IOException {
        browser.go("/console/#sql");
        browser.write("vacuum");
        browser.pressControlEnter();

        browser.see(".done", "VACUUM did nothing");
        picture("vacuum");
    }

    @Test
    void theRolesOfMembersFollowFromTheProperties() throws IOException {
        HttpSql.Reply reply = admin.post("/admin/members/0/demote", "");

        assertThat(reply.status()).isEqualTo(422);
        assertThat(reply.text()).contains("lightraft.nodes");
    }
}
