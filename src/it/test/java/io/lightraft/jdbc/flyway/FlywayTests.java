package io.lightraft.jdbc.flyway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.BaseCallback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.internal.database.DatabaseTypeRegister;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("thorough")
class FlywayTests {

    @Test
    void migratesAndCleansWithOnlyTheUrl(@TempDir Path scripts) throws Exception {
        Files.writeString(scripts.resolve("V1__tables.sql"), """
                CREATE TABLE a(id INTEGER PRIMARY KEY AUTOINCREMENT);
                CREATE TABLE b(a INT REFERENCES a);
                CREATE TRIGGER t AFTER INSERT ON a BEGIN INSERT INTO b VALUES (new.id); END;
                CREATE VIRTUAL TABLE words USING fts5(t);
                CREATE VIRTUAL TABLE terms USING fts5vocab(words, row);
                CREATE VIRTUAL TABLE boxes USING rtree(id, low, high);
                INSERT INTO a DEFAULT VALUES;
                """);
        try (OneNode node = OneNode.shared()) {
            Flyway flyway = Flyway.configure()
                    .dataSource(node.url, null, null)
                    .locations("filesystem:" + scripts)
                    .cleanDisabled(false)
                    .load();

            assertThat(flyway.migrate().migrationsExecuted).isOne();
            assertThat(flyway.migrate().migrationsExecuted).isZero();
            flyway.clean();
            assertThat(flyway.migrate().migrationsExecuted).isOne();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?isolation=read-committed", "?compatibility=postgresql-15"})
    void buildsAnIndexConcurrentlyOutsideATransaction(String properties, @TempDir Path scripts) throws Exception {
        Files.writeString(
                scripts.resolve("V1__table.sql"), "CREATE TABLE a(n INT);\nCREATE INDEX concurrently ON a(n);");
        Files.writeString(scripts.resolve("V2__indexes.sql"), """
                CREATE INDEX CONCURRENTLY one ON a(n);
                create unique index concurrently "two" on a(n);
                """);
        try (OneNode node = OneNode.shared()) {
            Flyway flyway = Flyway.configure()
                    .dataSource(node.url + properties, null, null)
                    .locations("filesystem:" + scripts)
                    .load();

            assertThat(flyway.migrate().migrationsExecuted).isEqualTo(2);
            try (Connection connection = node.connect("");
                    ResultSet indexes = connection
                            .createStatement()
                            .executeQuery("SELECT count(*) FROM pragma_index_list('a') WHERE NOT partial")) {
                indexes.next();
                assertThat(indexes.getInt(1)).isEqualTo(3);
            }
        }
    }

    private static FluentConfiguration forPostgresql(String url, Path scripts) {
        return Flyway.configure().dataSource(url, null, null).locations("filesystem:" + scripts);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO a VALUES(1);",
                "BEGIN; INSERT INTO a VALUES(1); COMMIT;",
                "CREATE INDEX CONCURRENTLY i ON a(n);"
            })
    void aSecondInstanceIsLockedOutUntilTheMigrationIsRecorded(String migration, @TempDir Path scripts)
            throws Exception {
        Files.writeString(scripts.resolve("V1__table.sql"), "CREATE TABLE a(n int);");
        try (OneNode node = OneNode.shared()) {
            String url = node.url + "?compatibility=postgresql-15";
            forPostgresql(url, scripts).load().migrate();
            Files.writeString(scripts.resolve("V2__change.sql"), migration);
            Flyway impatient = forPostgresql(url + "&socketTimeout=1s", scripts)
                    .lockRetryCount(0)
                    .load();
            BaseCallback startsSecond = new BaseCallback() {
                @Override
                public void handle(Event event, Context context) {
                    if (event == Event.AFTER_EACH_MIGRATE) {
                        assertThatThrownBy(impatient::migrate).isInstanceOf(FlywayException.class);
                    }
                }
            };

            assertThat(forPostgresql(url, scripts)
                            .callbacks(startsSecond)
                            .load()
                            .migrate()
                            .migrationsExecuted)
                    .isOne();
            assertThat(forPostgresql(url, scripts).load().migrate().migrationsExecuted)
                    .isZero();
        }
    }

    @Test
    void splitsAScriptAsPostgresqlDoes(@TempDir Path scripts) throws Exception {
        Files.writeString(scripts.resolve("V1__tables.sql"), """
                CREATE TABLE shop.a(s text);
                COMMENT ON TABLE a IS $$it's; here$$;
                INSERT INTO a VALUES($x$it ${word}';$x$);
                /* /* */ DROP TABLE a; */
                CREATE TABLE IF NOT EXISTS a(n int);
                COMMENT ON TABLE a IS E'it\\'s';
                """);
        try (OneNode node = OneNode.shared();
                Connection connection = node.connect("")) {
            forPostgresql(node.url + "?compatibility=postgresql-15", scripts)
                    .schemas("shop")
                    .placeholders(Map.of("word", "one"))
                    .load()
                    .migrate();

            ResultSet row = connection.createStatement().executeQuery("SELECT s FROM a");
            assertThat(row.next()).isTrue();
            assertThat(row.getString(1)).isEqualTo("it one';");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "?compatibility=postgresql-15",
                "?compatibility=postgresql-15&isolation=serializable",
                "?begin=immediate"
            })
    void instancesThatStartTogetherRunEachMigrationOnce(String properties, @TempDir Path scripts) throws Exception {
        Files.writeString(scripts.resolve("V1__table.sql"), "CREATE TABLE a(n);");
        for (int version = 2; version <= 9; version++) {
            Files.writeString(scripts.resolve("V" + version + "__row.sql"), "INSERT INTO a VALUES (1);");
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        try (OneNode node = OneNode.shared()) {
            Callable<Integer> instance = () -> Flyway.configure()
                    .dataSource(node.url + properties, null, null)
                    .locations("filesystem:" + scripts)
                    .load()
                    .migrate()
                    .migrationsExecuted;
            int executed = 0;
            for (Future<Integer> done : threads.invokeAll(Collections.nCopies(4, instance))) {
                executed += done.get();
            }

            assertThat(executed).isEqualTo(9);
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void logsNoSecrets() {
        assertThat(DatabaseTypeRegister.redactJdbcUrl("jdbc:lightraft://a:1/?token=secret&password=secret&begin=auto"))
                .doesNotContain("secret")
                .contains("begin=auto");
    }
}
