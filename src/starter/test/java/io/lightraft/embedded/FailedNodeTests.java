package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.embedded.actuator.LightraftActuatorAutoConfiguration;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.util.FileSystemUtils;

/** Tests what happens to an application when its node fails, here because the node's data was deleted. */
@Timeout(120)
class FailedNodeTests {

    @TempDir
    Path directory;

    @Tag("thorough")
    @Test
    void theApplicationGoesOnAndIsTold() {
        Path data = directory.resolve("data");
        List<NodeFailedEvent> events = new CopyOnWriteArrayList<>();
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        LightraftAutoConfiguration.class, LightraftActuatorAutoConfiguration.class))
                .withPropertyValues("lightraft.directory=" + data)
                .withInitializer(
                        context -> context.addApplicationListener((ApplicationListener<NodeFailedEvent>) events::add))
                .run(context -> {
                    JdbcTemplate db = new JdbcTemplate(context.getBean(DataSource.class));
                    db.execute("CREATE TABLE t(a)");
                    HealthIndicator node = context.getBean("nodeHealthIndicator", HealthIndicator.class);
                    assertThat(node.health(true).getStatus()).isEqualTo(Status.UP);

                    FileSystemUtils.deleteRecursively(data);
                    await().untilAsserted(() -> assertThat(events).hasSize(1));
                    Health health = node.health(true);
                    assertThat(health.getStatus()).isEqualTo(Status.DOWN);
                    assertThat(health.getDetails().toString()).contains("was deleted while this node was running");
                    assertThatThrownBy(() -> db.update("INSERT INTO t VALUES(1)"))
                            .hasStackTraceContaining("was deleted while this node was running");
                    assertThat(context.isRunning()).isTrue();
                });
    }
}
