package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.transaction.statement.CommittedRead;
import io.lightraft.sql.transaction.statement.ReadOnCopies;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A slow query of a READ COMMITTED transaction sees the transaction's writes, and keeps no other writer waiting. */
class SlowReportTests {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";

    /** Is true, and takes more steps than a statement may on the shared writer. */
    private static final String SLOW =
            "(WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 400000) SELECT max(i) FROM n)";

    private static final String[] SCHEMA = {
        "CREATE TABLE Team(id INTEGER PRIMARY KEY AUTOINCREMENT, code TEXT COLLATE NOCASE UNIQUE, score REAL CHECK(score < 99))",
        "CREATE TABLE player(name TEXT, team INT REFERENCES team ON DELETE CASCADE, extra, twice AS (team * 2))",
        "CREATE INDEX by_team ON player(team)",
        "CREATE TABLE pair(a INT, b TEXT, n ANY, PRIMARY KEY(a, b)) WITHOUT ROWID, STRICT",
        "CREATE TABLE note(id INTEGER PRIMARY KEY, body)",
        "CREATE TABLE audit(what)",
        "CREATE TRIGGER trail AFTER UPDATE ON note BEGIN INSERT INTO audit VALUES(old.body); END",
        "CREATE TABLE latest(kind UNIQUE, body)",
        "CREATE TRIGGER keep AFTER DELETE ON note BEGIN REPLACE INTO latest VALUES('deleted', old.body); END",
        "CREATE TABLE other(n)",
        "CREATE VIEW roster(who, code) AS SELECT name, code FROM player JOIN team ON team.id = player.team",
        "CREATE VIEW outer_roster AS SELECT * FROM roster",
        "CREATE VIEW qualified AS SELECT * FROM main.team",
        "CREATE VIRTUAL TABLE search USING fts5(body)",
        "INSERT INTO team VALUES(1, 'c1', 10), (2, 'c2', 20), (3, 'c3', 30)",
        "INSERT INTO player(rowid, name, team) VALUES(5, 'ann', 2), (7, 'bob', 1), (9, CAST(x'ff' AS TEXT), 3)",
        "INSERT INTO pair VALUES(1, 'x', '1'), (1, 'y', 2)",
        "INSERT INTO note(body) VALUES('x'), ('y')",
        "INSERT INTO latest VALUES('deleted', 'w')",
        "ANALYZE"
    };

    /** Shows all rows in their order, and what depends on affinities, collations, views and the session. */
    private static final String REPORT = """
            SELECT 'team', id, code, score FROM team WHERE %s
            UNION ALL SELECT 'player', rowid, hex(name) || twice, extra FROM player
            UNION ALL SELECT 'pair', * FROM pair
            UNION ALL SELECT 'audit', oid, what, "no column" FROM audit
            UNION ALL SELECT 'latest', rowid, kind, body FROM latest
            UNION ALL SELECT 'view', hex(who), code, NULL FROM outer_roster
            UNION ALL SELECT 'compared', id, code = 'C2', score = '20' FROM "TEAM"
            UNION ALL SELECT 'index', team, count(*), NULL FROM player INDEXED BY by_team GROUP BY team
            UNION ALL SELECT 'json', value, last_insert_rowid(), changes() FROM json_each('[1]')""".formatted(SLOW);

    private ScriptedLeader leader;
    private PlainSession plain;
    private Client client;

    @BeforeEach
    void start(@TempDir Path directory) throws SQLException {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        plain = new PlainSession(directory.resolve("plain.sqlite"));
        leader.create(SCHEMA);
        Stream.of(SCHEMA).forEach(plain::ask);
        client = leader.client();
        // Gives both sessions the same counts.
        runOnBoth("INSERT INTO other VALUES(0)");
        client.run(BEGIN);
        plain.ask("BEGIN");
    }

    @AfterEach
    void stop() throws SQLException {
        leader.close();
        plain.close();
    }

    private void runOnBoth(String statements) {
        for (String sql : statements.split("; ", -1)) {
            client.run(sql);
            assertThat(plain.ask(sql)).doesNotStartWith(Answer.FAILED);
        }
    }

    /** Returns how often the query has asked for the write lock. */
    private int compare(Statement query) {
        int before = leader.log.lockRequests();
        assertThat(client.ask(query)).doesNotStartWith(Answer.FAILED).isEqualTo(plain.ask(query));
        return leader.log.lockRequests() - before;
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "INSERT INTO team(code, score) VALUES('c4', 4)",
                "INSERT INTO player VALUES('', 1, x''), ('a' || char(0) || 'b', '2', 9007199254740993), (1, 3, 1.0)",
                "UPDATE team SET code = 'x' WHERE id = 1; UPDATE team SET code = 'c1' WHERE id = 2; UPDATE team SET code = 'c2' WHERE id = 1",
                "DELETE FROM team WHERE id = 2",
                "REPLACE INTO team VALUES(8, 'C1', 8)",
                "UPDATE player SET rowid = 1 WHERE name = 'bob'",
                "INSERT INTO pair VALUES(0, 'z', '07'); UPDATE pair SET b = 'a' WHERE b = 'y'; DELETE FROM pair WHERE b = 'x'",
                "UPDATE note SET body = 'z'",
                "DELETE FROM note WHERE id = 1",
                "DELETE FROM player",
                "UPDATE team SET score = 1 WHERE id = 1; SAVEPOINT s; DELETE FROM team WHERE id = 2; ROLLBACK TO s"
            })
    void aReportSeesTheWritesWithoutTheWriteLock(String writes) {
        runOnBoth(writes);

        assertThat(compare(Statement.of(REPORT))).isZero();

        runOnBoth("COMMIT");
        compare(Statement.of(REPORT.replace(SLOW, "1")));
    }

    @Test
    void aReportHasItsParametersAndSeesWhatOthersHaveCommitted() {
        runOnBoth("UPDATE team SET score = 11 WHERE id = 1");
        String others = "UPDATE team SET score = 33 WHERE id = 3";
        leader.client(others);
        plain.ask(others);

        String query = "SELECT * FROM team WHERE score > ? AND " + SLOW;
        assertThat(compare(new Statement(query, List.of(10L), Map.of()))).isZero();
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "UPDATE team SET score = 1 => main.team",
                "UPDATE team SET score = 1 => qualified",
                "INSERT INTO team(code) VALUES('c4') => sqlite_sequence",
                "INSERT INTO search VALUES('word') => search",
                "UPDATE player SET extra = 1 WHERE team = 3 => (SELECT hex(name), extra FROM player)",
                "INSERT INTO other VALUES(zeroblob(5000000)) => (SELECT length(n) FROM other)",
                "UPDATE team SET score = 1; PRAGMA case_sensitive_like = ON => (SELECT score, code LIKE 'C%' FROM team)"
            })
    void whatCopiesCannotAnswerTakesTheWriteLock(String writesAndSource) {
        String[] parts = writesAndSource.split(" => ", -1);
        runOnBoth(parts[0]);

        assertThat(compare(Statement.of("SELECT * FROM " + parts[1] + " WHERE " + SLOW)))
                .isOne();
    }

    @Test
    void noLaterTransactionSeesTheCopies() {
        client.run("INSERT INTO team(code) VALUES('c4')", REPORT, "ROLLBACK");

        assertThat(client.run(BEGIN).rows("SELECT count(*) FROM team")).isEqualTo("3");
        assertThat(client.ask("INSERT INTO player(team) VALUES(4)")).contains("FOREIGN KEY");
    }

    @Tag("thorough")
    @Test
    void whatAReportHasSeenOfATriggerStaysAsItIs() {
        client.run("UPDATE note SET body = 'z' WHERE id = 1");
        assertThat(client.rows("SELECT rowid, what FROM audit WHERE " + SLOW)).isEqualTo("1:'x'");

        leader.client(BEGIN, "UPDATE note SET body = 'z' WHERE id = 2", "COMMIT");
        client.run("COMMIT");

        assertThat(client.rows("SELECT rowid, what FROM audit")).isEqualTo("1:'x' 2:'y'");
    }

    @Test
    void aReportSeesTheKeysOfATriggerAboveThoseThatAnotherWillNeed() {
        Client other = leader.client(BEGIN, "UPDATE note SET body = 'z' WHERE id = 2");
        client.run("UPDATE note SET body = 'z' WHERE id = 1");

        assertThat(client.rows("SELECT rowid, what FROM audit WHERE " + SLOW)).isEqualTo("2:'x'");
        other.run("COMMIT");
        client.run("COMMIT");

        assertThat(client.rows("SELECT rowid, what FROM audit")).isEqualTo("1:'y' 2:'x'");
    }

    @Test
    void othersWriteDuringAReportUntilItsTransactionIsRolledBack() {
        client.run("INSERT INTO team(code) VALUES('c4')");
        String endless = "SELECT code FROM team WHERE " + SLOW.replace(" LIMIT 400000", "");
        UUID id = leader.server.report().open().get(0).id();
        FutureTask<String> report = new FutureTask<>(() -> client.ask(endless));
        Thread thread = new Thread(report);
        thread.setDaemon(true);
        thread.start();
        await().atMost(Duration.ofSeconds(30)).until(() -> readsCopies(thread));

        leader.client(BEGIN, "INSERT INTO other VALUES(1)", "INSERT INTO team(code) VALUES('c5')", "COMMIT");
        assertThat(report).isNotDone();
        leader.server.rollBack(id);

        assertThat(report).succeedsWithin(Duration.ofSeconds(30)).asString().startsWith(Answer.FAILED);
    }

    private static boolean readsCopies(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .map(StackTraceElement::getClassName)
                .toList()
                .containsAll(List.of(ReadOnCopies.class.getName(), CommittedRead.class.getName()));
    }
}
