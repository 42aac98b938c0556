package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.apply.FeedText;
import io.lightraft.sql.apply.Log;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.StatementResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The entries that a leader makes of READ COMMITTED transactions, and what other nodes make of them. */
class LoggedRowsTests {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
    private static final String CONTENT = "SELECT * FROM t ORDER BY 1, 2";

    /** Each has a table t. Statements are separated by a line break. */
    private record Case(String name, String schema, String writes) {
        @Override
        public String toString() {
            return name;
        }
    }

    @TempDir
    Path directory;

    static Stream<Case> cases() {
        return Stream.of(
                new Case("unique keys that are swapped and replaced", """
                        CREATE TABLE t(id INTEGER PRIMARY KEY, u UNIQUE, v)
                        INSERT INTO t VALUES(1, 1, 0), (2, 2, 0), (3, 3, 0), (4, 4, 0)
                        """, """
                        UPDATE t SET u = -u WHERE id < 3
                        UPDATE t SET u = 3 + u WHERE id < 3
                        REPLACE INTO t VALUES(5, 3, 1)
                        UPDATE t SET id = 9 WHERE id = 4
                        """),
                new Case("a primary key that is no rowid, and may be NULL", """
                        CREATE TABLE t(k TEXT PRIMARY KEY, v)
                        INSERT INTO t VALUES('a', 1), (NULL, 2), ('c', 3)
                        """, """
                        UPDATE t SET k = 'b' WHERE v = 2
                        UPDATE t SET k = NULL WHERE v = 1
                        REPLACE INTO t VALUES('c', 4)
                        """),
                new Case("WITHOUT ROWID", """
                        CREATE TABLE t(v, k, n REAL, PRIMARY KEY(n DESC, k COLLATE NOCASE)) WITHOUT ROWID
                        CREATE INDEX by_v ON t(v)
                        INSERT INTO t VALUES(1, 'a', 1), (2, 'b', 1)
                        """, """
                        UPDATE t SET k = upper(k) WHERE v = 1
                        UPDATE t SET v = 7 WHERE v = 2
                        INSERT INTO t VALUES(3, 'c', 2)
                        """),
                new Case("generated and added columns", """
                        CREATE TABLE t(a INT, b INT AS (a * 2) UNIQUE, c TEXT AS (a || 'x') STORED, d ANY) STRICT
                        INSERT INTO t(a, d) VALUES(1, '01'), (2, 1.0)
                        ALTER TABLE t ADD e REAL DEFAULT 3
                        CREATE INDEX by_e ON t(e, c)
                        """, """
                        UPDATE t SET a = a + 10
                        INSERT INTO t(a, d) VALUES(5, '5')
                        """),
                new Case("texts that are not UTF-8", """
                        CREATE TABLE t(k PRIMARY KEY, v) WITHOUT ROWID
                        INSERT INTO t VALUES(CAST(x'ff' AS TEXT), x'')
                        """, """
                        UPDATE t SET v = CAST(x'6100fe' AS TEXT)
                        INSERT INTO t VALUES(CAST(x'fe' AS TEXT), ''), (x'fe', -0.0)
                        """),
                new Case("cascades, triggers and a deferred key", """
                        CREATE TABLE p(id INTEGER PRIMARY KEY)
                        CREATE TABLE t(id INTEGER PRIMARY KEY AUTOINCREMENT, p REFERENCES p ON DELETE CASCADE \
                        DEFERRABLE INITIALLY DEFERRED)
                        CREATE TRIGGER first AFTER INSERT ON p BEGIN INSERT INTO t(p) VALUES(new.id); END
                        INSERT INTO p VALUES(1), (2)
                        """, """
                        INSERT INTO t(p) VALUES(3)
                        DELETE FROM p WHERE id = 1
                        INSERT INTO p VALUES(3)
                        """),
                new Case("a full-text index that triggers keep up", """
                        CREATE TABLE t(id INTEGER PRIMARY KEY, body)
                        CREATE VIRTUAL TABLE word USING fts5(body, content = t, content_rowid = id)
                        CREATE TRIGGER added AFTER INSERT ON t BEGIN \
                        INSERT INTO word(rowid, body) VALUES(new.id, new.body); END
                        CREATE TRIGGER gone AFTER DELETE ON t BEGIN \
                        INSERT INTO word(word, rowid, body) VALUES('delete', old.id, old.body); END
                        INSERT INTO t VALUES(1, 'red'), (2, 'red fox')
                        """, """
                        DELETE FROM t WHERE id = 1
                        INSERT INTO t VALUES(3, 'red hen')
                        INSERT INTO t SELECT 4, group_concat(rowid) FROM word('red')
                        """));
    }

    @ParameterizedTest
    @MethodSource("cases")
    @Tag("thorough")
    void giveTheRowsAndTheFeedThatTheStatementsGive(Case given) {
        try (ScriptedLeader rows = new ScriptedLeader(directory.resolve("rows"));
                ScriptedLeader statements = new ScriptedLeader(directory.resolve("statements"))) {
            List<String> expected = changesOf(given, statements, "BEGIN IMMEDIATE");

            assertThat(changesOf(given, rows, BEGIN)).isNotEmpty().containsExactlyInAnyOrderElementsOf(expected);

            assertThat(lastTransaction(rows).statements())
                    .hasSize((int) given.writes.lines().count())
                    .allMatch(recorded -> recorded.rows().isPresent());
            assertThat(rows.client().rows(CONTENT))
                    .isEqualTo(statements.client().rows(CONTENT));
            assertOtherNodesAgree(rows);
        }
    }

    /** Leaves out which change is the last. */
    private static List<String> changesOf(Case given, ScriptedLeader leader, String begin) {
        leader.create(given.schema.lines().toArray(String[]::new));
        Client client = leader.client("PRAGMA watch = t");
        return FeedText.of(
                        leader.machine,
                        () -> client.run(begin)
                                .run(given.writes.lines().toArray(String[]::new))
                                .run("COMMIT"))
                .stream()
                .map(change -> change.replaceFirst("\\.$", ""))
                .toList();
    }

    @Test
    @Tag("thorough")
    void rowsOfSeveralMegabytesGoInParts() {
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("leader"))) {
            leader.create("CREATE TABLE t(id INTEGER PRIMARY KEY, body)");
            Client client = leader.client(
                    BEGIN,
                    "INSERT INTO t WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 30)"
                            + " SELECT i, randomblob(50000) FROM n",
                    "SAVEPOINT half",
                    "UPDATE t SET body = randomblob(40000)",
                    "ROLLBACK TO half",
                    "UPDATE t SET body = randomblob(60000) WHERE id > 10");
            String digest = "SELECT group_concat(length(body) || hex(substr(body, -4))) FROM t";
            String seen = client.rows(digest);

            client.run("COMMIT");

            assertThat(leader.client().rows(digest)).isEqualTo(seen);
            assertThat(leader.log.entries())
                    .filteredOn(entry -> commandOf(entry) instanceof Command.Part)
                    .hasSize(3);
            assertOtherNodesAgree(leader);
        }
    }

    @Test
    void aCommitThatIsSentAgainWithItsKeyHasNoFurtherEffect() {
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("leader"))) {
            leader.create("CREATE TABLE t(a, b)");
            Client client = leader.client(BEGIN, "INSERT INTO t VALUES(1, 2)");
            String answer = client.commit();
            Command logged = lastTransaction(leader);

            assertThat(client.commit()).isEqualTo(answer).doesNotStartWith(Answer.FAILED);
            assertThat(leader.log
                            .propose(CommandCodec.encode(logged), Duration.ZERO)
                            .join())
                    .containsExactly(new StatementResult.Changed(1, 1));
            assertThat(leader.client().rows(CONTENT)).isEqualTo("1:2");
        }
    }

    /** One node gets all entries at once, and another restarts after each. */
    private void assertOtherNodesAgree(ScriptedLeader leader) {
        List<CommittedEntry> entries = leader.log.entries();
        Path restarted = directory.resolve("restarted");
        ScriptedLeader.newMachine(restarted).close();
        for (CommittedEntry entry : entries) {
            try (SqliteStateMachine node = SqliteStateMachine.open(restarted, leader.machine.limits())) {
                node.apply(List.of(entry));
            }
        }
        try (SqliteStateMachine batched = ScriptedLeader.newMachine(directory.resolve("batched"));
                SqliteStateMachine single = SqliteStateMachine.open(restarted, leader.machine.limits())) {
            batched.apply(entries);

            assertThat(List.of(batched.runningHash(), single.runningHash())).containsOnly(leader.machine.runningHash());
            assertThat(Log.run(batched, CONTENT)).usingRecursiveComparison().isEqualTo(Log.run(single, CONTENT));
        }
        assertThat(leader.client().rows("PRAGMA integrity_check")).isEqualTo("'ok'");
        assertThat(leader.client().rows("SELECT count(*) FROM pragma_foreign_key_check"))
                .isEqualTo("0");
    }

    private static Command.Transaction lastTransaction(ScriptedLeader leader) {
        List<CommittedEntry> entries = leader.log.entries();
        return (Command.Transaction) commandOf(entries.get(entries.size() - 1));
    }

    private static Command commandOf(CommittedEntry entry) {
        return CommandCodec.decode(entry.command().duplicate());
    }
}
