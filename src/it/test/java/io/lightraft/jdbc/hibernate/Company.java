package io.lightraft.jdbc.hibernate;

import jakarta.persistence.Column;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.Lob;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.OneToMany;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.hibernate.Session;

/** A small model with most kinds of attributes, and rows with awkward values. */
final class Company {

    static final List<Class<?>> ENTITIES = List.of(Team.class, Person.class, Manager.class);

    /** Every basic attribute of a person. */
    static final String ATTRIBUTES = "p.id, p.name, p.n, p.ratio, p.pay, p.big, p.active, p.rest, p.uid, p.notes,"
            + " p.photo, p.d, p.t, p.clock, p.i, p.o, p.shift, p.home.city";

    @Entity(name = "Team")
    static class Team {
        @Id
        long id;

        String name;

        @OneToMany(mappedBy = "team")
        Set<Person> members;
    }

    @Embeddable
    static class Address {
        String city;
        Integer zip;
    }

    @Entity(name = "Person")
    @Inheritance(strategy = InheritanceType.JOINED)
    static class Person {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        String name;
        Integer n;
        Double ratio;

        @Column(precision = 12, scale = 2)
        BigDecimal pay;

        BigInteger big;
        Boolean active;

        @Enumerated(EnumType.STRING)
        DayOfWeek rest;

        UUID uid;

        @Lob
        String notes;

        byte[] photo;
        LocalDate d;
        LocalDateTime t;
        LocalTime clock;
        Instant i;
        OffsetDateTime o;
        Duration shift;
        Address home;

        @ManyToOne
        Team team;

        @ElementCollection
        Set<String> tags = new HashSet<>();
    }

    @Entity(name = "Manager")
    static class Manager extends Person {
        int bonus;
    }

    private Company() {}

    static void fill(Session session) {
        Team[] teams = new Team[3];
        for (int i = 0; i < teams.length; i++) {
            teams[i] = new Team();
            teams[i].id = i + 1L;
            teams[i].name = "team " + i;
            session.persist(teams[i]);
        }
        String[] names = {"Ann", "Émile Zoë", " pad ", "Жанна", "a_b%c", ""};
        String[] times = {
            "2026-03-15T10:00:00",
            "2024-02-29T23:59:59.999999",
            "2026-01-31T00:00:00",
            "2021-01-03T12:30:45.5",
            "1969-12-31T08:07:06.000123",
            "2024-12-30T00:00:01"
        };
        String[] pays = {"10.00", "7.25", "-3.50", "1000.75", "0.00", "7.25"};
        for (int i = 0; i < names.length; i++) {
            Person p = i % 3 == 1 ? new Manager() : new Person();
            p.name = names[i];
            p.n = i * 7 - 9;
            p.ratio = i * 1.25 - 2;
            p.pay = new BigDecimal(pays[i]);
            p.big = BigInteger.TEN.pow(i * 3);
            p.active = i % 2 == 0;
            p.rest = DayOfWeek.of(i + 1);
            p.uid = new UUID(i, -i);
            p.notes = "notes " + i;
            p.photo = new byte[] {(byte) i, -1};
            p.t = LocalDateTime.parse(times[i]);
            p.d = p.t.toLocalDate();
            p.clock = p.t.toLocalTime().withNano(0);
            p.i = p.t.toInstant(ZoneOffset.UTC);
            p.o = p.t.atOffset(ZoneOffset.UTC);
            p.shift = Duration.ofMinutes(90L * i);
            p.home = new Address();
            p.home.city = "city " + i % 2;
            p.home.zip = i % 3;
            p.team = teams[i % 2];
            p.tags.addAll(List.of("a", "b", "c").subList(0, i % 4));
            session.persist(p);
        }
        session.persist(new Person());
    }
}
