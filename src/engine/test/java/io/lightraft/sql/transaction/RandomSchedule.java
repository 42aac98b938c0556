package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.apply.Replay;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three READ COMMITTED clients that take turns at random. A seed gives the same turns each time. */
record RandomSchedule(Path directory, long seed) {

    private static final String BEGIN = "BEGIN ISOLATION LEVEL READ COMMITTED";
    private static final Pattern NUMBER = Pattern.compile("#");
    private static final List<String> STATEMENTS = List.of(
            "SELECT n FROM parent WHERE id = # FOR UPDATE",
            "SELECT id, n FROM parent WHERE code = # FOR SHARE",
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

    static ScriptedLeader newLeader(Path directory) {
        ScriptedLeader leader = new ScriptedLeader(directory.resolve(UUID.randomUUID() + ".sqlite"));
        leader.create(
                "CREATE TABLE parent(id INTEGER PRIMARY KEY, code UNIQUE, n DEFAULT 0)",
                "CREATE TABLE child(id INTEGER PRIMARY KEY AUTOINCREMENT, parent REFERENCES parent)",
                "CREATE TABLE vote(code)",
                "CREATE TRIGGER tally AFTER INSERT ON vote BEGIN UPDATE parent SET n = n + 1 WHERE code = new.code; END",
                "INSERT INTO parent VALUES(1, 1, 0), (2, 2, 0), (3, 3, 0)");
        return leader;
    }

    /** Returns all answers, and the final rows. */
    List<String> play(UnaryOperator<String> rewrite, Function<Client, String> commit) {
        Random random = new Random(seed);
        List<String> history = new ArrayList<>();
        try (ScriptedLeader leader = newLeader(directory)) {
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
                    history.add(
                            "without locks, " + sql + ": " + leader.client().ask(sql.replaceFirst(" FOR \\w+", "")));
                } else {
                    history.add(sql + ": " + runUnlessItWaits(leader, client, rewrite.apply(sql)));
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
