package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.sql.command.Command;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A user who may only read can't make others wait. */
class ReadOnlyUserTests {

    private static final String READ_COMMITTED = "BEGIN ISOLATION LEVEL READ COMMITTED";
    private static final String SLOW_QUERY =
            "WITH s(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM s LIMIT 400000) SELECT count(*) FROM s, t";

    private static final List<String> STATEMENTS = """
            BEGIN
            BEGIN CONCURRENT
            BEGIN IMMEDIATE
            BEGIN EXCLUSIVE
            BEGIN READONLY
            BEGIN ISOLATION LEVEL READ COMMITTED
            BEGIN ISOLATION LEVEL READ COMMITTED WITH LEASE
            SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ COMMITTED
            SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SERIALIZABLE
            SET TRANSACTION CONCURRENT
            RENEW LEASE
            SAVEPOINT s
            ROLLBACK TO s
            RELEASE s
            COMMIT
            ROLLBACK
            PRAGMA case_sensitive_like = ON
            PRAGMA defer_foreign_keys = ON
            PRAGMA query_only = OFF
            PRAGMA optimize
            PRAGMA table_info(t)
            PRAGMA integrity_check
            PRAGMA user_version = 1
            ANALYZE
            EXPLAIN DELETE FROM t
            SELECT *, last_insert_rowid(), changes() FROM t
            SELECT * FROM t FOR UPDATE
            SELECT * FROM (SELECT * FROM t FOR KEY SHARE)
            SELECT 1 FOR UPDATE NOWAIT
            SELECT * FROM page('word')
            CREATE TEMP TABLE scratch(x)
            DROP TABLE t
            DELETE FROM t""".lines().toList();

    private ScriptedLeader leader;

    @BeforeEach
    void start(@TempDir Path directory) {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.time.stop();
        leader.create("CREATE TABLE t(x)", "INSERT INTO t VALUES(1)", "CREATE VIRTUAL TABLE page USING fts5(body)");
    }

    @AfterEach
    void stop() {
        leader.close();
    }

    private Client reader() {
        Client reader = leader.client();
        reader.session.forbidWrites(true);
        return reader;
    }

    @Tag("thorough")
    @Test
    void noSequenceOfStatementsAsksForALock() {
        int before = leader.log.lockRequests();
        for (long seed : Seeds.upTo(1000)) {
            Random random = new Random(new Random(seed).nextLong());
            Client reader = reader();
            List<String> sent = new ArrayList<>();
            for (int turn = 0; turn < 60; turn++) {
                String sql = STATEMENTS.get(random.nextInt(STATEMENTS.size()));
                sent.add(sql + " => " + reader.askBriefly(sql));
                assertThat(leader.log.lockRequests()
                                - before
                                + leader.server.report().rowLocks().held())
                        .as("locks after these statements of seed %d: %s", seed, sent)
                        .isZero();
                if (random.nextInt(10) == 0) {
                    leader.advance(Duration.ofMinutes(2)); // ends its transaction
                }
            }
            assertThat(sent).noneMatch(line -> line.contains("too many savepoints"));
            reader.session.abandon();
        }
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(strings = {"BEGIN", "BEGIN CONCURRENT", "BEGIN READONLY", READ_COMMITTED})
    void settingsSavepointsAndSlowQueriesWorkWithoutTheWriteLock(String begin) {
        int before = leader.log.lockRequests();

        Client reader = reader().run(begin, "PRAGMA case_sensitive_like = ON", "SAVEPOINT s", SLOW_QUERY);

        assertThat(reader.rows("SELECT 'a' LIKE 'A'")).isEqualTo("0");
        reader.run("ROLLBACK TO s", "COMMIT");
        assertThat(leader.log.lockRequests()).isEqualTo(before);
    }

    @Test
    void moreSavepointsThanItsNodeKeepsAreRefused() {
        int before = leader.log.lockRequests();
        Client reader = reader().run(READ_COMMITTED, "SAVEPOINT s");

        assertThat(reader.ask("SAVEPOINT " + "s".repeat(Command.PART_BYTES))).contains("too many savepoints");

        reader.run(SLOW_QUERY, "RELEASE s", "COMMIT");
        assertThat(leader.log.lockRequests()).isEqualTo(before);
    }

    @Test
    void aTransactionThatWasRolledBackIsNoWayToBeginImmediate() {
        Client reader = reader().run("BEGIN", "SELECT 1");
        leader.advance(Duration.ofMinutes(2));
        assertThat(reader.ask("SELECT 1")).contains("rolled back");

        assertThat(reader.askBriefly("BEGIN IMMEDIATE")).startsWith("failed READ_ONLY_USER");
    }

    @ParameterizedTest
    @ValueSource(strings = {"SELECT 1", "RENEW LEASE", "SAVEPOINT s"})
    void aWriterWhoLosesTheRoleCannotKeepLocks(String next) {
        for (String begin : List.of("BEGIN IMMEDIATE", READ_COMMITTED + " WITH LEASE")) {
            Client demoted = leader.client(begin, "UPDATE t SET x = 2");
            demoted.session.forbidWrites(true);

            assertThat(demoted.askBriefly(next)).startsWith("failed READ_ONLY_USER");

            Client other = leader.client(READ_COMMITTED);
            assertThat(other.rows("SELECT x FROM t FOR UPDATE NOWAIT")).isEqualTo("1");
            other.run("COMMIT");
        }
    }
}
