package io.lightraft.jdbc.hibernate;

import static io.lightraft.jdbc.hibernate.Units.hql;
import static java.math.RoundingMode.DOWN;
import static java.math.RoundingMode.HALF_UP;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.jdbc.OneNode;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.criteria.CriteriaBuilder;
import jakarta.persistence.criteria.CriteriaQuery;
import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With {@code types=declared}, HQL computes with decimals as BigDecimal does. */
class ExactDecimalsTests {

    /** The mapping gives the rate Hibernate's two places, and the table four. */
    @Entity(name = "Sale")
    static class Sale {
        @Id
        long id;

        int quantity;
        BigDecimal price;
        BigDecimal paid;
        BigDecimal rate;
    }

    private static OneNode node;
    private static Units units;
    private static SessionFactory db;

    @BeforeAll
    static void start() throws SQLException {
        node = OneNode.shared();
        units = new Units(node.url + "?types=declared");
        units.sql(
                "CREATE TABLE Sale(id INT PRIMARY KEY, quantity INT, price NUMERIC(38, 2), paid NUMERIC(19, 2), rate NUMERIC(9, 4))");
        db = units.open("none", Map.of("hibernate.jdbc.batch_size", "500"), Sale.class);
    }

    @AfterAll
    static void stop() {
        db.close();
        node.close();
    }

    @BeforeEach
    void addSales() throws SQLException {
        units.sql("DELETE FROM Sale; INSERT INTO Sale VALUES (1, 3, 0.70, 0.70, 0.0125), (2, 3, 0.10, NULL, 0.5)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            select sum(price) from Sale group by quantity having sum(price) = 0.80bd | [0.80]
            select sum(rate) from Sale | [0.5125]
            select coalesce(sum(quantity * price), 0) from Sale | [2.40]
            select sum(distinct price * 3) filter (where id > 0) from Sale | [2.40]
            select sum(case when price * 3 = 0.3 then price else 0 end) from Sale | [0.10]
            select sum(price) over (order by id) from Sale order by id | [0.70, 0.80]
            select max(price) from Sale | [0.70]
            select -(price - paid) from Sale order by id | [0.00, null]
            select price * 90 as p from Sale group by price * 90 order by p limit 2 | [9.00, 63.00]
            select id from Sale where price + 0.7bd = (select sum(price) from Sale) | [2]
            select (select sum(price) from Sale) - price from Sale order by id | [0.10, 0.70]
            select s.total from (select sum(price) as total from Sale) s | [0.80]
            with s as (select price * rate as fee from Sale) select sum(x.fee) from s x | [0.058750]
            select sum(price) from Sale union select sum(rate) from Sale | [0.5125, 0.8000]
            select floor(sum(price) * 10) from Sale | [8]
            select price * 3 / 3 from Sale order by id | [0.7, 0.1]
            select round(price * 0.05, 2) from Sale order by id | [0.04, 0.01]
            select round(avg(price + 0.605bd), 2) from Sale | [1.01]
            select round(avg(price) + 0.605bd, 2) from Sale | [1.01]
            select round(avg(price + 0.605bd) over (order by id), 2) from Sale order by id | [1.31, 1.01]
            select round(price * 350, -1) from Sale order by id | [250, 40]
            select cast(sum(price) as String) from Sale | [0.80]
            select cast(price as Integer) from Sale order by id | [1, 0]
            select cast('1.005' as BigDecimal) | [1.01]
            select sum(quantity) / 4 from Sale | [1]
            """)
    void givesTheExactValueWithItsScale(String query, String expected) {
        assertThat(hql(db, query)).hasToString(expected);
    }

    @Test
    void aCachedQueryFollowsTheScaleOfItsParameter() {
        for (BigDecimal factor : List.of(new BigDecimal("3"), new BigDecimal("0.123456"))) {
            BigDecimal product = new BigDecimal("0.80").multiply(factor);

            db.inTransaction(session -> assertThat(session.createQuery(
                                    "select sum(price * :factor) from Sale group by quantity having sum(price) * :factor = :product",
                                    BigDecimal.class)
                            .setParameter("factor", factor)
                            .setParameter("product", product)
                            .setMaxResults(1)
                            .list())
                    .containsExactly(product));
        }
    }

    @Test
    void criteriaQueriesAndUpdatesAreExact() {
        db.inTransaction(session -> {
            session.createMutationQuery("update Sale set price = price * :factor where price + 0.1bd >= 0.8bd")
                    .setParameter("factor", new BigDecimal("1.15"))
                    .executeUpdate();
            CriteriaBuilder criteria = session.getCriteriaBuilder();
            CriteriaQuery<BigDecimal> query = criteria.createQuery(BigDecimal.class);
            query.select(criteria.sum(
                    criteria.prod(query.from(Sale.class).<BigDecimal>get("price"), new BigDecimal("1.10"))));

            assertThat(session.createQuery(query).getSingleResult()).isEqualTo("1.0010");
        });
    }

    @Test
    void largeIntegersKeepAllTheirDigits() throws SQLException {
        units.sql("UPDATE Sale SET price = 123456789012345670 + id");

        assertThat(hql(db, "select round(sum(price), 2) from Sale")).hasToString("[246913578024691343.00]");
    }

    @Test
    void generatedAmountsAreExactUpToFourteenDigits() throws SQLException {
        long seed = Seeds.fresh();
        List<Sale> large = generate(seed, 13);
        assertComputes(seed, large, "price - paid", sale -> sale.price.subtract(sale.paid));
        assertComputes(
                seed,
                large,
                "quantity * price + paid",
                sale -> sale.price.multiply(BigDecimal.valueOf(sale.quantity)).add(sale.paid));
        assertComputes(
                seed, large, "round(price * 0.5bd, 2)", sale -> sale.price.divide(BigDecimal.valueOf(2), HALF_UP));
        assertComputes(
                seed,
                large,
                "round((price - paid) / quantity, 2)",
                sale -> sale.price.subtract(sale.paid).divide(BigDecimal.valueOf(sale.quantity), HALF_UP));

        List<Sale> small = generate(seed, 10);
        assertComputes(
                seed, small, "price * (1 - rate)", sale -> sale.price.multiply(BigDecimal.ONE.subtract(sale.rate)));
        assertComputes(
                seed,
                small,
                "trunc(price * rate, 4)",
                sale -> sale.price.multiply(sale.rate).setScale(4, DOWN));
        assertComputes(
                seed,
                small,
                "cast(price * rate as BigDecimal(19, 5))",
                sale -> sale.price.multiply(sale.rate).setScale(5, HALF_UP));
        assertThat(hql(db, "select sum(price) from Sale"))
                .as("seed %d", seed)
                .containsExactly(small.stream().map(sale -> sale.price).reduce(BigDecimal.ZERO, BigDecimal::add));
    }

    private static List<Sale> generate(long seed, int maxDigits) throws SQLException {
        Random random = new Random(seed);
        List<Sale> sales = new ArrayList<>();
        for (int id = 0; id < 1_000; id++) {
            Sale sale = new Sale();
            sale.id = id;
            sale.quantity = random.nextInt(1, 9);
            sale.price = BigDecimal.valueOf(random.nextLong() % (long) Math.pow(10, random.nextInt(maxDigits) + 1), 2);
            sale.paid = sale.price.subtract(BigDecimal.valueOf(random.nextInt(100), 2));
            sale.rate = BigDecimal.valueOf(random.nextInt(10_000), 4);
            sales.add(sale);
        }
        units.sql("DELETE FROM Sale");
        db.inTransaction(session -> sales.forEach(session::persist));
        return sales;
    }

    private static void assertComputes(
            long seed, List<Sale> sales, String expression, Function<Sale, BigDecimal> exact) {
        List<Object> computed = hql(db, "select " + expression + " from Sale order by id");
        for (Sale sale : sales) {
            assertThat(computed.get((int) sale.id))
                    .as("seed %d: %s for %s", seed, expression, sale.price)
                    .isEqualTo(exact.apply(sale));
        }
    }
}
