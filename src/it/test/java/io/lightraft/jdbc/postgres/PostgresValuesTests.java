package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import java.math.BigDecimal;
import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.PGStatement;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.GeneratedKeyHolder;

/** What programs pass and read through JDBC with {@code compatibility=postgresql-15}, apart from plain values. */
class PostgresValuesTests {
    private OneNode node;
    private Connection connection;
    private JdbcTemplate db;

    @BeforeEach
    void connect() throws SQLException {
        node = OneNode.shared();
        connection = node.connect("?compatibility=postgresql-15");
        db = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        node.close();
    }

    private List<String> column(String query, Object... values) {
        return db.queryForList(query, String.class, values);
    }

    private String plan(String query, Object... values) {
        return String.join(
                "; ", db.query("EXPLAIN QUERY PLAN " + query, (row, number) -> row.getString("detail"), values));
    }

    @Test
    void anArrayParameterFindsRowsThroughTheirIndex() throws SQLException {
        UUID token = UUID.randomUUID();
        db.execute(
                "CREATE TABLE t(id bigint PRIMARY KEY, name text, token uuid, at timestamp, price numeric(5, 2), paid boolean)");
        db.update(
                "INSERT INTO t VALUES (1, 'a\"\n', ?, '2026-03-01 10:00', 1.10, true), (2, 'b', NULL, NULL, NULL, false)",
                token);
        Map<String, Object> arrays = Map.of(
                "id",
                new long[] {1, 7},
                "name",
                connection.createArrayOf("text", new String[] {"a\"\n", null}),
                "token",
                connection.createArrayOf("uuid", new String[] {token.toString().toUpperCase(Locale.ROOT)}),
                "at",
                new LocalDateTime[] {LocalDateTime.of(2026, 3, 1, 10, 0)},
                "price",
                connection.createArrayOf("numeric", new BigDecimal[] {new BigDecimal("1.10")}),
                "paid",
                new Boolean[] {true});

        arrays.forEach((name, array) -> assertThat(column("SELECT id FROM t WHERE " + name + " = ANY(?)", array))
                .as(name)
                .containsExactly("1"));
        assertThat(column("SELECT id FROM t WHERE id <> ALL(?::bigint[])", new int[] {1}))
                .containsExactly("2");
        assertThat(plan("SELECT name FROM t WHERE id = ANY(?)", new int[] {1})).contains("SEARCH t USING");
    }

    @Test
    void arraysAreReadWithTheClassOfTheirElements() throws SQLException {
        db.execute("CREATE TABLE t(id bigint, due date, tags text[])");
        db.update(
                "INSERT INTO t VALUES (1, '2026-03-01', ?)",
                connection.createArrayOf("varchar", new Object[] {"a b", null}));

        try (Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery("SELECT tags, array_agg(id), array_agg(due) FROM t GROUP BY tags")) {
            assertThat(row.next()).isTrue();
            assertThat((String[]) row.getArray(1).getArray()).containsExactly("a b", null);
            assertThat(row.getObject(1)).hasToString("{\"a b\",NULL}");
            assertThat((Long[]) ((Array) row.getObject(2)).getArray()).containsExactly(1L);
            assertThat(row.getObject(3, LocalDate[].class)).containsExactly(LocalDate.of(2026, 3, 1));
        }
    }

    @Test
    void aJsonValueEqualsItsNumberAndItsTextThroughAnIndex() {
        db.execute("CREATE TABLE t(id int, doc jsonb); CREATE INDEX zip ON t((doc ->> 'zip'))");
        db.execute("INSERT INTO t VALUES (1, '{\"zip\": 1}'), (2, '{\"zip\": \"1\"}'), (3, '{\"zip\": true}')");
        String query = "SELECT id FROM t WHERE doc ->> 'zip' = ?";

        assertThat(column(query, "1")).containsExactly("1", "2");
        assertThat(column(query, "true")).containsExactly("3");
        assertThat(column(query, 1)).containsExactly("1", "3");
        assertThat(List.of(plan(query, "1"), plan(query, "abc"))).allMatch(plan -> plan.contains("USING INDEX zip"));
    }

    @Test
    void aParameterThatIsCastToAnIntervalMayBeATextOrADuration() {
        String query = "SELECT (timestamp '2026-01-31 00:00' + ?::interval)::text";

        assertThat(column(query, "1 month 90 minutes")).containsExactly("2026-02-28 01:30:00");
        assertThat(column(query, Duration.ofMillis(1500))).containsExactly("2026-01-31 00:00:01.5");
        assertThat(column(query, (Object) null)).containsOnlyNulls();
        assertThatThrownBy(() -> column(query, "soon")).hasMessageContaining("'soon' is not an interval");
    }

    @Test
    void aParameterKeepsItsTypeInJson() {
        assertThat(column("SELECT json_build_array(?, ?, ?, ?)", true, new BigDecimal("1.50"), "2", 3))
                .containsExactly("[true, 1.50, \"2\", 3]");
    }

    @Test
    void deleteWithUsingJoinsItsTables() {
        db.execute("CREATE TABLE t(id int PRIMARY KEY, mail text)");

        assertThat(plan("DELETE FROM t a USING t b WHERE a.mail = b.mail AND a.id > b.id"))
                .contains("AUTOMATIC")
                .doesNotContain("CORRELATED");
    }

    @Test
    void aDecimalColumnHasItsScaleAsAText() {
        db.execute("CREATE TABLE t(price numeric(10, 2)); INSERT INTO t VALUES (12.10), (35)");

        assertThat(column("SELECT price FROM t")).containsExactly("12.10", "35.00");
    }

    @Test
    void anOwnReturningGivesTheGeneratedKeys() {
        db.execute("CREATE TABLE t(id uuid PRIMARY KEY DEFAULT gen_random_uuid(), name text)");
        GeneratedKeyHolder keys = new GeneratedKeyHolder();

        db.update(
                own -> own.prepareStatement(
                        "INSERT INTO t(name) VALUES ('a') RETURNING id", Statement.RETURN_GENERATED_KEYS),
                keys);

        assertThat(column("SELECT id FROM t"))
                .containsExactly(keys.getKeyAs(UUID.class).toString());
    }

    @Test
    void simpleJdbcInsertFindsATableInPublic() {
        db.execute("CREATE TABLE public.t(id bigserial PRIMARY KEY, name text)");

        new SimpleJdbcInsert(db)
                .withSchemaName("public")
                .withTableName("t")
                .usingGeneratedKeyColumns("id")
                .execute(Map.of("name", "x"));

        assertThat(column("SELECT name FROM t")).containsExactly("x");
    }

    @Test
    void jooqReadsNestedTimestampsWithTheirOffset() throws SQLException {
        try (Connection east = node.connect("?compatibility=postgresql-15&zone=+02:00")) {
            var jooq = DSL.using(east, SQLDialect.SQLITE);
            jooq.execute("CREATE TABLE t(zoned timestamptz, local timestamp)");
            jooq.execute("INSERT INTO t VALUES ('2026-07-01 08:00Z', '2026-07-01 08:00')");
            var nested = DSL.select(
                            DSL.field("zoned", SQLDataType.TIMESTAMPWITHTIMEZONE),
                            DSL.field("local", SQLDataType.LOCALDATETIME))
                    .from("t");

            assertThat(jooq.select(DSL.multiset(nested))
                            .fetchSingle()
                            .value1()
                            .get(0)
                            .intoList())
                    .containsExactly(
                            OffsetDateTime.parse("2026-07-01T10:00+02:00"), LocalDateTime.of(2026, 7, 1, 8, 0));
        }
    }

    @Test
    void aColumnThatViewsOnlySelectCanChangeItsType() {
        db.execute("CREATE TABLE t(id int, due date); INSERT INTO t VALUES (1, '2026-03-01')");
        db.execute("CREATE VIEW plain AS SELECT id, due AS day FROM t; CREATE VIEW later AS SELECT day + 1 FROM plain");
        String change = "ALTER TABLE t ALTER due TYPE timestamp";

        assertThatThrownBy(() -> db.execute(change))
                .rootCause()
                .hasMessageContaining("Changing the type of due while the view plain uses it");
        db.execute("DROP VIEW later; " + change);
        assertThat(column("SELECT id FROM plain WHERE day = ?", LocalDateTime.of(2026, 3, 1, 0, 0)))
                .containsExactly("1");
    }

    @Test
    void starsThatDoubleAtEachLevelAreRefused() {
        db.execute("CREATE TABLE t(id int, price numeric(10, 2))");

        assertThatThrownBy(() ->
                        db.execute("SELECT price / 2 FROM " + "(SELECT *, * FROM ".repeat(32) + "t" + ") t".repeat(32)))
                .rootCause()
                .hasMessageContaining("too many columns");
    }

    @Test
    void theLastTimestampIsStoredAsInfinity() {
        db.execute("CREATE TABLE t(expires timestamp)");
        db.update("INSERT INTO t VALUES (?)", new Timestamp(Long.MAX_VALUE));

        assertThat(db.queryForObject("SELECT expires FROM t WHERE expires > now()", Timestamp.class))
                .isEqualTo(new Timestamp(PGStatement.DATE_POSITIVE_INFINITY));
    }
}
