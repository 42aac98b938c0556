package io.lightraft.jdbc.hibernate;

import static io.lightraft.jdbc.hibernate.Units.hql;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.jdbc.OneNode;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.Date;
import java.util.List;
import java.util.TimeZone;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.CreationTimestamp;
import org.hibernate.annotations.CurrentTimestamp;
import org.hibernate.annotations.SourceType;
import org.hibernate.annotations.UpdateTimestamp;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The current time means the same instant next to every type, whatever the JVM's zone. */
class CurrentTimeTests {

    @Entity(name = "Task")
    static class Task {
        @Id
        long id;

        LocalDateTime wall = LocalDateTime.now(TimeZone.getDefault().toZoneId()).minusMinutes(1);
        Instant moment = Instant.now().minusSeconds(60);
        OffsetDateTime zoned =
                OffsetDateTime.now(TimeZone.getDefault().toZoneId()).minusMinutes(1);
        Date legacy = Date.from(moment);
    }

    @Entity(name = "Note")
    static class Note {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        String text;

        @CurrentTimestamp
        LocalDateTime wall;

        @UpdateTimestamp(source = SourceType.DB)
        Instant moment;

        @CreationTimestamp(source = SourceType.DB)
        LocalDate created;
    }

    private static final List<String> CONDITIONS = List.of(
            "{x} < {now} and {now} - 20 minute < {x}",
            "{x} between {now} - 20 minute and {now}",
            "{now} between {x} and {x} + 20 minute",
            "({now} - {x}) by minute between 0 and 20",
            "coalesce({x}, {now}) + 20 minute > {now} and least({x}, {now}) = {x}",
            "case when id = 0 then {now} else {x} end between {x} and {x} + 20 minute",
            "(select max(t.{x}) from Task t) between {now} - 20 minute and {now}",
            "current_timestamp between {now} - 1 minute and {now} + 1 minute");

    private final OneNode node = OneNode.shared();
    private final TimeZone original = TimeZone.getDefault();

    @AfterEach
    void stop() {
        TimeZone.setDefault(original);
        node.close();
    }

    @ParameterizedTest
    @CsvSource({"Asia/Tokyo, ''", "America/Lima, ?zone=Asia/Kolkata", "Asia/Tokyo, ?dates=millis"})
    @ResourceLock(Resources.GLOBAL) // changes the default time zone
    void inConditionsAndAssignments(String zone, String properties) {
        TimeZone.setDefault(TimeZone.getTimeZone(zone));
        try (SessionFactory db = new Units(node.url + properties).open("create", Task.class)) {
            db.inTransaction(session -> session.persist(new Task()));
            for (String attribute : List.of("wall", "moment", "zoned", "legacy")) {
                String own = attribute.equals("wall") ? "local datetime" : "current_timestamp";
                for (String now :
                        List.of("current_timestamp", own).stream().distinct().toList()) {
                    assertConditionsHold(db, attribute, now);
                }
            }
            db.inTransaction(session -> {
                session.createMutationQuery("update Task set wall = current_timestamp, moment = current_timestamp")
                        .executeUpdate();
                session.createMutationQuery(
                                "insert into Task(id, wall, moment) values (1, current_timestamp, current_timestamp)")
                        .executeUpdate();
            });

            assertThat(hql(db, "from Task")).hasSize(2).allSatisfy(row -> {
                Task task = (Task) row;
                assertRecent(task.moment);
                assertRecent(task.wall.atZone(TimeZone.getDefault().toZoneId()).toInstant());
            });
            assertThat(hql(db, "select hour(current_timestamp) - hour(local datetime)"))
                    .containsExactly(0);
            assertRecent(((Date) hql(db, "select current_timestamp").get(0)).toInstant());
        }
    }

    @ParameterizedTest
    @CsvSource({"Asia/Tokyo, ''", "America/New_York, ?zone=Australia/Sydney", "Asia/Tokyo, ?dates=millis"})
    @ResourceLock(Resources.GLOBAL) // changes the default time zone
    void inAttributesThatTheDatabaseGenerates(String zone, String properties) {
        TimeZone.setDefault(TimeZone.getTimeZone(zone));
        try (SessionFactory db = new Units(node.url + properties).open("create", Note.class)) {
            Note inserted = new Note();
            db.inTransaction(session -> session.persist(inserted));
            Note updated = db.fromTransaction(session -> {
                Note note = session.find(Note.class, inserted.id);
                note.text = "changed";
                return note;
            });

            for (Note note : List.of(inserted, updated)) {
                assertRecent(note.moment);
                assertRecent(note.wall.atZone(TimeZone.getDefault().toZoneId()).toInstant());
            }
            assertThat(hql(db, "select id from Note where created = date " + inserted.wall.toLocalDate()))
                    .hasSize(1);
        }
    }

    private static void assertConditionsHold(SessionFactory db, String attribute, String now) {
        for (String template : CONDITIONS) {
            String condition = template.replace("{x}", attribute).replace("{now}", now);
            assertThat(hql(db, "select id from Task where " + condition))
                    .as(condition)
                    .hasSize(1);
        }
    }

    private static void assertRecent(Instant time) {
        assertThat(Duration.between(time, Instant.now()).abs()).isLessThan(Duration.ofMinutes(20));
    }
}
