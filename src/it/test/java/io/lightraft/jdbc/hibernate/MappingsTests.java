package io.lightraft.jdbc.hibernate;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.OneNode;
import jakarta.persistence.CascadeType;
import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.JoinColumn;
import jakarta.persistence.Lob;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.MapsId;
import jakarta.persistence.OneToOne;
import jakarta.persistence.OrderColumn;
import jakarta.persistence.SecondaryTable;
import jakarta.persistence.Table;
import jakarta.persistence.Version;
import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hibernate.Hibernate;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.ColumnDefault;
import org.hibernate.annotations.Comment;
import org.hibernate.annotations.CurrentTimestamp;
import org.hibernate.annotations.Formula;
import org.hibernate.annotations.Generated;
import org.hibernate.annotations.GeneratedColumn;
import org.hibernate.annotations.SoftDelete;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Takes an entity of each kind of mapping through its life, on H2 and on Lightraft. */
@Tag("thorough")
class MappingsTests {

    @Entity(name = "Transaction")
    @Table(schema = "PUBLIC")
    static class Keywords {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Integer id;

        int index = 3;
        String commit = "c";
    }

    @Entity(name = "Basics")
    static class Basics {
        @Id
        UUID id = new UUID(1, 2);

        @Version
        int version;

        char letter = 'é';
        float single = 0.1f;
        byte tiny = -1;
        long huge = Long.MAX_VALUE;
        BigDecimal money = new BigDecimal("12.50");
        DayOfWeek weekday = DayOfWeek.FRIDAY;
        Date moment = new Date(1_700_000_000_123L);
        Year era = Year.of(2026);
        ZoneId place = ZoneId.of("Europe/Vienna");
        String[] words = {"a", "b"};

        @Lob
        byte[] large = new byte[300];

        @Column(length = 100_000)
        String digits = "007";
    }

    @Entity(name = "Computed")
    @SoftDelete
    static class Computed {
        @Id
        @GeneratedValue(strategy = GenerationType.TABLE)
        Long id;

        @SuppressWarnings({"deprecation", "removal"})
        @Comment("a number")
        int n = 4;

        @GeneratedColumn("n * 2")
        Integer twice;

        @Formula("n + 1")
        Integer following;

        @Generated
        @ColumnDefault("'new'")
        String state;

        @CurrentTimestamp
        Instant stamped;
    }

    @Embeddable
    record Key(String a, long b) {}

    @Entity(name = "Compound")
    @SecondaryTable(name = "CompoundMore")
    static class Compound {
        @EmbeddedId
        Key id = new Key("a", 1);

        @Column(table = "CompoundMore")
        String more = "m";

        @Column(unique = true)
        String code = UUID.nameUUIDFromBytes(new byte[1]).toString();

        @ElementCollection
        @OrderColumn
        List<String> lines = new ArrayList<>(List.of("y", "x"));

        @ElementCollection
        Map<String, Integer> counts = new HashMap<>(Map.of("k", 1));
    }

    @Entity(name = "Linked")
    static class Linked {
        @Id
        Integer id;

        @MapsId
        @OneToOne(cascade = CascadeType.ALL)
        Keywords sharesId = new Keywords();

        @ManyToOne
        Compound byKey;

        @ManyToOne
        @JoinColumn(referencedColumnName = "code")
        Compound byCode;
    }

    @Entity(name = "Shape")
    @Inheritance(strategy = InheritanceType.TABLE_PER_CLASS)
    static class Shape {
        @Id
        @GeneratedValue
        Long id;
    }

    @Entity(name = "Circle")
    static class Circle extends Shape {
        LocalDateTime drawn = LocalDateTime.of(2026, 1, 2, 3, 4);
    }

    @Entity(name = "Opening")
    static class Opening {
        @Id
        int id;

        OffsetTime starts = OffsetTime.parse("12:00+02:00");
        OffsetDateTime since = OffsetDateTime.parse("2026-01-02T12:00+05:00");
        ZonedDateTime until = since.toZonedDateTime();
    }

    private static List<Object> life(String url) {
        Compound compound = new Compound();
        Linked linked = new Linked();
        linked.byKey = compound;
        linked.byCode = compound;
        List<Object> entities =
                List.of(new Keywords(), new Basics(), new Computed(), compound, linked, new Shape(), new Circle());
        Configuration configuration = new Configuration()
                .setProperty("hibernate.connection.url", url)
                .setProperty("hibernate.hbm2ddl.auto", "create")
                .setProperty("hibernate.hbm2ddl.halt_on_error", "true");
        entities.forEach(entity -> configuration.addAnnotatedClass(entity.getClass()));
        List<Object> seen = new ArrayList<>();
        try (SessionFactory db = configuration.buildSessionFactory()) {
            db.getSchemaManager().validateMappedObjects();
            db.inTransaction(session -> entities.forEach(session::persist));
            db.inStatelessTransaction(session -> {
                Basics changed = (Basics) entities.get(1);
                changed.letter = 'x';
                session.upsert(changed);
            });
            for (int i = entities.size() - 1; i >= 0; i--) {
                Class<?> type = entities.get(i).getClass();
                db.inTransaction(session -> {
                    String name = db.getMetamodel().entity(type).getName();
                    for (Object found :
                            session.createQuery("from " + name, type).list()) {
                        seen.add(describe(Hibernate.unproxy(found)));
                        session.remove(found);
                    }
                    seen.add(session.createQuery("from " + name, type).getResultCount());
                });
            }
        }
        return seen;
    }

    private static String describe(Object entity) {
        List<Object> values = new ArrayList<>();
        for (Field field : entity.getClass().getDeclaredFields()) {
            try {
                Object value = field.get(entity);
                boolean comparable = value != null
                        && !(value instanceof Instant)
                        && !field.getType().isAnnotationPresent(Entity.class);
                values.add(field.getName() + (comparable ? Arrays.deepToString(new Object[] {value}) : value != null));
            } catch (IllegalAccessException e) {
                throw new AssertionError(e);
            }
        }
        return values.toString();
    }

    @Test
    void entitiesComeBackAsFromH2() throws Exception {
        try (OneNode node = OneNode.shared()) {
            assertThat(life(node.url)).containsExactlyElementsOf(life("jdbc:h2:mem:mappings"));
        }
    }

    @Test
    void parametersWithAnOffsetAreWrittenLikeTheirAttributes() throws Exception {
        try (OneNode node = OneNode.shared();
                SessionFactory db = new Configuration()
                        .addAnnotatedClass(Opening.class)
                        .setProperty("hibernate.connection.url", node.url + "?zone=Europe/Vienna")
                        .setProperty("hibernate.hbm2ddl.auto", "create")
                        .setProperty("hibernate.type.java_time_use_direct_jdbc", "true")
                        .buildSessionFactory()) {
            Opening opening = new Opening();
            OffsetTime later = opening.starts.plusHours(1);
            db.inTransaction(session -> {
                session.persist(opening);
                assertThat(session.createQuery("from Opening where since = :since and until = :until", Opening.class)
                                .setParameter("since", opening.since)
                                .setParameter("until", opening.until)
                                .list())
                        .containsExactly(opening);
                session.createMutationQuery("update Opening set starts = :later where starts = :before")
                        .setParameter("later", later)
                        .setParameter("before", opening.starts)
                        .executeUpdate();
            });

            OffsetTime stored = db.fromTransaction(session -> session.find(Opening.class, 0).starts);
            assertThat(stored).isEqualTo(later);
        }
    }
}
