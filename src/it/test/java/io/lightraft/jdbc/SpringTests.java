package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.spring.BootDefaults;
import io.lightraft.jdbc.spring.DialectProvider;
import io.lightraft.jdbc.spring.SqliteDefaults;
import io.lightraft.jdbc.value.CompatibilityMode;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.bootstrap.DefaultBootstrapContext;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.FileSystemResource;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.data.relational.core.dialect.Dialect;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.jdbc.support.incrementer.SqliteMaxValueIncrementer;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests the driver with Spring. */
class SpringTests {

    private static @Nullable String driver(String url) {
        return property("spring.datasource.driver-class-name", url);
    }

    private static @Nullable String property(String name, String url) {
        return property(name, Map.of("spring.datasource.url", url, "place", "db1:4001"));
    }

    private static @Nullable String property(String name, Map<String, Object> application) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new MapPropertySource("application", application));
        new BootDefaults()
                .onApplicationEvent(new ApplicationEnvironmentPreparedEvent(
                        new DefaultBootstrapContext(), new SpringApplication(), new String[0], environment));
        return environment.getProperty(name);
    }

    @Test
    void whatIsLeftOfTheEarlierDatabaseIsReplaced() {
        String driver = "spring.datasource.driver-class-name";
        String locations = "spring.flyway.locations";
        Map<String, Object> application = Map.of(
                "spring.datasource.url",
                "jdbc:lightraft://db1:4001/?compatibility=postgresql-15",
                driver,
                "org.postgresql.Driver",
                locations + "[0]",
                "db/common",
                locations + "[1]",
                "db/{vendor}");

        assertThat(property(driver, application)).isEqualTo(Driver.class.getName());
        assertThat(property(locations, application)).isEqualTo("db/common,db/postgresql");
        assertThat(property(driver, Map.of("spring.datasource.url", "jdbc:h2:mem:", driver, "org.h2.Driver")))
                .isEqualTo("org.h2.Driver");
    }

    @Test
    void theUrlIsTheOnlySetting() {
        assertThat(driver("jdbc:lightraft://db1:4001/")).isEqualTo(Driver.class.getName());
        assertThat(driver("jdbc:lightraft://${place}/")).isEqualTo(Driver.class.getName());
        SqliteDefaults.of(new StandardEnvironment(), CompatibilityMode.SQLITE)
                .forEach((name, value) ->
                        assertThat(property(name, "jdbc:lightraft://db1:4001/")).isEqualTo(value));
    }

    /** Spring Boot runs the script at every start. */
    @Test
    void theDriversOwnScriptRunsAgainAndAgain() {
        String script = String.valueOf(SqliteDefaults.of(new StandardEnvironment(), CompatibilityMode.SQLITE)
                .get("spring.integration.jdbc.schema"));
        Path file = Path.of("src/adapters/main/resources", script.replaceFirst("^classpath:", ""));
        SingleConnectionDataSource memory = new SingleConnectionDataSource("jdbc:sqlite::memory:", true);
        ResourceDatabasePopulator populator = new ResourceDatabasePopulator(new FileSystemResource(file));
        populator.execute(memory);
        populator.execute(memory);
        assertThat(new JdbcTemplate(memory).queryForList("SELECT name FROM sqlite_schema", String.class))
                .contains("INT_LOCK");
        memory.destroy();
    }

    @Test
    void quartzGetsJobStorePropertiesOnlyIfItUsesTheDatabase() {
        String name = "spring.quartz.properties.org.quartz.jobStore.acquireTriggersWithinLock";
        String url = "jdbc:lightraft://db1/";
        assertThat(property(name, Map.of("spring.datasource.url", url))).isNull();
        assertThat(property(name, Map.of("spring.datasource.url", url, "spring.quartz.job-store-type", "jdbc")))
                .isEqualTo("true");
    }

    @Test
    void quartzRetriesACheckInBeforeItIsTakenForDead() {
        Map<String, Object> application =
                Map.of("spring.datasource.url", "jdbc:lightraft://db1/", "spring.quartz.job-store-type", "jdbc");
        assertThat(property("spring.quartz.properties.org.quartz.scheduler.dbFailureRetryInterval", application))
                .isEqualTo("1000");
    }

    @Test
    void theSameGoesForASecondDataSource() {
        Map<String, Object> application = Map.of(
                "spring.datasource.url", "jdbc:postgresql://db1/shop",
                "reports.datasource.url", "jdbc:lightraft://db1:4001/?level=none");
        assertThat(property("reports.datasource.driver-class-name", application))
                .isEqualTo(Driver.class.getName());
        assertThat(property("spring.datasource.driver-class-name", application)).isNull();
        assertThat(property("spring.jooq.sql-dialect", application)).isNull();
    }

    @Test
    void aUrlThatAnotherOverridesSetsNoDriver() {
        Map<String, Object> application =
                Map.of("spring.datasource.url", "jdbc:h2:mem:", "spring.dataSource.url", "jdbc:lightraft://db1/");

        assertThat(property("spring.dataSource.driver-class-name", application)).isNull();
    }

    @Test
    void applicationsWithAnotherDatabaseAreLeftAlone() {
        assertThat(driver("jdbc:postgresql://db1/shop")).isNull();
        assertThat(driver("${missing}")).isNull();
        assertThat(driver("${spring.datasource.url}")).as("a circle").isNull();
    }

    @Test
    void aProgramsOwnInsertOfNullTakesNoLock() throws Exception {
        try (OneNode node = OneNode.shared();
                Connection inserting = node.connect("?begin=concurrent");
                Connection other = node.connect("?begin=concurrent")) {
            inserting.createStatement().execute("CREATE TABLE ticket(id INTEGER PRIMARY KEY)");
            inserting.setAutoCommit(false);
            other.setAutoCommit(false);

            inserting.createStatement().execute("insert into ticket values(null)");

            assertThat(other.createStatement().execute("SELECT 1 FOR UPDATE NOWAIT"))
                    .isTrue();
        }
    }

    /** Spring Batch draws its ids like this, and then writes inside a Java lock. */
    @Test
    void concurrentTransactionsDrawIdsFromASequenceTableWithoutConflicts() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try (OneNode node = OneNode.shared()) {
            new Driver(); // loading the class registers the driver
            DriverManagerDataSource source = new DriverManagerDataSource(node.url + "?begin=concurrent");
            JdbcTemplate db = new JdbcTemplate(source);
            db.execute("CREATE TABLE seq(id INTEGER PRIMARY KEY AUTOINCREMENT); CREATE TABLE job(id UNIQUE)");
            SqliteMaxValueIncrementer ids = new SqliteMaxValueIncrementer(source, "seq", "id");
            TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(source));
            Callable<Integer> launch = () -> transaction.execute(status -> {
                long id = ids.nextLongValue();
                synchronized (db) {
                    return db.update("INSERT INTO job VALUES(?)", id);
                }
            });

            for (Future<Integer> inserted : threads.invokeAll(Collections.nCopies(40, launch))) {
                assertThat(inserted.get()).isOne();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void templatesAndTransactionsWorkAsWithAnyDatabase() throws Exception {
        try (OneNode node = OneNode.shared()) {
            new Driver(); // loading the class registers the driver
            DriverManagerDataSource source = new DriverManagerDataSource(node.url);
            JdbcTemplate template = new JdbcTemplate(source);
            template.execute("CREATE TABLE t(id INTEGER PRIMARY KEY, v TEXT UNIQUE)");
            Number key = new SimpleJdbcInsert(source)
                    .withTableName("t")
                    .usingGeneratedKeyColumns("id")
                    .executeAndReturnKey(Map.of("v", "a"));
            assertThat(key.longValue()).isOne();
            assertThat(template.update("INSERT INTO t(v) VALUES(?)", (Object) null))
                    .isOne();

            TransactionTemplate transaction = new TransactionTemplate(new JdbcTransactionManager(source));
            transaction.executeWithoutResult(status -> {
                template.update("INSERT INTO t(v) VALUES('b')");
                status.setRollbackOnly();
            });
            assertThat(template.queryForList("SELECT v FROM t WHERE v IS NOT NULL", String.class))
                    .isEqualTo(List.of("a"));
            assertThatThrownBy(() -> template.update("INSERT INTO t(v) VALUES('a')"))
                    .isInstanceOf(DuplicateKeyException.class);

            Dialect dialect = new DialectProvider().getDialect(template).orElseThrow();
            assertThat(template.queryForList(
                            "SELECT id FROM t ORDER BY id " + dialect.limit().getOffset(1), Long.class))
                    .isEqualTo(List.of(2L));
        }
    }
}
