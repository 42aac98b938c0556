package io.lightraft.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.embedded.actuator.LightraftActuatorAutoConfiguration;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Downloads an application's database from its actuator. */
class BackupEndpointTests {

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({LightraftAutoConfiguration.class, LightraftActuatorAutoConfiguration.class})
    static class Application {}

    /** {@code curl -C -} resumes a download, but the rest would come from a different backup. */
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
            assertThat(new String(answer.body(), 0, 15, UTF_8)).isEqualTo("SQLite format 3");
        }
    }
}
