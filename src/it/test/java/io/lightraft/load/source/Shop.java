package io.lightraft.load.source;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Lob;
import jakarta.persistence.ManyToMany;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.Version;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.Year;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hibernate.Length;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.cfg.Configuration;
import org.hibernate.type.SqlTypes;

/** A JPA application with each way to generate ids, and the usual types of attributes. */
final class Shop {

    enum Level {
        NEW,
        GOLD
    }

    @Entity(name = "Customer")
    static class Customer {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        @Column(unique = true, nullable = false)
        String email;

        @Version
        int version;

        @Enumerated(EnumType.STRING)
        Level named = Level.GOLD;

        Level numbered = Level.GOLD;
        boolean vip = true;
        char initial = 'é';
        byte tiny = -3;
        short small = 300;
        long large = Long.MAX_VALUE;
        float height = 1.83f;
        double ratio = 0.1 + 0.2;
        BigDecimal balance = new BigDecimal("1234567.80");
        BigInteger points = new BigInteger("9007199254740993");
        UUID token = UUID.fromString("123e4567-e89b-12d3-a456-426614174000");
        byte[] digest = {0, -1, 92, 39};
        LocalDate born = LocalDate.of(1915, 12, 10);
        LocalTime wakes = LocalTime.of(6, 30);
        LocalDateTime visited = LocalDateTime.parse("2026-06-29T02:30:00.123456");
        Instant created = Instant.parse("2026-10-25T01:30:00.120Z");
        OffsetDateTime paid = OffsetDateTime.parse("2026-01-02T03:04:05Z");
        Duration patience = Duration.ofMinutes(90);
        Year joined = Year.of(2020);

        @Lob
        String story = "Grüße 😀";

        @Lob
        byte[] photo = {1, 0, -2};

        @JdbcTypeCode(SqlTypes.JSON)
        Map<String, String> settings = Map.of("theme", "dark");

        List<String> nicknames = List.of("a,b", "\"c\"");

        @Column(length = Length.LONG32)
        String essay = "long";

        @Column(length = Length.LONG32)
        byte[] scan = {7};

        Date registered = new Timestamp(1_700_000_000_123L);
        Level[] history = {Level.NEW, Level.GOLD};

        @Column(precision = 38, scale = 18)
        BigDecimal wei = new BigDecimal("123456789.123456789012345678");

        @ManyToOne
        Purchase latest;
    }

    @Entity(name = "Purchase")
    static class Purchase {
        @Id
        @GeneratedValue
        Long id;

        @ManyToOne
        Customer customer;

        @ManyToMany
        Set<Coupon> coupons = new HashSet<>();
    }

    @Entity(name = "Coupon")
    static class Coupon {
        @Id
        @GeneratedValue
        UUID id;
    }

    private Shop() {}

    static SessionFactory open(String url, String ddlAuto, Map<String, String> settings) {
        Configuration configuration = new Configuration();
        settings.forEach(configuration::setProperty);
        return configuration
                .addAnnotatedClasses(Customer.class, Purchase.class, Coupon.class)
                .setProperty("hibernate.connection.url", url)
                .setProperty("hibernate.hbm2ddl.auto", ddlAuto)
                .setProperty("hibernate.hbm2ddl.halt_on_error", "true")
                .buildSessionFactory();
    }

    /** Adds a customer with purchases, and returns the customer. */
    static Customer order(SessionFactory shop, String email, int purchases) {
        return shop.fromTransaction(session -> {
            Customer customer = new Customer();
            customer.email = email;
            session.persist(customer);
            Coupon coupon = new Coupon();
            session.persist(coupon);
            for (int i = 0; i < purchases; i++) {
                customer.latest = new Purchase();
                customer.latest.customer = customer;
                customer.latest.coupons.add(coupon);
                session.persist(customer.latest);
            }
            return customer;
        });
    }
}
