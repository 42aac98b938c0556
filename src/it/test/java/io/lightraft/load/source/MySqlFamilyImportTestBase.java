package io.lightraft.load.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What {@code import} must do with both MySQL and MariaDB. */
abstract class MySqlFamilyImportTestBase extends DatabaseImportTestBase {

    /** Here Hibernate keeps arrays in JSON columns, which the import can't tell from others. */
    @Override
    Map<String, String> settingsAfterImport() {
        return Map.of("hibernate.type.preferred_array_jdbc_type", "JSON_ARRAY");
    }

    @Override
    String instantInSeconds() {
        return "timestamp(0)";
    }

    @Test
    void valuesAndDefaultsTakeTheDriversForms() throws SQLException {
        sourceUrl += "&forceConnectionTimeZoneToSession=false&sessionVariables=time_zone='-02:00'";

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
                text                     | ('007')                                | '007'
                enum('a', 'b')           | 'b'                                    | 'b'
                set('a', 'b')            | 'b,a'                                  | 'a,b'
                json                     | ('1.25')                               | '1.25'
                blob                     | (0x00ff)                               | X'00FF'
                float(7, 2)              | 19.99                                  | 19.99
                varchar(9)               | '👍?'                                   | '👍?'
                text                     | ('it''s é')                            | 'it''s é'
                varbinary(3)             | 0xff00                                 | X'FF00'
                binary(3)                | 'a'                                    | X'610000'
                json                     | (json_array())                         | '[]'
                date                     | '1582-10-10'                           | '1582-10-10'
                time                     | '10:11'                                | '10:11:00.000'
                datetime(6)              | '2026-03-29 02:30:00.123456'           | '2026-03-29 02:30:00.123456'
                timestamp                | '2026-01-01 02:00:00'                  | '2026-01-01 04:00:00.000'""");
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
                SET sql_mode = '';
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
                CREATE TABLE visit(name varchar(9), FOREIGN KEY(name) REFERENCES account(name));
                INSERT INTO account VALUES('Émile', 'x'), ('b', 'X'); INSERT INTO visit VALUES('éMILE')""");

        assertThat(imported()).contains("not accents").doesNotContain("foreign key");

        assertThat(rows("SELECT token FROM account JOIN visit USING(name) WHERE name = 'ÉMILE'"))
                .containsExactly("x");
        assertViolates("UNIQUE", "INSERT INTO account VALUES('B', 'y')");
    }

    @Test
    void userWhoMayOnlyReadIsWarnedOfWhatIsHidden() throws SQLException {
        inSource("""
                CREATE TABLE a(id int PRIMARY KEY);
                CREATE TABLE b(a int, FOREIGN KEY(a) REFERENCES a(id) ON DELETE CASCADE);
                CREATE USER reader@localhost; GRANT SELECT ON * TO reader@localhost""");
        sourceUrl = sourceUrl.replace("user=root", "user=reader");

        assertThat(imported()).contains("hides from this user");

        assertThat(rows("SELECT on_delete FROM pragma_foreign_key_list('b')")).containsExactly("CASCADE");
    }

    @Test
    void ownTypesAndChecksRefuseTheSameRows() throws SQLException {
        assertSameRules("""
                a tinyint | 127 | 128 | -128 | -129
                a tinyint unsigned | 255 | 256 | 0 | -1
                a mediumint | 8388607 | 8388608
                a int unsigned | 4294967295 | 4294967296 | -1
                a bigint unsigned | 9223372036854775807 | -1
                a decimal(3, 1) unsigned | 0 | -0.1 | 100
                a double unsigned | 0 | -0.1
                a bit(3) | 7 | 8
                a json | '[1]' | '[1' | NULL
                a enum('new', 'it''s', 'a,b') | 'NEW' | 'it''s' | 'a,b' | 'a'
                a varchar(9) COLLATE utf8mb4_bin CHECK(a IN ('a', 'b')) | 'a' | 'A'
                a varchar(9) CHECK(a NOT REGEXP '^a[0-9]') | 'A1' | 'ab'
                a varchar(9), b varchar(9), CHECK(concat(a, b) <> 'ab') | 'A', 'b' | 'ab', NULL
                a int CHECK(if(a <=> 1, 0, ifnull(a, 0)) > 0) | 1 | 2 | NULL""");
    }

    @Test
    void emojisThatTheCatalogHidesInventNoRule() throws SQLException {
        inSource("""
                CREATE TABLE t(icon varchar(9) NOT NULL DEFAULT '👍', vote enum('👍', 'no'),
                  state enum('new', 'old') NOT NULL, CHECK(icon IN ('👍', 'x')))""");

        assertThat(remarksOn("t.vote", imported())).contains("accept any value");

        assertThat(rows("INSERT INTO t(vote) VALUES('👍') RETURNING *")).containsExactly("👍|👍|new");
    }

    @Test
    void zerofillIsReportedAndKeptByTheOption() throws SQLException {
        inSource("CREATE TABLE t(n int(5) zerofill, zip int(5) zerofill DEFAULT 7); INSERT INTO t VALUES(1, 1067)");

        assertThat(remarksOn("t.n", imported("--text", "t.zip"))).contains("ZEROFILL", "--text");

        rows("INSERT INTO t(n) VALUES(2)");
        assertThat(rows("SELECT * FROM t")).containsExactly("1|01067", "2|00007");
    }

    @Test
    void limitThatOldRowsViolateIsLeftOut() throws SQLException {
        inSource("SET sql_mode = ''; CREATE TABLE t(e enum('a'), n int unsigned); INSERT INTO t VALUES('wrong', NULL)");

        assertThat(imported()).contains("the limits of the type of e");

        assertViolates("CHECK", "UPDATE t SET n = -1");
    }

    @Test
    void searchByPrefixUsesAnIndex() throws SQLException {
        inSource("CREATE TABLE t(code varchar(9) PRIMARY KEY, name varchar(9), n int, KEY(name, n))");

        assertThat(imported()).contains("backup --plain");

        for (String condition : List.of("code LIKE 'a%'", "name LIKE 'a%'", "name = 'a'")) {
            assertThat(rows("EXPLAIN QUERY PLAN SELECT * FROM t WHERE " + condition)
                            .get(0))
                    .contains("SEARCH");
        }
    }

    @Test
    void onUpdateSetsTheTimeUnlessTheUpdateDoes() throws SQLException {
        inSource("""
                CREATE TABLE t(n int, a datetime ON UPDATE now(), b datetime(3) ON UPDATE now(3));
                INSERT INTO t VALUES(1, '2001-01-01', '2001-01-01'), (2, '2001-01-01', '2001-01-01')""");
        imported();

        rows("UPDATE t SET b = '2002-01-01' WHERE n = 1");

        assertThat(rows("SELECT a > '2020-01-01', date(b) FROM t")).containsExactly("1|2002-01-01", "0|2001-01-01");
    }

    @Test
    void columnsThatTheUserMayNotReadAreReported() throws SQLException {
        inSource("""
                CREATE TABLE staff(id int PRIMARY KEY, hired date DEFAULT '2020-01-31', salary int, UNIQUE(hired, salary));
                CREATE USER clerk@localhost; GRANT SELECT(id, hired) ON staff TO clerk@localhost""");
        sourceUrl = sourceUrl.replace("user=root", "user=clerk");

        assertThat(imported()).contains("in staff: the columns that this user may not read");

        assertThat(rows("INSERT INTO staff(id) VALUES(1), (2) RETURNING hired"))
                .containsExactly("2020-01-31", "2020-01-31");
    }
}
