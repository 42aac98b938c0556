package io.lightraft.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.Outcome;
import io.lightraft.cluster.fixture.ProcessCluster;
import io.lightraft.cluster.fixture.WriteLoad;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures how long writes stall when the leader goes away. A client writes to a follower nonstop, and records the
 * longest time between two acknowledged writes. Use {@code -Dhandover.rounds=10} to get figures.
 */
@Tag("thorough")
@Tag("timing")
class HandoverIT {

    private static final int ROUNDS = Integer.getInteger("handover.rounds", 2);
    private static final long ELECTION_TIMEOUT_MILLIS = 1_000;
    private static final long WRITES = 100;

    @TempDir
    static Path directory;

    private static ProcessCluster cluster;

    private final List<Long> stallMillis = new ArrayList<>();
    private String table;

    private interface Event {
        void happen(int leader, int follower) throws Exception;
    }

    /** Writes through a follower, and records when the last write was acknowledged. */
    private static final class Stopwatch implements WriteLoad.Client {

        private final HttpSql follower;
        private long lastNanos = System.nanoTime();
        private long longestNanos;

        Stopwatch(HttpSql follower) {
            this.follower = follower;
        }

        @Override
        public Outcome insert(String table, long id) {
            Outcome outcome = follower.insert(table, id);
            if (outcome == Outcome.DONE) {
                told();
            }
            return outcome;
        }

        private synchronized void told() {
            long now = System.nanoTime();
            longestNanos = Math.max(longestNanos, now - lastNanos);
            lastNanos = now;
        }

        /** Returns the longest pause so far and resets it. */
        synchronized long millis() {
            long millis = TimeUnit.NANOSECONDS.toMillis(longestNanos);
            longestNanos = 0;
            return millis;
        }
    }

    @BeforeAll
    static void makeCluster() throws Exception {
        cluster = new ProcessCluster(directory);
        cluster.startAll();
    }

    @BeforeEach
    void makeTable(TestInfo test) throws Exception {
        table = test.getTestMethod().orElseThrow().getName();
        cluster.http(0).run("CREATE TABLE " + table + "(id INTEGER)");
    }

    @AfterAll
    static void destroy() throws InterruptedException {
        cluster.destroy();
    }

    @Test
    void aLeaderThatIsStoppedHandsOverBeforeAnybodyMissesIt() throws Exception {
        measure((leader, follower) -> assertThat(cluster.terminate(leader))
                .as("the time that it takes to stop")
                .isLessThan(Duration.ofSeconds(8)));
        print("SIGTERM to the leader");

        assertThat(medianMillis()).isLessThan(ELECTION_TIMEOUT_MILLIS / 2);
    }

    @Test
    void aLeaderThatIsToldToHandsOverBeforeAnybodyMissesIt() throws Exception {
        measure((leader, follower) -> {
            HttpSql.Reply reply = cluster.http(follower).post("/admin/leader", "{\"nodeId\":" + follower + "}");
            assertThat(reply.status()).as(reply.text()).isEqualTo(200);
            assertThat(cluster.leader()).isEqualTo(follower);
        });
        print("handing over by an admin call");

        assertThat(medianMillis()).isLessThan(ELECTION_TIMEOUT_MILLIS / 2);
    }

    @Test
    void aLeaderThatIsKilledIsReplacedSoon() throws Exception {
        measure((leader, follower) -> cluster.node(leader).kill());
        print("SIGKILL of the leader");

        assertThat(medianMillis()).isLessThan(4 * ELECTION_TIMEOUT_MILLIS);
    }

    @Test
    void writesGoOnWhenTheLeaseOfAKilledFollowerHasRunOut() throws Exception {
        measure((leader, follower) -> {
            int holder = 3 - leader - follower;
            cluster.http(holder).rows("SELECT 1");
            cluster.node(holder).kill();
        });
        print("SIGKILL of a follower with a read lease");

        assertThat(medianMillis()).isLessThan(2 * ELECTION_TIMEOUT_MILLIS);
    }

    private void measure(Event event) throws Exception {
        List<String> told = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            int leader = cluster.leader();
            int follower = cluster.others(leader)[round % 2];
            String part = table + round;
            cluster.http(follower).run("CREATE TABLE " + part + "(id INTEGER)");
            Stopwatch stopwatch = new Stopwatch(cluster.http(follower));
            try (WriteLoad load = new WriteLoad(part)) {
                load.with(stopwatch);
                awaitWrites(load);
                stopwatch.millis();
                event.happen(leader, follower);
                awaitWrites(load);
                stallMillis.add(stopwatch.millis());
                load.finish();
                told.add(load.toString());
                load.assertTold(cluster.http(follower).rows("SELECT id FROM " + part));
            }
            cluster.startAll();
        }
        System.out.println(told);
    }

    private static void awaitWrites(WriteLoad load) {
        long target = load.doneCount() + WRITES;
        await().atMost(LocalCluster.TIMEOUT).until(() -> load.doneCount() >= target);
    }

    private long medianMillis() {
        return sorted().skip((stallMillis.size() - 1) / 2).findFirst().orElseThrow();
    }

    private LongStream sorted() {
        return stallMillis.stream().mapToLong(Long::longValue).sorted();
    }

    private void print(String what) {
        System.out.println(what + ", longest pause between two acknowledged writes, ms: "
                + sorted().boxed().toList());
    }
}
