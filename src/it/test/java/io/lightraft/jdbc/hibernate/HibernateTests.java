package io.lightraft.jdbc.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.Driver;
import io.lightraft.jdbc.OneNode;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.hibernate.LockMode;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.hibernate.community.dialect.SQLiteDialect;
import org.hibernate.dialect.Dialect;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests Hibernate without Spring Boot, and with no setting but the URL. */
@Timeout(120)
@Tag("thorough")
class HibernateTests {

    @Entity(name = "Item")
    static class Item {
        @Id
        @GeneratedValue
        Long id;

        int stock;
    }

    @Entity(name = "Line")
    static class Line {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        int n;
    }

    private static OneNode node;
    private final List<String> statements = new CopyOnWriteArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        new Driver(); // loading the class registers the driver
        node = OneNode.shared();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private SessionFactory open(String url, Map<String, String> settings) throws Exception {

        Configuration configuration = new Configuration()
                .addAnnotatedClasses(Item.class, Line.class)
                .setProperty("hibernate.connection.url", url)
                .setProperty("hibernate.hbm2ddl.auto", "create")
                .setStatementInspector(sql -> {
                    statements.add(sql);
                    return sql;
                });
        settings.forEach(configuration::setProperty);
        return configuration.buildSessionFactory();
    }

    private Dialect dialect(String url, Map<String, String> settings) throws Exception {
        try (SessionFactory db = open(url, settings)) {
            return db.unwrap(SessionFactoryImplementor.class).getJdbcServices().getDialect();
        }
    }

    private String lastStatement(SessionFactory db, Consumer<Session> work) {
        statements.clear();
        db.inTransaction(work);
        return statements.get(statements.size() - 1);
    }

    @Test
    void theDialectIsChosenOnlyForThisDriverAndUnlessAnotherIsNamed() throws Exception {
        assertThat(dialect(node.url, Map.of())).isExactlyInstanceOf(LightraftDialect.class);
        assertThat(dialect("jdbc:sqlite::memory:", Map.of())).isExactlyInstanceOf(SQLiteDialect.class);
        assertThat(dialect(node.url, Map.of("hibernate.dialect", SQLiteDialect.class.getName())))
                .isExactlyInstanceOf(SQLiteDialect.class);
    }

    @Test
    void pessimisticLockModesSendForUpdate() throws Exception {
        try (SessionFactory db = open(node.url, Map.of())) {
            db.inTransaction(session -> session.persist(new Item()));
            List<Consumer<Session>> locking = List.of(
                    session -> session.find(Item.class, 1L, LockModeType.PESSIMISTIC_WRITE),
                    session -> session.find(Item.class, 1L, LockModeType.PESSIMISTIC_READ),
                    session -> session.find(Item.class, 1L, LockMode.UPGRADE_NOWAIT),
                    session -> session.lock(session.find(Item.class, 1L), LockModeType.PESSIMISTIC_WRITE),
                    session -> session.refresh(session.find(Item.class, 1L), LockModeType.PESSIMISTIC_WRITE),
                    session -> session.createQuery(
                                    "from Item where id in (select id from Item) order by id", Item.class)
                            .setHibernateLockMode(LockMode.UPGRADE_SKIPLOCKED)
                            .setMaxResults(1)
                            .list());

            assertThat(locking)
                    .allSatisfy(work -> assertThat(lastStatement(db, work))
                            .endsWith(" for update")
                            .containsOnlyOnce("for update"));
            assertThat(lastStatement(db, session -> session.find(Item.class, 1L)))
                    .doesNotContain("for update");
        }
    }

    @Test
    void concurrentTransactionsGetIdentityValuesWithoutAConflict() throws Exception {
        try (SessionFactory db = open(node.url + "?begin=concurrent", Map.of())) {
            db.inTransaction(first -> {
                first.persist(new Line());
                db.inTransaction(second -> second.persist(new Line()));
                first.persist(new Line());
            });

            List<Line> lines = db.fromTransaction(
                    session -> session.createQuery("from Line", Line.class).list());
            assertThat(lines).hasSize(3);
        }
    }

    /** The generator fetches ids in a nested transaction, inside a Java lock that the other writers wait for. */
    @ParameterizedTest
    @ValueSource(strings = {"auto", "concurrent"})
    void theDefaultIdGeneratorWorksAfterAWriteInManyThreads(String begin) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (SessionFactory db = open(node.url + "?begin=" + begin, Map.of("hibernate.connection.pool_size", "5"))) {
            Callable<Void> user = () -> {
                for (int i = 0; i < 20; i++) {
                    db.inTransaction(session -> {
                        for (int j = 0; j < 3; j++) {
                            session.persist(new Item());
                            session.flush();
                        }
                    });
                }
                return null;
            };
            for (Future<Void> done : threads.invokeAll(Collections.nCopies(4, user))) {
                done.get();
            }

            long count = db.fromTransaction(session ->
                    session.createQuery("select count(*) from Item", Long.class).getSingleResult());
            assertThat(count).isEqualTo(240);
        } finally {
            threads.shutdownNow();
        }
    }
}
