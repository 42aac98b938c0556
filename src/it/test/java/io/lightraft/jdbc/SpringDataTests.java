package io.lightraft.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.embedded.EmbeddedNode;
import io.lightraft.embedded.LightraftProperties;
import io.lightraft.jdbc.spring.DialectProvider;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Map;
import java.util.TimeZone;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.data.annotation.Id;
import org.springframework.data.jdbc.core.JdbcAggregateTemplate;
import org.springframework.data.jdbc.core.dialect.JdbcDialect;
import org.springframework.data.jdbc.repository.config.AbstractJdbcConfiguration;
import org.springframework.data.relational.core.query.Criteria;
import org.springframework.data.relational.core.query.Query;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcOperations;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;

/** Tests dates and times with Spring Data JDBC, which converts them through the JVM's time zone. */
@Isolated("changes the default time zone")
class SpringDataTests {

    private static EmbeddedNode node;
    private final TimeZone usual = TimeZone.getDefault();

    record Visit(@Id @Nullable Long id, LocalDate day, LocalTime time, LocalDateTime begin, Instant written) {}

    /** The same configuration as in Spring Boot. */
    static final class Configuration extends AbstractJdbcConfiguration {
        @Override
        public JdbcDialect jdbcDialect(NamedParameterJdbcOperations operations) {
            return (JdbcDialect) new DialectProvider()
                    .getDialect(operations.getJdbcOperations())
                    .orElseThrow();
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) {
        node = new EmbeddedNode(LightraftProperties.in(directory), failure -> {});
        node.start();
    }

    @AfterAll
    static void stop() {
        node.stop();
    }

    @AfterEach
    void goHome() {
        TimeZone.setDefault(usual);
    }

    @ParameterizedTest
    @CsvSource({"UTC, UTC", "Asia/Tokyo, UTC", "America/New_York, UTC", "Europe/Vienna, Asia/Tokyo"})
    void datesAndTimesAreKeptAsTheyAreInEachZone(String ofJvm, String ofUrl) {
        TimeZone.setDefault(TimeZone.getTimeZone(ofJvm));
        DataSource source = node.dataSource(Map.of("zone", ofUrl));
        JdbcTemplate db = new JdbcTemplate(source);
        db.execute("DROP TABLE IF EXISTS visit; CREATE TABLE visit(id INTEGER PRIMARY KEY, day DATE, time TIME,"
                + " begin TIMESTAMP, written TIMESTAMP)");
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            context.registerBean(NamedParameterJdbcTemplate.class, () -> new NamedParameterJdbcTemplate(db));
            context.registerBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(source));
            context.register(Configuration.class);
            context.refresh();
            JdbcAggregateTemplate visits = context.getBean(JdbcAggregateTemplate.class);

            Visit visit = visits.insert(new Visit(
                    null,
                    LocalDate.of(2026, 7, 1),
                    LocalTime.of(23, 30),
                    LocalDateTime.of(2026, 7, 1, 23, 30),
                    Instant.parse("2026-07-01T10:11:12.345Z")));

            assertThat(visits.findAll(Visit.class)).containsExactly(visit);
            assertThat(db.queryForObject("SELECT day || ' ' || time || ' ' || begin FROM visit", String.class))
                    .isEqualTo("2026-07-01 23:30:00.000 2026-07-01 23:30:00.000");
            Criteria sameDay =
                    Criteria.where("day").is(visit.day()).and("begin").is(visit.begin());
            assertThat(visits.count(Query.query(sameDay), Visit.class)).isOne();
        }
    }
}
