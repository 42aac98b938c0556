package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A trigger writes a notice for each follower, and their number changes before its COMMIT. Others insert notices meanwhile.
 */
class RowidCollisionTests {

    private static final int TURNS = 200;

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"INTEGER PRIMARY KEY", "INTEGER PRIMARY KEY AUTOINCREMENT"})
    void nobodyFailsOrWaitsAndReturnedKeysStay(String key) {
        for (long seed : Seeds.upTo(20)) {
            try (ScriptedLeader leader = new ScriptedLeader(directory.resolve(seed + ".sqlite"))) {
                leader.create(
                        "CREATE TABLE post(n INT)",
                        "CREATE TABLE follower(id INTEGER PRIMARY KEY)",
                        "CREATE TABLE notice(id " + key + ", post INT, follower INT)",
                        "CREATE TRIGGER told AFTER INSERT ON post BEGIN"
                                + " INSERT INTO notice(post, follower) SELECT new.n, id FROM follower; END");
                new Run(leader, new Random(seed)).play();
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private static final class Writer {
        final Client client;
        /** The keys of its own notices, by their numbers. */
        final Map<Integer, String> keys = new HashMap<>();

        /** The followers at the time of each of its posts, by their numbers. */
        final Map<Integer, String> posts = new HashMap<>();

        Writer(ScriptedLeader leader) {
            client = leader.client("BEGIN ISOLATION LEVEL READ COMMITTED");
        }
    }

    private static final class Run {
        private final ScriptedLeader leader;
        private final Random random;
        private final Client other;
        private final List<Writer> writers = new ArrayList<>();

        Run(ScriptedLeader leader, Random random) {
            this.leader = leader;
            this.random = random;
            other = leader.client();
            IntStream.range(0, 4).forEach(i -> writers.add(new Writer(leader)));
        }

        void play() {
            for (int turn = 0; turn < TURNS; turn++) {
                Writer writer = writers.get(random.nextInt(writers.size()));
                switch (random.nextInt(10)) {
                    case 0, 1 -> other.run("INSERT INTO follower VALUES(NULL), (NULL)");
                    case 2 -> other.run("DELETE FROM follower WHERE id % 3 <> " + random.nextInt(3));
                    case 3, 4 -> end(writer);
                    case 5, 6 -> post(writer, turn);
                    default -> notice(writer, turn);
                }
            }
        }

        private void post(Writer writer, int number) {
            assertThat(answer(writer, "INSERT INTO post VALUES(" + number + ")"))
                    .startsWith("changed 1");
            writer.posts.put(number, other.ask("SELECT id AS follower FROM follower ORDER BY id"));
        }

        private void notice(Writer writer, int number) {
            writer.keys.put(number, answer(writer, "INSERT INTO notice(post) VALUES(" + number + ") RETURNING id"));
        }

        private String answer(Writer writer, String sql) {
            CompletableFuture<String> answer = leader.start(() -> writer.client.ask(sql));
            assertThat(answer).as(sql).isDone();
            return answer.join();
        }

        private void end(Writer writer) {
            writers.set(writers.indexOf(writer), new Writer(leader));
            if (random.nextInt(5) == 0) {
                writer.client.run("ROLLBACK");
                return;
            }
            assertThat(leader.start(writer.client::commit)).isCompletedWithValue(Answer.OK);
            writer.keys.forEach((number, key) -> assertThat(other.ask("SELECT id FROM notice WHERE post = " + number))
                    .isEqualTo(key));
            writer.posts.forEach((post, followers) -> assertThat(
                            other.ask("SELECT follower FROM notice WHERE post = " + post + " ORDER BY follower"))
                    .isEqualTo(followers));
            String ofPosts = "SELECT post FROM notice WHERE post IN (%s) ORDER BY "
                    .formatted(writer.posts.keySet().toString().replaceAll("[\\[\\]]", ""));
            assertThat(other.ask(ofPosts + "id"))
                    .as("the keys of a transaction's rows rise")
                    .isEqualTo(other.ask(ofPosts + "post"));
        }
    }
}
