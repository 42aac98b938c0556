package io.lightraft.jdbc.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.lightraft.LongRunning;
import io.lightraft.TestOutput;
import io.lightraft.embedded.LightraftAutoConfiguration;
import io.lightraft.jdbc.Driver;
import io.lightraft.jdbc.OneNode;
import io.lightraft.jdbc.changes.Change;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.actuate.endpoint.CompositeHealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.autoconfigure.actuate.endpoint.HealthEndpointAutoConfiguration;
import org.springframework.boot.health.autoconfigure.contributor.HealthContributorAutoConfiguration;
import org.springframework.boot.health.autoconfigure.registry.HealthContributorRegistryAutoConfiguration;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.scheduling.annotation.Async;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.client.RestClient;

/** Applications with {@link OnChange} methods. Each has a pool of one connection, which its listeners must not keep. */
@Tag("thorough")
@Timeout(60)
@LongRunning
class OnChangeTests {

    private static final ConditionFactory SOON =
            await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(10));

    private static OneNode node;
    private static JdbcTemplate db;
    private static int tests;

    private final String table = "t" + ++tests;
    private final Calls calls = new Calls();

    /** What the listeners were called with. */
    static class Calls {

        final List<Object> seen = new CopyOnWriteArrayList<>();
        final CountDownLatch proceed = new CountDownLatch(1);
        volatile Object failsAt = "";

        void add(Object call) throws IOException {
            seen.add(call);
            if (call.equals(failsAt)) {
                throw new IOException("the mail server is down"); // checked, so @Transactional alone would commit
            }
        }
    }

    abstract static class Listener {

        @Autowired
        Calls calls;

        @Autowired
        JdbcTemplate own;
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        node = new OneNode(directory);
        new Driver(); // loading the class registers it
        db = new JdbcTemplate(new DriverManagerDataSource(node.url));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void createTables() {
        run("CREATE TABLE $t(id INTEGER PRIMARY KEY, v); DROP TABLE IF EXISTS effect;"
                + " CREATE TABLE effect(id INTEGER PRIMARY KEY, cause)");
    }

    private void run(String sql) {
        db.execute(sql.replace("$t", table));
    }

    private static List<Long> effects() {
        return db.queryForList("SELECT cause FROM effect ORDER BY id", Long.class);
    }

    private ApplicationContextRunner withoutDataSource(Class<?> listener) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(
                        ChangeListenersAutoConfiguration.class,
                        JdbcTemplateAutoConfiguration.class,
                        DataSourceTransactionManagerAutoConfiguration.class,
                        TransactionAutoConfiguration.class))
                .withPropertyValues("table=" + table)
                .withBean(Calls.class, () -> calls)
                .withBean(listener);
    }

    private ApplicationContextRunner application(Class<?> listener) {
        return withoutDataSource(listener).withBean(HikariDataSource.class, () -> {
            HikariDataSource pool = new HikariDataSource();
            pool.setJdbcUrl(node.url + "?begin=concurrent");
            pool.setMaximumPoolSize(1);
            return pool;
        });
    }

    private static Health health(ApplicationContext context) {
        return context.getBean("changeListenersHealthIndicator", HealthIndicator.class)
                .health();
    }

    private static void awaitHealth(ApplicationContext context, Status status) {
        SOON.until(() -> health(context).getStatus().equals(status));
    }

    private void awaitCalls(Object... expected) {
        SOON.untilAsserted(() -> assertThat(calls.seen).containsExactly(expected));
    }

    static class Cache extends Listener {

        @OnChange("${table}")
        void on(Change change) throws Exception {
            calls.add(change.row().get("id"));
            if ("wait".equals(change.row().get("v"))) {
                calls.proceed.await();
            }
        }

        @OnReset
        void reset(Change change) throws IOException {
            calls.add(change.op());
        }
    }

    @Test
    void aListenerWithoutANameBeginsWithAResetAndGetsRowsAndResetsApart() {
        run("INSERT INTO $t(id) VALUES(9)");
        application(Cache.class).run(context -> {
            assertThat(calls.seen).containsExactly(Change.Op.RESET);

            context.getBean(JdbcTemplate.class).update("INSERT INTO " + table + "(id) VALUES(1), (2)");
            run("ALTER TABLE $t ADD COLUMN w");
            run("DELETE FROM $t WHERE id = 9");

            awaitCalls(Change.Op.RESET, 1L, 2L, Change.Op.SCHEMA, 9L);
        });
    }

    @Test
    void healthNamesTheListenersOnlyIfThereAreAny() {
        AutoConfigurations actuator = AutoConfigurations.of(
                HealthContributorRegistryAutoConfiguration.class,
                HealthContributorAutoConfiguration.class,
                HealthEndpointAutoConfiguration.class);

        application(Cache.class)
                .withConfiguration(actuator)
                .run(context -> assertThat(healthComponents(context)).contains("changeListeners"));
        withoutDataSource(Object.class)
                .withConfiguration(actuator)
                .run(context -> assertThat(healthComponents(context)).containsExactly("ping"));
    }

    private static Set<String> healthComponents(ApplicationContext context) {
        return ((CompositeHealthDescriptor)
                        context.getBean(HealthEndpoint.class).health())
                .getComponents()
                .keySet();
    }

    @Test
    void aFailureIsRetriedAndShownInHealth() {
        calls.failsAt = 2L;
        application(Cache.class).run(context -> {
            run("INSERT INTO $t(id) VALUES(1), (2), (3)");

            awaitHealth(context, Status.DOWN);
            assertThat(health(context).getDetails().get("Cache.on")).asString().contains("mail server");
            calls.failsAt = "";

            awaitHealth(context, Status.UP);
            assertThat(calls.seen).containsOnlyOnce(1L, 3L).endsWith(2L, 2L, 3L);
        });
    }

    static class Mailer extends Listener {

        @OnChange(value = "${table}", consumer = "mail-${table}")
        void on(Change change) throws Exception {
            calls.add(change.row().get("id"));
            if ("wait".equals(change.row().get("v"))) {
                calls.proceed.await();
            }
        }
    }

    @Test
    @ExtendWith(TestOutput.class)
    void aNamedListenerFinishesItsCallAtShutdownAndContinuesAfterIt(CapturedOutput output) {
        application(Mailer.class).run(context -> {
            run("INSERT INTO $t VALUES(1, NULL), (2, 'wait'), (3, NULL)");
            awaitCalls(1L, 2L);
            ChangeListeners listeners = context.getBean(ChangeListeners.class);

            CompletableFuture<Void> closed = CompletableFuture.runAsync(context::close);
            SOON.until(() -> !listeners.isRunning());
            assertThat(closed).isNotDone();
            calls.proceed.countDown();
            closed.join();
        });
        assertThat(calls.seen).containsExactly(1L, 2L);
        run("ALTER TABLE $t ADD COLUMN w");
        run("INSERT INTO $t(id) VALUES(4)");

        application(Mailer.class).run(context -> awaitCalls(1L, 2L, 3L, 4L));

        assertThat(output).contains("Mailer.on has no @OnReset");
    }

    static class Ledger extends Listener {

        @OnChange(value = "${table}", consumer = "ledger-${table}")
        @Transactional
        void on(Change change) throws IOException {
            own.update("INSERT INTO effect(cause) VALUES(?)", change.row().get("id"));
            calls.add(change.row().get("id"));
        }
    }

    @Transactional
    static class BatchLedger extends Listener {

        @OnChange(value = "${table}", consumer = "ledger-${table}")
        void on(List<Change> changes) throws IOException {
            for (Change change : changes) {
                own.update("INSERT INTO effect(cause) VALUES(?)", change.row().get("id"));
                calls.add(change.row().get("id"));
            }
        }
    }

    @Entity(name = "effect")
    static class Effect {

        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        Long cause;
    }

    static class Jpa {

        @Bean
        LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource source) {
            LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
            factory.setDataSource(source);
            factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
            factory.setManagedTypes(PersistenceManagedTypes.of(Effect.class.getName()));
            return factory;
        }

        @Bean
        PlatformTransactionManager transactionManager(EntityManagerFactory factory) {
            return new JpaTransactionManager(factory);
        }
    }

    static class JpaLedger extends Listener {

        @PersistenceContext
        EntityManager entities;

        @OnChange(value = "${table}", consumer = "ledger-${table}")
        @Transactional
        void on(Change change) throws IOException {
            Effect effect = new Effect();
            effect.cause = change.row().get("id", Long.class);
            entities.persist(effect);
            calls.add(effect.cause);
        }
    }

    private void hasOneEffectPerChangeDespiteFailures(ApplicationContextRunner application, Long... meanwhile) {
        calls.failsAt = 2L;
        application.run(context -> {
            run("INSERT INTO $t(id) VALUES(1), (2), (3)");

            awaitHealth(context, Status.DOWN);
            assertThat(effects()).containsExactly(meanwhile);
            calls.failsAt = "";

            awaitHealth(context, Status.UP);
            assertThat(effects()).containsExactly(1L, 2L, 3L);
        });
    }

    @Test
    void aTransactionalListenerHasOneEffectPerChange() {
        hasOneEffectPerChangeDespiteFailures(application(Ledger.class), 1L);
    }

    @Test
    void aBatchIsOneTransaction() {
        hasOneEffectPerChangeDespiteFailures(application(BatchLedger.class));
    }

    @Test
    void jpasTransactionsServeAsWell() {
        hasOneEffectPerChangeDespiteFailures(application(JpaLedger.class).withUserConfiguration(Jpa.class), 1L);
    }

    @Test
    void withTheStarterListenersStartAfterTheMigrations(@TempDir Path directory) throws IOException {
        Path script = Files.writeString(
                directory.resolve("schema.sql"),
                "CREATE TABLE migrated(id INTEGER PRIMARY KEY); CREATE TABLE effect(cause);");
        withoutDataSource(Ledger.class)
                .withConfiguration(AutoConfigurations.of(
                        LightraftAutoConfiguration.class, DataSourceInitializationAutoConfiguration.class))
                .withPropertyValues(
                        "table=migrated",
                        "lightraft.directory=" + directory.resolve("data"),
                        "spring.sql.init.mode=always",
                        "spring.sql.init.schema-locations=" + script.toUri())
                .run(context -> {
                    JdbcTemplate embedded = context.getBean(JdbcTemplate.class);
                    embedded.update("INSERT INTO migrated VALUES(1), (2)");

                    SOON.until(() -> embedded.queryForList("SELECT cause FROM effect", Long.class)
                            .equals(List.of(1L, 2L)));
                });
    }

    static class Index extends Listener {

        @OnChange(value = "${table}", consumer = "index-${table}")
        void on(Change change) throws IOException {
            calls.add(change.row().get("id"));
        }

        @OnReset
        @Transactional
        void rebuild() throws IOException {
            calls.add("rebuild");
        }
    }

    static class Copy extends Listener {

        @OnChange(value = "${table}", consumer = "copy-${table}")
        void on(Change change) throws IOException {
            calls.add(change.row().get("id"));
        }

        @OnReset(initial = true)
        void rebuild() throws IOException {
            calls.add("rebuild");
        }
    }

    @Test
    void aNewNameBeginsWithOneResetOnRequest() {
        run("INSERT INTO $t(id) VALUES(1)");
        application(Copy.class).run(context -> awaitCalls("rebuild"));
        run("INSERT INTO $t(id) VALUES(2)");

        application(Copy.class).run(context -> awaitCalls("rebuild", 2L));
    }

    private static void admin(String method, String path, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create(node.url.replace("jdbc:lightraft", "http") + "admin/" + path))
                .method(method, BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    }

    /** Writes until the feed has dropped everything that came before. */
    private void overflowTheFeed() throws Exception {
        run("CREATE TABLE $t_flood(v); PRAGMA watch='$t_flood'");
        admin("POST", "settings", "{\"changeBytes\": 1048576}");
        for (int i = 0; i < 24; i++) {
            run("INSERT INTO $t_flood VALUES(randomblob(100000))");
        }
    }

    @Test
    void aNamedListenerThatMissedChangesStopsUntilItsNameIsRemoved() throws Exception {
        application(Index.class).run(context -> assertThat(context).hasNotFailed());
        run("INSERT INTO $t(id) VALUES(1)");
        overflowTheFeed();

        application(Index.class).run(context -> {
            awaitHealth(context, Status.DOWN);
            assertThat(health(context).getDetails().get("Index.on")).asString().contains("has missed changes");
            assertThat(calls.seen).isEmpty();

            admin("DELETE", "changes/index-" + table, "");
            awaitHealth(context, Status.UP);
            run("INSERT INTO $t(id) VALUES(2)");

            awaitCalls("rebuild", 2L);
        });
    }

    @Test
    void aListenerWithoutANameThatMissedChangesGetsAReset() {
        application(Cache.class).run(context -> {
            run("INSERT INTO $t VALUES(1, 'wait')");
            awaitCalls(Change.Op.RESET, 1L);
            run("INSERT INTO $t(id) VALUES(2)");
            overflowTheFeed();

            calls.proceed.countDown();
            awaitCalls(Change.Op.RESET, 1L, Change.Op.RESET);
            run("INSERT INTO $t(id) VALUES(3)");

            awaitCalls(Change.Op.RESET, 1L, Change.Op.RESET, 3L);
        });
    }

    static class WrongParameter {
        @OnChange("${table}")
        void on(List<String> changes) {}
    }

    static class Asynchronous {
        @OnChange("${table}")
        @Async
        void on(Change change) {}
    }

    static class UnknownTable {
        @OnChange("missing")
        void on(Change change) {}
    }

    static class InvalidName {
        @OnChange(value = "${table}", consumer = "a b")
        void on(Change change) {}
    }

    static class SharedName {
        @OnChange(value = "${table}", consumer = "shared")
        void on(Change change) {}

        @OnChange(value = "effect", consumer = "shared")
        void other(Change change) {}
    }

    static class LonelyReset {
        @OnReset
        void on() {}
    }

    static class SeparateTransaction {
        @OnChange(value = "${table}", consumer = "separate")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        void on(Change change) {}
    }

    static class OtherManager {
        @Bean
        static PlatformTransactionManager elsewhere() {
            return new JdbcTransactionManager(new DriverManagerDataSource("jdbc:sqlite::memory:"));
        }

        @OnChange(value = "${table}", consumer = "elsewhere")
        @Transactional("elsewhere")
        void on(Change change) {}
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(WrongParameter.class, "a Change or a List<Change>"),
                Arguments.of(Asynchronous.class, "@Async"),
                Arguments.of(UnknownTable.class, "no such table"),
                Arguments.of(InvalidName.class, "consumer name"),
                Arguments.of(SharedName.class, "its own name"),
                Arguments.of(LonelyReset.class, "needs an @OnChange"),
                Arguments.of(SeparateTransaction.class, "propagation"),
                Arguments.of(OtherManager.class, "transaction manager"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeStopsTheStartAndNamesTheMethod(Class<?> listener, String phrase) {
        application(listener)
                .run(context -> assertThat(context.getStartupFailure())
                        .cause()
                        .hasMessageContainingAll(listener.getSimpleName() + ".on", phrase));
    }

    @Test
    void theRoleReadIsEnoughForAnUnnamedListenerOfAWatchedTable(@TempDir Path directory) throws Exception {
        Path password = Files.writeString(directory.resolve("password"), "secret-of-admin");
        try (OneNode locked = new OneNode(directory, "adminPasswordFile = '" + password + "'", "")) {
            JdbcTemplate admin = new JdbcTemplate(new DriverManagerDataSource(locked.url, "admin", "secret-of-admin"));
            admin.execute("CREATE TABLE " + table + "(id INTEGER PRIMARY KEY, v)");
            RestClient.create(locked.url.replace("jdbc:lightraft", "http"))
                    .post()
                    .uri("admin/users")
                    .headers(headers -> headers.setBasicAuth("admin", "secret-of-admin"))
                    .body(Map.of("name", "ann", "role", "read", "password", "correct horse"))
                    .retrieve()
                    .toBodilessEntity();
            ApplicationContextRunner reader = withoutDataSource(Cache.class)
                    .withBean(DataSource.class, () -> new DriverManagerDataSource(locked.url, "ann", "correct horse"));

            reader.run(context -> assertThat(context.getStartupFailure())
                    .cause()
                    .hasMessageContainingAll("role write", "PRAGMA watch"));
            admin.execute("PRAGMA watch=" + table);
            reader.run(context -> assertThat(context).hasNotFailed());
        }
    }

    @Test
    void anotherDatabaseMattersOnlyIfThereAreListeners() {
        DataSource other = new DriverManagerDataSource("jdbc:sqlite::memory:");
        withoutDataSource(Object.class)
                .withBean(DataSource.class, () -> other)
                .run(context -> assertThat(context).hasNotFailed());
        withoutDataSource(Cache.class)
                .withBean(DataSource.class, () -> other)
                .run(context -> assertThat(context.getStartupFailure()).cause().hasMessageContaining("no DataSource"));
    }
}
