package io.lightraft.cluster.upgrade;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster that begins with nodes of both releases. */
@Tag("thorough")
class MixedReleasesIT extends UpgradeTestSupport {

    @Test
    void newClusterOfMixedReleasesCanGoBackAndThenUpgrade() throws Exception {
        // The founders of a cluster need the same seeds, and the default of this one has changed.
        Path toml = cluster.files.toml();
        Files.writeString(toml, Files.readString(toml).replace("[driver]\n", "[driver]\nforeignKeys = false\n"));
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
