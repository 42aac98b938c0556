package io.lightraft.cluster.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.Seeds;
import io.lightraft.cluster.fixture.DifferentialSequence;
import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.ProcessCluster;
import io.lightraft.sql.apply.Oracle;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/**
 * Runs the sequences of {@link ClusterDifferentialTests} on real processes. In the middle of every tenth sequence, the
 * leader or a follower gets SIGKILL. It comes back while the next sequences run, or at once if it has lost its data.
 */
@Tag("thorough")
class ClusterDifferentialIT {

    private static final int KILL_EVERY = 5;

    /** The log is so short that a node that was down needs a snapshot. */
    private static final int LOG_ENTRIES = 100;

    @TempDir
    static Path directory;

    private static final List<String> KILLS = new ArrayList<>();
    private static ProcessCluster cluster;

    /** The node that was killed last, until it is back. */
    private static int away = DifferentialSequence.NOBODY;

    @RegisterExtension
    final AfterTestExecutionCallback afterFailure = context -> {
        if (context.getExecutionException().isPresent()) {
            System.out.println(cluster.said());
        }
    };

    static long[] seeds() {
        return Seeds.upTo(10);
    }

    @BeforeAll
    static void start() throws IOException {
        cluster = new ProcessCluster(directory);
        cluster.files.logEntries(LOG_ENTRIES);
        cluster.startAll();
    }

    @AfterAll
    static void stop() throws Exception {
        System.out.println("killed: " + KILLS);
        try {
            cluster.startAll();
            // A node that came back after the last sequence has not been checked yet.
            HttpSql.Reply verdict = cluster.http(0).post("/admin/verify?timeout=60s");
            assertThat(verdict.json().get("equal").asBoolean())
                    .as(verdict.text())
                    .isTrue();
            cluster.assertQuietLogs();
        } finally {
            cluster.destroy();
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aClusterWhoseNodesAreKilledMeansTheSameAsPlainSqlite(long seed) throws Exception {
        long kill = seed / KILL_EVERY;
        long killAt = seed % KILL_EVERY == 0 ? kill * 7 % DifferentialSequence.STEPS : -1;
        if (killAt >= 0) {
            awaitAll();
        } else if (allAreThere()) {
            away = DifferentialSequence.NOBODY;
        }
        try (DifferentialSequence sequence = new DifferentialSequence(cluster.files, seed)) {
            sequence.avoid(away);
            sequence.begin();
            for (int step = 0; step < DifferentialSequence.STEPS; step++) {
                Oracle.Step next = sequence.next();
                if (step == killAt) {
                    int leader = cluster.leader();
                    away = kill % 2 == 0 ? leader : cluster.others(leader)[0];
                    KILLS.add(away == leader ? "the leader" : "a follower");
                    sequence.avoid(away);
                    killDuring(next, sequence);
                    if (kill % 4 >= 2) {
                        loseData();
                        sequence.avoid(DifferentialSequence.NOBODY);
                    } else {
                        cluster.start(away);
                    }
                } else {
                    sequence.run(next);
                }
            }
            sequence.compareContent();
        }
    }

    /**
     * Deletes the killed node's data and waits until it has rejoined. Rejoining changes the membership, which would end
     * open transactions.
     */
    private static void loseData() throws IOException {
        KILLS.add("with its data");
        cluster.files.remove("lightraft-" + away + ".*");
        awaitAll();
    }

    private static void awaitAll() throws IOException {
        cluster.startAll();
        await().atMost(LocalCluster.TIMEOUT).until(ClusterDifferentialIT::allAreThere);
        away = DifferentialSequence.NOBODY;
    }

    /**
     * Kills a node during a step, which must still get the right answer. A transaction would end with the leader, so it
     * starts after the kill.
     */
    private static void killDuring(Oracle.Step step, DifferentialSequence sequence) throws Exception {
        CompletableFuture<Void> death = CompletableFuture.runAsync(() -> {
            try {
                cluster.node(away).kill();
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
        if (step.isTransaction()) {
            death.join();
        }
        sequence.run(step);
        death.join();
    }

    /**
     * Whether all nodes are back. A node that lost its data has no vote until it has caught up, and no other node may
     * be killed before then.
     */
    private static boolean allAreThere() throws IOException {
        if (away == DifferentialSequence.NOBODY) {
            return true;
        }
        if (!cluster.node(away).isReady()) {
            return false;
        }
        for (JsonNode member : cluster.http(away).raft().get("members")) {
            if (!member.get("role").asString().equals("VOTER")) {
                return false;
            }
        }
        return true;
    }
}
