package io.lightraft.backup.dump;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.sql.connection.Queries;
import io.lightraft.sql.connection.SqliteConnections;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A converted file is used here through a connection that has nothing of Lightraft's. */
class PlainDatabaseTests {

    private final Path file;

    PlainDatabaseTests(@TempDir Path directory) {
        file = directory.resolve("copy.db");
    }

    private List<String> converted(String script) throws Exception {
        try (Connection connection = SqliteConnections.openScratchCopy(file);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate(script);
        }
        List<String> notes = PlainDatabase.convert(file);
        assertThat(query("PRAGMA integrity_check")).containsExactly("ok");
        return notes;
    }

    private List<String> query(String sql) throws SQLException {
        try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file)) {
            return Queries.list(plain, sql, row -> row.getString(1));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "WITHOUT ROWID", "STRICT"})
    void keysAreSortedAgainAndStillIgnoreCase(String options) throws Exception {
        List<String> notes = converted("""
                CREATE TABLE t(name TEXT PRIMARY KEY COLLATE unicode_nocase) %s;
                CREATE TABLE child(name REFERENCES t ON DELETE CASCADE);
                CREATE INDEX by_name ON child(name COLLATE "UNICODE_NOCASE" DESC, unicode_upper(name));
                INSERT INTO t VALUES('Zoe'), ('Émile'), ('Ann'); INSERT INTO child SELECT * FROM t""".formatted(options));

        assertThat(notes).singleElement().asString().endsWith("t, by_name");
        assertThat(query("SELECT name FROM t JOIN child USING(name) WHERE t.name = 'zOE'"))
                .containsExactly("Zoe");
        assertThatThrownBy(() -> query("INSERT INTO t VALUES('ANN') RETURNING 1"))
                .hasMessageContaining("UNIQUE");
    }

    @Test
    void rowidsCountersIndexesAndTriggersSurvive() throws Exception {
        converted("""
                CREATE TABLE t(id INTEGER PRIMARY KEY AUTOINCREMENT, a COLLATE UNICODE_NOCASE);
                CREATE TABLE log(a ANY COLLATE UNICODE_NOCASE) STRICT; INSERT INTO log(rowid, a) VALUES(7, '007');
                INSERT INTO t VALUES(1, 'x'), (50, 'y'); DELETE FROM t WHERE id = 50;
                CREATE INDEX by_a ON t(a); CREATE VIEW v AS SELECT unicode_upper(a) AS a FROM t;
                CREATE TRIGGER logged AFTER INSERT ON t BEGIN INSERT INTO log VALUES(new.id); END;
                CREATE TRIGGER added INSTEAD OF INSERT ON v BEGIN INSERT INTO t(a) VALUES(new.a); END""");

        query("INSERT INTO v VALUES('z') RETURNING 1");

        assertThat(query("SELECT rowid || ' ' || a FROM log")).containsExactly("7 007", "8 51");
        assertThat(query("SELECT a FROM t INDEXED BY by_a")).containsExactly("x", "z");
    }

    @Test
    void whatSqliteCannotComputeIsLeftOutAndValuesStay() throws Exception {
        List<String> notes = converted("""
                CREATE TABLE t(a COLLATE UNICODE_NOCASE CHECK(a IN ('é')) CHECK(a <> 'no'),
                  low GENERATED ALWAYS AS (unicode_lower(a)) VIRTUAL, same AS (a = 'é'), -- a comment
                  CONSTRAINT shape CHECK(a REGEXP '.') CHECK(sha256(a) <> ''), CHECK(reverse(a) <> ''));
                INSERT INTO t VALUES('É');
                CREATE INDEX hashed ON t(sha256(a));
                CREATE TRIGGER cleaned AFTER INSERT ON t BEGIN SELECT regexp_replace(new.a, 'a', 'b'); END""");

        assertThat(String.join("\n", notes))
                .contains("IN ('é')", "unicode_lower", "shape", "reverse", "hashed", "cleaned");
        assertThat(query("SELECT a || low || same FROM t")).containsExactly("Éé1");
        assertThat(query("INSERT INTO t(a) VALUES('b') RETURNING a")).containsExactly("b");
        assertThatThrownBy(() -> query("INSERT INTO t(a) VALUES('no') RETURNING a"))
                .hasMessageContaining("CHECK");
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 7})
    void defaultsStillGiveUuids(int version) throws Exception {
        converted("CREATE TABLE t(id DEFAULT (uuid" + version + "()))");

        String id = query("INSERT INTO t DEFAULT VALUES RETURNING id").get(0);

        assertThat(UUID.fromString(id))
                .hasToString(id)
                .returns(version, UUID::version)
                .returns(2, UUID::variant);
    }

    @Test
    void namesThatOnlyResembleFunctionsAndSqlitesOwnAreLeftAlone() throws Exception {
        assertThat(converted("""
                CREATE TABLE sha256(regexp TEXT CHECK(regexp <> 'uuid4()'), v vector(3), n CHECK(sqrt(n) > 0));
                CREATE INDEX i ON sha256(regexp DESC); CREATE VIRTUAL TABLE f USING fts5(a);
                CREATE VIEW ranked AS SELECT bm25(f), json_valid(a) FROM f;
                CREATE VIEW patterns AS SELECT regexp FROM sha256""")).isEmpty();
    }
}
