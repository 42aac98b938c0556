package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In a database that has orphans, a READ COMMITTED transaction commits if it adds none, as in SQLite. */
@Tag("thorough")
class OldOrphanTests {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
    private static final String DEFERRED = " DEFERRABLE INITIALLY DEFERRED";
    private static final String ORPHANS = "SELECT count(*) FROM pragma_foreign_key_check";

    @TempDir
    Path directory;

    private int files;

    /** Post 77 has never existed. */
    private static List<String> schema(String deferred) {
        return List.of(
                "CREATE TABLE post(id INTEGER PRIMARY KEY, slug TEXT UNIQUE)",
                "CREATE TABLE tag(id INTEGER PRIMARY KEY)",
                "CREATE TABLE tagged(post INT REFERENCES post" + deferred
                        + ", tag INT REFERENCES tag, PRIMARY KEY(post, tag)) WITHOUT ROWID",
                "CREATE TABLE reply(id INTEGER PRIMARY KEY, post INT REFERENCES post" + deferred + ", code UNIQUE)",
                "CREATE TABLE unrelated(tag REFERENCES tag)",
                "INSERT INTO post VALUES(1, 'a'), (2, 'b')",
                "INSERT INTO tag VALUES(1), (2)",
                "PRAGMA foreign_keys = OFF",
                "INSERT INTO tagged VALUES(77, 1)",
                "INSERT INTO reply VALUES(1, 77, 1), (2, 1, 2)",
                "INSERT INTO unrelated VALUES(99)",
                "PRAGMA foreign_keys = ON");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            true  | UPDATE tagged SET tag = 2
            true  | UPDATE reply SET id = id + 10
            true  | UPDATE reply SET code = code + 10
            true  | UPDATE post SET slug = upper(slug)
            true  | INSERT INTO reply VALUES(3, 77, 3); DELETE FROM reply WHERE id = 3
            true  | INSERT INTO reply VALUES(3, 77, 3); UPDATE reply SET post = 2 WHERE id = 3
            false | INSERT INTO reply VALUES(3, 77, 3)
            false | UPDATE reply SET code = 5 WHERE id = 1; INSERT INTO reply VALUES(3, 77, 3)
            false | DELETE FROM reply WHERE id = 2; DELETE FROM post WHERE id = 1; INSERT INTO reply VALUES(3, 1, 3)
            true  | DELETE FROM post WHERE id = 1; INSERT INTO post VALUES(1, 'c')
            true  | INSERT INTO reply VALUES(3, 5, 3), (4, 5, 4); CREATE TABLE other(x); INSERT INTO post VALUES(5, 'c')
            true  | DELETE FROM post WHERE id = 1; ALTER TABLE reply RENAME TO answer; DELETE FROM answer WHERE id = 2
            false | INSERT INTO reply VALUES(3, 5, 3); CREATE TABLE other(x)
            false | INSERT INTO reply VALUES(3, 5, 3), (4, 5, 4); CREATE TEMP TABLE x(a); DELETE FROM reply WHERE id = 3
            false | INSERT INTO reply VALUES(3, 5, 3); CREATE TABLE other(x); INSERT INTO reply VALUES(4, 6, 4); INSERT INTO post VALUES(5, 'c')
            """)
    void withDeferredKeysItCommitsIfSqliteDoes(boolean commits, String script) throws SQLException {
        for (boolean byPragma : List.of(false, true)) {
            List<String> schema = schema(byPragma ? "" : DEFERRED);
            List<String> statements =
                    List.of(((byPragma ? "PRAGMA defer_foreign_keys = ON; " : "") + script).split("; "));
            assertThat(commitsInSqlite(schema, statements))
                    .as("SQLite: %s", statements)
                    .isEqualTo(commits);
            for (boolean isOvertaken : List.of(false, true)) {
                assertThat(commits(schema, statements, isOvertaken))
                        .as("%s", statements)
                        .isEqualTo(commits);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"UPDATE tagged SET tag = 2", "UPDATE reply SET id = id + 10", "UPDATE reply SET code = code + 10"
            })
    void withImmediateKeysAnOrphanMayGetAnotherKey(String write) throws SQLException {
        assertThat(commitsInSqlite(schema(""), List.of(write))).isTrue();
        assertThat(commits(schema(""), List.of(write), /* isOvertaken= */ false))
                .isTrue();
        assertThat(commits(schema(""), List.of(write), /* isOvertaken= */ true)).isTrue();
    }

    /** @param isOvertaken whether a write without locks comes first, so that the nodes have to check all keys */
    private boolean commits(List<String> schema, List<String> statements, boolean isOvertaken) {
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("db" + ++files))) {
            leader.client(schema.toArray(String[]::new));
            long before = Long.parseLong(leader.client().rows(ORPHANS));
            Client client = leader.client(BEGIN, statements.get(0));
            if (isOvertaken) {
                leader.client("INSERT INTO tag VALUES(3)", "INSERT INTO post VALUES(9, 'z')");
            }
            String answer = client.run(statements.stream().skip(1).toArray(String[]::new))
                    .commit();

            assertThat(answer).doesNotContain("retry");
            assertThat(Long.parseLong(leader.client().rows(ORPHANS))).isLessThanOrEqualTo(before);
            leader.client(BEGIN, "INSERT INTO tag VALUES(4)", "COMMIT");
            return !answer.startsWith(Answer.FAILED);
        }
    }

    private boolean commitsInSqlite(List<String> schema, List<String> statements) throws SQLException {
        try (PlainSession sqlite = new PlainSession(directory.resolve("plain" + ++files))) {
            Stream.of(schema, List.of("BEGIN"), statements)
                    .flatMap(List::stream)
                    .forEach(sql -> assertThat(sqlite.ask(sql)).as(sql).doesNotStartWith(Answer.FAILED));
            return !sqlite.ask("COMMIT").startsWith(Answer.FAILED);
        }
    }
}
