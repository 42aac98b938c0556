package io.lightraft.jdbc.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.jdbc.OneNode;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** What migrations do with {@code compatibility=postgresql-15} that can't be compared with PostgreSQL statement by statement. */
@Tag("thorough")
class MigrationsTests {

    private static final String OPTION = "?compatibility=postgresql-15";

    private OneNode node;
    private Connection connection;
    private Connection second;
    private JdbcTemplate db;
    private JdbcTemplate other;

    @BeforeEach
    void connect() throws SQLException {
        node = OneNode.shared();
        connection = node.connect(OPTION);
        second = node.connect(OPTION);
        db = new JdbcTemplate(new SingleConnectionDataSource(connection, true));
        other = new JdbcTemplate(new SingleConnectionDataSource(second, true));
    }

    @AfterEach
    void close() throws SQLException {
        connection.close();
        second.close();
        node.close();
    }

    private List<String> column(String query) {
        return db.queryForList(query, String.class);
    }

    private void assertFails(String sql, String state) {
        assertThatThrownBy(() -> db.execute(sql))
                .cause()
                .isInstanceOfSatisfying(
                        SQLException.class,
                        e -> assertThat(e.getSQLState()).as("%s", e).isEqualTo(state));
    }

    private void holdARow() throws SQLException {
        db.execute("CREATE TABLE t(id bigserial PRIMARY KEY, n int); INSERT INTO t(n) VALUES(1)");
        second.setAutoCommit(false);
        other.execute("UPDATE t SET n = 2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE t SET n = 3",
                "SELECT n FROM t FOR UPDATE",
                "ALTER TABLE t ADD m int",
                "CREATE INDEX ON t(n)",
                "TRUNCATE t"
            })
    void lockTimeoutEndsAWait(String sql) throws SQLException {
        holdARow();
        db.setQueryTimeout(20); // it would give 57014

        assertFails("SET lock_timeout = '50ms'; " + sql, "55P03");
    }

    @Test
    void statementTimeoutEndsAQueryAndALocalOneEndsWithItsTransaction() throws SQLException {
        String count = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n %s) SELECT count(*) FROM n";
        connection.setAutoCommit(false);
        db.execute("SET LOCAL statement_timeout TO 1");
        connection.commit();
        assertThat(column(count.formatted("LIMIT 100000"))).containsExactly("100000");

        assertFails("SET LOCAL statement_timeout TO 100; " + count.formatted(""), "57014");
    }

    @Test
    void aRebuildWaitsForAnInsertAndKeepsItsRow() throws Exception {
        holdARow();
        other.execute("INSERT INTO t(n) VALUES(5)");

        CompletableFuture<Void> altered =
                CompletableFuture.runAsync(() -> db.execute("ALTER TABLE t ALTER n TYPE text"));
        other.execute("INSERT INTO t(n) VALUES(6)");
        second.commit();
        altered.get(1, TimeUnit.MINUTES);

        db.execute("INSERT INTO t(n) VALUES('x')");
        assertThat(column("SELECT n FROM t ORDER BY id")).containsExactly("2", "5", "6", "x");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "TABLE t DROP CONSTRAINT t_n_check",
                "TABLE t ADD CHECK (n < 5), ADD m int, ALTER n SET NOT NULL",
                "TABLE t ALTER s TYPE varchar(9)",
                "TABLE t ALTER s TYPE text",
                "TABLE t ALTER s SET DEFAULT 'b', ALTER e DROP DEFAULT",
                "TABLE t ALTER s TYPE varchar(9), ALTER s SET DEFAULT upper('b')",
                "TABLE t ALTER s TYPE varchar(9) USING (s::varchar(9))",
                "TABLE t ALTER s varchar(9) DEFAULT 'b' NOT NULL",
                "TABLE t ALTER n SET DEFAULT nextval('numbers')",
                "TABLE t ALTER id SET DEFAULT nextval('numbers')",
                "TABLE t ALTER counted DROP DEFAULT",
                "TABLE t ALTER counted DROP IDENTITY",
                "TABLE t ALTER added DROP DEFAULT",
                "TYPE mood ADD VALUE 'sad'"
            })
    void anAlterThatChangesNoRowKeepsTheTable(String change) {
        db.execute("""
                CREATE TYPE mood AS ENUM ('fine');
                CREATE SEQUENCE numbers;
                CREATE TABLE t(n int CHECK (n > 0), s varchar(3), e mood, id serial PRIMARY KEY, counted serial);
                INSERT INTO t(n, s, e) VALUES(1, 'a', 'fine');
                ALTER TABLE t ADD added int;
                CREATE TABLE later(n int)""");

        db.execute("ALTER " + change);

        assertThat(column("SELECT name FROM sqlite_schema WHERE name IN ('t', 'later') ORDER BY rowid"))
                .containsExactly("t", "later");
    }

    @ParameterizedTest
    @ValueSource(strings = {"; ALTER TABLE t", ","})
    void rowsThatAreOlderThanAColumnKeepItsFirstDefault(String separator) {
        db.execute("CREATE TABLE t(id int); INSERT INTO t VALUES(1)");

        db.execute("ALTER TABLE t ADD n int DEFAULT 1" + separator + " ALTER n SET DEFAULT 2");
        other.execute("INSERT INTO t(id) VALUES(2)");

        assertThat(column("SELECT n FROM t ORDER BY id")).containsExactly("1", "2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT 'new'::st AS s",
                "SELECT id, CASE WHEN id > 1 THEN CAST('new' AS st) END AS s FROM t",
                "SELECT s FROM t UNION SELECT 'new'",
                "SELECT coalesce(s, s)::text = 'new' AS x FROM t",
                "SELECT w = 'new' AS x FROM (SELECT coalesce(s, s)::text AS w FROM t) AS q",
                "SELECT (SELECT s FROM t) = 'new' AS x"
            })
    void aLabelIsNotRenamedWhileAViewMayHaveIt(String query) {
        db.execute("CREATE TYPE st AS ENUM ('new'); CREATE TABLE t(id int, s st); CREATE VIEW v AS " + query);

        assertThatThrownBy(() -> db.execute("ALTER TYPE st RENAME VALUE 'new' TO 'open'"))
                .hasMessageContaining("can't tell whether it is this label in the view v");
    }

    @Test
    void aWidenedColumnHasItsNewLengthAlsoAfterARebuild() throws SQLException {
        db.execute("CREATE TABLE t(s varchar(3))");
        for (String change : List.of("ALTER s TYPE varchar(5)", "ADD UNIQUE (s)")) {
            db.execute("ALTER TABLE t " + change);

            try (ResultSet column = connection.getMetaData().getColumns(null, null, "t", "s")) {
                assertThat(column.next()).isTrue();
                assertThat(column.getInt("COLUMN_SIZE")).isEqualTo(5);
            }
            assertThat(db.queryForRowSet("SELECT s FROM t").getMetaData().getPrecision(1))
                    .isEqualTo(5);
            db.execute("DELETE FROM t; INSERT INTO t VALUES('12345')");
            assertThatThrownBy(() -> db.execute("INSERT INTO t VALUES('123456')"))
                    .hasMessageContaining("VARCHAR(5)");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TRUNCATE tree", "ALTER TABLE up ADD UNIQUE (n)"})
    void sqlitesOwnDeferralLastsThroughAStatement(String sql) throws SQLException {
        db.execute("""
                CREATE TABLE tree(id int PRIMARY KEY, parent int REFERENCES tree);
                CREATE TABLE up(id int PRIMARY KEY, n int); CREATE TABLE down(id int REFERENCES up);
                INSERT INTO up VALUES(1, 1); INSERT INTO down VALUES(1), (1)""");
        connection.setAutoCommit(false);
        String repairsOne = "PRAGMA defer_foreign_keys = ON; INSERT INTO down VALUES(7), (8); " + sql
                + "; INSERT INTO up VALUES(7, 7)";

        db.execute(repairsOne);
        assertThatThrownBy(connection::commit).hasMessageContaining("FOREIGN KEY");
        connection.rollback();
        db.execute(repairsOne + ", (8, 8)");
        connection.commit();

        assertThat(column("SELECT count(*) FROM down")).containsExactly("4");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DROP TABLE IF EXISTS public.theirs",
                "DROP TABLE IF EXISTS theirs",
                "SET search_path TO audit, public; CREATE TABLE either(n int); DROP TABLE IF EXISTS public.either",
                "BEGIN; CREATE TEMP TABLE ours(m int); DROP TABLE public.ours",
                "CREATE TABLE IF NOT EXISTS theirs(m int)",
                "CREATE OR REPLACE VIEW audit.v AS SELECT 2",
                "DROP SEQUENCE IF EXISTS audit.s",
                "DROP INDEX IF EXISTS audit.i",
                "CREATE INDEX IF NOT EXISTS i ON audit.theirs(n)",
                "SET search_path TO audit; DROP TABLE IF EXISTS ours",
                "SET search_path TO audit, public; CREATE TABLE IF NOT EXISTS ours(m int)"
            })
    void aNameThatMayMeanAnotherObjectIsRefused(String sql) {
        db.execute("""
                CREATE TABLE audit.theirs(n int); CREATE TABLE ours(n int); CREATE INDEX i ON ours(n);
                CREATE VIEW v AS SELECT 1; CREATE SEQUENCE s""");

        assertThatThrownBy(() -> db.execute(sql))
                .cause()
                .isInstanceOf(SQLFeatureNotSupportedException.class)
                .hasMessageContaining("no schemas");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM staging.%s",
                "UPDATE staging.%s SET n = 0",
                "TRUNCATE staging.%s",
                "DROP TABLE staging.%s",
                "ALTER TABLE staging.%s DROP COLUMN n",
                "WITH %1$s AS (SELECT 1) DELETE FROM staging.%1$s"
            })
    void aStatementOnAnotherSchemaSparesTheDefaultOne(String sql) throws SQLException {
        db.execute("CREATE TABLE ours(id int, n int); INSERT INTO ours VALUES (1, 7)");
        try (Connection plain = node.connect("");
                Connection named = node.connect("?compatibility=postgresql-15&currentSchema=staging")) {
            plain.createStatement().execute("CREATE TABLE imported(id int, n int); INSERT INTO imported VALUES (1, 7)");

            for (String table : List.of("ours", "imported")) {
                assertThatThrownBy(() -> db.execute(sql.formatted(table))).hasMessageContaining("currentSchema");
                assertThat(column("SELECT n FROM " + table)).containsExactly("7");
                named.createStatement().execute(sql.formatted(table));
            }
        }
    }

    @Test
    void setSchemaCountsAsThePath() throws SQLException {
        db.execute("CREATE TABLE ours(n int)");
        connection.setSchema("audit");
        try {
            db.execute(
                    "CREATE TABLE trail(n int); CREATE TABLE IF NOT EXISTS trail(n int); DROP TABLE IF EXISTS trail");

            assertThatThrownBy(() -> db.execute("DROP TABLE IF EXISTS ours")).hasMessageContaining("no schemas");
        } finally {
            connection.setSchema(null);
        }
        db.execute("DROP TABLE IF EXISTS ours");
    }

    @ParameterizedTest
    @ValueSource(strings = {"DROP CONSTRAINT t_key", "DROP CONSTRAINT IF EXISTS t_key"})
    void theIndexOfAnEarlierReleasesBaselineIsDroppedAsAConstraint(String action) {
        db.execute("""
                CREATE TABLE "t"("a" TEXT, "b" TEXT);
                CREATE UNIQUE INDEX "t_key" ON "t"("a", "b")""");

        db.execute("ALTER TABLE t " + action);

        assertThat(db.update("INSERT INTO t VALUES(1, 1), (1, 1)")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SET tcp_user_timeout = 0",
                "SET client_min_messages TO warning",
                "SET LOCAL enable_seqscan = off",
                "SET synchronous_commit = off",
                "SET shop.tenant = '7'",
                "SET TIME ZONE 'Etc/UTC'"
            })
    void aSettingThatChangesNoResultIsIgnored(String sql) {
        assertThat(db.update(sql)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"SET datestyle = 'ISO, DMY'", "SET standard_conforming_strings = off"})
    void aSettingThatChangesResultsIsRefused(String sql) {
        assertFails(sql, "HYC00");
    }

    @Test
    void setvalTakesAParameter() {
        db.execute("CREATE SEQUENCE s");
        db.queryForObject("SELECT setval('s', ?)", Long.class, 41);
        assertThat(column("SELECT nextval('s')")).containsExactly("42");
    }

    @Test
    void aTextWithoutItsEndIsRefused() {
        assertThatThrownBy(() -> db.execute("SELECT 1;\nCOMMENT ON TABLE t IS $$open; DROP TABLE t"))
                .hasMessageContainingAll("Line 2", "has no end");
    }

    @Test
    void onUpdateSetsTheTimeOfAChangedRowAlsoAfterAlters() {
        db.execute("""
                CREATE TABLE t(id int, gone int, at timestamp DEFAULT '2001-01-01' ON UPDATE CURRENT_TIMESTAMP NOT NULL);
                ALTER TABLE t DROP gone, ADD n int DEFAULT 0;
                ALTER TABLE t RENAME TO u;
                INSERT INTO u(id) VALUES(1), (2), (3);
                UPDATE u SET n = 1 WHERE id = 1;
                UPDATE u SET n = 0 WHERE id = 2;
                UPDATE u SET n = 1, at = '2002-02-02' WHERE id = 3""");

        assertThat(column("SELECT id FROM u WHERE at > '2020-01-01'")).containsExactly("1");
    }

    @Entity(name = "Item")
    @Table(name = "item")
    static class Item {
        @Id
        @GeneratedValue
        Long id;

        String name;
    }

    @Test
    void hibernateLeavesNoHelperTable() {
        try (SessionFactory items = new Configuration()
                .setProperty("hibernate.connection.url", node.url + OPTION)
                .setProperty("hibernate.hbm2ddl.auto", "create")
                .addAnnotatedClass(Item.class)
                .buildSessionFactory()) {
            items.inTransaction(session -> {
                session.persist(new Item());
                for (int i = 0; i < 2; i++) {
                    session.createMutationQuery("insert into Item(name) select i.name from Item i")
                            .executeUpdate();
                }
            });
        }
        assertThat(column("SELECT count(DISTINCT id) FROM item")).containsExactly("4");
        assertThat(column("SELECT lower(name) FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%'"))
                .containsExactlyInAnyOrder("item", "item_seq");
    }

    @ParameterizedTest
    @CsvSource({"'', SELECT 1", "DEFERRABLE INITIALLY DEFERRED, SELECT 1", "'', PRAGMA defer_foreign_keys = ON"})
    void aTableThatRefersToItselfIsRebuiltAndChecked(String deferral, String setting) {
        db.execute("""
                CREATE TABLE staff(id int PRIMARY KEY, boss int, grade int);
                CREATE TABLE sale(seller int REFERENCES staff);
                INSERT INTO staff VALUES (1, 3, 0), (2, 9, 0), (3, NULL, 0);
                INSERT INTO sale VALUES (1), (1), (2), (3)""");
        String begin = "SELECT 1 FOR UPDATE; " + setting + "; ";
        String addKey = begin + "ALTER TABLE staff ADD FOREIGN KEY (boss) REFERENCES staff " + deferral;

        assertThatThrownBy(() -> db.execute(addKey))
                .cause()
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo("23503"));
        db.execute("UPDATE staff SET boss = 3 WHERE id = 2");
        db.execute(addKey);
        db.execute(begin + "ALTER TABLE staff ALTER grade TYPE text");

        assertThatThrownBy(() ->
                        db.execute(begin + "ALTER TABLE staff ALTER grade TYPE int USING 1; UPDATE staff SET boss = 9"))
                .hasMessageContaining("FOREIGN KEY");
        assertThat(db.queryForList("SELECT boss FROM sale JOIN staff ON id = seller ORDER BY id", Integer.class))
                .containsExactly(3, 3, 3, null);
    }
}
