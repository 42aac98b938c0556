package io.lightraft.jdbc.flyway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.jdbc.OneNode;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.api.migration.Context;
import org.flywaydb.core.api.migration.JavaMigration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A migration without a transaction runs once, whatever happens to the transactions beside it. */
@Tag("thorough")
class MigrationLockTests {

    private static final String POSTGRESQL = "?compatibility=postgresql-15";
    private static final String CLAIM = "SELECT migration_lock FROM flyway_schema_history_lock";

    private interface Step {
        void run(Connection migrating) throws Exception;
    }

    /** Multiplies the price, and then takes a further step. */
    private record ToCents(boolean canExecuteInTransaction, Step then) implements JavaMigration {
        @Override
        public MigrationVersion getVersion() {
            return MigrationVersion.fromVersion("2");
        }

        @Override
        public String getDescription() {
            return "to cents";
        }

        @Override
        public @Nullable Integer getChecksum() {
            return null;
        }

        @Override
        public void migrate(Context context) throws Exception {
            run(context.getConnection(), "UPDATE item SET price = price * 100");
            then.run(context.getConnection());
        }
    }

    private static void run(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private static FluentConfiguration flyway(String url) {
        return Flyway.configure().dataSource(url, null, null).locations(new String[0]);
    }

    private static int migrate(String url, Step then) {
        return flyway(url).javaMigrations(new ToCents(false, then)).load().migrate().migrationsExecuted;
    }

    /** Returns a database at version 1, with a price of 5. */
    private static JdbcTemplate shop(String url) {
        JdbcTemplate db = new JdbcTemplate(new DriverManagerDataSource(url));
        db.execute("CREATE TABLE item(price bigint); INSERT INTO item VALUES (5)");
        flyway(url).baselineOnMigrate(true).load().migrate();
        return db;
    }

    private static long price(JdbcTemplate db) {
        return db.queryForObject("SELECT price FROM item", Long.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", POSTGRESQL, POSTGRESQL + "&isolation=serializable"})
    void theLockOutlastsAHandover(String options) throws Exception {
        try (LocalCluster cluster = LocalCluster.shared()) {
            String url = cluster.files.jdbcUrl() + options;
            JdbcTemplate db = shop(url);
            CompletableFuture<Integer> second = new CompletableFuture<>();

            int first = migrate(url, migrating -> {
                second.completeAsync(() -> migrate(url, any -> {}), task -> new Thread(task).start());
                int before = db.queryForObject(CLAIM, Integer.class);
                int leader = cluster.awaitLeader();
                cluster.http(leader).post("/admin/leader", "{\"nodeId\":" + (leader + 1) % 3 + "}");
                LocalCluster.soon().until(() -> db.queryForObject(CLAIM, Integer.class) != before);
                assertThat(second).isNotDone();
            });

            assertThat(first).isOne();
            assertThat(second.get(1, TimeUnit.MINUTES)).isZero();
            assertThat(price(db)).isEqualTo(500);
        }
    }

    @Test
    void theClaimOfADeadInstanceEnds() {
        try (OneNode node = OneNode.shared()) {
            JdbcTemplate db = shop(node.url + POSTGRESQL);
            db.update("UPDATE flyway_schema_history_lock SET migration_lock = 4711");

            assertThat(migrate(node.url + POSTGRESQL, any -> {})).isOne();
            assertThat(db.queryForObject(CLAIM, Integer.class)).isEqualTo(LockRow.FREE);
        }
    }

    @Test
    void anInstanceThatWasTakenForDeadStops() {
        try (OneNode node = OneNode.shared()) {
            JdbcTemplate db = shop(node.url);

            assertThatThrownBy(() -> migrate(node.url, migrating -> {
                        db.update("UPDATE flyway_schema_history_lock SET migration_lock = 4711"); // ignores row locks
                        HttpSql admin = new HttpSql(node.httpPort);
                        for (String id : admin.get("/admin/transactions").json().findValuesAsString("id")) {
                            admin.delete("/admin/transactions/" + id, "");
                        }
                        LocalCluster.soon().until(migrating::isClosed);
                        run(migrating, "UPDATE item SET price = 0");
                    }))
                    .hasMessageContaining("Another instance has taken over");
            assertThat(price(db)).isEqualTo(500);
        }
    }

    @Test
    void aLockTableThatWasEmptiedStillLocks() {
        try (OneNode node = OneNode.shared()) {
            String url = node.url + POSTGRESQL;
            shop(url).update("DELETE FROM flyway_schema_history_lock");
            Flyway impatient = flyway(url + "&socketTimeout=1s")
                    .lockRetryCount(0)
                    .javaMigrations(new ToCents(false, any -> {}))
                    .load();

            int applied =
                    migrate(url, any -> assertThatThrownBy(impatient::migrate).hasMessageContaining("lockRetryCount"));

            assertThat(applied).isOne();
        }
    }
}
