package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.Session;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.SessionValues;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SqlTexts;
import io.lightraft.sql.transaction.connection.TransactionConnection;
import io.lightraft.sql.transaction.connection.TransactionConnections;
import io.lightraft.sql.transaction.outcome.EndReason;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import io.lightraft.sql.transaction.statement.Finding;
import io.lightraft.sql.transaction.statement.Outcome;
import io.lightraft.sql.transaction.statement.Rehearsal;
import io.lightraft.sql.watchdog.Watchdog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A heavy CREATE INDEX or DROP COLUMN is tried as a query. Its outcome is that of a trial with the write lock. */
class RehearsalTests {

    private static final List<String> SUCCEEDING = List.of(
            "CREATE INDEX plain ON t(twice)",
            "CREATE UNIQUE INDEX IF NOT EXISTS main.\"two words\" ON T(twice DESC, [n]);",
            "CREATE UNIQUE INDEX nulls ON t(sparse)",
            "CREATE UNIQUE INDEX cased ON t(name COLLATE BINARY)",
            "CREATE UNIQUE INDEX part ON t(twice) WHERE n % 2 = 0 -- even",
            "CREATE INDEX computed ON t(lower(name), n / 7)",
            "CREATE INDEX quoted ON t('name')",
            "ALTER TABLE t DROP COLUMN spare");

    private static final List<String> FAILING = List.of(
            "CREATE UNIQUE INDEX i ON t(twice)",
            "CREATE UNIQUE INDEX i ON t(name)",
            "CREATE UNIQUE INDEX i ON t('twice')",
            "CREATE INDEX i ON t(json(iif(n = 9000, '{', n)))",
            "ALTER TABLE t DROP COLUMN twice");

    private static final String SCHEMA = "SELECT sql FROM sqlite_schema WHERE tbl_name = 't' COLLATE NOCASE";

    @TempDir
    Path directory;

    private ScriptedLeader leader(String name) {
        ScriptedLeader leader = new ScriptedLeader(directory.resolve(name));
        leader.create(
                "CREATE TABLE t(n INTEGER PRIMARY KEY, twice, sparse, name TEXT COLLATE NOCASE, spare)",
                "WITH c(i) AS (SELECT 0 UNION ALL SELECT i + 1 FROM c LIMIT 10000) INSERT INTO t"
                        + " SELECT i, i / 2, iif(i % 2, i, NULL), iif(i = 9999, 'N0', 'n' || i), i FROM c");
        return leader;
    }

    @Tag("thorough")
    @Test
    void answersAndSchemaAreThoseOfATrialWithTheLock() {
        try (ScriptedLeader rehearsing = leader("rehearsing");
                ScriptedLeader locking = leader("locking")) {
            for (List<String> statements : List.of(SUCCEEDING, FAILING)) {
                for (String sql : statements) {
                    Client holder = locking.client("BEGIN IMMEDIATE");
                    String expected = holder.ask(sql);
                    holder.run("COMMIT");

                    assertThat(expected.startsWith(Answer.FAILED)).as(sql).isEqualTo(FAILING.contains(sql));
                    assertThat(new Client(rehearsing.follower).ask(sql)).as(sql).isEqualTo(expected);
                }
            }
            assertThat(rehearsing.client().rows(SCHEMA))
                    .isEqualTo(locking.client().rows(SCHEMA));
            assertThat(rehearsing.client().rows("PRAGMA integrity_check")).contains("ok");
        }
    }

    @Test
    void itsTableStaysLockedForLongerThanATransactionMayBeIdle() {
        try (ScriptedLeader leader = leader("leader")) {
            leader.time.stop();
            leader.log.pauseLocks(true);
            int requests = leader.log.lockRequests();
            Answer answer = new Answer();
            CompletableFuture<Void> done = CompletableFuture.runAsync(
                    () -> execute(leader, SUCCEEDING.get(0), answer), task -> new Thread(task).start());
            leader.awaitUntil(() -> leader.log.lockRequests() > requests);

            leader.advance(Duration.ofMillis(TransactionLimits.DEFAULT.idleMillis() + 1));

            assertThat(leader.client("BEGIN ISOLATION LEVEL READ COMMITTED")
                            .ask("SELECT n FROM t WHERE n = 1 FOR UPDATE NOWAIT"))
                    .startsWith(Answer.FAILED)
                    .contains("NOWAIT");
            leader.log.pauseLocks(false);
            done.join();
            assertThat(leader.client().rows(SCHEMA)).contains("INDEX");
        }
    }

    @Test
    void aDuplicateIsFoundWithoutLoggingTheStatement() {
        try (ScriptedLeader leader = leader("leader")) {
            int entries = leader.log.entries().size();
            Answer answer = new Answer();
            execute(leader, "CREATE UNIQUE INDEX i ON t(name)", answer);

            assertThat(answer.toString()).contains("UNIQUE constraint failed");
            assertThat(leader.log.entries())
                    .as("only its attempt as a light write")
                    .hasSize(entries + 1);
        }
    }

    @Test
    void othersWriteUntilItIsLoggedAndTheirDuplicateFailsIt() {
        try (ScriptedLeader leader = leader("leader")) {
            leader.log.pauseLocks(true);
            int requests = leader.log.lockRequests();
            CompletableFuture<String> answer = CompletableFuture.supplyAsync(
                    () -> leader.client().ask("CREATE UNIQUE INDEX i ON t(spare)"), task -> new Thread(task).start());
            leader.awaitUntil(() -> leader.log.lockRequests() > requests);

            leader.client("UPDATE t SET spare = 1 WHERE n = 2");
            leader.log.pauseLocks(false);

            assertThat(answer.join()).contains("UNIQUE constraint failed: t.spare");

            assertThat(leader.client().rows(SCHEMA)).doesNotContain("INDEX");
        }
    }

    @Test
    void theQueryDecidesUnlessTheDiskOrTheTimeIsShortOrARowFails() throws Exception {
        Duration minute = Duration.ofMinutes(1);
        try (ScriptedLeader leader = leader("leader");
                Watchdog watchdog = new Watchdog(leader.machine, () -> 0)) {
            TransactionConnections pool = new TransactionConnections(leader.machine, watchdog, TransactionTime.SYSTEM);
            for (String sql : SUCCEEDING) {
                boolean isPlain = !sql.contains("'name'");
                assertThat(isRehearsed(pool, sql, minute, Long.MAX_VALUE))
                        .as(sql)
                        .isEqualTo(isPlain);
                assertThat(isRehearsed(pool, sql, Duration.ZERO, Long.MAX_VALUE))
                        .as("%s, for which only a sort shows that it ends in time", sql)
                        .isEqualTo(isPlain && sql.startsWith("CREATE"));
                assertThat(isRehearsed(pool, sql, minute, 50_000)).as(sql).isFalse();
            }
            for (String sql : FAILING.subList(0, FAILING.size() - 1)) {
                assertThat(isRehearsed(pool, sql, minute, Long.MAX_VALUE))
                        .as(sql)
                        .isFalse();
            }
            pool.close(EndReason.LEADER_STOPPING.ending());
        }
    }

    private static boolean isRehearsed(TransactionConnections pool, String sql, Duration work, long spareBytes)
            throws Exception {
        TransactionConnection reader = pool.beginReading(SessionValues.NONE);
        try {
            return new Rehearsal(SqlTexts.one(sql), reader, work, () -> spareBytes)
                    .run()
                    .equals(new Outcome.Unfit(Finding.REHEARSED));
        } finally {
            pool.release(reader);
        }
    }

    private static void execute(ScriptedLeader leader, String sql, Answer answer) {
        try {
            leader.database.execute(
                    new Session(), List.of(Statement.of(sql)), new WriteOptions(true, Duration.ofMinutes(5)), answer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
