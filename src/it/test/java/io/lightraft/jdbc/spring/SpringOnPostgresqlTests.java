package io.lightraft.jdbc.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.postgresql.util.PGobject;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.convert.converter.Converter;
import org.springframework.dao.DataAccessException;
import org.springframework.data.annotation.Id;
import org.springframework.data.convert.ReadingConverter;
import org.springframework.data.convert.WritingConverter;
import org.springframework.data.jdbc.core.JdbcAggregateTemplate;
import org.springframework.data.jdbc.repository.config.AbstractJdbcConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** What Spring's JDBC support expects of PostgreSQL's driver. */
class SpringOnPostgresqlTests {

    record Settings(String json, int version) {}

    record Profile(@Id long id, Settings settings, String raw) {}

    @ReadingConverter
    static class ReadSettings implements Converter<PGobject, Settings> {
        @Override
        public Settings convert(PGobject value) {
            return new Settings(Objects.requireNonNull(value.getValue()), 1);
        }
    }

    @WritingConverter
    static class WriteSettings implements Converter<Settings, PGobject> {
        @Override
        public PGobject convert(Settings settings) {
            return json("jsonb", settings.json());
        }
    }

    static class WithConverters extends AbstractJdbcConfiguration {
        @Override
        protected List<?> userConverters() {
            return List.of(new ReadSettings(), new WriteSettings());
        }
    }

    private final OneNode node = OneNode.shared();
    private final DriverManagerDataSource source =
            new DriverManagerDataSource(node.url + "?compatibility=postgresql-15");
    private final JdbcTemplate db = new JdbcTemplate(source);

    @AfterEach
    void close() {
        node.close();
    }

    private static PGobject json(String type, String value) {
        PGobject object = new PGobject();
        object.setType(type);
        try {
            object.setValue(value);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        return object;
    }

    @Test
    void jsonIsReadAsAPgObject() {
        db.execute("CREATE TABLE doc(b jsonb, j json, t text, missing jsonb)");
        db.update(
                "INSERT INTO doc VALUES (?, ?, '[]', ?)",
                json("jsonb", "{\"a\":[1]}"),
                json("json", "[ 2]"),
                json("jsonb", null));

        Map<String, Object> row = db.queryForMap("SELECT *, b -> 'a' AS inner_json, b ->> 'a' AS inner_text FROM doc");

        assertThat(row.values())
                .containsExactly(
                        json("jsonb", "{\"a\": [1]}"), json("json", "[ 2]"), "[]", null, json("jsonb", "[1]"), "[1]");
        assertThat(((PGobject) row.get("b")).getType()).isEqualTo("jsonb");
        assertThat(db.queryForObject("SELECT j FROM doc", PGobject.class)).isEqualTo(json("json", "[ 2]"));
        assertThat(db.queryForObject("SELECT j FROM doc", String.class)).isEqualTo("[ 2]");
    }

    @Test
    void springDataUsesTheConvertersForPgObjects() {
        db.execute("CREATE TABLE profile(id bigint PRIMARY KEY, settings jsonb, raw jsonb)");
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            context.registerBean(NamedParameterJdbcTemplate.class, () -> new NamedParameterJdbcTemplate(db));
            context.register(WithConverters.class);
            context.refresh();
            JdbcAggregateTemplate data = context.getBean(JdbcAggregateTemplate.class);

            Profile saved = data.insert(new Profile(1, new Settings("[7]", 1), "[8]"));

            assertThat(data.findById(1L, Profile.class)).isEqualTo(saved);
        }
    }

    @Test
    void aSimpleInsertFindsATableOnlyInItsSchema() {
        db.execute("CREATE SCHEMA audit_trail; CREATE TABLE audit_trail.log(id serial PRIMARY KEY, what text)");

        Number key = new SimpleJdbcInsert(db)
                .withSchemaName("AUDIT_TRAIL")
                .withTableName("log")
                .usingGeneratedKeyColumns("id")
                .executeAndReturnKey(Map.of("what", "login"));

        assertThat(key.intValue()).isOne();
        assertThatThrownBy(() -> new SimpleJdbcInsert(db)
                        .withSchemaName("shop")
                        .withTableName("log")
                        .execute(Map.of("what", "")))
                .isInstanceOf(DataAccessException.class);
    }

    @Test
    void anEnforcedReadOnlyTransactionOnlyReads() {
        db.execute("CREATE TABLE t(n int)");
        JdbcTransactionManager manager = new JdbcTransactionManager(source);
        manager.setEnforceReadOnly(true);
        TransactionTemplate reading = new TransactionTemplate(manager);
        reading.setReadOnly(true);

        reading.executeWithoutResult(
                any -> assertThat(db.queryForList("SELECT n FROM t")).isEmpty());
        assertThatThrownBy(() -> reading.executeWithoutResult(any -> db.update("INSERT INTO t VALUES (1)")))
                .cause()
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("25006"));
    }
}
