package io.lightraft.jdbc.hibernate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.LockModeType;
import jakarta.persistence.LockTimeoutException;
import jakarta.persistence.ManyToOne;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.hibernate.LockMode;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.hibernate.dialect.Dialect;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.exception.LockAcquisitionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.orm.jpa.vendor.HibernateJpaDialect;

/** With {@code isolation=read-committed}, Hibernate's pessimistic lock modes lock rows. */
class RowLockTests {

    @Entity(name = "Job")
    static class Job {
        @Id
        long id;

        BigDecimal fee;

        @ManyToOne
        Owner owner;
    }

    @Entity(name = "Owner")
    @Inheritance(strategy = InheritanceType.JOINED)
    static class Owner {
        @Id
        long id;
    }

    @Entity(name = "Team")
    static class Team extends Owner {
        int members;
    }

    private static final String TIMEOUT = "jakarta.persistence.lock.timeout";
    private static final int SKIP_LOCKED = -2;
    private static final LockModeType WRITE = LockModeType.PESSIMISTIC_WRITE;
    private static final List<String> STATEMENTS = new CopyOnWriteArrayList<>();

    private static OneNode node;
    private static Units units;
    private static SessionFactory db;

    @BeforeAll
    static void start() throws SQLException {
        node = OneNode.shared();
        String url = node.url + "?isolation=read-committed&types=declared";
        units = new Units(url);
        db = new Configuration()
                .addAnnotatedClasses(Job.class, Owner.class, Team.class)
                .setProperty("hibernate.connection.url", url)
                .setProperty("hibernate.hbm2ddl.auto", "create")
                .setStatementInspector(sql -> {
                    STATEMENTS.add(sql);
                    return sql;
                })
                .buildSessionFactory();
        units.sql("""
                INSERT INTO Owner VALUES (1);
                INSERT INTO Team(id, members) VALUES (1, 0);
                INSERT INTO Job(id, fee, owner_id) VALUES (1, 0, 1), (2, 0, 1)""");
    }

    @AfterAll
    static void stop() {
        db.close();
        node.close();
    }

    private static void whileFirstJobIsLocked(LockModeType mode, Consumer<Session> work) {
        db.inTransaction(holder -> {
            holder.find(Job.class, 1L, mode);
            STATEMENTS.clear();
            db.inTransaction(work);
        });
    }

    private static List<Job> lock(Session session, String query, int timeout) {
        return session.createQuery(query, Job.class)
                .setLockMode(WRITE)
                .setHint(TIMEOUT, timeout)
                .setMaxResults(1)
                .list();
    }

    @ParameterizedTest
    @CsvSource({"0, nowait", "20, wait 0.020", "30, wait 0.030"})
    void everyWayToLockHonoursItsTimeout(int timeout, String clause) {
        Map<String, Object> hints = Map.of(TIMEOUT, timeout);
        Map<String, BiConsumer<Session, Long>> ways = Map.of(
                "find", (session, id) -> session.find(Job.class, id, WRITE, hints),
                "share", (session, id) -> session.find(Job.class, id, LockModeType.PESSIMISTIC_READ, hints),
                "lock", (session, id) -> session.lock(session.find(Job.class, id), WRITE, hints),
                "refresh", (session, id) -> session.refresh(session.find(Job.class, id), WRITE, hints),
                "query", (session, id) -> lock(session, "from Job where id = " + id, timeout),
                "distinct", (session, id) -> lock(session, "select distinct j from Job j where id = " + id, timeout),
                "outer join",
                        (session, id) ->
                                lock(session, "from Job j left join fetch j.owner where j.id = " + id, timeout));

        assertThat(ways.entrySet()).allSatisfy(way -> {
            whileFirstJobIsLocked(WRITE, session -> way.getValue().accept(session, 2L));
            assertThat(STATEMENTS).anyMatch(sql -> sql.endsWith(clause));

            assertThatThrownBy(() -> whileFirstJobIsLocked(
                            WRITE, session -> way.getValue().accept(session, 1L)))
                    .isInstanceOfSatisfying(RuntimeException.class, RowLockTests::assertSpringSeesALockFailure)
                    .rootCause()
                    .isInstanceOfSatisfying(
                            SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("55P03"));
        });
    }

    private static void assertSpringSeesALockFailure(RuntimeException e) {
        assertThat(new HibernateJpaDialect().translateExceptionIfPossible(e))
                .isInstanceOf(PessimisticLockingFailureException.class);
    }

    @Test
    void skipLockedGivesTheNextJob() {
        whileFirstJobIsLocked(WRITE, session -> {
            assertThat(lock(session, "select j from Job j join Team t on t.id = j.owner.id order by j.id", SKIP_LOCKED))
                    .extracting(job -> job.id)
                    .containsExactly(2L);
            assertThat(STATEMENTS.get(0)).endsWith(" for no key update of j1_0 skip locked");
            assertThat(session.createQuery("select id from Job", Long.class)
                            .setHibernateLockMode(LockMode.UPGRADE_SKIPLOCKED)
                            .list())
                    .containsExactly(2L);
            assertThat(session.createNativeQuery("select id from Job", Long.class)
                            .setHibernateLockMode(LockMode.UPGRADE_SKIPLOCKED)
                            .list())
                    .containsExactly(2L);
        });
    }

    @Test
    void aQueryWithAnOuterJoinLocksItsRowsAsItFindsThem() {
        whileFirstJobIsLocked(WRITE, session -> {
            assertThat(lock(session, "from Job j left join fetch j.owner order by j.id", SKIP_LOCKED))
                    .extracting(job -> job.id)
                    .containsExactly(2L);
            assertThat(STATEMENTS).singleElement().asString().endsWith(" for no key update of j1_0 skip locked");
        });
    }

    /** Hibernate 6 doesn't read a row again that it locks afterwards, and so loses updates. */
    @Test
    @SuppressWarnings({"deprecation", "removal"})
    void hibernate6IsToldThatOuterJoinsCanLock() {
        assertThat(db.unwrap(SessionFactoryImplementor.class)
                        .getJdbcServices()
                        .getDialect()
                        .supportsOuterJoinForUpdate())
                .isTrue();
    }

    @Test
    @SuppressWarnings("deprecation")
    void hibernate71IsGivenTheTablesToLock() {
        Dialect dialect =
                db.unwrap(SessionFactoryImplementor.class).getJdbcServices().getDialect();

        assertThat(dialect.getWriteLockString("a,b", 0)).isEqualTo(" for no key update of a,b nowait");
        assertThat(dialect.getReadLockString("a", -1)).isEqualTo(" for share of a");
    }

    @Test
    void readersShareALock() {
        whileFirstJobIsLocked(
                LockModeType.PESSIMISTIC_READ,
                session -> assertThat(session.find(Job.class, 1L, LockModeType.PESSIMISTIC_READ, Map.of(TIMEOUT, 0)))
                        .isNotNull());
    }

    @Test
    void lockingASubclassLocksItsSuperclass() {
        db.inTransaction(holder -> {
            holder.find(Team.class, 1L, WRITE);

            assertThatThrownBy(
                            () -> db.inTransaction(session -> session.find(Owner.class, 1L, WRITE, Map.of(TIMEOUT, 0))))
                    .isInstanceOf(LockTimeoutException.class);
        });
    }

    @Test
    void concurrentUpdatesUnderALockAreAllKept() throws Exception {
        Callable<Void> worker = () -> {
            for (int i = 0; i < 10; i++) {
                db.inTransaction(session -> {
                    Job job = session.find(Job.class, 2L, WRITE);
                    job.fee = job.fee.add(new BigDecimal("0.10"));
                });
                db.inTransaction(session -> {
                    Job job = session.find(Job.class, 2L);
                    session.refresh(job, WRITE);
                    job.fee = job.fee.add(new BigDecimal("0.20"));
                });
            }
            return null;
        };
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            for (Future<Void> done : threads.invokeAll(Collections.nCopies(3, worker))) {
                done.get();
            }
        } finally {
            threads.shutdownNow();
        }

        assertThat(units.sql("SELECT fee FROM Job WHERE id = 2")).containsExactly("9");
    }

    @Test
    void aDeadlockIsALockFailure() {
        RuntimeException converted = db.unwrap(SessionFactoryImplementor.class)
                .getJdbcServices()
                .getSqlExceptionHelper()
                .convert(new SQLException("deadlock", "40P01"), "failed");

        assertThat(converted).isInstanceOf(LockAcquisitionException.class);
        assertSpringSeesALockFailure(converted);
    }
}
