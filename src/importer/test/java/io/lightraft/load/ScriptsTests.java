package io.lightraft.load;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.load.Loads.ReceivedDatabase;
import io.lightraft.sql.Session;
import io.lightraft.sql.SingleNode;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests real scripts, written for sqlite3 and saved by any tool. If sqlite3 accepts a script, load must too. */
@ParameterizedClass(name = "among other tables: {0}")
@ValueSource(booleans = {false, true})
class ScriptsTests {

    private final boolean amongOthers;

    @TempDir
    Path directory;

    private SingleNode node;
    private SqlSession sql;

    ScriptsTests(boolean amongOthers) {
        this.amongOthers = amongOthers;
    }

    @BeforeEach
    void open() {
        node = new SingleNode(directory, 2);
        sql = new SqlSession(node.database, ReadOptions.DEFAULT);
        if (amongOthers) {
            sql.run("CREATE TABLE other(a)");
        }
    }

    @AfterEach
    void close() {
        sql.close();
        node.close();
    }

    private List<String> load(byte[] script) throws IOException {
        Path received = Files.createDirectories(directory.resolve("received"));
        try (ReceivedDatabase load = new Loads(node.database, node.machine, received, new DiskSpaceOnNodes(List::of))
                .receive(new ByteArrayInputStream(script), -1)) {
            load.load(new Session(), false, ReadOptions.DEFAULT);
            return load.notes();
        }
    }

    private void assertLoads(byte[] script, Object... rows) throws IOException {
        assertThat(load(script)).isEmpty();
        assertThat(sql.rows("SELECT a FROM t"))
                .containsExactlyElementsOf(List.of(rows).stream().map(List::of).toList());
    }

    @Test
    void whatIsForSqlite3AndChangesNothingIsPassedOver() throws Exception {
        assertLoads("""
                .timeout 30000
                .bail on
                # made at night
                -- by a script
                .header on
                CREATE TABLE t(a);
                .mode csv
                .print it's half done; really
                INSERT INTO t VALUES('x
                .mode is part of the value
                # as is this');
                .echo off
                .output /dev/null
                SELECT * FROM t;
                .sep ,
                .quit
                INSERT INTO nowhere VALUES(1);
                """.getBytes(UTF_8), "x\n.mode is part of the value\n# as is this");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                ".read more.sql",
                ".import rows.csv t",
                ".param set :x 1",
                ".open other.db",
                ".shell rm x",
                ".sh rm x",
                ".i rows.csv t",
                ".what"
            })
    void whatDoesSomethingIsNamed(String command) {
        assertThatThrownBy(() -> load(("CREATE TABLE t(a);\n\n" + command + "\nSELECT 1;").getBytes(UTF_8)))
                .isInstanceOf(SqlFailure.class)
                .hasMessageStartingWith(command.split(" ")[0] + " is a command of the sqlite3 shell")
                .hasMessageEndingWith("(line 3). Nothing was changed.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {".backup old.db", ".save old.db", ".once old.csv", ".out |gzip > old.gz", ".excel", ".dump t"})
    void noWriteFollowsACommandThatWouldSaveData(String command) throws Exception {
        String script = "CREATE TABLE t(a); INSERT INTO t VALUES(1);\n" + command + "\nSELECT * FROM t;\n.output\n";
        assertThatThrownBy(() -> load((script + "DELETE FROM t;").getBytes(UTF_8)))
                .isInstanceOf(SqlFailure.class)
                .hasMessageContaining(command.split(" ")[0] + " in line 2");
        assertThat(load(script.getBytes(UTF_8))).singleElement().asString().contains("in line 2 was skipped");
    }

    @Test
    void foreignKeysMayBeDeferredBeforeTheTransactionBegins() throws Exception {
        assertLoads("""
                PRAGMA foreign_keys=ON;
                CREATE TABLE p(id INTEGER PRIMARY KEY);
                CREATE TABLE t(a REFERENCES p);
                PRAGMA defer_foreign_keys=ON;
                BEGIN; INSERT INTO t VALUES(1); INSERT INTO p VALUES(1); COMMIT;""".getBytes(UTF_8), 1L);
    }

    @Test
    void aViolatedDeferredKeyIsAnErrorOfTheScript() {
        byte[] script = """
                PRAGMA foreign_keys=ON;
                CREATE TABLE p(id INTEGER PRIMARY KEY);
                CREATE TABLE t(a REFERENCES p DEFERRABLE INITIALLY DEFERRED);
                INSERT INTO t VALUES(1);""".getBytes(UTF_8);

        assertThatThrownBy(() -> load(script))
                .isInstanceOf(SqlFailure.class)
                .hasMessageContaining("FOREIGN KEY constraint failed");
    }

    @Test
    void anAbbreviatedExitEndsTheScript() throws Exception {
        assertLoads("CREATE TABLE t(a); INSERT INTO t VALUES(1);\n.ex\nDELETE FROM t;".getBytes(UTF_8), 1L);
    }

    @Test
    void theLinesOfSqlitesOwnTablesArePassedOver() throws Exception {
        assertLoads("""
                CREATE TABLE t(a INTEGER PRIMARY KEY AUTOINCREMENT);
                CREATE TABLE sqlite_sequence(name,seq);
                CREATE TABLE sqlite_stat1(tbl,idx,stat);
                CREATE VIEW v AS SELECT a FROM t
                /* v(a) */;
                CREATE VIRTUAL TABLE f USING fts5(x)
                /* f(x) */;
                CREATE TABLE IF NOT EXISTS 'f_data'(id INTEGER PRIMARY KEY, block BLOB);
                CREATE TABLE 'f_config'(k PRIMARY KEY, v) WITHOUT ROWID;
                CREATE TABLE f_notes(a);
                INSERT INTO t DEFAULT VALUES;
                """.getBytes(UTF_8), 1L);
        assertThat(sql.run("INSERT INTO f_notes VALUES(1)")).isNotNull();
    }

    @Test
    void aTableThatIsOnlyNamedLikeAShadowTableIsCreated() throws Exception {
        assertLoads("""
                CREATE VIRTUAL TABLE docs USING fts5(a, content=docs_content);
                CREATE TABLE docs_stat(a);
                CREATE TABLE docs_content(a);
                CREATE VIRTUAL TABLE r USING rtree(id, low, high);
                CREATE TABLE r_data(a);
                CREATE TABLE "r_node"(nodeno INTEGER PRIMARY KEY, data);
                DROP TABLE r;
                CREATE TABLE r_parent(a);
                CREATE TABLE t AS SELECT count(*) AS a FROM docs_stat, docs_content, r_data, r_parent;
                """.getBytes(UTF_8), 0L);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "CREATE TABLE t(a UNIQUE on conflict rollback);",
                "CREATE TABLE t(a); CREATE TRIGGER r BEFORE INSERT ON t WHEN new.a IN t"
                        + " BEGIN SELECT RAISE(ROLLBACK, 'UNIQUE constraint failed'); END;"
            })
    void anInsertThatRollsBackIsNamedWithItsLine(String schema) {
        String script = "BEGIN;" + schema + "\nINSERT INTO t VALUES(1);\nINSERT INTO t VALUES(1);\n"
                + "INSERT INTO t VALUES(2);\nCOMMIT;";
        assertThatThrownBy(() -> load(script.getBytes(UTF_8)))
                .isInstanceOf(SqlFailure.class)
                .hasMessageStartingWith("UNIQUE constraint failed")
                .hasMessageEndingWith("(line 3). Nothing was changed.");
    }

    @Test
    void aTextThatIsNoUtf8KeepsItsBytes() throws Exception {
        String script = """
                -- M\u00fcller
                CREATE TABLE t(a, b DEFAULT 'M\u00fcller''s');
                INSERT INTO t(a) VALUES('M\u00fcller''s'); -- M\u00fcller
                INSERT INTO t VALUES('x', 'Zo\u00c3\u00ab');
                """;
        assertThat(load(script.getBytes(ISO_8859_1)))
                .singleElement()
                .asString()
                .startsWith("some text is not in UTF-8, first in line 2, and was kept byte by byte");
        assertThat(sql.rows("SELECT hex(a), hex(b) FROM t"))
                .containsExactly(List.of("4DFC6C6C65722773", "4DFC6C6C65722773"), List.of("78", "5A6FC3AB"));

        assertThatThrownBy(() -> load("CREATE TABLE gr\u00f6\u00dfe(a)".getBytes(ISO_8859_1)))
                .hasMessageStartingWith("a name is not in UTF-8");
    }

    @Test
    void whatWindowsAddsIsLeftOut() throws Exception {
        String script = ".bail on\nCREATE TABLE t(a);\nINSERT INTO t VALUES('größe 😀\nx');\n";
        String ofWindows = script.replace("\n", "\r\n");
        for (byte[] saved : List.of(
                ("\uFEFF" + script).getBytes(UTF_8),
                ofWindows.getBytes(UTF_8),
                ("\uFEFF" + ofWindows).getBytes(UTF_8),
                ofWindows.getBytes(UTF_16),
                ("\uFEFF" + ofWindows).getBytes(UTF_16LE))) {
            assertLoads(saved, "größe 😀\nx");
            sql.run("DROP TABLE t");
        }
    }

    @Test
    void linesMayEndAsOnOldMacs() throws Exception {
        String script = "/*/ isn't */\r-- it isn't\rCREATE TABLE t(a);\rINSERT INTO t VALUES('x\ry');\r";
        assertLoads(script.getBytes(UTF_8), "x\ry");
    }

    @Test
    void aScriptWithCrMayHaveAnLfInAValueAndAtItsEnd() throws Exception {
        assertLoads("-- rows\rCREATE TABLE t(a);\rINSERT INTO t VALUES('x\ny');\r\n".getBytes(UTF_8), "x\ny");
    }

    /** SQLite can't be interrupted while it expands this statement to 2^40 terms. */
    @Test
    @Timeout(60)
    void aStatementThatWouldNeverBePreparedIsRefused() throws Exception {
        String nested = "t";
        StringBuilder views = new StringBuilder("CREATE TABLE t(x);\n");
        for (int i = 0; i < 40; i++) {
            views.append("CREATE VIEW v")
                    .append(i)
                    .append(" AS SELECT x + x AS x FROM ")
                    .append(i == 0 ? "t" : "v" + (i - 1));
            views.append(";\n");
            nested = "(SELECT x + x AS x FROM " + nested + ")";
        }
        for (String query : List.of("SELECT x FROM v39", "SELECT x FROM " + nested)) {
            assertThatThrownBy(() -> load((views + "INSERT INTO t " + query + ";").getBytes(UTF_8)))
                    .hasMessageContaining("the statement is too complex")
                    .hasMessageEndingWith("(line 42). Nothing was changed.");
        }
        assertThat(load(views.toString().getBytes(UTF_8))).isEmpty();
    }

    @Test
    @Timeout(60)
    void neitherACommentNorATriggerHidesTheSizeOfAView() {
        StringBuilder script = new StringBuilder("CREATE TABLE v0(x);\n");
        for (int i = 1; i <= 40; i++) {
            script.append("CREATE /* doubled */ VIEW v" + i + " AS SELECT x + x AS x FROM v" + (i - 1) + ";\n");
        }
        script.append("CREATE TRIGGER v40 AFTER DELETE ON v0 BEGIN SELECT 1; END;\nINSERT INTO v0 SELECT x FROM v40;");

        assertThatThrownBy(() -> load(script.toString().getBytes(UTF_8)))
                .hasMessageContaining("the statement is too complex")
                .hasMessageEndingWith("(line 43). Nothing was changed.");
    }

    @Test
    void aTextWithoutAStatementTakesNobodysPlace() {
        assertThatThrownBy(() -> load("-- CREATE TABLE t(a);\n.mode csv\n".getBytes(UTF_8)))
                .hasMessageStartingWith("the script contains no statement");
    }

    /** Python's iterdump() writes values as they are. */
    @Test
    void aValueKeepsItsCarriageReturns() throws Exception {
        assertLoads("CREATE TABLE t(a);\nINSERT INTO t VALUES('x\r\ny');\n".getBytes(UTF_8), "x\r\ny");
    }

    /** SQLite's own functions treat a NUL as the end of the text, so the rows after it would be lost. */
    @ParameterizedTest
    @ValueSource(strings = {"(1)\0;", "(1) -- \0\n;", "(1);\0", "('\0');"})
    void aNulIsNamedWhereverItStands(String values) {
        String script = "CREATE TABLE t(a);\nINSERT INTO t VALUES" + values + " INSERT INTO t VALUES(2);";
        assertThatThrownBy(() -> load(script.getBytes(UTF_8)))
                .isInstanceOf(SqlFailure.class)
                .hasMessageContaining("NUL character")
                .hasMessageEndingWith("Nothing was changed.");
    }

    @Test
    void longTextsAreReadInPartsThatEndAnywhere() throws Exception {
        String value = "é😀\r\n".repeat(20_000);
        String script = "CREATE TABLE t(a);\r\nINSERT INTO t VALUES('" + value + "');\r\n";
        assertLoads(script.getBytes(UTF_8), value.replace("\r", ""));
        sql.run("DELETE FROM t");
        sql.run("DROP TABLE t");
        assertLoads(script.getBytes(UTF_16), value.replace("\r", ""));
    }
}
