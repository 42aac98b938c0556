package io.lightraft.cluster.damage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.app.config.StartupException;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.embedded.EmbeddedNode;
import io.lightraft.embedded.LightraftProperties;
import io.lightraft.node.api.Fault;
import io.lightraft.node.storage.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;

/** An application whose disk has less than minFreeBytes left can restart, and can make room. */
@Tag("thorough")
class StarterOnFullDiskTests {

    private static final int LEFT_BYTES = 24 << 20;

    @TempDir
    Path directory;

    private SmallDisk disk;
    private EmbeddedNode node;

    @BeforeEach
    void start() throws IOException {
        disk = SmallDisk.mount(directory.resolve("data"), 120);
        node = new EmbeddedNode(LightraftProperties.in(disk.directory()), failure -> {});
        node.start();
    }

    @AfterEach
    void stop() {
        if (disk != null) {
            node.stop();
            disk.close();
        }
    }

    private void restartOnFullDisk() throws IOException {
        node.stop();
        disk.fillUpTo(LEFT_BYTES);
        node.start();
        await().atMost(LocalCluster.TIMEOUT)
                .until(() -> node.status().condition().fault() == Fault.LOW_DISK_SPACE);
    }

    private static void run(DataSource source, String... statements) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    private int migrate(DataSource source) {
        node.beginSchemaChange();
        try {
            return Flyway.configure()
                    .dataSource(source)
                    .locations("filesystem:" + directory.resolve("migrations"))
                    .load()
                    .migrate()
                    .migrationsExecuted;
        } finally {
            node.endSchemaChange();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sqlite", "postgresql-15"})
    void flywayAndAScriptThatHasRunBeforeRunAgainButNothingIsAdded(String compatibility) throws Exception {
        DataSource source = node.dataSource(Map.of("compatibility", compatibility));
        Path migrations = Files.createDirectory(directory.resolve("migrations"));
        Files.writeString(migrations.resolve("V1__fruit.sql"), "CREATE TABLE fruit(name TEXT PRIMARY KEY);");
        String[] script = {
            "CREATE TABLE IF NOT EXISTS basket(size INTEGER)",
            "CREATE INDEX IF NOT EXISTS by_size ON basket(size)",
            "INSERT INTO fruit VALUES('fig') ON CONFLICT DO NOTHING"
        };
        assertThat(migrate(source)).isOne();
        run(source, script);

        restartOnFullDisk();

        assertThat(migrate(source)).isZero();
        run(source, script);
        assertThatThrownBy(() -> run(source, "INSERT INTO fruit VALUES('plum')"))
                .message()
                .contains("disk full on node 0")
                .doesNotContainIgnoringCase("retry")
                .doesNotContainIgnoringCase("try again");
        assertThat(new JdbcTemplate(source).queryForList("SELECT name FROM fruit", String.class))
                .containsExactly("fig");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DROP TABLE event",
                "DROP TABLE event, note CASCADE",
                "DROP INDEX by_body",
                "TRUNCATE event RESTART IDENTITY",
                "DELETE FROM event WHERE id IN (SELECT id FROM event LIMIT 5000)"
            })
    void theWaysOutWorkWithPostgresCompatibility(String sql) throws Exception {
        DataSource source = node.dataSource(Map.of("compatibility", "postgresql-15"));
        run(
                source,
                "CREATE SEQUENCE ticket",
                "CREATE TABLE event(id BIGSERIAL PRIMARY KEY, ticket BIGINT DEFAULT nextval('ticket'), body BYTEA)",
                "CREATE TABLE note(id SERIAL PRIMARY KEY, ticket BIGINT DEFAULT nextval('ticket'))",
                "CREATE INDEX by_body ON event(body)",
                "INSERT INTO event(body) VALUES(zeroblob(100000))");
        restartOnFullDisk();

        run(source, sql);

        assertThat(new JdbcTemplate(source).queryForObject("PRAGMA freelist_count", Long.class))
                .isGreaterThan(20);
    }

    @Test
    void withoutAnySpaceTheStartSaysSoAndWorksOnceThereIsSome() throws Exception {
        run(node.dataSource(), "CREATE TABLE fruit(name)");
        node.stop();
        disk.fillUpTo(0);

        assertThatThrownBy(node::start).isInstanceOf(StartupException.class).hasMessageContaining("is full");

        disk.clear();
        node.start();
        run(node.dataSource(), "INSERT INTO fruit VALUES('fig')");
    }
}
