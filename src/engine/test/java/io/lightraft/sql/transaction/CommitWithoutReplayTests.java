package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import io.lightraft.sql.apply.Replay;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A COMMIT that row locks protect needs no replay, and ends as it would with one. A client's own key forces the replay. */
class CommitWithoutReplayTests {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
    private static final Pattern NUMBER = Pattern.compile("#");
    private static final List<String> STATEMENTS = List.of(
            "SELECT n FROM parent WHERE id = # FOR UPDATE",
            "UPDATE parent SET n = n + 1 WHERE id = # RETURNING n",
            "UPDATE parent SET code = # WHERE id = #",
            "UPDATE parent SET id = # WHERE code = #",
            "INSERT INTO parent VALUES(#, #, 0) ON CONFLICT(code) DO UPDATE SET n = n + 1",
            "INSERT OR IGNORE INTO parent(code) VALUES(#), (#)",
            "DELETE FROM parent WHERE id = #",
            "INSERT INTO child(parent) VALUES(#) RETURNING id",
            "UPDATE child SET parent = # WHERE parent = #",
            "DELETE FROM child WHERE parent < #",
            "INSERT INTO vote VALUES(#)",
            "SAVEPOINT s",
            "ROLLBACK TO s");

    @TempDir
    Path directory;

    private ScriptedLeader newLeader() {
        ScriptedLeader leader = new ScriptedLeader(directory.resolve(UUID.randomUUID() + ".sqlite"));
        leader.create(
                "CREATE TABLE parent(id INTEGER PRIMARY KEY, code UNIQUE, n DEFAULT 0)",
                "CREATE TABLE child(id INTEGER PRIMARY KEY AUTOINCREMENT, parent REFERENCES parent)",
                "CREATE TABLE vote(code)",
                "CREATE TRIGGER tally AFTER INSERT ON vote BEGIN UPDATE parent SET n = n + 1 WHERE code = new.code; END",
                "INSERT INTO parent VALUES(1, 1, 0), (2, 2, 0), (3, 3, 0)");
        return leader;
    }

    @Test
    void itIsAppendedWhileTheWriterIsInUse() {
        try (ScriptedLeader leader = newLeader()) {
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SELECT n FROM parent WHERE id = 1 FOR UPDATE | UPDATE parent SET n = 9 WHERE id = 1
            UPDATE parent SET n = 1 WHERE id = 1         | BEGIN CONCURRENT; UPDATE parent SET n = 9; COMMIT
            INSERT INTO child(parent) VALUES(1)          | BEGIN IMMEDIATE; DELETE FROM parent WHERE id = 1; COMMIT
            UPDATE parent SET n = 1 WHERE id = 1         | CREATE INDEX by_n ON parent(n)
            DELETE FROM parent WHERE id = 1              | PRAGMA foreign_keys = 0; %s; INSERT INTO child VALUES(1, 1); COMMIT
            """)
    void aWriteThatIgnoresItsLocksFailsItAlone(String statement, String others) {
        try (ScriptedLeader leader = newLeader()) {
            Client overtaken = leader.client(BEGIN, statement);
            leader.client(others.formatted(BEGIN).split("; "));
            leader.client(BEGIN, "DELETE FROM parent WHERE id = 2", "COMMIT");
            assertThat(commitBeforeAnother(leader, overtaken, "jdbc:1")).startsWith(Answer.CONFLICT);
        }
    }

    @Test
    void anUpsertThatPassesThroughATakenKeyFailsAlone() {
        try (ScriptedLeader leader = newLeader()) {
            Client upsert = leader.client(
                    BEGIN,
                    "INSERT INTO parent(id, code) VALUES(1, 8), (1, 9) ON CONFLICT(id) DO UPDATE SET code = excluded.code");
            leader.client(BEGIN, "UPDATE parent SET code = 8 WHERE id = 2", "COMMIT");
            assertThat(commitBeforeAnother(leader, upsert, "jdbc:1")).startsWith(Answer.CONFLICT);
        }
    }

    @Test
    void aReusedKeyDoesNotFailTheRestOfItsGroup() {
        try (ScriptedLeader leader = newLeader()) {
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
            assertThat(play(seed, client -> client.ask("COMMIT")))
                    .as("seed %d", seed)
                    .isEqualTo(
                            play(seed, client -> client.commit(UUID.randomUUID().toString())));
        }
    }

    private List<String> play(long seed, Function<Client, String> commit) {
        Random random = new Random(seed);
        List<String> history = new ArrayList<>();
        try (ScriptedLeader leader = newLeader()) {
            List<Client> clients = Stream.generate(leader::client).limit(3).toList();
            for (int turn = 0; turn < 300; turn++) {
                Client client = clients.get(random.nextInt(clients.size()));
                String sql = NUMBER.matcher(STATEMENTS.get(random.nextInt(STATEMENTS.size())))
                        .replaceAll(number -> Integer.toString(random.nextInt(1, 7)));
                if (!client.isInTransaction()) {
                    client.run("PRAGMA foreign_keys = " + (random.nextInt(20) > 0), BEGIN);
                } else if (random.nextInt(4) == 0) {
                    history.add("COMMIT: " + commit.apply(client));
                } else if (random.nextInt(20) == 0 && !sql.contains("SAVEPOINT")) {
                    history.add("without locks, " + sql + ": " + leader.client().ask(sql.replace(" FOR UPDATE", "")));
                } else {
                    history.add(sql + ": " + runUnlessItWaits(leader, client, sql));
                }
            }
            history.add(leader.client().rows("SELECT * FROM parent UNION ALL SELECT *, NULL FROM child"));
            assertThat(IntStream.range(0, leader.log.appliedCount()).mapToObj(leader.log::results))
                    .as("the results of the log's entries, seed %d", seed)
                    .doesNotContain(List.of(Replay.CONFLICT));
        }
        return history;
    }

    /** Rolls back a transaction that waits, or that would make all others wait. */
    private static String runUnlessItWaits(ScriptedLeader leader, Client client, String sql) {
        CompletableFuture<String> answer = leader.start(() -> client.askBriefly(sql));
        if (answer.isDone() && !client.holdsLock() && !answer.join().contains("DEADLOCK")) {
            return answer.join();
        }
        if (!answer.isDone()) {
            client.session.cancel();
            leader.settle();
        }
        client.ask("ROLLBACK");
        return "rolled back";
    }
}
