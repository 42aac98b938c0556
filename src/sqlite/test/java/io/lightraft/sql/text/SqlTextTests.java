package io.lightraft.sql.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.text.SqlText.Kind;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlTextTests {

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
                    READ        | SELECT * FROM t
                    READ        | VALUES(1)
                    READ        | /* c */ select 1;
                    READ        | nonsense
                    READ        | SELECT name FROM sqlite_master WHERE name NOT LIKE '_lightraft%'
                    LOCAL_READ  | SELECT file FROM pragma_database_list
                    READ        | SELECT name FROM pragma_table_info('t')
                    READ        | WITH x AS (SELECT 1) SELECT * FROM x
                    READ        | WITH RECURSIVE x(i) AS (VALUES(1) UNION ALL SELECT i + 1 FROM x LIMIT 3), "delete" AS MATERIALIZED (SELECT (1)) VALUES((SELECT count(*) FROM x))
                    READ        | WITH x AS (SELECT 1)
                    LOCAL_READ  | WITH x AS (SELECT file FROM pragma_database_list) SELECT * FROM x
                    WRITE       | WITH x AS (SELECT 1) INSERT INTO t SELECT * FROM x
                    WRITE       | WITH x AS (SELECT ')'), y AS (SELECT 1) DELETE FROM t WHERE a IN x
                    WRITE       | with x as (select 1) replace into t select * from x
                    REFUSED     | WITH x AS (SELECT 1) DELETE FROM sqlite_schema
                    WRITE       | INSERT INTO t VALUES(1)
                    WRITE       | REPLACE INTO t VALUES(1)
                    WRITE       | UPDATE t SET a=1
                    WRITE       | DELETE FROM t WHERE 0
                    WRITE       | CREATE TABLE t(a)
                    WRITE       | CREATE TABLE temperature(a)
                    WRITE       | CREATE TABLE temp(id)
                    WRITE       | CREATE TABLE IF NOT EXISTS temporary(id)
                    WRITE       | CREATE UNIQUE INDEX temp ON t(a)
                    WRITE       | UPDATE host SET dbstatus = 'down'
                    WRITE       | CREATE TRIGGER x AFTER INSERT ON temp BEGIN UPDATE t SET a = 1; END
                    WRITE       | DROP TABLE t
                    WRITE       | ALTER TABLE t ADD b
                    WRITE       | REINDEX
                    WRITE       | ANALYZE
                    WRITE       | DELETE FROM sqlite_stat1
                    WRITE       | INSERT INTO sqlite_stat1 VALUES('t', 'i', '3 1')
                    WRITE       | DELETE FROM sqlite_sequence
                    TEMPORARY   | CREATE TEMP TABLE x(a)
                    TEMPORARY   | create temporary view x as select 1
                    TEMPORARY   | CREATE TABLE temp.x(a)
                    TEMPORARY   | CREATE VIEW "temp" . x AS SELECT 1
                    TEMPORARY   | CREATE UNIQUE INDEX IF NOT EXISTS temp.i ON x(a)
                    WRITE       | INSERT INTO temp.x VALUES(1)
                    WRITE       | DROP TABLE temp.x
                    LOCAL_READ  | EXPLAIN INSERT INTO t VALUES(1)
                    LOCAL_READ  | EXPLAIN QUERY PLAN DELETE FROM t
                    CONTROL     | BEGIN IMMEDIATE
                    CONTROL     | COMMIT
                    CONTROL     | END
                    CONTROL     | ROLLBACK TO x
                    CONTROL     | SAVEPOINT x
                    CONTROL     | RELEASE x
                    REFUSED     | SAVEPOINT _lightraft_entry
                    READ        | COMMIT now
                    REFUSED     | ATTACH 'x' AS y
                    REFUSED     | DETACH y
                    NOTHING     | VACUUM
                    REFUSED     | VACUUM INTO 'x'
                    REFUSED     | SELECT * FROM _lightraft_state
                    REFUSED     | DELETE FROM "_LightRaft_State"
                    REFUSED     | DELETE FROM [_lightraft_state]
                    REFUSED     | DELETE FROM `_lightraft_state`
                    REFUSED     | DELETE FROM '_lightraft_state'
                    REFUSED     | ALTER TABLE t RENAME TO _lightraft_x
                    REFUSED     | INSERT INTO t SELECT file FROM pragma_database_list
                    WRITE       | INSERT INTO t SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM PRAGMA_table_info('t') WHERE name = 'a')
                    WRITE       | CREATE VIEW v AS SELECT m.name, c.name FROM sqlite_master m, pragma_table_xinfo(m.name) c
                    REFUSED     | CREATE VIEW v AS SELECT * FROM dbstat
                    WRITE       | INSERT INTO t VALUES('dbstat')
                    WRITE       | CREATE TABLE t(a DEFAULT (datetime('now')), b AS (date(a)) STORED)
                    WRITE       | CREATE TABLE t AS SELECT date('now')
                    WRITE       | CREATE INDEX i ON t(date(a), strftime('%Y', a), datetime(a, 'subsec'))
                    WRITE       | CREATE TRIGGER x AFTER INSERT ON t BEGIN UPDATE t SET a = date('now'); END
                    REFUSED     | CREATE TABLE t(a, b AS (date('now')) STORED)
                    REFUSED     | CREATE TABLE t(a CHECK (a < datetime()))
                    REFUSED     | CREATE UNIQUE INDEX i ON t(strftime('%Y'))
                    REFUSED     | CREATE INDEX i ON t(a) WHERE a > date('NOW', '-1 day')
                    REFUSED     | ALTER TABLE t ADD COLUMN c AS (julianday('now') - a)
                    """)
    void tellsWhatAStatementDoes(Kind kind, String sql) {
        SqlText text = SqlText.parse(sql);
        assertThat(text.kind()).as(sql).isEqualTo(kind);
        assertThat(text.refusal().isEmpty()).as("a reason when refused").isNotEqualTo(kind == Kind.REFUSED);
    }

    /** Libraries send PRAGMAs on every connection, and dumps begin and end with them. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    READ        | table_info(t)
                    READ        | main.table_info = t
                    READ        | temp.table_info(x)
                    READ        | foreign_key_check
                    READ        | foreign_key_check(t)
                    READ        | user_version
                    WRITE       | user_version = 7
                    WRITE       | main.application_id(7)
                    LOCAL_READ  | database_list
                    LOCAL_READ  | integrity_check
                    LOCAL_READ  | integrity_check(5)
                    LOCAL_READ  | journal_mode
                    LOCAL_READ  | journal_mode = WAL
                    LOCAL_READ  | busy_timeout = 5000
                    LOCAL_READ  | synchronous
                    NOTHING     | synchronous = NORMAL
                    NOTHING     | cache_size(-64000)
                    NOTHING     | temp_store = MEMORY
                    NOTHING     | encoding = 'UTF-8'
                    NOTHING     | page_size = 4096
                    NOTHING     | auto_vacuum = 1
                    READ        | optimize
                    READ        | optimize(0xfffe)
                    READ        | wal_checkpoint(TRUNCATE)
                    NOTHING     | shrink_memory
                    NOTHING     | no_such_pragma
                    REFUSED     | schema_version = 7
                    READ        | other.table_info(t)
                    READ        | other.cache_size = 5
                    READ        | foreign_keys
                    READ        | defer_foreign_keys
                    SETTING     | query_only = 1
                    SETTING     | writable_schema = ON
                    SETTING     | recursive_triggers(1)
                    """)
    void acceptsPragmas(Kind kind, String pragma) {
        assertThat(SqlText.parse("PRAGMA " + pragma).kind()).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource({
        "true,  foreign_keys = ON",
        "true,  main.Foreign_Keys(\"Yes\")",
        "true,  foreign_keys = 'true'",
        "true,  foreign_keys = 1",
        "true,  foreign_keys = 2;",
        "true,  foreign_keys = +1",
        "true,  foreign_keys == 1.0",
        "true,  foreign_keys = 0x1",
        "true,  foreign_keys = 0X0a",
        "false, foreign_keys = 0x0",
        "false, foreign_keys = -1",
        "false, foreign_keys(0.5)",
        "false, foreign_keys = no",
        "false, foreign_keys(0)",
        "false, foreign_keys = ''",
        "false, foreign_keys = maybe",
        "false, foreign_keys = 00",
        "false, [foreign_keys](\"false\")",
        "false, foreign_keys = OFF"
    })
    void readsTheValueOfASettingAsSqliteDoes(boolean on, String pragma) {
        SqlText text = SqlText.parse("PRAGMA " + pragma);
        assertThat(text.setting()).isEqualTo(Setting.FOREIGN_KEYS);
        assertThat(text.on()).isEqualTo(on);
        assertThat(text.sql()).isEqualTo("PRAGMA foreign_keys = " + (on ? 1 : 0));
    }

    /** {@code .dump} writes a virtual table as an insert into the schema, followed by the rows of its shadow tables. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
        WRITE   | INSERT INTO sqlite_schema(type,name,tbl_name,rootpage,sql)VALUES('table','f','f',0,'CREATE VIRTUAL TABLE f USING fts5(a, b=''c'')')
        WRITE   | INSERT INTO sqlite_master(type,name,tbl_name,rootpage,sql)VALUES('table','a b','a b',0,'CREATE VIRTUAL TABLE "a b" USING rtree(id,x,y)');
        REFUSED | INSERT INTO sqlite_schema(type,name,tbl_name,rootpage,sql)VALUES('table','t','t',2,'CREATE TABLE t(a)')
        REFUSED | INSERT INTO sqlite_schema SELECT * FROM t
        REFUSED | UPDATE sqlite_schema SET sql = replace(sql, 'a', 'b')
        REFUSED | DELETE FROM main.sqlite_master
        """)
    void writesToTheSchemaOnlyWhatADumpDoes(Kind kind, String sql) {
        assertThat(SqlText.parse(sql).kind()).isEqualTo(kind);
    }

    @Test
    void refusesNulInTheTextBecauseSqliteWouldDropWhatFollows() {
        assertThat(SqlText.parse("SELECT 1 \0 garbage").kind()).isEqualTo(Kind.REFUSED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
                    CONTROL   | ROLLBACK
                    SETTING   | PRAGMA recursive_triggers = 1
                    REFUSED   | ATTACH 'x' AS y
                    TEMPORARY | CREATE TEMP TABLE z ( a )
                    REFUSED   | DELETE FROM "_lightraft_t"
                    WRITE     | INSERT INTO t VALUES ( ';' )
                    """)
    void meansTheSameWhateverStandsBetweenItsWords(Kind kind, String sql) {
        List<String> spaces = List.of(
                " ", "\t", "\n", "\r", "\f", "\uFEFF", "/**/", "/*/*/", "/* ' */", "-- \"\n", "--\n", "-- ;\r\n");
        Random random = new Random(42);
        for (int i = 0; i < 300; i++) {
            String text = Pattern.compile("^| ").matcher(sql).replaceAll(word -> {
                String some = word.group() + spaces.get(random.nextInt(spaces.size()));
                return some + spaces.get(random.nextInt(spaces.size()));
            });
            assertThat(StatementScanner.split(text))
                    .as(text)
                    .singleElement()
                    .satisfies(one -> assertThat(SqlText.parse(one).kind()).isEqualTo(kind));
        }
    }
}
