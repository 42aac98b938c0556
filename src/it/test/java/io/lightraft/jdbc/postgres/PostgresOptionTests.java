package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.ManyToOne;
import jakarta.persistence.SequenceGenerator;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLSyntaxErrorException;
import java.sql.Statement;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import liquibase.Liquibase;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** What {@code compatibility=postgresql-15} does apart from the SQL that {@link DdlAsOnPostgresTests} compares. */
@Isolated("Liquibase keeps its lock in a static registry, which each run resets")
class PostgresOptionTests {

    private static final String OPTION = "?compatibility=postgresql-15";

    private OneNode node;
    private Connection connection;
    private JdbcTemplate db;

    @BeforeEach
    void connect() throws SQLException {
        node = OneNode.shared();
        connection = node.connect(OPTION);
        db = template(connection);
    }

    private static JdbcTemplate template(Connection connection) {
        return new JdbcTemplate(new SingleConnectionDataSource(connection, true));
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        node.close();
    }

    private List<String> column(String query, Object... values) {
        return db.queryForList(query, String.class, values);
    }

    @Test
    void itsPartsCanBeSetSeparately() throws SQLException {
        assertThat(connection.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_READ_COMMITTED);
        assertThat(column("SELECT 'a' LIKE ?", "A")).containsExactly("f");
        try (Connection other = node.connect(OPTION + "&isolation=serializable&case_sensitive_like=off")) {
            assertThat(other.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
            assertThat(template(other).queryForObject("SELECT 'a' LIKE 'A' ESCAPE ''", Boolean.class))
                    .isTrue();
        }
        assertThatThrownBy(() -> node.connect(OPTION + "&dates=millis")).hasMessageContaining("Remove dates=millis");
    }

    @Test
    void countsAndSumsOfIntegersAreLongs() {
        db.execute("CREATE TABLE t(n int, big bigint, price numeric(5, 2)); INSERT INTO t VALUES(2, 3, 4)");
        db.execute("CREATE VIEW counted AS SELECT count(*) AS total FROM t");

        assertThat(db.queryForMap("""
                SELECT count(*), coalesce(sum(n), 0) AS s, max(big), max(n) AS m, 7 AS seven, sum(price) p,
                  sum(CASE WHEN price > 1 THEN 1 END) AS dear FROM t""").values()).containsExactly(1L, 2L, 3L, 2, 7, new BigDecimal("4.00"), 1L);
        assertThat(db.queryForMap("SELECT c, total FROM (SELECT count(*) c FROM t) x, counted")
                        .values())
                .containsExactly(1L, 1L);
        assertThat(db.queryForRowSet("SELECT count(*) FROM t").getMetaData().getColumnClassName(1))
                .isEqualTo("java.lang.Long");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            CREATE TABLE u(id int,~ place geometry)                | 3: geometry            | Use text or a number
            CREATE FUNCTION f() RETURNS int AS 'select 1'          | 2: FUNCTION f()        | import the database
            ALTER TABLE t ADD n int,~~ ENABLE ROW LEVEL SECURITY   | 4: ENABLE ROW          | Write ADD, DROP
            UPDATE t~ SET id = at - at                             | 3: at - at             | extract(epoch
            UPDATE t SET id = nextval('t_id_seq')                  | nextval('t_id_seq')    | row_number()
            CREATE SEQUENCE s CYCLE                                | 2: CYCLE               | only count up
            ALTER TABLE t ADD UNIQUE NULLS NOT DISTINCT (at)       | 2: NULLS NOT DISTINCT  | partial unique index
            SELECT~ 2 ^ id FROM t                                  | 3: ^                   | power(x, y)
            SELECT id FROM t WHERE at @@ 'word'                    | 2: @@                  | FTS5
            SELECT id FROM t GROUP BY ROLLUP (id)                  | 2: ROLLUP              | UNION ALL
            SELECT id FROM t WHERE id > ALL (SELECT 1)             | 2: ALL (SELECT 1)      | min or max
            SELECT mode() WITHIN GROUP (ORDER BY id) FROM t        | 2: WITHIN GROUP        | median(x)
            SELECT id FROM t FETCH FIRST 1 ROW WITH TIES           | 2: WITH TIES           | rank()
            SELECT n FROM t, generate_series(1, t.id) n            | 2: generate_series     | longer series
            UPDATE t SET id = 1 FROM t u RETURNING u.id            | 2: u.id in RETURNING   | changed table
            LOCK TABLE t                                           | 2: LOCK TABLE          | FOR UPDATE
            UPDATE t SET at = at AT TIME ZONE id::text           | 2: id::text                | as a parameter
            SELECT json_agg(t.*) FROM t                            | 2: (t.*                | json_agg(t)
            SELECT extract(year FROM age(at, at)) FROM t           | 2: age(at, at)         | 18 years
            SELECT * FROM jsonb_array_elements('[]')               | 2: jsonb_array_elem    | json_each
            SELECT * FROM jsonb_each_text('{}')                    | 2: jsonb_each_text     | key and value
            SELECT at + make_interval(weeks := 2) FROM t           | 2: :=                  | =>
            SELECT id FROM t WHERE at[1] = 'a'                     | 2: [1]                 | ->> 0
            SELECT current_schema()                                | 2: current_schema      | 'public'
            SELECT format('%I', id) FROM t                         | 2: format(             | only %s
            UPDATE t SET at = datetime(at) + 1                     | 2: datetime(at) + 1    | x::date + 1
            MERGE INTO t KEY(id) VALUES(1, NULL)                   | 2: MERGE INTO          | ON CONFLICT
            DROP TABLE IF EXISTS archive.t                         | Looking for archive.t  | no schemas
            """)
    void refusalNamesTheLineTheConstructAndWhatToWrite(String statement, String construct, String advice) {
        String script = "CREATE TABLE t(id serial, at timestamp);\n" + statement.replace('~', '\n');

        assertThatThrownBy(() -> db.execute(script))
                .cause()
                .isInstanceOf(SQLFeatureNotSupportedException.class)
                .hasMessageContainingAll(construct, advice);
        assertThat(column("SELECT name FROM pragma_table_info('t')")).isEmpty();
    }

    @Test
    void anUnknownFunctionIsNamedWithWhatToDo() {
        assertThatThrownBy(() -> db.execute("SELECT unaccent('é')"))
                .cause()
                .hasMessageContainingAll("no such function: unaccent", "in the application");
    }

    @Test
    void sqlThatSqliteWouldMisreadIsRefused() {
        db.execute("CREATE TABLE t(id int, doc jsonb, tags text[], due date); CREATE SEQUENCE s");
        db.execute("CREATE TABLE audit.log(n int)");

        for (String sql : List.of(
                "DELETE FROM public.log",
                "SELECT tags || '{}' FROM t",
                "SELECT 'a' LIKE ALL (ARRAY['a', 'b'])",
                "SELECT ARRAY[tags] FROM t",
                "SELECT tags[1] FROM t",
                "SELECT due * 2 FROM t",
                "DELETE FROM t WHERE due < 'today'",
                "DELETE FROM t WHERE due + 1 BETWEEN '2026-01-01' AND '20260301'",
                "DELETE FROM t WHERE due::timestamp NOT IN ('03/01/2026')",
                "SELECT to_char(due, 'Month') FROM t",
                "INSERT INTO t(id) SELECT nextval('s') + currval('s') FROM t",
                "INSERT INTO t(id) SELECT nextval('s') FROM t LIMIT 2",
                "INSERT INTO t(id) VALUES (1), (2) ON CONFLICT DO UPDATE SET id = nextval('s')")) {
            assertThatThrownBy(() -> db.execute(sql)).as(sql).hasCauseInstanceOf(SQLFeatureNotSupportedException.class);
        }
        assertThatThrownBy(() -> db.execute("SELECT " + "abs(".repeat(2_000) + "1" + ")".repeat(2_000)))
                .hasMessageContaining("nested too deeply");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ALTER TABLE t ADD CHECK (%s > 0)",
                "ALTER TABLE t ADD m int GENERATED ALWAYS AS (%s) STORED",
                "CREATE INDEX ON t((%s))",
                "SELECT count(*)%2$s FROM t",
                "SELECT (max(n) OVER ())%2$s FROM t"
            })
    void castsThatCannotHaveASubqueryNestUpToALimit(String template) {
        db.execute("CREATE TABLE t(n int); INSERT INTO t VALUES(1)");
        String four = "::text::int".repeat(4);
        String forty = four.repeat(10);

        assertThatThrownBy(() -> db.execute(template.formatted("n" + forty, forty)))
                .cause()
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("54001"));
        db.execute(template.formatted("n" + four, four));
    }

    @Test
    void castsInAViewNestDeeply() {
        db.execute("CREATE TABLE t(n int); INSERT INTO t VALUES(1)");
        db.execute("CREATE VIEW v AS SELECT n" + "::text::int".repeat(20) + " AS n FROM t");

        assertThat(column("SELECT n FROM v")).containsExactly("1");
    }

    @Test
    void h2DropsAListOfColumns() {
        db.execute("CREATE TABLE t(a int, b int, c int, d int, e int)");

        db.execute("ALTER TABLE t DROP COLUMN a, \"b\"; ALTER TABLE t DROP COLUMN IF EXISTS c, a, e");

        assertThat(column("SELECT name FROM pragma_table_info('t')")).containsExactly("d");
    }

    @Test
    void aDateParameterIsComputedWithAsADate() {
        LocalDate day = LocalDate.of(2026, 3, 1);

        assertThat(db.queryForList("SELECT ? + 1 AS next, ? - ? AS days", day, day, day.minusMonths(1))
                        .get(0)
                        .values())
                .containsExactly(java.sql.Date.valueOf("2026-03-02"), 28);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ?::uuid::text = 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11' | A0EEBC999C0B4EF8BB6D6BB9BD380A11
            at + interval '1 hour' = ?::timestamp                  | 2026-03-01T11:00
            at AT TIME ZONE 'UTC' = CAST(? AS timestamptz)         | 2026-03-01 11:00+01
            at::date < ?::timestamp AND due < at                   | 2026-3-1 0:01
            due < ?::timestamp                                     | 2026-03-01 00:01
            at < ?::timestamp                                      | infinity
            at::time = ?::time                                     | 10:00
            """)
    void aTextParameterTakesTheTypeOfItsCast(String condition, String value) {
        db.execute("CREATE TABLE t(at timestamp, due date); INSERT INTO t VALUES('2026-03-01 10:00', '2026-03-01')");

        assertThat(db.queryForObject("SELECT " + condition + " FROM t", Boolean.class, value))
                .isTrue();
    }

    @Test
    void sequencesTakeParameters() {
        db.execute("CREATE SEQUENCE s; CREATE TABLE t(id bigint, due date); INSERT INTO t VALUES(1, NULL), (2, NULL)");

        db.queryForObject("SELECT setval('s', ?)", Long.class, 40);
        db.update("INSERT INTO t SELECT nextval('s'), ?::date + 1 FROM t WHERE id < ?", "2026-03-01", 9);

        assertThat(column("SELECT id || ' ' || due FROM t WHERE id > 2 ORDER BY id"))
                .containsExactly("41 2026-03-02", "42 2026-03-02");
    }

    @Test
    void aGeneratedKeyHasTheNameOfItsColumn() throws SQLException {
        db.execute("CREATE TABLE t(id bigserial PRIMARY KEY, n int)");

        for (String rows : List.of("(1)", "(2), (3)")) {
            try (Statement insert = connection.createStatement()) {
                insert.execute("INSERT INTO t(n) VALUES " + rows, Statement.RETURN_GENERATED_KEYS);
                ResultSet keys = insert.getGeneratedKeys();
                keys.next();

                assertThat(keys.getMetaData().getColumnLabel(1)).isEqualTo("id");
                assertThat(keys.getLong("last_insert_rowid()"))
                        .isEqualTo(keys.getLong("id"))
                        .isPositive();
            }
        }
    }

    @Test
    void aComparisonWithAComputedValueUsesItsIndex() {
        db.execute("CREATE TABLE t(due date, at timestamp DEFAULT now(), a numeric(5, 2), b numeric(5, 2))");
        db.execute("CREATE INDEX ON t(due); CREATE INDEX ON t(at); CREATE INDEX ON t((a + b))");

        for (String condition : List.of(
                "due = now() - interval '1 day'",
                "due BETWEEN current_date - 7 AND now()",
                "at = (SELECT max(due) FROM t)",
                "at = current_date + (random() * 9)::int - 1 AND due = '2026-03-01'",
                "a + b = 0.3")) {
            assertThat(db.queryForList("EXPLAIN QUERY PLAN SELECT * FROM t WHERE " + condition)
                            .get(0)
                            .get("detail"))
                    .as(condition)
                    .asString()
                    .startsWith("SEARCH");
        }
    }

    @Test
    void aMistakeStaysASyntaxError() {
        assertThatThrownBy(() -> db.execute("INSERT INTO age(id) VALUE (1)"))
                .cause()
                .isInstanceOf(SQLSyntaxErrorException.class)
                .hasMessageContaining("VALUE");
    }

    @Test
    void ddlIsRolledBackWithItsTransaction() throws SQLException {
        connection.setAutoCommit(false);
        db.execute(
                "CREATE TYPE mood AS ENUM ('fine'); CREATE TABLE t(id serial, m mood); ALTER TABLE t ADD PRIMARY KEY (id)");
        connection.rollback();

        assertThat(column("SELECT name FROM sqlite_schema WHERE name NOT LIKE 'sqlite%'"))
                .isEmpty();
    }

    @Test
    void aJobCopiesRowsToATemporaryTableWithParametersAndIndexesIt() throws SQLException {
        db.execute("CREATE TABLE t(id int PRIMARY KEY, price numeric(5,2), day date)");
        db.execute("INSERT INTO t VALUES(1, 1.50, '2024-01-01'), (2, 2.50, '2024-01-01'), (3, 2.50, '2025-01-01')");
        connection.setAutoCommit(false);

        db.update(
                "CREATE TEMPORARY TABLE old ON COMMIT DROP AS SELECT id, price::text AS shown FROM t"
                        + " WHERE price * 2 > ? AND day < ?",
                new BigDecimal("3.00"),
                LocalDate.of(2024, 1, 2));
        db.execute("CREATE INDEX ON old(id)");

        assertThat(column("SELECT id || ' ' || shown FROM old")).containsExactly("2 2.50");
        assertThatThrownBy(() -> db.execute("ALTER TABLE old ADD n int")).hasMessageContaining("TEMP table");
    }

    @Test
    void othersWriteWhileAJobFillsATemporaryTable() throws SQLException {
        db.execute("CREATE TABLE t(id int PRIMARY KEY)");
        connection.setAutoCommit(false);
        db.execute("CREATE TEMP TABLE staged(id int) ON COMMIT DROP; INSERT INTO staged VALUES(1)");

        try (Connection other = node.connect(OPTION)) {
            CompletableFuture.runAsync(() -> template(other).update("INSERT INTO t VALUES(2)"))
                    .join();
        }
        db.update("INSERT INTO t SELECT id FROM staged");
        connection.commit();

        assertThat(column("SELECT id FROM t ORDER BY id")).containsExactly("1", "2");
    }

    @Test
    void takesTheSpellingsOfH2() {
        db.execute("""
                CREATE SEQUENCE s START WITH 5;
                CREATE TABLE a(id IDENTITY, size ENUM('S', 'M'), name VARCHAR_IGNORECASE(9));
                CREATE TABLE b(id BIGINT NOT NULL AUTO_INCREMENT, n INT, PRIMARY KEY (id));
                ALTER TABLE a ADD (x INT, y INT);
                ALTER TABLE a ALTER COLUMN x BIGINT NOT NULL;
                ALTER TABLE a ALTER COLUMN y RENAME TO z;
                INSERT INTO a VALUES(NULL, 'S', 'Ann', s.NEXTVAL, NEXT VALUE FOR s);
                INSERT INTO b(n) VALUES(0);
                DROP TABLE c IF EXISTS CASCADE""");

        assertThat(column("SELECT concat(a.id, size, x, z, b.id) FROM a, b WHERE name = 'ANN'"))
                .containsExactly("1S561");
    }

    @Test
    void batchDrawsAValueForEachRow() {
        db.execute("CREATE SEQUENCE s; CREATE TABLE t(id bigint PRIMARY KEY, name text)");

        db.batchUpdate("INSERT INTO t VALUES(nextval('s'), ?)", List.of(new Object[] {"a"}, new Object[] {"b"}));

        assertThat(column("SELECT id || name FROM t ORDER BY id")).containsExactly("1a", "2b");
    }

    @Entity(name = "Visit")
    static class Visit {
        @Id
        @GeneratedValue(generator = "ids")
        @SequenceGenerator(name = "ids", sequenceName = "visit_id_seq", allocationSize = 1)
        Long id;

        Instant seen;
        String path;
    }

    @Entity(name = "Click")
    static class Click {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        @ManyToOne
        Visit visit;
    }

    @Entity(name = "Page")
    @Inheritance(strategy = InheritanceType.JOINED)
    static class Page {
        @Id
        @GeneratedValue(strategy = GenerationType.IDENTITY)
        Long id;

        String path;
    }

    @Entity(name = "Form")
    static class Form extends Page {
        int fields;
    }

    private SessionFactory hibernate(String action, Class<?>... entities) {
        Configuration settings = new Configuration()
                .setProperty("hibernate.connection.url", node.url + OPTION)
                .setProperty("hibernate.type.java_time_use_direct_jdbc", "true")
                .setProperty("hibernate.hbm2ddl.auto", action);
        List.of(entities).forEach(settings::addAnnotatedClass);
        return settings.buildSessionFactory();
    }

    @Test
    void hibernateAndTheDefaultDrawFromOneSequence() {
        db.execute("CREATE TABLE visit(id bigserial PRIMARY KEY, seen timestamp with time zone, path varchar(9))");

        try (SessionFactory visits = hibernate("validate", Visit.class)) {
            for (int i = 0; i < 2; i++) {
                db.update("INSERT INTO visit(path) VALUES('a\\b')");
                visits.inTransaction(session -> {
                    session.persist(new Visit());
                    session.flush();
                    session.persist(new Visit());
                });
            }
            List<Long> found = visits.fromTransaction(
                    session -> session.createQuery("select id from Visit where path like :path order by id", Long.class)
                            .setParameter("path", "a\\_")
                            .list());
            assertThat(found).containsExactly(1L, 4L);
        }
        assertThat(column("SELECT id FROM visit ORDER BY id")).containsExactly("1", "2", "3", "4", "5", "6");
    }

    @Test
    void hibernateCreatesAndDropsItsOwnTables() {
        try (SessionFactory clicks = hibernate("create-drop", Visit.class, Click.class)) {
            Click click = new Click();
            clicks.inTransaction(session -> session.persist(click));
            assertThat(click.id).isEqualTo(1);
        }
        assertThat(column("SELECT name FROM sqlite_schema WHERE name IN ('Visit', 'Click')"))
                .isEmpty();
    }

    @Test
    void hibernateNumbersTheRowsOfItsHelperTables() {
        try (SessionFactory pages = hibernate("create-drop", Page.class, Form.class)) {
            pages.inTransaction(session -> session.createMutationQuery("insert into Form(path, fields) values ('a', 2)")
                    .executeUpdate());

            assertThat(column("SELECT path || fields FROM page JOIN form USING (id)"))
                    .containsExactly("a2");

            pages.inTransaction(session -> List.of(
                            "update Form set path = 'b', fields = 3 where fields = 2", "delete Form where path = 'a'")
                    .forEach(hql -> session.createMutationQuery(hql).executeUpdate()));
            assertThat(column("SELECT path || fields FROM page JOIN form USING (id)"))
                    .containsExactly("b3");
        }
    }

    @Test
    void flywayCleansTablesWithSequencesAndForeignKeys() {
        db.execute("""
                CREATE TYPE mood AS ENUM ('fine');
                CREATE TABLE a(id serial PRIMARY KEY, m mood);
                CREATE TABLE b(id serial PRIMARY KEY, a int REFERENCES a ON DELETE CASCADE);
                CREATE TABLE c(a int REFERENCES a, b int REFERENCES b ON DELETE CASCADE)""");

        Flyway.configure()
                .dataSource(node.url + OPTION, "", "")
                .cleanDisabled(false)
                .load()
                .clean();

        assertThat(column("SELECT name FROM sqlite_schema WHERE name NOT LIKE 'sqlite%'"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"public", "shop"})
    void flywayTakesASchemaAndAScriptWithItsOwnTransaction(String schema, @TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("V1__table.sql"), "BEGIN; CREATE TABLE t(n int); COMMIT;");
        Files.writeString(folder.resolve("V2__row.sql"), "BEGIN; INSERT INTO t VALUES(1); END;");
        Flyway flyway = flyway(folder).schemas(schema).load();

        assertThat(flyway.migrate().migrationsExecuted).isEqualTo(2);

        assertThat(flyway.migrate().migrationsExecuted).isZero();
        assertThat(column("SELECT n FROM t")).containsExactly("1");
    }

    @Test
    void flywayReportsAFunctionAsRefused(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("V1__function.sql"), """
                CREATE FUNCTION f() RETURNS int AS $$
                BEGIN IF true THEN RETURN 1; END IF; END; $$ LANGUAGE plpgsql;""");

        assertThatThrownBy(flyway(folder).load()::migrate).hasMessageContaining("import the database");
    }

    private FluentConfiguration flyway(Path folder) {
        return Flyway.configure().dataSource(node.url + OPTION, "", "").locations("filesystem:" + folder);
    }

    @Test
    void liquibaseSeesPostgresql(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("log.yaml"), """
                databaseChangeLog:
                - changeSet: {id: a, author: a, dbms: postgresql, changes: [
                    {createSequence: {sequenceName: s, startValue: 7}},
                    {createTable: {tableName: t, columns: [{column: {name: id, type: bigint}},
                      {column: {name: made, type: timestamp, defaultValue: CURRENT_TIMESTAMP}},
                      {column: {name: price, type: currency, defaultValueNumeric: 1234567.89}},
                      {column: {name: n, type: int, constraints: {unique: true}}}]}},
                    {addPrimaryKey: {tableName: t, columnNames: id}},
                    {addAutoIncrement: {tableName: t, columnName: id, columnDataType: bigint}},
                    {renameSequence: {oldSequenceName: t_id_seq, newSequenceName: ids}},
                    {dropUniqueConstraint: {tableName: t, constraintName: t_n_key}},
                    {insert: {tableName: t, columns: [{column: {name: n, valueSequenceNext: s}}]}},
                    {insert: {tableName: t, columns: [{column: {name: n, valueNumeric: 7}}]}}]}
                - changeSet: {id: b, author: a, changes: [], preConditions: [
                    {not: [{columnExists: {tableName: t, columnName: missing}}]},
                    {columnExists: {tableName: t, columnName: n}},
                    {sqlCheck: {expectedResult: t, sql: "select exists(select 1 from pg_tables where tablename = 't')"}},
                    {sqlCheck: {expectedResult: f, sql: 'select count(*) = 0 from t'}},
                    {sqlCheck: {expectedResult: 1, sql: 'select min(id) from t'}}]}""");
        try (Liquibase liquibase = new Liquibase(
                "log.yaml", new DirectoryResourceAccessor(folder), new JdbcConnection(node.connect(OPTION)))) {
            liquibase.update("");
            assertThat(column("SELECT id || ':' || n FROM t ORDER BY id")).containsExactly("1:7", "2:7");
            assertThat(column("SELECT DISTINCT price FROM t")).containsExactly("1234567.89");

            liquibase.dropAll();
        }
        assertThat(column("SELECT name FROM sqlite_schema WHERE name IN ('t', 'ids', 's')"))
                .isEmpty();
    }
}
