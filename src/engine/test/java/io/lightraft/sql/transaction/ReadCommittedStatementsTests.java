package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SqlText;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** However a READ COMMITTED transaction rewrites and replays its statements, they do what they do in plain SQLite. */
class ReadCommittedStatementsTests {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";

    private static final String[] SCHEMA = {
        "CREATE TABLE Team(id INTEGER PRIMARY KEY, code TEXT COLLATE NOCASE UNIQUE, score INT DEFAULT 0 CHECK(score < 1000))",
        "CREATE TABLE player(id INTEGER PRIMARY KEY, team REFERENCES team, coach REFERENCES player ON DELETE SET NULL)",
        "CREATE TABLE badge(name TEXT PRIMARY KEY, code REFERENCES team(code) ON UPDATE CASCADE, n)",
        "CREATE TABLE pair(a, b, n, PRIMARY KEY(a, b)) WITHOUT ROWID",
        "CREATE TABLE note(id INTEGER PRIMARY KEY AUTOINCREMENT, body, edits DEFAULT 0)",
        "CREATE TABLE audit(what)",
        "CREATE TRIGGER valid BEFORE INSERT ON note WHEN new.body = '' BEGIN SELECT RAISE(ABORT, 'empty'); END",
        "CREATE TRIGGER stamp AFTER UPDATE OF body ON note BEGIN UPDATE note SET edits = edits + 1 WHERE id = new.id; END",
        "CREATE TRIGGER trail AFTER DELETE ON note BEGIN INSERT INTO audit VALUES(old.body); END",
        "CREATE TABLE guarded(id INTEGER PRIMARY KEY, n)",
        "CREATE TRIGGER guard BEFORE INSERT ON guarded BEGIN INSERT INTO audit VALUES(new.id); END",
        "CREATE VIEW ranking AS SELECT code, score FROM team",
        "CREATE TRIGGER rank INSTEAD OF INSERT ON ranking BEGIN INSERT INTO pair VALUES(new.code, 0, new.score); END",
        "CREATE VIRTUAL TABLE search USING fts5(body)",
        "INSERT INTO team VALUES(1, 'c1', 10), (2, 'c2', 20), (3, 'c3', 30)",
        "INSERT INTO player VALUES(1, 1, NULL), (2, 1, 1)",
        "INSERT INTO badge VALUES('b1', 'c1', 0)",
        "INSERT INTO pair VALUES(1, 1, 0), (1, 2, 0)",
        "INSERT INTO note(body) VALUES('x'), ('y')"
    };

    private static final List<String> TABLES =
            List.of("team", "player", "badge", "pair", "note", "audit", "guarded", "search");

    /** Each # becomes a small number. */
    private static final List<String> RANDOM_STATEMENTS = """
            INSERT INTO team VALUES(#, 'c#', #)
            INSERT OR IGNORE INTO team VALUES(#, 'C#', #), (#, 'c#', #)
            INSERT INTO team VALUES(#, 'c#', #) ON CONFLICT(code) DO UPDATE SET score = score + 1 RETURNING *
            UPDATE team SET score = score + 1 WHERE id = # RETURNING score
            UPDATE team SET score = # WHERE code = 'c#' AND score > #
            UPDATE team SET code = 'c#' WHERE id = #
            UPDATE team SET id = # WHERE id = #
            UPDATE team SET score = score + 1 WHERE score < #
            DELETE FROM team WHERE id = #
            INSERT INTO player VALUES(#, #, #)
            INSERT INTO player VALUES(#, #, NULL)
            UPDATE player SET team = # WHERE id = #
            UPDATE player SET coach = # WHERE id = #
            DELETE FROM player WHERE id = #
            INSERT INTO badge VALUES('b#', 'c#', changes()) ON CONFLICT(name) DO UPDATE SET n = n + 1
            UPDATE badge SET name = 'b#' WHERE name = 'b#'
            DELETE FROM badge WHERE name = 'b#'
            INSERT INTO pair SELECT id, #, score FROM team WHERE id = #
            DELETE FROM pair WHERE a = # AND b = #
            UPDATE team SET score = score + id WHERE id > # RETURNING id, score
            UPDATE player SET team = # WHERE id > #
            DELETE FROM team WHERE id > #
            UPDATE team SET score = (SELECT count(*) FROM player WHERE team = team.id) + # WHERE id = #
            INSERT INTO badge VALUES('b#', NULL, #), ('b#', 'c#', #), ('b#', NULL, #) ON CONFLICT DO NOTHING
            DELETE FROM badge WHERE n < #
            UPDATE team SET score = score + # FROM player p WHERE p.team = team.id AND p.id > #
            SELECT count(*), max(code) FROM team
            SELECT id FROM team WHERE score > # ORDER BY id
            SELECT * FROM team WHERE id = #
            SELECT * FROM team WHERE code = 'c#' FOR UPDATE
            SELECT * FROM player WHERE id = # FOR SHARE
            SELECT * FROM badge WHERE name = 'b#'
            SELECT sum(score), changes() FROM team FOR UPDATE
            SAVEPOINT s
            ROLLBACK TO s
            RELEASE s""".lines().toList();

    private ScriptedLeader leader;
    private PlainSession plain;
    private Client client;

    @BeforeEach
    void start(@TempDir Path directory) throws SQLException {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        plain = new PlainSession(directory.resolve("plain.sqlite"));
        leader.create(SCHEMA);
        Stream.of(SCHEMA).forEach(plain::ask);
        plain.reset();
        client = leader.client();
    }

    @AfterEach
    void stop() throws SQLException {
        leader.close();
        plain.close();
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO team(code) VALUES('a'), ('b') RETURNING id; INSERT INTO team DEFAULT VALUES",
                "INSERT INTO main.team AS t VALUES(NULL, 'a', 1), (9, 'b', 2), (NULL, 'c', 3) -- three",
                "INSERT INTO team VALUES(nullif(1, 1), 'a', 1); INSERT INTO team VALUES('12', 'b', 1)",
                "INSERT INTO badge VALUES('b1', NULL, 1) ON CONFLICT(name) DO UPDATE SET n = badge.n + excluded.n",
                "INSERT INTO badge VALUES('b1', NULL, 1) ON CONFLICT DO NOTHING; SELECT changes()",
                "WITH s AS (SELECT code FROM team) INSERT INTO badge SELECT code, code, 1.5 FROM s ORDER BY 1",
                "INSERT INTO audit SELECT code FROM team WHERE 0 RETURNING what",
                "INSERT INTO audit VALUES((SELECT max(score) FROM team))",
                "UPDATE team AS t SET score = score + (SELECT count(*) FROM player WHERE team = t.id), 'code' = score WHERE score < 15 RETURNING *",
                "WITH s AS (SELECT 9) UPDATE team SET id = (SELECT * FROM s) WHERE id = 3; UPDATE team SET score = (SELECT 1) WHERE 0",
                "UPDATE team SET score = (SELECT 1000) WHERE id = 1; UPDATE note SET body = (SELECT x'00') WHERE id = 1",
                "INSERT INTO team(code) VALUES('a'), ('c1'), ('A') ON CONFLICT DO NOTHING RETURNING *; SELECT changes()",
                "INSERT OR IGNORE INTO team SELECT id + 2, code || 'x', 0 FROM team",
                "INSERT INTO note(body) VALUES('z'); INSERT INTO note(body) VALUES('')",
                "UPDATE team AS t SET score = t.score + 1 WHERE t.id = 1 OR code IS DISTINCT FROM '*/' RETURNING id, score",
                "UPDATE team SET (id, score) = (7, 7) WHERE id = 3; DELETE FROM team WHERE score = 0 RETURNING id",
                "DELETE FROM team WHERE id NOT IN (SELECT team FROM player); DELETE FROM badge",
                "UPDATE team SET score = 0 WHERE (id, code) IN (SELECT id, code FROM team ORDER BY id FOR UPDATE SKIP LOCKED LIMIT 2)",
                "UPDATE team SET score = score + true FROM player WHERE player.team = team.id RETURNING *",
                "WITH c AS (SELECT id FROM team ORDER BY id LIMIT 2 FOR UPDATE SKIP LOCKED) UPDATE team SET score = 0 FROM c WHERE team.id = c.id RETURNING team.id",
                "UPDATE main.team AS t SET score = t.id FROM (SELECT id FROM team WHERE score > 10 FOR UPDATE) c WHERE c.id = t.id",
                "UPDATE team SET score = 1 FROM json_each('[1, 3, 3]') j WHERE j.value = team.id; UPDATE team SET score = 2 FROM audit",
                "WITH next AS (SELECT id FROM team ORDER BY id DESC LIMIT 1 FOR UPDATE) DELETE FROM team WHERE id IN next",
                "SELECT t.code, p.* FROM team t LEFT JOIN player p ON p.team = t.id ORDER BY 1, 2 FOR UPDATE OF p SKIP LOCKED",
                "SELECT * FROM (SELECT score  +  1 FROM team ORDER BY id LIMIT 1 OFFSET 1 FOR UPDATE)",
                "SELECT count(*) FROM team FOR UPDATE; SELECT * FROM ranking ORDER BY 1 FOR SHARE; DELETE FROM team WHERE id = 3",
                "SELECT * FROM pair FOR UPDATE; UPDATE pair SET n = n + 1 WHERE a = 1 AND b = 2; INSERT INTO pair VALUES(2, 2, 2)",
                "UPDATE note SET body = 'z' WHERE id = 1; SELECT * FROM note; DELETE FROM note WHERE id = 2",
                "INSERT INTO search(rowid, body) VALUES(4, 'a b'); SELECT rowid FROM search('b')",
                "SAVEPOINT s; INSERT INTO team(code) VALUES('a'); ROLLBACK TO s; INSERT INTO audit VALUES(last_insert_rowid())",
                "SAVEPOINT s; REPLACE INTO team VALUES(3, 'a', 0); CREATE TABLE x(a); ROLLBACK TO s; DELETE FROM player",
                "UPDATE team SET score = score * 40; UPDATE missing SET a = 1; DELETE FROM team WHERE; SELECT x FROM y FOR UPDATE"
            })
    void theseNeedNoDatabaseLock(String statements) {
        begin();
        Stream.of(statements.split("; ")).map(Statement::of).forEach(this::compare);
        assertThat(leader.log.isLocked()).isFalse();
        commitAndCompareRows();
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE team SET score = (SELECT count(*) FROM player) WHERE id < 3",
                "UPDATE team SET (code, score) = (SELECT 'a', 1) WHERE id = 1",
                "UPDATE team SET code = (SELECT CAST(x'ff' AS TEXT)) WHERE id = 3 RETURNING hex(code)",
                "INSERT OR IGNORE INTO team VALUES(7, 'c1', 0), (7, 'b', 0), (NULL, 'c', 0)",
                "UPDATE team SET score = player.id FROM player WHERE player.coach = team.id",
                "UPDATE team SET code = \"coach\" FROM player WHERE player.id = 2 AND team.id = 3",
                "UPDATE team SET score = \"coach\" IS NULL FROM player WHERE player.id = team.id",
                "UPDATE team SET score = oid FROM (SELECT 7 AS oid)",
                "UPDATE team SET score = 0 FROM player RIGHT JOIN note USING(id) WHERE team.id = 3",
                "UPDATE note SET body = edits FROM team WHERE team.id = note.id",
                "UPDATE note SET body = (SELECT sum(edits) FROM note) || (SELECT count(*) FROM audit) RETURNING *",
                "UPDATE team SET score = (SELECT sum(score) FROM ranking) WHERE code > 'c1'",
                "UPDATE team AS t SET (score) = (SELECT count(*) || '' FROM player WHERE team = t.id) RETURNING id, score",
                "UPDATE team SET score = 1, score = p.id FROM player p JOIN pair ON b = p.id WHERE p.id = team.id",
                "UPDATE team SET score = 400 * id + (SELECT count(*) FROM player)",
                "UPDATE OR IGNORE team SET score = 400 * id + (SELECT count(*) FROM player)",
                "UPDATE team SET score = (SELECT 1) + id RETURNING abs(-9223372036854775806 - score)",
                "UPDATE player SET team = (SELECT max(id) FROM team) - id; UPDATE player SET team = (SELECT 9) + id",
                "UPDATE note SET body = (SELECT CAST(x'ff' AS TEXT)) || id RETURNING hex(body)",
                "WITH v(i, x) AS (VALUES(1, 1.0), (2, x'00')) UPDATE note SET body = x FROM v WHERE i = id; SELECT changes()",
                "REPLACE INTO team VALUES(5, 'c3', 0)",
                "INSERT INTO team VALUES(5, 'c3', 0) ON CONFLICT DO UPDATE SET score = 1",
                "INSERT OR IGNORE INTO team VALUES(3, 'a', 0), (4, 'b', 0)",
                "UPDATE OR FAIL team SET score = score * 40; SELECT changes()",
                "INSERT INTO ranking VALUES('a', 1)",
                "UPDATE pair SET n = 1 WHERE a = 1",
                "WITH pair AS (SELECT 1 a, 1 b, 9 n) DELETE FROM pair WHERE n = 9",
                "WITH x AS (SELECT 1), [Pair](a, b, n) AS MATERIALIZED (VALUES(1, 1, 9)) UPDATE pair SET n = n + (SELECT 1)",
                "WITH pair AS NOT MATERIALIZED (SELECT 1 a, 1 b) UPDATE pair SET n = 1 FROM team WHERE team.id = b",
                "WITH team AS (SELECT 1 id, 1 rowid, 99 score) UPDATE team SET code = 'x' WHERE score > 25",
                "WITH team AS (SELECT 'a' id, 'b' rowid FROM player) SELECT id FROM team FOR UPDATE",
                "INSERT INTO team(code) VALUES('new') ON CONFLICT DO UPDATE SET score = 1 RETURNING id",
                "INSERT INTO team(code) VALUES('c1') ON CONFLICT DO UPDATE SET score = excluded.id; SELECT last_insert_rowid()",
                "INSERT INTO search VALUES('a')",
                "INSERT INTO guarded(n) VALUES(1)",
                "DELETE FROM note WHERE id = 1; SELECT rowid FROM audit"
            })
    void theseAreReplayedWithoutTheWriteLockToo(String statements) {
        theseNeedNoDatabaseLock(statements);
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(
            strings = {"ranked", "main.ranked", "(ranked)", "team, 'Ranked'", "team JOIN ranked", "places", "words"})
    void aSubqueryThatReadsTheUpdatedTableSeesItsRowsInTheSameOrder(String source) {
        for (String setup : List.of(
                "CREATE TABLE ranked(place, points)",
                "CREATE INDEX by_place ON ranked(place)",
                "CREATE VIEW places AS SELECT * FROM ranked",
                "CREATE VIRTUAL TABLE words USING fts5(place, points, content = ranked)",
                "INSERT INTO ranked VALUES(3, 1), (2, 1), (1, 1)")) {
            client.run(setup);
            plain.ask(setup);
        }
        begin();
        compare(Statement.of("INSERT INTO audit VALUES(1)")); // so that both have the same last rowid

        compare(Statement.of("UPDATE ranked AS r SET points = (SELECT sum(points) FROM " + source
                + " WHERE place <= r.place) WHERE place > 0"));

        compare(Statement.of("SELECT * FROM ranked"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE source SET copy = list, n = (SELECT 1) RETURNING json_array(copy)",
                "UPDATE source SET copy = list, n = (SELECT 1) WHERE id = 1 RETURNING json_array(copy)",
                "INSERT INTO audit SELECT list FROM source RETURNING json_array(what)",
                "INSERT INTO indexed_json SELECT json_array(id) FROM source WHERE true ON CONFLICT DO NOTHING"
            })
    void jsonStaysJsonFromAGeneratedColumnAndIntoAnIndex(String sql) {
        for (String setup : List.of(
                "CREATE TABLE source(id INTEGER PRIMARY KEY, n, copy, list AS (json_array(id)))",
                "CREATE TABLE indexed_json(value)",
                "CREATE UNIQUE INDEX quoted ON indexed_json(json_quote(value))",
                "INSERT INTO indexed_json VALUES('[1]')")) {
            client.run(setup);
            plain.ask(setup);
        }
        begin();
        compare(Statement.of("INSERT INTO source(id) VALUES(1), (2)"));

        compare(Statement.of(sql));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DELETE FROM player; CREATE TABLE x(a UNIQUE); INSERT INTO x VALUES(1); UPDATE x SET a = 2; SELECT a FROM x FOR UPDATE",
                "CREATE TEMP TABLE audit(a, b); INSERT INTO audit VALUES(1, 2); DROP TABLE temp.audit",
                "SELECT 1 FOR UPDATE"
            })
    void theseKeepTheDatabaseLock(String statements) {
        begin();
        Stream.of(statements.split("; ")).map(Statement::of).forEach(this::compare);
        assertThat(leader.log.isLocked()).isTrue();
        commitAndCompareRows();
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT [N] FROM one", "SELECT o.'n' FROM one o", "SELECT o.* FROM one o", "SELECT 2 IN one",
                "SELECT count(*) FROM one NATURAL JOIN twice", "SELECT m FROM renamed", "SELECT doubled FROM twice",
                        "SELECT b FROM copy",
                "WITH w(m) AS (SELECT * FROM one) DELETE FROM twice WHERE id < (SELECT m FROM w)"
            })
    void anUpdateIsSeenHoweverItsColumnIsRead(String sql) {
        for (String setup : List.of(
                "CREATE TABLE one AS SELECT 1 AS n",
                "CREATE VIEW renamed(m) AS SELECT n FROM one",
                "CREATE TABLE twice(id INTEGER PRIMARY KEY, n, doubled AS (n + n))",
                "INSERT INTO twice VALUES(1, 0)",
                "CREATE TABLE copy AS SELECT 0 AS a, 0 AS b")) {
            client.run(setup);
            plain.ask(setup);
        }
        begin();
        Stream.of(
                        "UPDATE one SET n = 2",
                        "UPDATE twice SET n = 2",
                        "UPDATE copy SET a = 1",
                        "UPDATE copy SET b = a",
                        sql)
                .map(Statement::of)
                .forEach(this::compare);
    }

    @Test
    void parametersKeepTheirValuesInEveryNotation() {
        begin();
        compare(new Statement(
                "UPDATE team SET score = ?2 WHERE score > ?1 RETURNING id + ?1 AS x", List.of(15L, 5L), Map.of()));
        compare(new Statement(
                "INSERT INTO team VALUES(?, ?, 1), (?, ?, 2)", Arrays.asList(null, "a", 8L, "b"), Map.of()));
        assertThat(client.ask(new Statement(
                        "SELECT id FROM team WHERE id > :low AND score < ? AND score > :low LIMIT @n FOR UPDATE",
                        List.of(9L),
                        Map.of("low", 2L, "n", 1L))))
                .endsWith("=> 3");
        assertThat(client.ask(new Statement("DELETE FROM team WHERE score > ?", List.of(1L, 2L), Map.of())))
                .contains("1 parameter but 2 values");
        commitAndCompareRows();
    }

    @Test
    void aSettingOutlastsARollbackToASavepoint() {
        client.run(
                BEGIN,
                "SAVEPOINT s",
                "PRAGMA defer_foreign_keys = ON",
                "ROLLBACK TO s",
                "INSERT INTO player VALUES(5, 5, NULL)");
        park();
        client.run("INSERT INTO team(id) VALUES(5)", "COMMIT");
        assertThat(client.rows("SELECT team FROM player WHERE id = 5")).isEqualTo("5");
    }

    @Tag("thorough")
    @Test
    void randomTransactionsGiveTheAnswersAndRowsOfPlainSqlite() {
        for (long seed : Seeds.exactly(100)) {
            Random random = new Random(seed);
            List<String> sent = new ArrayList<>();
            begin();
            for (int i = 0; i < 20; i++) {
                String form = RANDOM_STATEMENTS.get(random.nextInt(RANDOM_STATEMENTS.size()));
                String sql = Pattern.compile("#").matcher(form).replaceAll(place -> "" + (1 + random.nextInt(5)));
                sent.add(sql);
                // Reserved rowids leave gaps.
                assertThat(client.ask(sql).replaceFirst(", rowid.*", ""))
                        .as("seed %d: %s", seed, sent)
                        .isEqualTo(plain.ask(SqlText.parse(sql).sql()).replaceFirst(", rowid.*", ""));
                if (random.nextBoolean()) {
                    park();
                }
            }
            commitAndCompareRows();
        }
    }

    private void begin() {
        client.run(BEGIN);
        plain.ask("BEGIN");
    }

    private void compare(Statement statement) {
        SqlText text = SqlText.parse(statement.sql());
        String expected = plain.ask(new Statement(text.sql(), statement.positional(), statement.named()));
        if (text.head().changesSchema()) {
            client.run(statement.sql()); // SQLite repeats the last count
        } else {
            assertThat(client.ask(statement)).as(statement.sql()).isEqualTo(expected);
        }
        park();
    }

    private void park() {
        if (!leader.log.isLocked()) {
            leader.park();
        }
    }

    private void commitAndCompareRows() {
        client.run("COMMIT");
        plain.ask("COMMIT");
        for (String table : TABLES) {
            String query = "SELECT * FROM " + table + " ORDER BY 1";
            assertThat(client.ask(query)).isEqualTo(plain.ask(query));
        }
    }
}
