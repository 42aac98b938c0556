package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** FOR UPDATE by a key runs on a reader, at the same time as other statements and COMMITs. */
class LockByKeyTests {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
    private static final String LOCK = "SELECT n FROM counter WHERE id = 1 FOR UPDATE";
    private static final int ROUNDS = 40;

    /** Takes some milliseconds between reading the row and locking it. */
    private static final String SLOW_LOCK = LOCK.replace("SELECT n", "SELECT n + 0 * length(hex(randomblob(900000)))");

    private ScriptedLeader leader;

    @BeforeEach
    void open(@TempDir Path directory) {
        leader = new ScriptedLeader(directory.resolve("leader.sqlite"));
        leader.create("CREATE TABLE counter(id INTEGER PRIMARY KEY, n)", "INSERT INTO counter VALUES(1, 0)");
    }

    @AfterEach
    void close() {
        leader.close();
    }

    @Test
    void itDoesNotNeedTheWriter() {
        assertThat(leader.machine.writeGate().enter(Duration.ofSeconds(10))).isTrue();
        try {
            assertThat(leader.client(BEGIN).rows(LOCK)).isEqualTo("0");
        } finally {
            leader.machine.writeGate().leave();
        }
    }

    @Test
    void itWaitsForTheHolderOfTheWriteLock() {
        Client holder = leader.client("BEGIN IMMEDIATE", "UPDATE counter SET n = 7");
        CompletableFuture<String> locked =
                leader.start(() -> leader.client(BEGIN).rows(LOCK));
        assertThat(locked).isNotDone();
        holder.run("ROLLBACK");
        assertThat(locked.join()).isEqualTo("0");
    }

    @Test
    void randomSchedulesEndAsOnTheWriter(@TempDir Path directory) {
        UnaryOperator<String> hideKey = sql -> sql.startsWith("SELECT") ? sql.replace("WHERE ", "WHERE 0 + ") : sql;
        for (long seed : Seeds.upTo(10)) {
            RandomSchedule schedule = new RandomSchedule(directory, seed);
            List<String> onWriter = schedule.play(hideKey, client -> client.ask("COMMIT"));
            // Only the writer puts a transaction's rows back, and so may find its conflict before the COMMIT does.
            String[] alike = onWriter.stream()
                    .takeWhile(line -> !line.matches("SELECT .*: failed SQLITE_BUSY_SNAPSHOT.*"))
                    .toArray(String[]::new);
            assertThat(schedule.play(sql -> sql, client -> client.ask("COMMIT")))
                    .as("seed %d", seed)
                    .startsWith(alike);
        }
    }

    @Test
    void aConflictOfAnEarlierWriteStillFailsTheCommit() {
        leader.create("CREATE TABLE vote(code)");
        Client client = leader.client(BEGIN, "INSERT INTO vote VALUES(1)");
        leader.client().run("INSERT INTO vote VALUES(2)");

        assertThat(client.rows(LOCK)).isEqualTo("0");
        assertThat(client.ask("COMMIT")).contains("conflict with another write");
        assertThat(leader.client().rows("SELECT code FROM vote")).isEqualTo("2");
    }

    @Tag("thorough")
    @Test
    void aCommitBetweenTheReadAndTheLockIsNotLost() {
        List<CompletableFuture<Void>> workers = Stream.of(LOCK, SLOW_LOCK, SLOW_LOCK)
                .map(query -> repeatInBackground(() -> {
                    Client client = leader.client(BEGIN);
                    client.run("UPDATE counter SET n = " + client.rows(query) + " + 1 WHERE id = 1", "COMMIT");
                }))
                .toList();
        workers.forEach(CompletableFuture::join);
        assertThat(leader.client().rows("SELECT n FROM counter")).isEqualTo(Integer.toString(workers.size() * ROUNDS));
    }

    @Test
    void skipLockedNeverWaitsForARowThatWasLockedDuringItsQuery() {
        CompletableFuture<Void> skipper =
                repeatInBackground(() -> leader.client(BEGIN, SLOW_LOCK + " SKIP LOCKED", "ROLLBACK"));
        while (!skipper.isDone()) {
            Client client = leader.client(BEGIN);
            client.ask(LOCK + " NOWAIT");
            client.run("SELECT 1", "ROLLBACK");
        }
        skipper.join();
        assertThat(leader.server.rowLocks().waitTimes().count()).isZero();
    }

    private static CompletableFuture<Void> repeatInBackground(Runnable transaction) {
        return CompletableFuture.runAsync(
                () -> Stream.generate(() -> transaction).limit(ROUNDS).forEach(Runnable::run),
                task -> new Thread(task).start());
    }
}
