package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** What 770c1ad6 has stored with {@code compatibility=postgresql} keeps working with {@code postgresql-15}. */
class EarlierValueTests {
    private static final Path STORED = Path.of("src/it/test/resources/postgres/earlier-value/stored.sql");

    private OneNode node;
    private Connection connection;
    private JdbcTemplate db;

    @BeforeEach
    void load() throws Exception {
        node = OneNode.shared();
        try (Connection plain = node.connect();
                Statement statement = plain.createStatement()) {
            statement.execute(Files.readString(STORED));
        }
        connection = node.connect("?compatibility=postgresql-15");
        db = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        node.close();
    }

    @Test
    void rowsMeanTheSame() {
        assertThat(db.queryForMap("""
                        SELECT id, email, token, 'local' = ANY(tags) AS is_local, profile ->> 'age' AS age FROM customer
                        WHERE joined = '2026-03-01 10:00:00+02' AND profile = '{"city":"Graz","age":41}'""").values())
                .containsExactly(
                        1L, "Ann@example.org", UUID.fromString("5f0c1b1e-7a52-4c55-9d3e-0a1b2c3d4e5f"), true, "41");
        assertThat(db.queryForList("SELECT total FROM purchase ORDER BY size", String.class))
                .containsExactly("0.20", "59.97", "5.00");
    }

    @Test
    void viewsGiveWhatTheyGaveAndCanBeReplaced() {
        assertThat(db.queryForList("SELECT spent FROM spending ORDER BY city", BigDecimal.class))
                .usingElementComparator(BigDecimal::compareTo)
                .containsExactly(new BigDecimal("60.17"), new BigDecimal("5"));
        assertThat(db.queryForMap("SELECT * FROM first_size").values()).containsExactly(null, null);

        db.execute(
                "CREATE OR REPLACE VIEW first_size AS SELECT size, price AS share FROM purchase ORDER BY size LIMIT 1");

        assertThat(db.queryForObject("SELECT size FROM first_size", String.class))
                .isEqualTo("small");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {
                "customer_email, customer WHERE lower(email) = 'ann@example.org' AND active",
                "customer_city, customer WHERE profile ->> 'city' = 'Graz'",
                "purchase_unit, purchase WHERE price / quantity > 6",
                "purchase_due, purchase WHERE size = 'large' AND due > '2026-04-30'"
            })
    void indexesServeTheirQueries(String index, String rows) {
        assertThat(db.query("EXPLAIN QUERY PLAN SELECT id FROM " + rows, (row, number) -> row.getString("detail")))
                .anyMatch(step -> step.contains("INDEX " + index));
        assertThat(db.queryForList("SELECT id FROM " + rows, Long.class)).containsExactly(1L);
    }

    @Test
    void keysGoOnAndConstraintsHold() {
        db.update("INSERT INTO customer(email) VALUES ('ANN@example.org') ON CONFLICT (lower(email)) WHERE active"
                + " DO UPDATE SET tags = ARRAY['again']");
        db.update("INSERT INTO purchase(customer_id, price, quantity) VALUES (2, 1.005, 2)");

        assertThat(db.queryForObject("SELECT count(*) FROM customer", Long.class))
                .isEqualTo(2);
        assertThat(db.queryForObject(
                        "SELECT concat_ws(' ', id, receipt, voucher, total) FROM purchase WHERE id > 3", String.class))
                .isEqualTo("4 4 130 2.02");
        for (String wrong : List.of("customer_id = 9", "price = -1", "size = 'huge'")) {
            assertThatThrownBy(() -> db.update("UPDATE purchase SET " + wrong))
                    .as(wrong)
                    .hasRootCauseInstanceOf(SQLException.class);
        }
    }

    @Test
    void migrationsGoOn() {
        db.execute("""
                ALTER TABLE customer RENAME COLUMN email TO address;
                ALTER TABLE customer ALTER COLUMN token SET DEFAULT NULL, ADD COLUMN note text;
                ALTER TABLE purchase ALTER COLUMN receipt TYPE bigint;
                ALTER TYPE size ADD VALUE 'huge';
                INSERT INTO purchase(customer_id, size, price) VALUES (1, 'huge', 1);
                DELETE FROM customer WHERE address = 'bo@example.org'""");

        assertThat(db.queryForList("SELECT receipt FROM purchase ORDER BY size DESC", Long.class))
                .containsExactly(4L, 1L, 2L);
        assertThat(db.queryForObject("SELECT purchases FROM spending", Long.class))
                .isEqualTo(3);
    }
}
