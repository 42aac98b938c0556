package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Array;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.GeneratedKeyHolder;

/** The classes, labels, errors and metadata that {@code compatibility=postgresql-15} takes from PostgreSQL. */
class Postgresql15Tests {
    private static final String OPTION = "?compatibility=postgresql-15";

    private OneNode node;
    private Connection connection;
    private JdbcTemplate db;

    @Entity(name = "Task")
    static class Task {
        Integer rank;

        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;
    }

    @Entity(name = "Visit")
    static class Visit {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        String name;
        LocalDateTime start;
    }

    @Entity(name = "Note")
    static class Note {
        @Id
        @GeneratedValue
        Long id;
    }

    @BeforeEach
    void connect() throws SQLException {
        node = OneNode.shared();
        connection = node.connect(OPTION);
        db = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        node.close();
    }

    @Test
    void resultsHavePostgresqlsLabelsClassesAndOrder() {
        UUID token = UUID.randomUUID();
        db.execute(
                "CREATE TYPE size AS ENUM ('small', 'large'); CREATE TABLE t(id bigserial PRIMARY KEY, Token uuid, s size, tags text[])");
        db.update(
                "INSERT INTO t(token, s, tags) VALUES (?, 'small', ARRAY['a']), (NULL, 'large', NULL), (NULL, NULL, NULL)",
                token);
        String query = "SELECT ID, token, 1 AS One, 2 AS \"Two\" FROM t WHERE id = 1";

        assertThat(db.queryForMap(query))
                .containsExactly(
                        Map.entry("id", 1L), Map.entry("token", token), Map.entry("one", 1), Map.entry("Two", 2));
        assertThat(db.queryForMap(query).keySet()).containsExactly("id", "token", "one", "Two");
        assertThat(db.queryForList("SELECT id FROM t ORDER BY s", Integer.class))
                .containsExactly(1, 2, 3);
        assertThat(db.queryForMap("SELECT tags FROM t WHERE id = 1").get("tags"))
                .isInstanceOf(Array.class)
                .hasToString("{a}");
    }

    @Test
    void otherValuesAreRefused() {
        assertThatThrownBy(() -> node.connect("?compatibility=postgresql"))
                .hasMessage("Invalid value 'postgresql' for property compatibility. Expected sqlite or postgresql-15.");
        assertThatThrownBy(() -> node.connect(OPTION + "&types=sqlite"))
                .hasMessageStartingWith("Invalid value 'sqlite' for property types. Expected declared");
    }

    @Test
    void generatedKeysHaveAllColumnsWithTheirClasses() {
        db.execute(
                "CREATE TABLE t(Name text DEFAULT 'x', ID serial PRIMARY KEY, \"Token\" uuid DEFAULT gen_random_uuid(), n int)");

        assertThat(insertedKeys().keySet()).containsExactly("name", "id", "Token", "n");
        assertThat(insertedKeys())
                .containsEntry("id", 2)
                .hasEntrySatisfying("Token", token -> assertThat(token).isInstanceOf(UUID.class));
        db.execute("ALTER TABLE t ALTER id TYPE bigint");
        assertThat(insertedKeys()).containsEntry("id", 3L);
    }

    private Map<String, Object> insertedKeys() {
        GeneratedKeyHolder keys = new GeneratedKeyHolder();
        db.update(own -> own.prepareStatement("INSERT INTO t(n) VALUES (1)", Statement.RETURN_GENERATED_KEYS), keys);
        return keys.getKeys();
    }

    @Test
    void sortedColumnsKeepTheirIndexes() {
        db.execute(
                "CREATE TABLE t(id bigserial PRIMARY KEY, a int NOT NULL, b int NOT NULL, c int); CREATE INDEX ON t(a, b); CREATE INDEX ON t(c); CREATE VIEW v AS SELECT * FROM t");

        for (String order : List.of(
                "t ORDER BY id DESC",
                "t ORDER BY a, b",
                "v ORDER BY a DESC, b DESC",
                "t ORDER BY c",
                "t ORDER BY c DESC")) {
            assertThat(db.query(
                            "EXPLAIN QUERY PLAN SELECT * FROM " + order + " LIMIT 1",
                            (row, number) -> row.getString("detail")))
                    .as(order)
                    .noneMatch(step -> step.contains("TEMP B-TREE"));
        }
    }

    @Test
    void anEqualityWithAPartOfJsonKeepsItsIndex() {
        db.execute("CREATE TABLE t(id int, doc jsonb); CREATE INDEX part ON t((doc -> 'o'))");

        for (String condition : List.of("doc -> 'o' = '[1, 2]'", "'1' = (doc -> 'o')", "doc -> 'o' IN ('1', '2')")) {
            assertThat(db.query(
                            "EXPLAIN QUERY PLAN SELECT * FROM t WHERE " + condition,
                            (row, number) -> row.getString("detail")))
                    .as(condition)
                    .anyMatch(step -> step.contains("USING INDEX part"));
        }
    }

    @Test
    void errorsOfRowsHavePostgresqlsStates() {
        Map.of(
                        "SELECT 1 / 0",
                        "22012",
                        "SELECT (VALUES (1), (2))",
                        "21000",
                        "SELECT lower('Dark')::int",
                        "22P02",
                        "SELECT lower('it''s')::uuid",
                        "22P02",
                        "SELECT lower('x')::date",
                        "22007")
                .forEach((sql, state) -> assertThatThrownBy(() -> db.queryForList(sql))
                        .cause()
                        .isInstanceOfSatisfying(
                                SQLException.class,
                                e -> assertThat(e.getSQLState()).isEqualTo(state)));
    }

    @Test
    void aParameterThatIsNoUuidFailsItsCast() {
        assertThatThrownBy(() -> db.queryForList("SELECT gen_random_uuid() = ?::uuid", "nope"))
                .cause()
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("22P02"));
    }

    @Test
    void aFailedCastNamesTheValue() {
        assertThatThrownBy(() -> db.queryForList("SELECT lower('It''s')::int"))
                .cause()
                .hasMessage("Cannot cast it's to INTEGER. Correct that value");
    }

    @Test
    void nativeQueriesOfHibernateGiveArraysAndInstants() {
        UUID token = UUID.randomUUID();
        db.execute(
                "CREATE TABLE t(id bigserial PRIMARY KEY, name text, tags text[], at timestamptz, wall timestamp, price numeric(5, 2) DEFAULT 1.5);"
                        + " INSERT INTO t(name, tags, at, wall) VALUES ('a,b', ARRAY['x'], '2026-03-01 10:00:00+02', '2026-03-01 10:00:00')");
        try (SessionFactory factory = new Configuration()
                .setProperty("jakarta.persistence.jdbc.url", node.url + OPTION)
                .buildSessionFactory()) {
            Object[] row = factory.fromSession(session -> session.createNativeQuery(
                            "SELECT array_agg(name), array_agg(id), tags, ARRAY[1, 2], array_agg(price), array_agg('"
                                    + token + "'::uuid), at, max(at), wall FROM t GROUP BY tags, at, wall",
                            Object[].class)
                    .getSingleResult());

            Instant at = Instant.parse("2026-03-01T08:00:00Z");
            assertThat(row)
                    .containsExactly(
                            new String[] {"a,b"},
                            new Long[] {1L},
                            new String[] {"x"},
                            new Object[] {1, 2},
                            new BigDecimal[] {new BigDecimal("1.50")},
                            new UUID[] {token},
                            at,
                            at,
                            LocalDateTime.parse("2026-03-01T10:00"));
        }
        assertThat(db.queryForMap("SELECT at FROM t").get("at")).isInstanceOf(Timestamp.class);
    }

    @Test
    void theMetadataIsPostgresqlsAndASequenceIsNoTable() throws SQLException {
        db.execute(
                "CREATE TABLE t(id serial PRIMARY KEY); CREATE SEQUENCE s; CREATE TABLE drawn(next_val bigint); CREATE TABLE u(next_val int, n int)");
        DatabaseMetaData metadata = connection.getMetaData();

        assertThat(metadata.getDatabaseProductName()).isEqualTo("PostgreSQL");
        assertThat(metadata.getDatabaseMajorVersion()).isEqualTo(15);
        assertThat(metadata.getDriverName()).startsWith("Lightraft");
        assertThat(tables(connection, "TABLE")).containsExactly("t", "u");
        assertThat(tables(connection, "SEQUENCE")).containsExactly("drawn", "s", "t_id_seq");
    }

    private static List<String> tables(Connection connection, String type) throws SQLException {
        List<String> names = new ArrayList<>();
        try (ResultSet rows = connection.getMetaData().getTables(null, null, "%", new String[] {type})) {
            while (rows.next()) {
                names.add(rows.getString("TABLE_NAME"));
            }
        }
        return names;
    }

    @Test
    void aSchemaThatWasCreatedKeepsItsTablesFromIfExists() {
        db.execute(
                "CREATE SCHEMA audit; SET search_path TO audit, public; CREATE TABLE log(id int); RESET search_path");

        assertThatThrownBy(() -> db.execute("DROP TABLE IF EXISTS log"))
                .rootCause()
                .hasMessageContaining("created in the schema audit");
    }

    @Test
    void ofSetSchemaAndSetTheLaterOneGivesThePath() throws SQLException {
        db.execute("SET search_path TO north");
        connection.setSchema("south");
        db.execute("CREATE TABLE after_set_schema(id int)");
        db.execute("SET search_path TO north; CREATE TABLE after_set(id int)");
        connection.setSchema("public");
        db.execute("CREATE TABLE after_public(id int)");
        connection.setSchema("south");
        db.execute("RESET search_path; CREATE TABLE after_reset(id int)");

        assertThat(db.queryForList("""
                        SELECT table_schema || '.' || table_name FROM information_schema.tables
                        WHERE table_name LIKE 'after%'""", String.class))
                .containsExactlyInAnyOrder(
                        "south.after_set_schema", "north.after_set", "public.after_public", "public.after_reset");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TABLE x(id int)",
                "TABLE x AS SELECT 1 AS id",
                "VIEW x AS SELECT 1",
                "SEQUENCE x",
                "TYPE x AS ENUM ('a')"
            })
    void aNameThatAnotherSchemaHasIsRefusedWithThatReason(String object) {
        db.execute("SET search_path TO north; CREATE " + object);
        assertThatThrownBy(() -> db.execute("CREATE " + object)).rootCause().hasMessageContaining("already exists");

        assertThatThrownBy(() -> db.execute("SET search_path TO south; CREATE " + object))
                .rootCause()
                .hasMessageContainingAll("no schemas", "created in the schema north");
    }

    @Test
    void hibernateGetsOurDialectAndSortsNullLast() {
        db.execute(
                "CREATE TABLE task(rank int, id bigserial PRIMARY KEY); CREATE TABLE note(id bigint PRIMARY KEY); CREATE SEQUENCE note_seq INCREMENT 50");
        try (SessionFactory factory = new Configuration()
                .addAnnotatedClass(Task.class)
                .addAnnotatedClass(Note.class)
                .setProperty("jakarta.persistence.jdbc.url", node.url + OPTION)
                .setProperty("hibernate.dialect", "org.hibernate.dialect.PostgreSQLDialect")
                .setProperty("hibernate.hbm2ddl.auto", "validate")
                .buildSessionFactory()) {
            Task ranked = new Task();
            ranked.rank = 7;
            factory.inTransaction(
                    session -> List.of(new Task(), ranked, new Note()).forEach(session::persist));

            assertThat(ranked.id).isEqualTo(2);
            Map.of("rank", 2L, "rank desc", 1L, "rank nulls first", 1L, "rank desc nulls last", 2L)
                    .forEach((order, first) -> factory.inSession(session -> assertThat(
                                    session.createQuery("select id from Task order by " + order, Long.class)
                                            .setMaxResults(1)
                                            .list())
                            .as(order)
                            .containsExactly(first)));

            factory.getSchemaManager().truncateMappedObjects();
            assertThat(db.queryForList("SELECT id FROM task")).isEmpty();
        }
    }

    @Test
    void theManualsCollationSortsNamesAsPeopleExpect() {
        db.execute("CREATE TABLE t(name text); INSERT INTO t VALUES ('Émile'), (NULL), ('anna'), ('Zoe')");

        assertThat(db.queryForList("SELECT name FROM t ORDER BY name", String.class))
                .containsExactly("Zoe", "anna", "Émile", null);
        assertThat(db.queryForList("SELECT name FROM t ORDER BY name COLLATE UNICODE_NOCASE", String.class))
                .containsExactly("anna", "Émile", "Zoe", null);
    }

    @Test
    void theManualsTriggerWorks() throws IOException {
        String manual = Files.readString(Path.of("docs/postgresql.md"));
        db.execute(manual.substring(manual.indexOf("## Writing a trigger")).split("```(sql)?", 3)[1]);
        db.execute("INSERT INTO account(balance) VALUES (5); UPDATE account SET balance = balance - 1.5");

        assertThatThrownBy(() -> db.update("UPDATE account SET balance = -1"))
                .hasMessageContaining("must not be negative");
        assertThat(db.queryForList(
                        "SELECT h.balance FROM account_history h, account WHERE updated_at <= now()", String.class))
                .containsExactly("5.00");
    }

    @ParameterizedTest
    @ValueSource(strings = {"total = total * 100 + 0.01", "plain = plain / 3", "plain = plain + 1000 * total"})
    void aDecimalThatNeedsMoreDigitsIsNotStored(String assignment) {
        db.execute("CREATE TABLE t(total numeric(38, 2), plain numeric); INSERT INTO t VALUES (9999999999999.99, 0.1)");

        assertThatThrownBy(() -> db.execute("UPDATE t SET " + assignment))
                .cause()
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("22003"));
    }

    @Test
    void parametersTakeTheFormOfTheirColumns() {
        db.execute("CREATE TABLE t(weight real, code char(4), mail citext, balance numeric)");
        db.update("INSERT INTO t VALUES (?, ?, ?, ?)", 0.1, "AB  ", "René@Example.org", new BigDecimal("0.1"));
        db.update("UPDATE t SET balance = balance + ?", new BigDecimal("0.2"));

        assertThat(db.queryForMap(
                        "SELECT weight, code, length(code), balance FROM t WHERE weight = ? AND mail LIKE ? AND mail ~ ?",
                        0.1f,
                        "%@example.org",
                        "^\\w+@"))
                .isEqualTo(Map.of("weight", 0.1f, "code", "AB  ", "length", 2, "balance", new BigDecimal("0.3")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"en_US", "en_US.UTF-8", "de-x-icu"})
    void theCollationOfALanguageSortsAsADictionaryAndKeepsCasesApart(String collation) {
        db.execute("""
                CREATE TABLE t(plain text, name text COLLATE "%s" UNIQUE);
                INSERT INTO t SELECT column1, column1 FROM (VALUES ('Zoe'), ('Anna'), ('Émile'), ('anna')) v""".formatted(collation));

        for (String name : List.of("name", "name || ''", "plain COLLATE \"" + collation + "\"")) {
            assertThat(db.queryForList("SELECT plain FROM t ORDER BY " + name, String.class))
                    .containsExactly("anna", "Anna", "Émile", "Zoe");
            assertThat(db.queryForList(
                            "SELECT plain FROM t WHERE " + name + " > 'anna' ORDER BY " + name + " DESC", String.class))
                    .containsExactly("Zoe", "Émile", "Anna");
            assertThat(db.queryForList("SELECT plain FROM t WHERE " + name + " = 'anna'", String.class))
                    .containsExactly("anna");
        }
        assertThat(db.queryForList("SELECT plain FROM t ORDER BY name COLLATE \"C\"", String.class))
                .containsExactly("Anna", "Zoe", "anna", "Émile");
    }

    @Test
    void jsonbTakesParametersAndFindsRowsInAnySpelling() throws SQLException {
        db.execute("CREATE TABLE t(id int, doc jsonb)");
        db.update("INSERT INTO t VALUES (1, ?), (2, ?::jsonb)", "{\"b\":1,\"a\":[2]}", "{\"a\":[2],\"b\":1}");
        try (Connection plain = node.connect("")) {
            plain.createStatement().execute("INSERT INTO t VALUES (3, '{ \"b\":1.0, \"a\":[2] }')");
        }

        assertThat(db.queryForList("SELECT doc FROM t WHERE id < 3", String.class))
                .containsOnly("{\"a\": [2], \"b\": 1}");
        assertThat(db.queryForList(
                        "SELECT id FROM t WHERE doc = ?::jsonb AND doc @> ?::jsonb AND doc ?? ?"
                                + " AND jsonb_extract_path_text(doc, ?, ?) = ?",
                        Integer.class,
                        "{\"b\": 1, \"a\": [2]}",
                        "{\"a\": [2]}",
                        "b",
                        "a",
                        "0",
                        "2"))
                .containsExactly(1, 2, 3);
        assertThat(db.queryForObject(
                        "UPDATE t SET doc = jsonb_set(doc, ?::text[], ?::jsonb) - ? WHERE id = 3 RETURNING doc",
                        String.class,
                        "{a,0}",
                        "\"x\"",
                        "b"))
                .isEqualTo("{\"a\": [\"x\"]}");
    }

    @Test
    void aUniqueIndexOnAJsonFieldServesItsLookups() {
        db.execute("CREATE TABLE t(doc jsonb); CREATE UNIQUE INDEX t_no ON t((doc ->> 'no'))");

        for (String number : List.of("A-7", "100")) {
            assertThat(db.queryForList("EXPLAIN QUERY PLAN SELECT * FROM t WHERE doc ->> 'no' = ?", number)
                            .toString())
                    .contains("USING INDEX t_no");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "regexp_replace('Müller!', '\\W', '', 'g') = 'Müller'",
                "'René' ~ '^[[:alpha:]]+$' AND 'É' !~ '[[:lower:]]'",
                "'é-1' ~ '^[\\w-]+$' AND 'a]' ~ '^[]a]+$' AND '\\w' ~ '\\\\w'",
                "substring('à b' FROM '\\w+') = 'à'"
            })
    void aRegularExpressionKnowsAllLetters(String condition) {
        assertThat(db.queryForObject("SELECT " + condition, Boolean.class)).isTrue();
    }

    @Test
    void theSqlOfHibernatesDialectPassesTheChecksOfTypes() {
        Configuration configuration = new Configuration()
                .addAnnotatedClass(Visit.class)
                .setProperty("hibernate.connection.url", node.url + OPTION)
                .setProperty("hibernate.hbm2ddl.auto", "create");
        LocalDateTime noon = LocalDateTime.of(2026, 3, 1, 12, 0);
        try (SessionFactory factory = configuration.buildSessionFactory()) {
            db.update("INSERT INTO Visit(id, name, start) VALUES (5000000000, 'Ann', ?)", noon);

            Object[] row = factory.fromSession(session -> session.createSelectionQuery(
                            "select (start - :earlier) by minute, right(name, 2), var_pop(id) from Visit"
                                    + " where start + 1 day > :earlier group by id",
                            Object[].class)
                    .setParameter("earlier", noon.minusHours(1))
                    .getSingleResult());

            assertThat(row).containsExactly(60L, "nn", 0.0);
        }
    }
}
