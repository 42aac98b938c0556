package io.lightraft.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.restore.Restore;
import io.lightraft.backup.restore.RestoreProgress;
import io.lightraft.backup.restore.Target;
import io.lightraft.backup.store.Places;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.embedded.actuator.LightraftActuatorAutoConfiguration;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.MediaType;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.web.client.RestClient;

/** Tests an application's backups: the download from its actuator, and the continuous one. */
class BackupEndpointTests {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({LightraftAutoConfiguration.class, LightraftActuatorAutoConfiguration.class})
    static class Application {}

    /** {@code curl -C -} resumes a download, but the rest would come from a different backup. */
    @Tag("thorough")
    @Test
    void aDownloadThatIsResumedBeginsAnew(@TempDir Path directory) throws Exception {
        try (ConfigurableApplicationContext application = new SpringApplicationBuilder(Application.class)
                .properties(
                        "spring.config.name=none",
                        "server.port=0",
                        "server.address=127.0.0.1",
                        "management.endpoints.web.exposure.include=lightraft",
                        "lightraft.directory=" + directory)
                .run()) {
            URI backup = URI.create("http://127.0.0.1:"
                    + application.getEnvironment().getProperty("local.server.port") + "/actuator/lightraft/backup");
            HttpRequest rest =
                    HttpRequest.newBuilder(backup).header("Range", "bytes=100-").build();
            HttpResponse<byte[]> answer = HttpClient.newHttpClient().send(rest, BodyHandlers.ofByteArray());
            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.headers().firstValueAsLong("Content-Length")).hasValue(answer.body().length);
            assertThat(new String(answer.body(), 0, 15, UTF_8)).isEqualTo("SQLite format 3");
        }
    }

    @Test
    @Tag("thorough")
    void backsUpContinuouslyAndReportsIt(@TempDir Path directory) throws Exception {
        Path backup = Files.createDirectory(directory.resolve("backup"));
        try (ConfigurableApplicationContext application = new SpringApplicationBuilder(Application.class)
                .properties(
                        "spring.config.name=none",
                        "server.port=0",
                        "server.address=127.0.0.1",
                        "management.endpoints.web.exposure.include=health,lightraft",
                        "management.endpoint.health.show-details=always",
                        "lightraft.directory=" + directory.resolve("data"),
                        "lightraft.backup.to=" + backup)
                .run()) {
            RestClient actuator = RestClient.builder()
                    .requestFactory(new JdkClientHttpRequestFactory())
                    .baseUrl("http://127.0.0.1:" + application.getEnvironment().getProperty("local.server.port")
                            + "/actuator")
                    .build();
            JdbcTemplate database = new JdbcTemplate(application.getBean(DataSource.class));
            database.execute("CREATE TABLE t(a)");

            await().atMost(Duration.ofMinutes(2))
                    .until(
                            () -> actuator.get()
                                    .uri("/health/lightraftBackup")
                                    .retrieve()
                                    .body(String.class),
                            health -> health.contains("proven"));
            assertThat(actuator.get().uri("/lightraft/backups").retrieve().body(String.class))
                    .contains("\"savedBy\":0", "\"warning\":null");
            assertThat(actuator.post()
                            .uri("/lightraft/backups")
                            .contentType(MediaType.APPLICATION_JSON)
                            .retrieve()
                            .body(String.class))
                    .contains("\"done\":\"backups\"");
            assertThat(application
                            .getBean(MeterRegistry.class)
                            .get("lightraft.backup.problems")
                            .gauge()
                            .value())
                    .isZero();
            database.execute("INSERT INTO t VALUES('saved when the application stops')");
        }

        Path file = directory.resolve("restored.sqlite");
        try (Place place = Places.open(new PlaceSettings(backup.toString(), null, null, null))) {
            new Restore(place, BackupOrigin.here("embedded", ""), RestoreProgress.NONE).run(null, Target.NEWEST, file);
        }
        assertThat(new JdbcTemplate(new DriverManagerDataSource("jdbc:sqlite:" + file)).queryForList("SELECT a FROM t"))
                .hasSize(1);
    }
}
