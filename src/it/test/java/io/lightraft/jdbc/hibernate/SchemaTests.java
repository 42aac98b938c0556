package io.lightraft.jdbc.hibernate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Index;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToOne;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.OnDelete;
import org.hibernate.annotations.OnDeleteAction;
import org.hibernate.cfg.Configuration;
import org.hibernate.community.dialect.SQLiteDialect;
import org.hibernate.exception.ConstraintViolationException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the tables that {@code ddl-auto} makes, and those that the community dialect has made. */
class SchemaTests {

    @Entity(name = "Owner")
    @Table(
            uniqueConstraints = @UniqueConstraint(columnNames = {"a", "b"}),
            indexes = @Index(columnList = "c", unique = true))
    static class Owner {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        Integer a;
        Integer b;
        Integer c;

        @Column(unique = true)
        Integer d;

        @OneToOne
        Pet favorite;

        @ManyToMany
        Set<Pet> walks;

        @Column(columnDefinition = "text")
        BigDecimal exact;
    }

    @Entity(name = "Pet")
    static class Pet {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        @ManyToOne
        Owner owner;

        @ManyToOne
        @OnDelete(action = OnDeleteAction.CASCADE)
        Owner breeder;
    }

    @Entity(name = "Part")
    static class Part {
        @Id
        long id;

        @ManyToOne
        @JoinColumn(name = "`whole (id)`")
        Part whole;
    }

    private static final List<Class<?>> PETS = List.of(Owner.class, Pet.class);
    private static final String DIRECT = "hibernate.type.java_time_use_direct_jdbc";
    private static OneNode node;

    @BeforeAll
    static void start() throws Exception {
        node = OneNode.shared();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static SessionFactory open(List<Class<?>> entities, String action, Map<String, String> settings) {
        Configuration configuration = new Configuration()
                .setProperty("hibernate.connection.url", node.url)
                .setProperty("hibernate.hbm2ddl.auto", action)
                .setProperty("hibernate.hbm2ddl.halt_on_error", "true");
        entities.forEach(configuration::addAnnotatedClass);
        settings.forEach(configuration::setProperty);
        return configuration.buildSessionFactory();
    }

    private static void run(SessionFactory db, String... statements) {
        db.inTransaction(session -> Arrays.stream(statements)
                .forEach(sql -> session.createNativeMutationQuery(sql).executeUpdate()));
    }

    private static List<Object> ids(SessionFactory db, String entity) {
        return db.fromTransaction(session ->
                session.createQuery("select id from " + entity, Object.class).list());
    }

    private static void assertRefuses(SessionFactory db, String kind, String... statements) {
        assertThat(statements)
                .allSatisfy(sql -> assertThatThrownBy(() -> run(db, sql), sql)
                        .isInstanceOf(ConstraintViolationException.class)
                        .hasMessageContaining(kind));
    }

    private static void assertKeysHold(SessionFactory db) {
        run(db, "insert into Owner(id, a, b, c, d) values (1, 1, 1, 1, 1), (2, 1, 2, 2, 2)");
        run(db, "insert into Pet(id, owner_id, breeder_id) values (1, 1, null), (2, null, 2)");
        run(db, "update Owner set favorite_id = 1 where id = 1");

        assertRefuses(db, "UNIQUE", "update Owner set b = 1", "update Owner set c = 1", "update Owner set d = 1");
        assertRefuses(db, "UNIQUE", "update Owner set favorite_id = 1");
        assertRefuses(db, "FOREIGN KEY", "delete from Owner", "delete from Pet", "insert into Owner_Pet values (1, 9)");
        run(db, "delete from Owner where id = 2");
        assertThat(ids(db, "Pet")).containsExactly(1L);
    }

    @Test
    void createMakesAllKeysAndCanReplaceTablesThatReferenceEachOther() {
        try (SessionFactory db = open(PETS, "create", Map.of())) {
            assertKeysHold(db);
        }
        try (SessionFactory db = open(PETS, "create-drop", Map.of())) {
            assertKeysHold(db);
            db.getSchemaManager().validateMappedObjects();
            db.getSchemaManager().truncateMappedObjects();
            assertThat(ids(db, "Owner")).isEmpty();
        }
    }

    @Test
    void updateAddsColumnsWithTheirKeys() {
        try (SessionFactory db = open(PETS, "drop", Map.of())) {
            run(
                    db,
                    "create table Owner(id integer primary key, a integer)",
                    "create table Pet(id integer primary key)");
        }
        open(PETS, "update", Map.of()).close();
        try (SessionFactory db = open(PETS, "update", Map.of())) {
            assertKeysHold(db);
        }
    }

    @Test
    void updateAddsAKeyWhoseColumnHasParenthesesInItsName() {
        try (SessionFactory db = open(List.of(Part.class), "none", Map.of())) {
            run(db, "create table Part(id integer primary key)");
        }
        try (SessionFactory db = open(List.of(Part.class), "update", Map.of())) {
            assertRefuses(db, "FOREIGN KEY", "insert into Part values (1, 9)");
        }
    }

    @Test
    void identityValuesAreNeverReused() {
        try (SessionFactory db = open(PETS, "create-drop", Map.of())) {
            db.inTransaction(session -> session.persist(new Owner()));
            run(db, "delete from Owner");
            db.inTransaction(session -> session.persist(new Owner()));

            assertThat(ids(db, "Owner")).containsExactly(2L);
        }
    }

    @Test
    void aDecimalInATextColumnKeepsAllDigits() {
        BigDecimal exact = new BigDecimal("12345678901234567890.10");
        try (SessionFactory db = open(PETS, "create-drop", Map.of())) {
            db.inTransaction(session -> {
                session.persist(new Owner());
                session.createMutationQuery("update Owner set exact = :x")
                        .setParameter("x", exact)
                        .executeUpdate();

                assertThat(session.createQuery(
                                        "select exact from Owner where exact = :x and exact in (:x)", Object.class)
                                .setParameter("x", exact)
                                .list())
                        .containsExactly(exact);
            });
        }
    }

    @Tag("thorough")
    @ParameterizedTest
    @CsvSource({"true, ''", "false, ''", ", ''", "true, ?zone=America/Lima", "true, ?dates=millis", ", ?dates=millis"})
    @ResourceLock(Resources.GLOBAL) // changes the default time zone
    void readsAndFindsWhatTheCommunityDialectHasStored(String direct, String properties) {
        TimeZone original = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Asia/Kolkata"));
        Map<String, String> settings = new HashMap<>(Map.of("hibernate.connection.url", node.url + properties));
        if (direct != null) {
            settings.put(DIRECT, direct);
        }
        Map<String, String> community = new HashMap<>(settings);
        community.put("hibernate.dialect", SQLiteDialect.class.getName());
        community.put("hibernate.column_ordering_strategy", "legacy");
        String all = "select " + Company.ATTRIBUTES + " from Person p order by p.id";
        try (SessionFactory before = open(Company.ENTITIES, "create", community)) {
            before.inTransaction(Company::fill);
            try (SessionFactory after = open(Company.ENTITIES, "validate", settings)) {
                assertThat(rows(after, all)).isEqualTo(rows(before, all));
                assertThat(rows(after, """
                                select p.t + 1 hour from Person p
                                where p.t = datetime 2026-03-15 10:00:00 and p.d = date 2026-03-15
                                and p.i + 1 day > p.i and p.i < instant and p.t > local datetime - 100 year
                                """))
                        .contains(LocalDateTime.of(2026, 3, 15, 11, 0).toString());
            }
        } finally {
            TimeZone.setDefault(original);
        }
    }

    private static String rows(SessionFactory db, String hql) {
        return db.fromTransaction(session -> Arrays.deepToString(
                session.createQuery(hql, Object[].class).list().toArray()));
    }
}
