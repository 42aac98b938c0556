package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests what an application's actuator shows of transactions. */
class TransactionsEndpointTests {

    private final HttpClient http = HttpClient.newHttpClient();

    @Tag("thorough")
    @Test
    void answersOperationsWithTheServersFields(@TempDir Path directory) throws Exception {
        try (ConfigurableApplicationContext application = new SpringApplicationBuilder(
                                BackupEndpointTests.Application.class)
                        .properties(
                                "spring.config.name=none",
                                "server.port=0",
                                "spring.application.name=shop",
                                "spring.jackson.property-naming-strategy=SNAKE_CASE",
                                "server.address=127.0.0.1",
                                "management.endpoints.web.exposure.include=lightraft",
                                "lightraft.directory=" + directory)
                        .run();
                Connection connection = application.getBean(DataSource.class).getConnection();
                Statement statement = connection.createStatement()) {
            URI endpoint = URI.create("http://127.0.0.1:"
                    + application.getEnvironment().getProperty("local.server.port") + "/actuator/lightraft/");
            connection.setAutoCommit(false);
            statement.execute("CREATE TABLE t(n DEFAULT 5)");

            HttpRequest list =
                    HttpRequest.newBuilder(endpoint.resolve("transactions")).build();
            JsonNode holder = new JsonMapper()
                    .readTree(http.send(list, BodyHandlers.ofString()).body())
                    .get("holder");
            assertThat(holder.get("firstStatement").asString()).isEqualTo("CREATE TABLE t(n DEFAULT ?)");
            assertThat(holder.get("client").asString()).isEqualTo("this application (shop)");
            MeterRegistry meters = application.getBean(MeterRegistry.class);
            assertThat(meters.get("lightraft.sql.transactions").gauge().value()).isEqualTo(1);

            assertThat(rollBack(endpoint, "nonsense").statusCode()).isEqualTo(400);
            assertThat(rollBack(endpoint, holder.get("id").asString()).statusCode())
                    .isEqualTo(200);
            assertThatExceptionOfType(SQLTransactionRollbackException.class)
                    .isThrownBy(connection::commit)
                    .withMessageContaining("an operator ended it");

            assertThat(post(endpoint, "verify", "{}").body())
                    .contains("\"equal\":true", "\"unanswered\":[]", "\"nodeId\":0");
            assertThat(post(endpoint, "leader", "{\"nodeId\":0}").body())
                    .isEqualTo("{\"leaderId\":0,\"done\":\"leader\",\"nodeId\":0}");
            assertThat(post(endpoint, "allow", "{\"index\":17}").body())
                    .isEqualTo("{\"entries\":[],\"done\":\"allow\",\"index\":17}");
            assertThat(post(endpoint, "remove", "{}").statusCode()).isEqualTo(400);
            assertThat(post(endpoint, "remove", "{\"nodeId\":7}").body()).contains("\"status\":409", "\"detail\"");
            assertThat(post(endpoint, "nonsense", "{}").statusCode()).isEqualTo(404);
            connection.setAutoCommit(true);
            assertConsumersAreShownAndRemoved(endpoint, statement, meters);
            assertReadLeasesAreShownAndChanged(endpoint, meters);
            assertAutomaticStatisticsAreSwitched(endpoint);
            assertTheOperatorsToolsAnswer(endpoint);
        }
    }

    private void assertTheOperatorsToolsAnswer(URI endpoint) throws Exception {
        await().untilAsserted(() -> assertThat(get(endpoint, "statements"))
                .contains("\"sql\":\"INSERT INTO orders VALUES(?)\"", "\"runningMillis\":", "\"scans\":false"));
        assertThat(get(endpoint, "cluster")).contains("\"summary\":");
        assertThat(get(endpoint, "slow")).contains("\"unanswered\":");
        assertThat(post(endpoint, "vacuum", "{}").body()).contains("\"done\":\"vacuum\"");
        assertThat(post(endpoint, "vacuum", "{\"timeout\": \"20m\"}").body()).contains("\"done\":\"vacuum\"");
        assertThat(post(endpoint, "vacuum", "{\"timeout\": \"-1s\"}").body()).contains("must be positive");
        assertThat(post(endpoint, "vacuum", "{\"dryRun\": true}").statusCode()).isEqualTo(400);
        assertThat(post(endpoint, "vacuum?dryRun=true", "{}").statusCode()).isEqualTo(400);
        assertThat(post(endpoint, "vacuum", "{\"nodeId\": 1}").body()).contains("takes no nodeId");
    }

    private String get(URI endpoint, String report) throws Exception {
        return http.send(HttpRequest.newBuilder(endpoint.resolve(report)).build(), BodyHandlers.ofString())
                .body();
    }

    private void assertReadLeasesAreShownAndChanged(URI endpoint, MeterRegistry meters) throws Exception {
        HttpRequest show = HttpRequest.newBuilder(endpoint.resolve("leases")).build();
        assertThat(http.send(show, BodyHandlers.ofString()).body()).contains("\"readLeases\":\"all\"");
        await().until(() -> meters.get("lightraft.read.lease.held").gauge().value() == 1);

        assertThat(post(endpoint, "leases", "{\"readLeases\":\"some\"}").body()).contains("none, leader or all");
        assertThat(post(endpoint, "leases", "{\"readLeases\":\"none\"}").body()).contains("\"readLeases\":\"none\"");
        await().until(() -> meters.get("lightraft.read.lease.held").gauge().value() == 0);
    }

    private void assertAutomaticStatisticsAreSwitched(URI endpoint) throws Exception {
        assertThat(post(endpoint, "statistics", "{}").statusCode()).isEqualTo(400);
        assertThat(post(endpoint, "statistics", "{\"autoAnalyze\":false}").body())
                .contains("\"autoAnalyze\":false");
    }

    private void assertConsumersAreShownAndRemoved(URI endpoint, Statement statement, MeterRegistry meters)
            throws Exception {
        statement.execute("CREATE TABLE orders(n)");
        statement.execute("PRAGMA watch='orders'");
        try (ResultSet end = statement.executeQuery("PRAGMA changes='consumer=mail&wait=10ms'")) {
            assertThat(end.next()).isTrue();
            statement.execute("PRAGMA consumed='mail - " + end.getString("position") + "'");
        }
        statement.execute("INSERT INTO orders VALUES(1)");

        HttpRequest list = HttpRequest.newBuilder(endpoint.resolve("changes")).build();
        assertThat(http.send(list, BodyHandlers.ofString()).body()).contains("\"name\":\"mail\"", "\"lagSeconds\":");
        await().ignoreExceptions()
                .until(() ->
                        meters.get("lightraft.changes.consumer.lag").gauge().value() == 1);
        assertThat(post(endpoint, "forget", "{\"consumer\":\"mail\"}").body()).contains("\"lag\":1", "\"forget\"");
        assertThat(post(endpoint, "forget", "{\"consumer\":\"mail\"}").statusCode())
                .isEqualTo(404);
    }

    private HttpResponse<String> rollBack(URI endpoint, String id) throws Exception {
        return post(endpoint, "rollback", "{\"id\":\"" + id + "\"}");
    }

    private HttpResponse<String> post(URI endpoint, String operation, String body) throws Exception {
        return http.send(
                HttpRequest.newBuilder(endpoint.resolve(operation))
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }
}
