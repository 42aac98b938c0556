package io.lightraft.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.LongRunning;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.NpmPackages;
import io.lightraft.cluster.fixture.ProcessCluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each tool changes a schema at least three times, and rebuilds a table that other tables refer to. Those tables must
 * lose no row. Skipped if npm is not installed.
 */
@Tag("thorough")
@LongRunning
class SchemaChangesIT {

    private static final int STEPS = 4;

    @TempDir
    static Path directory;

    private static NpmPackages packages;
    private static ProcessCluster cluster;

    @BeforeAll
    static void install() throws Exception {
        packages = NpmPackages.install("npm-schema");
        cluster = new ProcessCluster(directory);
        cluster.startAll();
    }

    @AfterAll
    static void destroy() throws InterruptedException {
        if (cluster != null) {
            cluster.destroy();
        }
    }

    /** Drops all tables, because some tools drop the tables that they don't know. */
    @BeforeEach
    void dropAllTables() throws Exception {
        HttpSql sql = cluster.http(0);
        for (String table :
                sql.rows("SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB 'sqlite_*'")) {
            sql.run("DROP TABLE \"" + table + "\"");
        }
    }

    private static String url() {
        return "http://127.0.0.1:" + cluster.files.http(0);
    }

    @Test
    void drizzleKitPush() throws Exception {
        HttpSql sql = cluster.http(0);
        for (int step = 0; step < STEPS; step++) {
            Map<String, String> environment = Map.of("URL", url(), "STEP", "" + step);
            packages.run(environment, "npx", "drizzle-kit", "push", "--force", "--config", "drizzle.config.mjs");
            if (step == 0) {
                sql.run(
                        "INSERT INTO users(name) VALUES('ann'), ('bob')",
                        "INSERT INTO posts(user_id, title) VALUES(1, 'a'), (2, 'b'), (2, 'c')");
            }
            assertThat(sql.rows("SELECT title FROM posts ORDER BY id"))
                    .as("step " + step)
                    .containsExactly("a", "b", "c");
        }
        assertThat(sql.rows("SELECT name || city FROM users")).containsExactly("annRome", "bobRome");
    }

    @ParameterizedTest
    @ValueSource(strings = {"push", "migrations"})
    void payload(String way) throws Exception {
        for (int step = 0; step < STEPS; step++) {
            packages.run(Map.of(), "node", "--import", "tsx", "payload.mjs", url(), way, "" + step);
        }
    }

    @Test
    void knex() throws Exception {
        packages.run(Map.of(), "node", "knex.mjs", url());
    }

    @ParameterizedTest
    @ValueSource(strings = {"update", "migrations"})
    void mikroOrm(String way) throws Exception {
        packages.run(Map.of(), "node", "mikro-orm.mjs", url(), way);
    }
}
