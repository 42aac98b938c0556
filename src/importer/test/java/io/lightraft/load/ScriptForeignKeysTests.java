package io.lightraft.load;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.sql.Session;
import io.lightraft.sql.SingleNode;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A script that switches foreign keys after its first write gives sqlite3's result, or changes nothing. */
class ScriptForeignKeysTests {

    private static final String TURNS_OFF = "PRAGMA foreign_keys=ON; CREATE TABLE note(a);\nPRAGMA foreign_keys=OFF;\n";
    private static final String TURNS_ON = "CREATE TABLE note(a);\nPRAGMA foreign_keys=ON;\n";

    @TempDir
    Path directory;

    private SingleNode node;
    private SqlSession sql;

    @BeforeEach
    void open() {
        node = new SingleNode(directory, 2);
        sql = new SqlSession(node.database, ReadOptions.DEFAULT);
        sql.run("CREATE TABLE album(id INTEGER PRIMARY KEY, title UNIQUE)");
        sql.run("CREATE TABLE track(album REFERENCES album ON DELETE CASCADE ON UPDATE SET NULL)");
        sql.run("INSERT INTO album VALUES(1, 'first')");
        sql.run("INSERT INTO track VALUES(1)");
    }

    @AfterEach
    void close() {
        sql.close();
        node.close();
    }

    private void load(String script) throws IOException {
        try (Loads.ReceivedDatabase load = new Loads(
                        node.database, node.machine, directory, new DiskSpaceOnNodes(List::of))
                .receive(new ByteArrayInputStream(script.getBytes(UTF_8)), -1)) {
            load.load(new Session(), false, ReadOptions.DEFAULT);
        }
    }

    private void assertRefused(String script, String phrase) {
        assertThatThrownBy(() -> load(script)).isInstanceOf(SqlFailure.class).hasMessageContaining(phrase);
        assertThat(sql.rows("SELECT album FROM track")).containsExactly(List.of(1L));
        assertThat(sql.rows("SELECT name FROM sqlite_schema WHERE name = 'note'"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "REPLACE INTO album VALUES(1, 'new');",
                "INSERT INTO album VALUES(2, 'x'); INSERT OR REPLACE INTO Album VALUES(1, 'new');",
                "INSERT INTO album VALUES(2, 'first') ON CONFLICT DO UPDATE SET id = 5;",
                "WITH one AS (SELECT 1) DELETE FROM main.album;",
                "UPDATE album SET id = 2;",
                "INSERT INTO note VALUES(1); CREATE TRIGGER r AFTER INSERT ON note BEGIN DELETE FROM album; END;"
                        + " INSERT INTO note VALUES(1);"
            })
    void refusesAWriteWhoseActionsDependOnThePragma(String write) {
        assertRefused(TURNS_OFF + write, "PRAGMA foreign_keys in line 2");
        assertRefused(TURNS_ON + write, "PRAGMA foreign_keys in line 2");
    }

    @Test
    void aColumnsNameIsNoConflictClause() throws IOException {
        sql.run("ALTER TABLE album ADD replaced_by");

        load(TURNS_OFF + "INSERT INTO album VALUES(2, 'second', NULL);");

        assertThat(sql.rows("SELECT count(*) FROM album")).containsExactly(List.of(2L));
    }

    @Test
    void refusesADropThatShouldCascade() {
        assertRefused(TURNS_ON + "DROP TABLE album;", "PRAGMA foreign_keys in line 2");
    }

    @Test
    void checksKeysThatTheScriptTurnedOn() {
        assertRefused(TURNS_ON + "INSERT INTO track VALUES(9);", "FOREIGN KEY constraint failed");
        assertRefused(TURNS_ON + "INSERT INTO track VALUES(9); PRAGMA foreign_keys=OFF;", "FOREIGN KEY constraint");
    }

    @ParameterizedTest
    @ValueSource(strings = {TURNS_ON, TURNS_OFF})
    void loadsWritesThatDoNotDependOnThePragma(String start) throws IOException {
        load(start + "INSERT INTO album VALUES(2, 'second'); INSERT INTO track VALUES(2); DELETE FROM note;");
        assertThat(sql.rows("SELECT album FROM track")).containsExactly(List.of(1L), List.of(2L));
    }

    @ParameterizedTest
    @ValueSource(strings = {TURNS_OFF, TURNS_ON + "PRAGMA foreign_keys=OFF;"})
    void loadsAMigrationThatRebuildsATable(String start) throws IOException {
        load(start + """
                CREATE TABLE new_album(id INTEGER PRIMARY KEY, title);
                INSERT INTO new_album SELECT * FROM album;
                DROP TABLE album;
                ALTER TABLE new_album RENAME TO album;
                PRAGMA foreign_keys=ON;
                CREATE INDEX title ON album(title);""");
        assertThat(sql.rows("SELECT title FROM track JOIN album ON id = album")).containsExactly(List.of("first"));
    }
}
