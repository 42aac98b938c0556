package io.lightraft.cluster.replication;

import io.lightraft.LongRunning;
import io.lightraft.Seeds;
import io.lightraft.cluster.fixture.DifferentialSequence;
import io.lightraft.cluster.fixture.LocalCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Generated sequences of statements give the same results on a cluster as on plain SQLite. */
@Tag("thorough")
@LongRunning
class ClusterDifferentialTests {

    private static LocalCluster cluster;

    static long[] seeds() {
        return Seeds.upTo(40);
    }

    @BeforeAll
    static void start() {
        cluster = LocalCluster.shared();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aClusterMeansTheSameAsPlainSqlite(long seed) throws Exception {
        try (DifferentialSequence sequence = new DifferentialSequence(cluster.files, seed)) {
            sequence.begin();
            for (int step = 0; step < DifferentialSequence.STEPS; step++) {
                sequence.run(sequence.next());
            }
            sequence.compareContent();
        }
    }
}
