package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.sql.Session;
import io.lightraft.sql.SingleNode;
import io.lightraft.sql.api.WriteOptions;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.transaction.report.LockReason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** READ COMMITTED transactions: the {@link Schedule} files, and the cases that need more control of the log. */
class RowLockTests {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
    private static final String AUTO_COMMIT =
            "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL READ COMMITTED";
    private static final String TABLE = "CREATE TABLE item(id INTEGER PRIMARY KEY AUTOINCREMENT, stock INT)";
    private static final int MAX_LOCKS = 10_000;
    private static final int MANY = 3 * MAX_LOCKS;

    @TempDir
    Path directory;

    @Tag("thorough")
    @Test
    void waitsAndLocks() throws IOException {
        play("row-locks.txt");
    }

    @Tag("thorough")
    @Test
    void replays() throws IOException {
        play("row-lock-replays.txt");
    }

    @Tag("thorough")
    @Test
    void reachOfTriggers() throws IOException {
        play("trigger-reach.txt");
    }

    @Test
    void rowsThatAppearAfterATrigger() throws IOException {
        play("rows-after-triggers.txt");
    }

    @Test
    void whatWasSeenIsCommitted() throws IOException {
        play("committed-rows.txt");
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(strings = {"", " WITHOUT ROWID"})
    void cascadesIntoTablesWithoutRowids(String kindOfParent) throws IOException {
        play(Schedule.read("cascades.txt").stream()
                .map(schedule -> schedule.with("$ROWID", kindOfParent))
                .toList());
    }

    @Tag("thorough")
    @Test
    void besideOtherModes() throws IOException {
        play("row-locks-beside-other-modes.txt");
    }

    @Tag("thorough")
    @Test
    void besideSchemaChanges() throws IOException {
        play("schema-changes.txt");
    }

    @Tag("thorough")
    @Test
    void withTemporaryTables() throws IOException {
        play("temporary-tables.txt");
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(strings = {"INTEGER PRIMARY KEY", "INTEGER PRIMARY KEY AUTOINCREMENT"})
    void keysOfTriggers(String key) throws IOException {
        play(Schedule.read("trigger-keys.txt").stream()
                .map(schedule -> schedule.with("$KEY", key))
                .toList());
    }

    @Test
    void lockedRowsAreCheckedWhenTheirHolderTakesTheWriteLock() {
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("leader.sqlite"))) {
            leader.create(TABLE, "INSERT INTO item VALUES(1, 5)");
            Client holder = leader.client(BEGIN, "SELECT stock FROM item WHERE id = 1 FOR UPDATE");
            leader.client("UPDATE item SET stock = 0");

            assertThat(holder.ask("CREATE TABLE sold AS SELECT 5")).contains("a locked row of \"item\"");
        }
    }

    private void play(String file) throws IOException {
        play(Schedule.read(file));
    }

    private void play(List<Schedule> schedules) {
        List<Executable> plays = new ArrayList<>();
        for (Schedule schedule : schedules) {
            Path database = directory.resolve(plays.size() + ".sqlite");
            plays.add(() -> schedule.play(database));
        }
        Assertions.assertAll(plays);
    }

    private ScriptedLeader leaderWith(int items) {
        ScriptedLeader leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.server.rowLocks().setCapacity(MAX_LOCKS);
        leader.create(
                TABLE,
                "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT " + items
                        + ") INSERT INTO item SELECT i, 5 FROM n");
        return leader;
    }

    @Test
    void aRequestWithForUpdateIsNoHeavyWrite() throws IOException {
        try (ScriptedLeader leader = leaderWith(1)) {
            List<Statement> request = List.of(
                    Statement.of("SELECT stock FROM item WHERE id = 1 FOR UPDATE"),
                    Statement.of("UPDATE item SET stock = 0 WHERE id = 1"));
            leader.database.execute(
                    new Session(), request, new WriteOptions(true, Duration.ofSeconds(30)), new Answer());
            assertThat(leader.server.report().lockCauses())
                    .extracting(locks -> locks.cause().reason())
                    .contains(LockReason.FOR_UPDATE)
                    .doesNotContain(LockReason.HEAVY_WRITE);
        }
    }

    @Test
    void aCommitKeepsItsLocksUntilItIsApplied() {
        try (ScriptedLeader leader = leaderWith(2)) {
            leader.startCommits(List.of(leader.client(BEGIN, "DELETE FROM item WHERE id = 1")));
            assertThat(leader.client(BEGIN).rows("SELECT id FROM item FOR UPDATE SKIP LOCKED"))
                    .isEqualTo("2");
        }
    }

    @Test
    void lockedRowsAreComparedAfterTheEarlierMembersOfTheGroup() {
        try (ScriptedLeader leader = leaderWith(1)) {
            Client holder = leader.client(BEGIN, "SELECT stock FROM item FOR UPDATE", "UPDATE item SET stock = 4");
            Client concurrent = leader.client("BEGIN CONCURRENT", "UPDATE item SET stock = stock + 10");
            assertThat(leader.commitTogether(concurrent, holder).get(1)).startsWith(Answer.CONFLICT);
        }
    }

    @Test
    void aStatementSeesWhatAFollowerHasAcknowledged() {
        try (SingleNode node = new SingleNode(directory, 1)) {
            node.propose(CommandCodec.encode(new Command.RaiseRules(Rules.NEWEST.version())), Duration.ZERO)
                    .join();
            Client client =
                    new Client(node.database).run(TABLE, "CREATE TABLE other(a)", BEGIN, "INSERT INTO other VALUES(1)");
            node.commitElsewhere("INSERT INTO item VALUES(1, 5)");
            assertThat(client.rows("SELECT stock FROM item")).isEqualTo("5");
        }
    }

    @Test
    void autoincrementNeverHandsOutAKeyTwice() {
        try (ScriptedLeader leader = leaderWith(1)) {
            Client client = leader.client(BEGIN, "INSERT INTO item(stock) VALUES(1)");
            leader.client("INSERT INTO item(stock) VALUES(2)", "DELETE FROM item");
            assertThat(client.commit()).startsWith(Answer.CONFLICT);
        }
    }

    /** If each round replayed the earlier ones, they would use up the budget for replays, and take the write lock. */
    @Test
    void writesByKeyAndReadsOfOtherTablesReplayNothing() {
        try (ScriptedLeader leader = leaderWith(150)) {
            leader.create("CREATE TABLE other AS SELECT * FROM item");
            Client client = leader.client(BEGIN);
            for (int id = 1; id <= 150; id++) {
                client.run("UPDATE item SET stock = 0 WHERE id = " + id);
                assertThat(client.holdsLock()).isFalse();
                leader.park();
                assertThat(client.rows("SELECT count(*) FROM other")).isEqualTo("150");
            }
            assertThat(client.run("COMMIT").rows("SELECT sum(stock) FROM item")).isEqualTo("0");
        }
    }

    @Test
    void writesThatFindNoRowCauseNoReplays() {
        try (ScriptedLeader leader = leaderWith(150)) {
            Client client = leader.client(BEGIN);
            for (int id = 1; id <= 150; id++) {
                client.run("DELETE FROM item WHERE id = " + id, "DELETE FROM item WHERE id = 0");
            }
            assertThat(client.holdsLock()).isFalse();
        }
    }

    @Test
    void aWaiterLendsItsSlotUntilItHasTheRow() {
        try (ScriptedLeader leader = leaderWith(2)) {
            Client holder = leader.client(BEGIN, "DELETE FROM item WHERE id = 1");
            for (int open = 1; open < 255; open++) {
                leader.client(BEGIN, "DELETE FROM item WHERE 0");
            }
            CompletableFuture<String> waiter =
                    leader.start(() -> leader.client(BEGIN).ask("DELETE FROM item WHERE id = 1"));

            Client nested = leader.client(BEGIN, "DELETE FROM item WHERE id = 2");
            holder.run("ROLLBACK");

            assertThat(waiter.join()).startsWith("changed 1");
            assertThat(leader.client(BEGIN).ask("DELETE FROM item WHERE 0")).contains("limit of 256");
            nested.run("COMMIT", BEGIN, "DELETE FROM item WHERE 0");
        }
    }

    @Test
    void tooManySelectedRowsBecomeATableLock() {
        try (ScriptedLeader leader = leaderWith(MANY)) {
            Client holder = leader.client(BEGIN, "SELECT id FROM item WHERE id > 1 FOR UPDATE");
            assertThat(leader.server.rowLocks().size()).isOne();
            assertThat(leader.server.rowLocks().escalations()).isOne();
            assertThat(leader.log.isLocked()).isFalse();
            assertThat(leader.client(BEGIN).ask("SELECT 1 FROM item WHERE id = 1 FOR SHARE NOWAIT"))
                    .contains("lock on table item");
            holder.run("UPDATE item SET stock = 0", "COMMIT");
            assertThat(leader.server.rowLocks().size()).isZero();
        }
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(ints = {1, 100, MANY})
    void aCascadeToTooManyRowsWithoutRowidLocksTheirTable(int parents) {
        try (ScriptedLeader leader = leaderWith(parents)) {
            leader.create(
                    "CREATE TABLE part(item INT REFERENCES item ON DELETE CASCADE, k, PRIMARY KEY(item, k)) WITHOUT ROWID",
                    "WITH n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT " + MANY
                            + ") INSERT INTO part SELECT 1 + i % " + parents + ", i FROM n");
            Client holder = leader.client(BEGIN, "SELECT k FROM part WHERE k = " + MANY + " FOR UPDATE");
            Client purge = leader.client(BEGIN);
            CompletableFuture<String> answer = leader.start(() -> purge.ask("DELETE FROM item WHERE stock = 5"));
            assertThat(answer).isNotDone();

            holder.run("COMMIT");

            assertThat(answer.join()).startsWith("changed " + parents);
            assertThat(purge.run("COMMIT").rows("SELECT count(*) FROM part")).isEqualTo("0");
        }
    }

    @Tag("thorough")
    @Test
    void aLargeWriteWaitsForTheHoldersOfItsRows() {
        try (ScriptedLeader leader = leaderWith(MANY)) {
            String last = "(" + MANY + ", 0)";
            String upsert = "INSERT INTO item VALUES" + "(1, 0), ".repeat(MANY) + last
                    + " ON CONFLICT(id) DO UPDATE SET (stock) = (1)";
            for (String write : List.of(upsert, "UPDATE item SET stock = 0", "DELETE FROM item")) {
                Client holder = leader.client(BEGIN, "UPDATE item SET stock = 9 WHERE id = " + MANY);
                CompletableFuture<String> answer =
                        leader.start(() -> leader.client(AUTO_COMMIT).ask(write));
                assertThat(answer).isNotDone();
                holder.run("COMMIT");
                assertThat(answer.join()).startsWith("changed 3000");
            }
        }
    }

    @Test
    void aWriteWithMoreKeysThanCanBeLockedWaitsForTheTableThatItReads() {
        int rows = 10_001;
        try (ScriptedLeader leader = leaderWith(rows)) {
            leader.server.rowLocks().setCapacity(3 * rows);
            leader.create("CREATE TABLE copy(a UNIQUE, b)");
            Client holder = leader.client(BEGIN, "DELETE FROM item WHERE id = 1", "INSERT INTO item VALUES(0, 0)");
            Client batch = leader.client(BEGIN);
            CompletableFuture<String> waiting = leader.start(() -> batch.ask("INSERT INTO copy SELECT * FROM item"));
            assertThat(waiting).isNotDone();
            assertThat(leader.server.rowLocks().escalations()).isOne();

            holder.run("COMMIT");

            assertThat(waiting.join()).startsWith("changed " + rows);
            assertThat(batch.run("COMMIT").rows("SELECT min(a), sum(b) FROM copy"))
                    .isEqualTo("0:" + 5 * (rows - 1));
        }
    }

    @Test
    void theKeysOfAWriteCountTowardsItsLimitOnLocks() {
        try (ScriptedLeader leader = leaderWith(MAX_LOCKS / 4)) {
            leader.create("CREATE TABLE plain(a, b)", "CREATE TABLE keyed(a UNIQUE, b UNIQUE)");

            leader.client(BEGIN, "INSERT INTO plain SELECT id, id FROM item", "COMMIT");
            assertThat(leader.server.rowLocks().escalations()).isZero();

            Client client = leader.client(BEGIN, "INSERT INTO keyed SELECT id, id FROM item");
            assertThat(leader.server.rowLocks().size()).isLessThan(MAX_LOCKS / 4 + 10);
            assertThat(client.run("COMMIT").rows("SELECT count(*) FROM keyed")).isEqualTo("2500");
        }
    }

    @Test
    void manySmallWritesWaitForTheTableOnceTheLocksRunOut() {
        try (ScriptedLeader leader = leaderWith(MANY)) {
            Client holder = leader.client(BEGIN, "UPDATE item SET stock = 9 WHERE id = 1");
            Client batch = leader.client(BEGIN);
            IntConsumer delete =
                    first -> batch.run("DELETE FROM item WHERE id BETWEEN " + first + " AND " + (first + 2_999));
            IntStream.of(2, 3_002, 6_002).forEach(delete);
            CompletableFuture<String> rest = leader.start(() -> {
                IntStream.iterate(9_002, first -> first < MANY, first -> first + 3_000)
                        .forEach(delete);
                return Answer.OK;
            });
            assertThat(rest).isNotDone();

            holder.run("COMMIT");

            rest.join();
            assertThat(leader.server.rowLocks().size()).isLessThan(MAX_LOCKS);
            assertThat(batch.run("COMMIT").rows("SELECT stock FROM item")).isEqualTo("9");
        }
    }

    /** Once it has no room for what a replay needs, it must keep the write lock, which the holder of the row needs. */
    @Test
    void whoCannotBeReplayedCannotWaitAndIsTheOnlyVictim() {
        try (ScriptedLeader leader = leaderWith(1)) {
            leader.create("CREATE TABLE other(a)");
            Client holder = leader.client(BEGIN, "UPDATE item SET stock = 0");
            leader.server.rowLocks().setMaxRecordBytes(1);
            Client large = leader.client(BEGIN, "INSERT INTO other VALUES(1)", "INSERT INTO other VALUES(2)");
            assertThat(large.holdsLock()).isTrue();

            assertThat(large.askBriefly("SELECT stock FROM item FOR UPDATE")).startsWith("failed DEADLOCK");

            assertThat(holder.commit()).isEqualTo(Answer.OK);
        }
    }

    @Test
    void aRepeatedWriteGetsItsFirstAnswerWhetherOrNotItChangedRows() {
        try (ScriptedLeader leader = leaderWith(3)) {
            Client client = leader.client(AUTO_COMMIT);
            List<String> writes = List.of(
                    "UPDATE item SET stock = 0 WHERE id = 9",
                    "INSERT INTO item VALUES(1, 1)",
                    "DELETE FROM item WHERE id = 1 RETURNING stock",
                    "INSERT INTO item VALUES(9, 9)",
                    "DELETE FROM item WHERE id = 7; SELECT 1; UPDATE item SET stock = stock + 1 WHERE id = 2 RETURNING stock");
            Supplier<List<String>> sendAll = () -> writes.stream()
                    .map(write -> {
                        client.session.useKey("key-" + writes.indexOf(write));
                        return client.ask(write);
                    })
                    .toList();
            List<String> first = sendAll.get();
            assertThat(sendAll.get()).isEqualTo(first);
            assertThat(leader.client().rows("SELECT id, stock FROM item")).isEqualTo("2:6 3:5 9:9");
        }
    }

    @Test
    void theLogAndTheFeedHaveWhatWasCommitted() {
        try (ScriptedLeader leader = leaderWith(2)) {
            Client client =
                    leader.client("PRAGMA watch='item'", BEGIN, "SAVEPOINT s", "DELETE FROM item", "ROLLBACK TO s");
            client.ask(new Statement("UPDATE item SET stock = 77 WHERE id > ?", List.of(1.5), Map.of()));
            client.run("COMMIT");
            List<CommittedEntry> entries = leader.log.entries();
            List<Statement> logged = new ArrayList<>();
            CommandCodec.decode(entries.get(entries.size() - 1).command()).forEachStatement(logged::add);
            assertThat(logged.toString())
                    .contains("UPDATE item SET stock = 77 WHERE id > ?", "1.5")
                    .doesNotContain("DELETE");
            assertThat(client.rows("PRAGMA changes='after=oldest'"))
                    .containsOnlyOnce("'u'")
                    .contains("\"stock\":77")
                    .doesNotContain("'d'");
        }
    }
}
