package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.LockModeType;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import org.apache.ibatis.annotations.Param;
import org.apache.ibatis.annotations.Select;
import org.apache.ibatis.annotations.Update;
import org.apache.ibatis.mapping.Environment;
import org.apache.ibatis.session.SqlSession;
import org.apache.ibatis.session.SqlSessionFactory;
import org.apache.ibatis.session.SqlSessionFactoryBuilder;
import org.apache.ibatis.transaction.jdbc.JdbcTransactionFactory;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.jdbi.v3.core.Jdbi;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.data.jdbc.core.JdbcAggregateTemplate;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.jpa.repository.support.JpaRepositoryFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs each framework that {@code docs/jdbc.md} lists, with eight users on a HikariCP pool. They read and increment three
 * shared counters, and retry after SQLState 40001. No other error may occur, and no increment may be lost.
 */
@Tag("thorough")
@Timeout(120)
@ParameterizedClass
@ValueSource(strings = {"auto", "concurrent"})
class FrameworksUnderLoadTests {

    private static final int USERS = 8;
    private static final int ROUNDS = 15;
    private static final int MAX_ATTEMPTS = 20;

    @Entity(name = "Counter")
    public static class Counter {
        @Id
        @org.springframework.data.annotation.Id
        int id;

        String name;
        int n;
    }

    public interface Counters extends JpaRepository<Counter, Integer> {
        @Lock(LockModeType.PESSIMISTIC_WRITE)
        Counter findByNameIgnoreCase(String name);
    }

    public interface Mapper {
        @Select("SELECT n FROM counter WHERE id = #{id}")
        int get(int id);

        @Update("UPDATE counter SET n = #{n} WHERE id = #{id}")
        void set(@Param("id") int id, @Param("n") int n);
    }

    private static OneNode node;

    @Parameter
    String begin;

    private final HikariDataSource pool = new HikariDataSource();

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        node = new OneNode(directory);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void createCounters() {
        pool.setJdbcUrl(node.url + "?begin=" + begin);
        new JdbcTemplate(pool).execute("""
                DROP TABLE IF EXISTS counter; CREATE TABLE counter(id INTEGER PRIMARY KEY, name TEXT, n INT);
                INSERT INTO counter VALUES (1, 'é1', 0), (2, 'é2', 0), (3, 'é3', 0)""");
    }

    @AfterEach
    void closePool() {
        pool.close();
    }

    private void load(IntConsumer increment) throws Exception {
        AtomicInteger turn = new AtomicInteger();
        Callable<Void> user = () -> {
            for (int i = 0; i < ROUNDS; i++) {
                retry(increment, turn.getAndIncrement() % 3 + 1);
            }
            return null;
        };
        ExecutorService threads = Executors.newFixedThreadPool(USERS);
        try {
            for (Future<Void> done : threads.invokeAll(Collections.nCopies(USERS, user))) {
                done.get();
            }
        } finally {
            threads.shutdownNow();
        }
        List<Integer> counts = new JdbcTemplate(pool).queryForList("SELECT n FROM counter", Integer.class);
        assertThat(counts).containsOnly(USERS * ROUNDS / 3);
    }

    private static void retry(IntConsumer increment, int id) {
        for (int attempt = 1; ; attempt++) {
            try {
                increment.accept(id);
                return;
            } catch (RuntimeException e) {
                if (attempt == MAX_ATTEMPTS || !isConflict(e)) {
                    throw e;
                }
            }
        }
    }

    private static boolean isConflict(Throwable e) {
        return e instanceof SQLException sql && "40001".equals(sql.getSQLState())
                || e.getCause() != null && isConflict(e.getCause());
    }

    @Test
    void jdbcClientAndJdbcTemplate() throws Exception {
        TransactionTemplate transactions = new TransactionTemplate(new JdbcTransactionManager(pool));
        JdbcClient client = JdbcClient.create(pool);
        JdbcTemplate template = new JdbcTemplate(pool);
        load(id -> transactions.executeWithoutResult(status -> {
            int n = client.sql("SELECT n FROM counter WHERE id = ?")
                    .param(id)
                    .query(Integer.class)
                    .single();
            template.update("UPDATE counter SET n = ? WHERE id = ?", n + 1, id);
        }));
    }

    @Test
    void springDataJdbc() throws Exception {
        JdbcTransactionManager manager = new JdbcTransactionManager(pool);
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            context.registerBean(NamedParameterJdbcTemplate.class, () -> new NamedParameterJdbcTemplate(pool));
            context.registerBean(JdbcTransactionManager.class, () -> manager);
            context.register(SpringDataTests.Configuration.class);
            context.refresh();
            JdbcAggregateTemplate counters = context.getBean(JdbcAggregateTemplate.class);
            load(id -> new TransactionTemplate(manager).executeWithoutResult(status -> {
                Counter counter = counters.findById(id, Counter.class);
                counter.n++;
                counters.update(counter);
            }));
        }
    }

    private SessionFactory openHibernate() {
        Configuration configuration = new Configuration().addAnnotatedClass(Counter.class);
        configuration.getProperties().put("jakarta.persistence.nonJtaDataSource", pool);
        return configuration.buildSessionFactory();
    }

    @Test
    void hibernate() throws Exception {
        try (SessionFactory db = openHibernate()) {
            load(id -> db.inTransaction(session -> session.find(Counter.class, id).n++));
        }
    }

    @Test
    void springDataJpa() throws Exception {
        try (SessionFactory db = openHibernate()) {
            EntityManager entities = SharedEntityManagerCreator.createSharedEntityManager(db);
            Counters counters = new JpaRepositoryFactory(entities).getRepository(Counters.class);
            TransactionTemplate transactions = new TransactionTemplate(new JpaTransactionManager(db));
            load(id -> transactions.executeWithoutResult(status -> counters.findByNameIgnoreCase("É" + id).n++));
        }
    }

    @Test
    void myBatis() throws Exception {
        var settings = new org.apache.ibatis.session.Configuration(
                new Environment("test", new JdbcTransactionFactory(), pool));
        settings.addMapper(Mapper.class);
        SqlSessionFactory db = new SqlSessionFactoryBuilder().build(settings);
        load(id -> {
            try (SqlSession session = db.openSession()) {
                Mapper counters = session.getMapper(Mapper.class);
                counters.set(id, counters.get(id) + 1);
                session.commit();
            }
        });
    }

    @Test
    void jooq() throws Exception {
        DSLContext db = DSL.using(pool, SQLDialect.SQLITE);
        Field<Integer> n = DSL.field("n", Integer.class);
        load(id -> db.transaction(transaction -> {
            int before = transaction
                    .dsl()
                    .select(n)
                    .from("counter")
                    .where("id = ?", id)
                    .fetchSingle(n);
            transaction
                    .dsl()
                    .update(DSL.table("counter"))
                    .set(n, before + 1)
                    .where("id = ?", id)
                    .execute();
        }));
    }

    @Test
    void jdbi() throws Exception {
        Jdbi db = Jdbi.create(pool);
        load(id -> db.useTransaction(handle -> {
            int n = handle.select("SELECT n FROM counter WHERE id = ?", id)
                    .mapTo(int.class)
                    .one();
            handle.execute("UPDATE counter SET n = ? WHERE id = ?", n + 1, id);
        }));
    }
}
