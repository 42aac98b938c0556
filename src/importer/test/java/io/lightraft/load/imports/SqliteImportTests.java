package io.lightraft.load.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SqliteImportTests extends ImportTestBase {

    private static byte[] database(String script) throws Exception {
        Path file = Files.createTempFile(directory, "source", ".db");
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file);
                java.sql.Statement statement = plain.createStatement()) {
            statement.executeUpdate("PRAGMA synchronous = OFF; " + script);
        }
        return Files.readAllBytes(file);
    }

    @Test
    void addsTablesWithAllThatBelongsToThem() throws Exception {
        sql.run("CREATE TABLE mine(a); INSERT INTO mine VALUES(1)");

        imported(database("""
                CREATE TABLE t(a, b, c AS (1));
                INSERT INTO t(rowid, a, b) VALUES(5, 'some words', x''), (9, CAST(x'ff' AS TEXT), 0.1);
                CREATE TABLE keyed(k PRIMARY KEY) WITHOUT ROWID; INSERT INTO keyed VALUES(1 << 40);
                CREATE TABLE counted(id INTEGER PRIMARY KEY AUTOINCREMENT);
                INSERT INTO counted VALUES(3), (50); DELETE FROM counted WHERE id = 50;
                CREATE VIRTUAL TABLE search USING fts5(a, content=t); INSERT INTO search(search) VALUES('rebuild');
                CREATE VIRTUAL TABLE box USING rtree(id, x0, x1); INSERT INTO box VALUES(4, 1, 2);
                CREATE INDEX by_b ON t(b); CREATE VIEW v AS SELECT k FROM keyed; ANALYZE;
                CREATE TRIGGER counts AFTER INSERT ON t BEGIN INSERT INTO counted VALUES(NULL); END"""));

        assertThat(rows("SELECT rowid, typeof(a), hex(substr(a, 1, 1)), quote(b) FROM t INDEXED BY by_b ORDER BY 1"))
                .isEqualTo("5,'text','73','X''' / 9,'text','FF','0.1'");
        assertThat(rows("SELECT search.rowid, k, mine.a, id FROM search('words'), v, mine, box"))
                .isEqualTo("5,1099511627776,1,4");
        sql.run("INSERT INTO t(a) VALUES(0)");
        assertThat(rows("SELECT * FROM counted")).isEqualTo("3 / 51");
    }

    @Test
    void keepsFullTextOptionsAndNamesWhatItLeavesOut() throws Exception {
        ImportResult result = imported(database("""
                CREATE VIRTUAL TABLE t USING fts5(title, body); PRAGMA user_version = 4;
                INSERT INTO t(t, rank) VALUES('rank', 'bm25(9.0, 1.0)'), ('automerge', 8)"""));

        assertThat(rows("SELECT * FROM t_config WHERE k <> 'version'"))
                .isEqualTo("'automerge',8 / 'rank','bm25(9.0, 1.0)'");
        assertThat(result.notes()).singleElement().asString().contains("PRAGMA user_version = 4");
    }

    @Test
    void commentsDoNotChangeHowAFullTextTableIsCopied() throws Exception {
        imported(database("""
                CREATE VIRTUAL TABLE t USING /* not using dbstat */ fts5(/* no content='' */ a);
                INSERT INTO t(rowid, a) VALUES(7, 'word')"""));

        assertThat(rows("SELECT rowid, a FROM t('word')")).isEqualTo("7,'word'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"fts5(a, content=[])", "'FTS5'(a, cont = '')", "fts5(a, content=)", "fts4(content='', a)"})
    void aContentlessTableIsNeverCopiedAsNulls(String module) throws Exception {
        byte[] file = database("CREATE VIRTUAL TABLE t USING " + module + "; INSERT INTO t(rowid, a) VALUES(1, 'x')");
        assertRefused(file, "no content");

        sql.run("CREATE TABLE t(a)");
        assertThatThrownBy(() -> imported(file, "table=t")).hasMessageContaining("no content");
    }

    @Test
    void checksForeignKeysToTablesThatComeLater() throws Exception {
        String schema =
                "CREATE TABLE t(code REFERENCES p(code)); CREATE TABLE p(code); CREATE UNIQUE INDEX u ON p(code);"
                        + " INSERT INTO t VALUES('x');";
        byte[] orphaned = database(schema);
        assertThatThrownBy(() -> imported(orphaned, "foreign_keys=on")).hasMessageContaining("FOREIGN KEY");

        imported(database(schema + " INSERT INTO p VALUES('x')"), "foreign_keys=on");

        assertThat(rows()).isEqualTo("'x'");
    }

    @Test
    void fillsAnExistingTableOnlyWhenItIsNamed() throws Exception {
        sql.run("CREATE TABLE t(b UNIQUE, a)");
        byte[] file = database(
                "PRAGMA encoding = 'UTF-16'; CREATE TABLE other(a); CREATE TABLE t(a, b); INSERT INTO t VALUES('é', 2)");
        assertRefused(file, "already has \"t\"", "--table");

        imported(file, "table=t");

        assertThatThrownBy(() -> imported(file, "table=t")).hasMessageContainingAll("row 1 of table \"t\"", "UNIQUE");
        assertThatThrownBy(() -> imported(file, "table=x")).hasMessageContaining("other, t");
        assertThat(rows()).isEqualTo("2,'é'");
        assertThat(rows("SELECT name FROM sqlite_schema WHERE name = 'other'")).isEmpty();
    }

    @Test
    void refusesWhatItCannotCopy() throws Exception {
        byte[] file = database("CREATE TABLE t(a); INSERT INTO t VALUES(zeroblob(20000))");
        assertRefused(Arrays.copyOf(file, 9_000), "can't be read");
        assertRefused(database("CREATE TABLE t(a); CREATE VIRTUAL TABLE f USING fts5(a, content='')"), "no content");
        assertRefused(database("CREATE TABLE t(a); CREATE VIRTUAL TABLE f USING fts4(a, languageid=l)"), "languageid");
        assertRefused(database("CREATE TABLE t(a); CREATE VIEW v AS SELECT * FROM _lightraft_registry"), "_lightraft");
        assertRefused(database("PRAGMA user_version = 1"), "no tables");

        assertThat(rows("SELECT name FROM sqlite_schema WHERE name = 't'")).isEmpty();
    }
}
