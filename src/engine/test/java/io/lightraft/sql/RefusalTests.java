package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.Statement;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A statement that could differ between nodes is refused, with a message that says why and what to do instead. */
class RefusalTests {

    @TempDir
    Path directory;

    private SingleNode node;
    private final Session session = new Session();

    @BeforeEach
    void open() throws IOException {
        node = new SingleNode(directory, 2);
        run("CREATE TABLE t(a INTEGER PRIMARY KEY, b TEXT)");
        run("CREATE TABLE s(id INTEGER PRIMARY KEY AUTOINCREMENT, v)");
        run("CREATE VIRTUAL TABLE f USING fts5(c)");
        run("CREATE VIRTUAL TABLE g USING fts4(c)");
        run("CREATE VIRTUAL TABLE r USING rtree(id, low, high)");
        run("CREATE TABLE k(id INTEGER PRIMARY KEY, v DEFAULT 'autoincrement')");
        run("CREATE TABLE w(a PRIMARY KEY, d, day AS (date(d))) WITHOUT ROWID");
        run("CREATE TABLE m(d)");
        run("INSERT INTO m VALUES('now')");
        run("INSERT INTO t VALUES(1, 'x')");
    }

    @AfterEach
    void close() {
        node.close();
    }

    private String run(String sql) throws IOException {
        RecordingSink sink = new RecordingSink();
        node.database.run(session, Statement.of(sql), ReadOptions.DEFAULT, sink);
        return String.join(" / ", sink.lines);
    }

    @Tag("thorough")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
        ATTACH 'x.db' AS y                                       | -10 ATTACH is not available
        DETACH y                                                 | -10 DETACH is not available
        VACUUM INTO 'x'                                          | -10 VACUUM INTO is not available
        SELECT load_extension('x')                               | 1 load_extension() is not available; compute the value in the client
        CREATE TEMP TABLE x(a)                                   | -10 temporary tables, views and triggers are supported only inside a transaction
        CREATE VIEW temp.x AS SELECT 1                           | -10 temporary tables, views and triggers are supported only inside a transaction
        EXPLAIN PRAGMA user_version = 7                          | 1 EXPLAIN PRAGMA is not supported
        PRAGMA schema_version = 7                                | -10 PRAGMA schema_version can't be set
        INSERT INTO t(b) SELECT file FROM pragma_database_list   | -10 "pragma_database_list" can't be part of a write
        INSERT INTO t(a) SELECT pgsize FROM dbstat               | -10 "dbstat" can't be part of a write
        WITH x AS (SELECT * FROM pragma_compile_options) INSERT INTO t(b) SELECT * FROM x | -10 "pragma_compile_options" can't be part of a write
        UPDATE t SET b = sqlite_version()                        | 1 sqlite_version() can't be part of a write: its answer differs between nodes; read it first and send the value
        UPDATE t SET a = total_changes()                         | 1 total_changes() can't be part of a write: its answer differs between nodes; read it first and send the value
        UPDATE sqlite_schema SET sql = 'x'                       | -10 the schema can't be written to directly
        INSERT INTO sqlite_schema VALUES(1,2,3,4,5)              | -10 the schema can't be written to directly
        CREATE INDEX i ON t(date('now'))                         | -10 the current time and the zones 'localtime' and 'utc' can't be used
        CREATE TABLE x(a, b AS (datetime()) STORED)              | -10 the current time and the zones 'localtime' and 'utc' can't be used
        CREATE TABLE x(a CHECK (a < date('now')))                | -10 the current time and the zones 'localtime' and 'utc' can't be used
        ALTER TABLE t ADD COLUMN c AS (strftime('%s', 'NOW'))    | -10 the current time and the zones 'localtime' and 'utc' can't be used
        CREATE INDEX i ON t(datetime(b, 'localtime'))            | -10 the current time and the zones 'localtime' and 'utc' can't be used
        CREATE INDEX i ON t(a) WHERE b > CURRENT_DATE            | 1 non-deterministic functions prohibited in partial index WHERE clauses
        INSERT INTO t VALUES(9223372036854775807, 'm')           | -10 the rowid 9223372036854775807 can't be used in table "t": after it SQLite picks rowids at random, differently on each node; use a smaller one, or declare the key AUTOINCREMENT
        UPDATE t SET a = 9223372036854775807                     | -10 the rowid 9223372036854775807 can't be used in table "t": after it SQLite picks rowids at random, differently on each node; use a smaller one, or declare the key AUTOINCREMENT
        INSERT INTO f(rowid, c) VALUES(9223372036854775807, 'm') | -10 the rowid 9223372036854775807 can't be used in table "f": after it SQLite picks rowids at random, differently on each node; use a smaller one, or declare the key AUTOINCREMENT
        INSERT INTO k(id) VALUES(9223372036854775807)            | -10 the rowid 9223372036854775807 can't be used in table "k": after it SQLite picks rowids at random, differently on each node; use a smaller one, or declare the key AUTOINCREMENT
        SELECT * FROM _lightraft_state                           | -10 "_lightraft_state" is reserved
        UPDATE "_LightRaft_State" SET applied_index = 0          | -10 "_LightRaft_State" is reserved
        DROP TABLE '_lightraft_state'                            | -10 "_lightraft_state" is reserved
        CREATE TRIGGER x AFTER INSERT ON t BEGIN DELETE FROM _lightraft_state; END | -10 "_lightraft_state" is reserved
        PRAGMA table_info(_lightraft_state)                      | -10 "_lightraft_state" is reserved
        SELECT * FROM '_lightraft_registry'                      | -10 _lightraft_registry is reserved
        CREATE VIRTUAL TABLE x USING fts5(value, content='_LightRaft_registry') | -10 _lightraft_registry is reserved
        DELETE FROM f_data                                       | -10 "f_data" can't be written to: a virtual table keeps its own data in it; write to the virtual table itself
        WITH replace AS (SELECT 1 FROM f) DELETE FROM f_data     | -10 "f_data" can't be written to: a virtual table keeps its own data in it; write to the virtual table itself
        UPDATE main."F_CONTENT" SET c0 = 1                       | -10 "F_CONTENT" can't be written to: a virtual table keeps its own data in it; write to the virtual table itself
        INSERT OR IGNORE INTO 'g_segdir' DEFAULT VALUES          | -10 "g_segdir" can't be written to: a virtual table keeps its own data in it; write to the virtual table itself
        DROP TABLE r_node                                        | -10 "r_node" can't be written to: a virtual table keeps its own data in it; write to the virtual table itself
        backup to 'x'                                            | 1 near "backup": syntax error
        restore from 'x'                                         | 1 near "restore": syntax error
        """)
    void saysWhyAndWhatToDoInstead(String sql, String text) throws IOException {
        assertThat(run(sql)).startsWith("failed " + text);
        assertThat(run("SELECT a, b FROM t")).isEqualTo("columns [a, b] / row [1, x] / end");
    }

    @Tag("thorough")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', textBlock = """
        INSERT INTO s VALUES(9223372036854775807, 'm')         | changed 1 9223372036854775807
        INSERT INTO t VALUES(9223372036854775806, 'm')         | changed 1 9223372036854775806
        INSERT INTO t(b) VALUES('f_data')                      | changed 1 2
        INSERT INTO t(b) VALUES('dbstat')                      | changed 1 2
        INSERT INTO t(b) SELECT 'pragma_page_count' FROM t WHERE b IS DISTINCT FROM 'dbstat' AND b NOT IN ('dbstat', 'y') | changed 1 2
        INSERT INTO t(b) SELECT count(*) FROM sqlite_schema    | changed 1 2
        INSERT INTO t(b) SELECT name FROM pragma_table_info('t') WHERE pk | changed 1 2
        INSERT INTO t(b) SELECT count(*) > 0 FROM f            | changed 1 2
        INSERT INTO t(b) VALUES('_lightraft_state')            | changed 1 2
        INSERT INTO "_lightraft_state" VALUES(1, 2)            | columns [] / end
        SELECT '_lightraft_state' AS n                         | columns [n] / row [_lightraft_state] / end
        CREATE VIEW x AS SELECT temp.a FROM t temp             | changed 0 1
        CREATE TABLE x AS SELECT temp.a FROM t temp            | changed 0 1
        CREATE TABLE x AS WITH y(d) AS (VALUES(date('now'))) SELECT d FROM y | changed 0 1
        ALTER TABLE k ADD CHECK (v <> 'random()')              | changed 0 1
        ALTER TABLE t ADD CONSTRAINT x CHECK (a > 0)           | changed 0 1
        PRAGMA temp.table_info(nosuch)                         | columns [cid, name, type, notnull, dflt_value, pk] / end
        PRAGMA foreign_key_check                               | columns [table, rowid, parent, fkid] / end
        INSERT INTO w(a, d) VALUES(1, date(CURRENT_TIMESTAMP)) | changed 1 1
        SELECT count(*) > 0 AS n FROM f_data                   | columns [n] / row [1] / end
        CREATE TABLE x(a, b AS (strftime('%H', a, '+1 day')), c DEFAULT (datetime('now', 'localtime'))) | changed 0 1
        PRAGMA foreign_keys = ON                               | columns [] / end
        PRAGMA integrity_check                                 | columns [integrity_check] / row [ok] / end
        PRAGMA foreign_key_list(t)                             | columns [id, seq, table, from, to, on_update, on_delete, match] / end
        SELECT name FROM sqlite_schema WHERE name NOT GLOB '[fgrÜkwm]*' AND type = 'table' | columns [name] / row [t] / row [s] / row [sqlite_sequence] / end
        SELECT sql FROM sqlite_master WHERE sql LIKE '%lightraft%'  | columns [sql] / end
        SELECT group_concat(name, ' ') AS n FROM (SELECT name FROM sqlite_schema WHERE name LIKE '%lightraft_state' OR name = 't' ORDER BY 1) | columns [n] / row [t] / end
        SELECT name FROM pragma_table_list WHERE name LIKE '%lightraft%' | columns [name] / end
        SELECT count(*) AS n FROM main.sqlite_master WHERE name GLOB '[_m]*' | columns [n] / row [1] / end
        SELECT main.sqlite_schema.name FROM main . "sqlite_schema" ORDER BY name LIMIT 1 | columns [name] / row [f] / end
        SELECT rowid > 0 AS id, name FROM main.sqlite_master WHERE name GLOB '[_m]*' ORDER BY rowid LIMIT 1 | columns [id, name] / row [1, m] / end
        WITH RECURSIVE x(n) AS (SELECT name FROM sqlite_master UNION ALL SELECT name FROM main.sqlite_master) SELECT count(*) AS n FROM x WHERE n GLOB '[_m]*' | columns [n] / row [2] / end
        SELECT count(*) AS n FROM pragma_table_list('m') | columns [n] / row [1] / end
        """)
    void leavesAloneWhatIsEqual(String sql, String answer) throws IOException {
        assertThat(run(sql)).isEqualTo(answer);
    }

    @Test
    void leavesLightraftsTablesOutOfEverySubqueryOfAWrite() throws IOException {
        String count = "(SELECT count(*) FROM sqlite_master WHERE name LIKE '%lightraft%')";
        run("CREATE TABLE counts(a, b)");
        run("INSERT INTO counts VALUES(" + count + ", " + count + ")");
        run("REPLACE INTO counts SELECT " + count + ", " + count);
        run("WITH x AS (SELECT 1) INSERT INTO counts SELECT " + count + ", " + count);
        run("UPDATE counts SET a = a + " + count + ", b = b + " + count);
        run("DELETE FROM counts WHERE a <> " + count + " OR b <> " + count);
        assertThat(run("SELECT count(*) AS n FROM counts")).isEqualTo("columns [n] / row [3] / end");
        assertThat(run("VALUES(" + count + ", " + count + ")")).contains("row [0, 0]");
        assertThat(run("CREATE TABLE x AS SELECT " + count + " AS a, " + count + " AS b"))
                .isEqualTo("changed 0 3");
        assertThat(run("SELECT * FROM x")).contains("row [0, 0]");
    }

    @Test
    void refusesTheRowBehindTheLargestOneToo() throws IOException {
        run("INSERT INTO t VALUES(9223372036854775806, 'm')");
        assertThat(run("INSERT INTO t(b) VALUES('n')")).startsWith("failed -10 the rowid 9223372036854775807");
        assertThat(run("INSERT INTO t(b) VALUES('n'), ('o')")).startsWith("failed -10 the rowid 9223372036854775807");
        assertThat(run("SELECT count(*) AS n FROM t")).isEqualTo("columns [n] / row [2] / end");
    }

    @Test
    void refusesTheSameThingsWithinATransactionInOneString() throws IOException {
        run("INSERT INTO f VALUES('word')");
        for (String begin : List.of("", "BEGIN; ", "BEGIN; INSERT INTO t(b) VALUES('q'); ")) {
            assertThat(run(begin + "DELETE FROM f_content; DROP TABLE f_data; COMMIT"))
                    .startsWith("failed -10 \"f_content\" can't be written to");
            run("ROLLBACK");
        }
        assertThat(run("SELECT c FROM f('word')")).isEqualTo("columns [c] / row [word] / end");
        assertThat(run("SELECT b FROM t")).isEqualTo("columns [b] / row [x] / end");
    }

    @Test
    void refusesTheSameThingsWithinARequestOfSeveral() throws IOException {
        RecordingSink sink = new RecordingSink();
        List<Statement> statements =
                List.of(Statement.of("INSERT INTO t(b) VALUES('q')"), Statement.of("DELETE FROM f_data"));
        node.database.execute(session, statements, new WriteOptions(true, Duration.ofSeconds(5)), sink);
        assertThat(sink.lines)
                .containsExactly("failed -10 \"f_data\" can't be written to: a virtual table keeps its own data in it;"
                        + " write to the virtual table itself");
        assertThat(run("SELECT b FROM t")).isEqualTo("columns [b] / row [x] / end");
    }
}
