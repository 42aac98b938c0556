package io.lightraft.cli.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("thorough")
class MariaDbImportTests extends DatabaseImportTestBase {

    private static SourceServer server;

    @BeforeAll
    static void start(@TempDir Path files) throws Exception {
        server = SourceServer.mariaDb(files);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (server != null) {
            server.stop();
        }
    }

    @Override
    String newDatabase() throws SQLException {
        return server.newDatabase();
    }

    /** In MariaDB, Hibernate keeps arrays in JSON columns, which the import can't tell from others. */
    @Override
    Map<String, String> settingsAfterImport() {
        return Map.of("hibernate.type.preferred_array_jdbc_type", "JSON_ARRAY");
    }

    @Test
    void valuesAndDefaultsTakeTheDriversForms() throws SQLException {
        sourceUrl += "&timezone=+02:00";

        assertStored("""
                boolean                  | true                                   | 1
                tinyint(1)               | 2                                      | 2
                tinyint unsigned         | 255                                    | 255
                int(6) unsigned zerofill | 42                                     | 42
                int unsigned             | 4294967295                             | 4294967295
                bigint unsigned          | 9223372036854775807                    | 9223372036854775807
                bit(1)                   | b'1'                                   | 1
                bit(63)                  | 9223372036854775807                    | 9223372036854775807
                year                     | 2026                                   | 2026
                decimal(9, 2)            | -12.5                                  | -12.5
                float                    | 1.5                                    | 1.5
                double                   | 0.30000000000000004                    | 0.30000000000000004
                varchar(20)              | 'it''s \\\\ é'                         | 'it''s \\ é'
                varchar(20)              | 'NULL'                                 | 'NULL'
                text                     | '007'                                  | '007'
                enum('a', 'b')           | 'b'                                    | 'b'
                set('a', 'b')            | 'b,a'                                  | 'a,b'
                json                     | '1.10'                                 | '1.10'
                blob                     | 0x00ff                                 | X'00FF'
                uuid                     | '123E4567-e89b-12d3-a456-426614174000' | '123e4567-e89b-12d3-a456-426614174000'
                inet6                    | '::1'                                  | '::1'
                date                     | '1582-10-10'                           | '1582-10-10'
                time                     | '10:11'                                | '10:11:00.000'
                datetime(6)              | '2026-03-29 02:30:00.123456'           | '2026-03-29 02:30:00.123456'
                timestamp                | '2026-01-01 02:00:00'                  | '2026-01-01 00:00:00.000'""");
    }

    @Test
    void floatsKeepAllTheirDigits() throws SQLException {
        inSource("CREATE TABLE t(f float); INSERT INTO t VALUES(16777215)");

        imported();

        assertThat(rows("SELECT * FROM t")).containsExactly("16777215.0");
    }

    @Test
    void valuesWithoutAnEquivalentNeedAnOption() throws SQLException {
        inSource("""
                CREATE TABLE t(big bigint unsigned, bits bit(64), day date, made timestamp NULL, took time);
                INSERT INTO t VALUES(~0, ~0, '2026-00-00', '0000-00-00', '-838:00')""");

        assertThat(refused()).contains("--text t.big,t.bits,t.day,t.made,t.took");
        imported("--text", "t.big,t.bits,t.day,t.took", "--approximate", "t.made");

        assertThat(rows("SELECT * FROM t"))
                .containsExactly("18446744073709551615|18446744073709551615|2026-00-00|null|-838:00:00");
    }

    @Test
    void collationsThatIgnoreCaseStillDo() throws SQLException {
        inSource("""
                CREATE TABLE account(name varchar(9) PRIMARY KEY, token varchar(9) COLLATE utf8mb4_bin UNIQUE);
                CREATE TABLE visit(name varchar(9) REFERENCES account(name));
                INSERT INTO account VALUES('Émile', 'x'), ('b', 'X'); INSERT INTO visit VALUES('éMILE')""");

        assertThat(imported()).contains("not accents").doesNotContain("foreign key");

        assertThat(rows("SELECT token FROM account JOIN visit USING(name) WHERE name = 'ÉMILE'"))
                .containsExactly("x");
        assertViolates("UNIQUE", "INSERT INTO account VALUES('B', 'y')");
    }

    @Test
    void reportNamesWhatIsLeftOut() throws SQLException {
        inSource("""
                CREATE TABLE a(id int unsigned AUTO_INCREMENT PRIMARY KEY, n int, KEY(n), body text, FULLTEXT words(body),
                  twice int AS (n * 2), changed timestamp DEFAULT now() ON UPDATE now()) AUTO_INCREMENT = 30;
                CREATE TABLE b(n int, KEY(n), CONSTRAINT loose FOREIGN KEY(n) REFERENCES a(n));
                CREATE TABLE c(id int PRIMARY KEY) WITH SYSTEM VERSIONING;
                CREATE TABLE d(id int) ENGINE = MyISAM;
                CREATE PROCEDURE tidy() SELECT 1;
                CREATE TRIGGER touched BEFORE UPDATE ON a FOR EACH ROW SET NEW.n = 1""");

        assertThat(imported())
                .contains("index words (fulltext)", "on update current_timestamp() of changed", "procedure tidy")
                .contains("loose to a (the columns there are not unique)", "in c: the history", "MyISAM")
                .contains("trigger touched", "index_b_n")
                .doesNotContain("hides");

        assertThat(rows("INSERT INTO a(n) VALUES(4) RETURNING id, twice, changed > '2020'"))
                .containsExactly("30|8|1");
    }

    @Test
    void userWhoMayOnlyReadIsWarnedOfWhatIsHidden() throws SQLException {
        inSource("""
                CREATE TABLE a(id int PRIMARY KEY); CREATE TABLE b(a int REFERENCES a(id) ON DELETE CASCADE);
                CREATE USER reader@localhost; GRANT SELECT ON * TO reader@localhost""");
        sourceUrl = sourceUrl.replace("user=root", "user=reader");

        assertThat(imported()).contains("what MariaDB hides from this user");

        assertThat(rows("SELECT on_delete FROM pragma_foreign_key_list('b')")).containsExactly("CASCADE");
    }
}
