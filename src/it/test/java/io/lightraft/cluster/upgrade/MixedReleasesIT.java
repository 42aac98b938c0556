package io.lightraft.cluster.upgrade;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster that begins with nodes of both releases. */
@Tag("thorough")
class MixedReleasesIT extends UpgradeTestSupport {

    @Test
    void newClusterOfMixedReleasesCanGoBackAndThenUpgrade() throws Exception {
        start(newJar, newJar, oldJar);
        startClientsOfAllNodes();
        startClientsOfNode(0);
        lead(2);
        lead(1);

        restart(1, oldJar);
        lead(1);
        lead(0);

        restart(1, newJar);
        restart(2, newJar);
        awaitNewestRules();
        assertNothingLostAndFilesEqual();
    }
}
