package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A COMMIT that row locks protect needs no replay, and ends as it would with one. A client's own key forces the replay. */
class CommitWithoutReplayTests {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";

    @TempDir
    Path directory;

    @Test
    void itIsAppendedWhileTheWriterIsInUse() {
        try (ScriptedLeader leader = RandomSchedule.newLeader(directory)) {
            Client client = leader.client(BEGIN, "UPDATE parent SET n = 1 WHERE id = 1");
            leader.client(BEGIN, "INSERT INTO child(parent) VALUES(1)", "COMMIT");
            leader.log.pauseApplying(true);
            int entries = leader.log.entries().size();
            assertThat(leader.machine.writeGate().enter(Duration.ofSeconds(10))).isTrue();
            CompletableFuture<String> answer;
            try {
                answer = leader.enqueue(() -> client.commit("jdbc:1"));
                leader.awaitUntil(() -> leader.log.entries().size() > entries);
            } finally {
                leader.machine.writeGate().leave();
            }
            leader.log.pauseApplying(false);
            assertThat(answer.join()).isEqualTo(Answer.OK);
        }
    }

    @Test
    void itDoesNotWaitUntilTheCommitBeforeItIsApplied() {
        try (ScriptedLeader leader = RandomSchedule.newLeader(directory)) {
            leader.time.stop(); // otherwise the first one may become overdue
            List<Client> clients = List.of(
                    leader.client(BEGIN, "UPDATE parent SET n = 1 WHERE id = 1"),
                    leader.client(BEGIN, "UPDATE parent SET n = 2 WHERE id = 2"),
                    leader.client(BEGIN, "UPDATE parent SET n = 3 WHERE id = 3"));
            leader.log.pauseApplying(true);

            List<CompletableFuture<String>> answers = new ArrayList<>();
            for (Client client : clients) {
                answers.add(leader.enqueue(() -> client.ask("COMMIT")));
                leader.awaitUntil(() -> leader.log.unappliedCount() == answers.size());
            }
            leader.log.pauseApplying(false);

            assertThat(answers).extracting(CompletableFuture::join).containsOnly(Answer.OK);
            assertThat(leader.client().rows("SELECT n FROM parent WHERE id <= 3"))
                    .isEqualTo("1 2 3");
        }
    }

    @Test
    void itStaysOutOfTheLogWhileTheCommitBeforeItIsOverdue() {
        try (ScriptedLeader leader = RandomSchedule.newLeader(directory)) {
            leader.time.stop();
            leader.client(BEGIN, "UPDATE parent SET n = 3 WHERE id = 3", "COMMIT");
            Client first = leader.client(BEGIN, "UPDATE parent SET n = 1 WHERE id = 1");
            Client second = leader.client(BEGIN, "UPDATE parent SET n = 2 WHERE id = 2");
            leader.log.pauseApplying(true);
            CompletableFuture<String> overdue = leader.enqueue(() -> first.ask("COMMIT"));
            leader.awaitUntil(() -> leader.log.unappliedCount() == 1);
            leader.advance(Duration.ofSeconds(1));
            int lockRequests = leader.log.lockRequests();

            CompletableFuture<String> later = leader.enqueue(() -> second.ask("COMMIT"));

            // The lock is granted only when all earlier entries are applied.
            leader.awaitUntil(() -> leader.log.lockRequests() > lockRequests);
            leader.log.pauseApplying(false);
            assertThat(List.of(overdue.join(), later.join())).containsOnly(Answer.OK);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT n FROM parent WHERE id = 1 FOR UPDATE | UPDATE parent SET n = 9 WHERE id = 1
            UPDATE parent SET n = 1 WHERE id = 1         | BEGIN CONCURRENT; UPDATE parent SET n = 9; COMMIT
            INSERT INTO child(parent) VALUES(1)          | BEGIN IMMEDIATE; DELETE FROM parent WHERE id = 1; COMMIT
            UPDATE parent SET n = 1 WHERE id = 1         | BEGIN IMMEDIATE; ANALYZE; ALTER TABLE parent ADD COLUMN c; COMMIT
            DELETE FROM parent WHERE id = 1              | PRAGMA foreign_keys = 0; %s; INSERT INTO child VALUES(1, 1); COMMIT
            """)
    void aWriteThatIgnoresItsLocksFailsItAlone(String statement, String others) {
        try (ScriptedLeader leader = RandomSchedule.newLeader(directory)) {
            Client overtaken = leader.client(BEGIN, statement);
            leader.client(others.formatted(BEGIN).split("; "));
            leader.client(BEGIN, "DELETE FROM parent WHERE id = 2", "COMMIT");
            assertThat(commitBeforeAnother(leader, overtaken, "jdbc:1")).startsWith(Answer.CONFLICT);
        }
    }

    @ParameterizedTest
    @CsvSource({"DEFERRABLE INITIALLY DEFERRED, 0", "'', 1"})
    void aDeferredKeyThatItHasBrokenItselfIsNoConflict(String clause, int defersAll) {
        try (ScriptedLeader leader = RandomSchedule.newLeader(directory)) {
            leader.client("CREATE TABLE late(parent REFERENCES parent " + clause + ")");
            String[] orphan = {BEGIN, "PRAGMA defer_foreign_keys = " + defersAll, "INSERT INTO late VALUES(9)"};

            assertThat(leader.client(orphan).ask("COMMIT")).contains("FOREIGN KEY constraint failed");
            assertThat(leader.client(orphan)
                            .run("INSERT INTO parent(id) VALUES(9)")
                            .ask("COMMIT"))
                    .isEqualTo(Answer.OK);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT 1                                         | -2
            %s; UPDATE parent SET n = 7 WHERE id = 2; COMMIT | -2
            UPDATE parent SET n = 7 WHERE id = 2             | -1
            """)
    void itsBaseSaysWhetherAWriteWithoutLocksCameBetween(String others, long base) {
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("leader"))) {
            leader.create("CREATE TABLE parent(id INTEGER PRIMARY KEY, n)", "INSERT INTO parent VALUES(1, 0), (2, 0)");
            Client client = leader.client(BEGIN, "UPDATE parent SET n = 1 WHERE id = 1");
            leader.client(others.formatted(BEGIN).split("; "));

            client.run("COMMIT");

            CommittedEntry last = leader.log.entries().get(leader.log.entries().size() - 1);
            assertThat(CommandCodec.decode(last.command()))
                    .isInstanceOfSatisfying(
                            Command.Transaction.class,
                            entry -> assertThat(entry.base()).isEqualTo(base));
        }
    }

    /** No node compares definitions any more, and these leave the columns as they are. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1      | CREATE TRIGGER audit AFTER UPDATE ON parent BEGIN SELECT 1; END
            1      | ALTER TABLE parent ALTER COLUMN n SET NOT NULL
            400000 | CREATE TRIGGER audit AFTER UPDATE ON parent BEGIN SELECT 1; END
            """)
    void theLeaderFailsItIfItsTableWasRedefined(int bytes, String ddl) {
        try (ScriptedLeader leader = RandomSchedule.newLeader(directory)) {
            Client overtaken = leader.client(BEGIN, "UPDATE parent SET n = zeroblob(" + bytes + ") WHERE id = 1");
            leader.client("BEGIN IMMEDIATE", "ANALYZE", ddl, "COMMIT");
            int entries = leader.log.entries().size();

            assertThat(overtaken.ask("COMMIT")).startsWith(Answer.CONFLICT);
            assertThat(leader.log.entries()).hasSize(entries);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 400_000})
    void aChangeOfAnotherTableDoesNotFailIt(int bytes) {
        try (ScriptedLeader leader = RandomSchedule.newLeader(directory)) {
            Client client = leader.client(BEGIN, "UPDATE parent SET n = zeroblob(" + bytes + ") WHERE id = 1");
            leader.client("CREATE TABLE other(a)");

            assertThat(client.ask("COMMIT")).isEqualTo(Answer.OK);
        }
    }

    /** A child that came before its parent has not locked it, so not even locks that have all held protect that key. */
    @Test
    void itCannotRemoveAParentThatHasGotAChildWithoutALock() {
        try (ScriptedLeader leader = RandomSchedule.newLeader(directory)) {
            leader.client("CREATE TABLE early(code REFERENCES parent(code))");
            Client child = leader.client(BEGIN, "PRAGMA defer_foreign_keys = 1", "INSERT INTO early VALUES(77)");
            leader.client(BEGIN, "INSERT INTO parent(id, code) VALUES(9, 77)", "COMMIT");
            Client removal = leader.client(BEGIN, "DELETE FROM parent WHERE id = 9");
            child.run("COMMIT");

            assertThat(removal.ask("COMMIT")).startsWith(Answer.CONFLICT);
        }
    }

    @Test
    void aRowidThatWasTakenWithoutALockFailsItAlone() {
        aWriteThatIgnoresItsLocksFailsItAlone(
                "INSERT INTO parent(id) VALUES(9)", "BEGIN IMMEDIATE; INSERT INTO parent(id) VALUES(9); COMMIT");
    }

    /** Its row hashes don't show this conflict. */
    @Test
    void aKeyThatWasTakenWithoutALockFailsItAlone() {
        aWriteThatIgnoresItsLocksFailsItAlone(
                "UPDATE parent SET code = 8 WHERE id = 1",
                "BEGIN IMMEDIATE; INSERT INTO parent(id, code) VALUES(9, 8); COMMIT");
    }

    @Test
    void aKeyThatAnUpsertHasOnlyPassedThroughIsFreeForOthers() {
        try (ScriptedLeader leader = RandomSchedule.newLeader(directory)) {
            Client upsert = leader.client(
                    BEGIN,
                    "INSERT INTO parent(id, code) VALUES(1, 8), (1, 9) ON CONFLICT(id) DO UPDATE SET code = excluded.code");
            leader.client(BEGIN, "UPDATE parent SET code = 8 WHERE id = 2", "COMMIT");
            assertThat(commitBeforeAnother(leader, upsert, "jdbc:1")).isEqualTo(Answer.OK);
            assertThat(leader.client().rows("SELECT code FROM parent WHERE id <= 2 ORDER BY id"))
                    .isEqualTo("9 8");
        }
    }

    @Test
    void aReusedKeyDoesNotFailTheRestOfItsGroup() {
        try (ScriptedLeader leader = RandomSchedule.newLeader(directory)) {
            String increment = "UPDATE parent SET n = n + 1 WHERE id = 1";
            leader.client(BEGIN, increment).commit("mine");
            assertThat(commitBeforeAnother(leader, leader.client(BEGIN, increment), "mine"))
                    .isEqualTo(Answer.OK);
            assertThat(leader.client().rows("SELECT n FROM parent WHERE id = 1"))
                    .isEqualTo("1");
        }
    }

    private static String commitBeforeAnother(ScriptedLeader leader, Client first, String key) {
        Client second = leader.client(BEGIN, "DELETE FROM parent WHERE id = 3");
        leader.log.pauseLocks(true);
        CompletableFuture<String> firstAnswer = leader.enqueue(() -> first.commit(key));
        CompletableFuture<String> secondAnswer = leader.enqueue(() -> second.ask("COMMIT"));
        leader.log.pauseLocks(false);
        assertThat(secondAnswer.join()).isEqualTo(Answer.OK);
        return firstAnswer.join();
    }

    @Test
    void randomSchedulesEndAsWithReplays() {
        for (long seed : Seeds.upTo(20)) {
            RandomSchedule schedule = new RandomSchedule(directory, seed);
            assertThat(schedule.play(sql -> sql, client -> client.ask("COMMIT")))
                    .as("seed %d", seed)
                    .isEqualTo(schedule.play(
                            sql -> sql,
                            client -> client.commit(UUID.randomUUID().toString())));
        }
    }
}
