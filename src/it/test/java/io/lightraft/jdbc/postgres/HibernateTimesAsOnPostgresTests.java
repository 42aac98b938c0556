package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.jdbc.OneNode;
import io.lightraft.jdbc.spring.BootDefaults;
import io.lightraft.load.source.SourceServer;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceException;
import java.nio.file.Path;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Date;
import java.util.GregorianCalendar;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TimeZone;
import java.util.function.Function;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.CurrentTimestamp;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.bootstrap.DefaultBootstrapContext;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Saves, finds and computes with each of Java's classes of time through Hibernate, on PostgreSQL and here. That is done with
 * the settings that Spring Boot gets from the driver, and without them, beside the community dialects.
 */
@Isolated
@Tag("thorough")
@SuppressWarnings("JavaUtilDate")
class HibernateTimesAsOnPostgresTests {

    private static final TimeZone USUAL = TimeZone.getDefault();
    private static final int ROWS = 12;

    private static final List<String> TIMESTAMPS =
            List.of("wall", "moment", "shifted", "zoned", "stamp", "legacy", "fields", "momentInPlain", "wallInZoned");

    private static final List<String> FUNCTIONS = List.of(
            "year(%s)",
            "day(%s)",
            "hour(%s)",
            "extract(day of week from %s)",
            "trunc(%s, day)",
            "trunc(%s, month)",
            "cast(%s as LocalDate)",
            "format(%s as 'yyyy-MM-dd HH:mm')",
            "format(%s + 1 day as 'yyyy-MM-dd HH:mm')",
            "format(%s - 90 minute as 'yyyy-MM-dd HH:mm')",
            "format(%s + 6 month as 'yyyy-MM-dd HH:mm')",
            "max(%s) over ()");

    private static SourceServer server;

    @Entity(name = "Event")
    static class Event {
        @Id
        int id;

        LocalDateTime wall;
        Instant moment;
        OffsetDateTime shifted;
        ZonedDateTime zoned;
        Timestamp stamp;
        Date legacy;
        Calendar fields;
        LocalDate due;
        java.sql.Date born;
        LocalTime opens;
        OffsetTime closes;

        @Column(columnDefinition = "timestamp")
        Instant momentInPlain;

        @Column(columnDefinition = "timestamptz")
        LocalDateTime wallInZoned;

        @CurrentTimestamp
        Instant saved;

        Event() {}

        Event(int id, Instant instant) {
            this.id = id;
            moment = instant;
            momentInPlain = instant;
            wall = LocalDateTime.ofInstant(instant, ZoneId.systemDefault());
            wallInZoned = wall;
            shifted = instant.atOffset(ZoneOffset.ofHours(-3));
            zoned = instant.atZone(ZoneId.of("Asia/Tokyo"));
            stamp = Timestamp.from(instant);
            legacy = Date.from(instant);
            fields = GregorianCalendar.from(instant.atZone(ZoneId.systemDefault()));
            due = wall.toLocalDate();
            born = java.sql.Date.valueOf(due);
            opens = wall.toLocalTime().withNano(0);
            closes = shifted.toOffsetTime().withNano(0);
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        server = SourceServer.postgres(directory);
    }

    @AfterAll
    static void stop() throws Exception {
        TimeZone.setDefault(USUAL);
        if (server != null) {
            server.stop();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "UTC,",
        "Europe/Berlin,",
        "Europe/Berlin, UTC",
        "America/New_York,",
        "Asia/Kolkata, America/New_York",
        "Australia/Lord_Howe,"
    })
    void timesAreStoredFoundAndComputedAsOnPostgresql(String zone, String jdbcZone) throws Exception {
        TimeZone.setDefault(TimeZone.getTimeZone(zone));
        Map<String, String> own = jdbcZone == null ? Map.of() : Map.of("hibernate.jdbc.time_zone", jdbcZone);
        List<String> differences = new ArrayList<>();
        for (long seed : Seeds.upTo(1)) {
            Map<String, String> expected = answers(server.newDatabase() + "&prepareThreshold=0", own, seed);
            assertThat(expected).hasSizeGreaterThan(100);
            try (OneNode node = OneNode.shared()) {
                String url = node.url + "?compatibility=postgresql-15";
                Map<String, String> inBoot = defaultsOfBoot(url);
                inBoot.putAll(own);
                for (Map<String, String> settings : List.of(inBoot, own)) {
                    answers(url, settings, seed).forEach((question, answer) -> {
                        if (!answer.equals(expected.get(question))) {
                            differences.add("%s (-Dseeds=%d, %s Boot)%n  expected %s%n  seen     %s"
                                    .formatted(
                                            question,
                                            seed,
                                            settings.equals(own) ? "without" : "with",
                                            expected.get(question),
                                            answer));
                        }
                    });
                }
            }
        }

        assertThat(differences)
                .withFailMessage(() -> String.join("\n", differences))
                .isEmpty();
    }

    private static Map<String, String> defaultsOfBoot(String url) {
        StandardEnvironment environment = new StandardEnvironment();
        environment
                .getPropertySources()
                .addFirst(new MapPropertySource("application", Map.of("spring.datasource.url", url)));
        new BootDefaults()
                .onApplicationEvent(new ApplicationEnvironmentPreparedEvent(
                        new DefaultBootstrapContext(), new SpringApplication(), new String[0], environment));
        return new HashMap<>(Binder.get(environment)
                .bind("spring.jpa.properties", Bindable.mapOf(String.class, String.class))
                .get());
    }

    private static Map<String, String> answers(String url, Map<String, String> settings, long seed) {
        Random random = new Random(seed);
        Map<String, String> answers = new LinkedHashMap<>();
        try (SessionFactory factory = open(url, settings, "create")) {
            factory.inTransaction(session -> {
                for (int id = 0; id < ROWS; id++) {
                    // Intervals are added to the millisecond.
                    Instant instant = TimeSamples.instant(random, ZoneId.systemDefault());
                    session.persist(new Event(id, Instant.ofEpochMilli(instant.toEpochMilli())));
                }
            });
            Map<String, Function<Session, List<?>>> questions = questions(random.nextInt(ROWS));
            questions.forEach((name, question) -> answers.put(name, answer(factory, question)));
        }
        open(url, settings, "validate").close();
        return answers;
    }

    private static SessionFactory open(String url, Map<String, String> settings, String action) {
        Configuration configuration = new Configuration()
                .addAnnotatedClass(Event.class)
                .setProperty("hibernate.connection.url", url)
                .setProperty("hibernate.hbm2ddl.auto", action);
        settings.forEach(configuration::setProperty);
        return configuration.buildSessionFactory();
    }

    private static Map<String, Function<Session, List<?>>> questions(int chosen) {
        Map<String, Function<Session, List<?>>> questions = new LinkedHashMap<>();
        List<String> attributes = new ArrayList<>(TIMESTAMPS);
        attributes.addAll(List.of("due", "born", "opens", "closes"));
        List<String> values = new ArrayList<>(attributes);
        for (String attribute : attributes) {
            for (String column : List.of(attribute, "cast(" + attribute + " as text)")) {
                if (!attribute.equals("closes")) { // the offset that PostgreSQL gives it changes with the seasons
                    String sql = "select " + column + " from Event order by id";
                    questions.put(
                            sql,
                            session ->
                                    session.createNativeQuery(sql, Object.class).list());
                }
            }
            String query = "select id from Event where " + attribute + " <= :bound order by id";
            questions.put(
                    query,
                    session -> session.createQuery(query, Object.class)
                            .setParameter("bound", select(session, attribute).get(chosen))
                            .list());
        }
        for (String attribute : TIMESTAMPS) {
            FUNCTIONS.forEach(function -> values.add(function.formatted(attribute)));
            values.add("case when " + attribute + " < current_timestamp then 1 else 0 end");
            values.add("case when " + attribute + " >= due then 1 else 0 end");
        }
        // PostgreSQL's dialect casts a sum to a timestamp, and so shifts that of an Instant. Ours doesn't.
        values.addAll(List.of("wall + 1 day", "stamp - 90 minute", "(wall + 25 hour - stamp) by hour"));
        values.add("case when saved between instant - 5 minute and instant + 5 minute then 1 else 0 end");
        values.forEach(value -> questions.put(value, session -> select(session, value)));
        questions.put("update to the current time", session -> {
            session.createMutationQuery("update Event set moment = instant, wallInZoned = local datetime")
                    .executeUpdate();
            Event event = session.find(Event.class, chosen);
            return List.of(
                    Duration.between(event.moment, Instant.now()).toMinutes() / 10,
                    Duration.between(event.wallInZoned, LocalDateTime.now(ZoneId.systemDefault()))
                                    .toMinutes()
                            / 10);
        });
        return questions;
    }

    private static List<Object> select(Session session, String value) {
        return session.createQuery("select " + value + " from Event order by id", Object.class)
                .list();
    }

    private static String answer(SessionFactory factory, Function<Session, List<?>> question) {
        try {
            return factory.fromTransaction(question).stream()
                    .map(value -> value instanceof Calendar calendar ? calendar.toInstant() : value)
                    .toList()
                    .toString();
        } catch (PersistenceException | IllegalArgumentException e) {
            return e.toString();
        }
    }
}
