package io.lightraft.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Driver;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rarer ways of mixing releases, and those before the previous one. */
@Tag("thorough")
class OldReleasesIT extends UpgradeTestSupport {

    @Test
    void aClusterFromBeforeReadLeasesGetsThemOnlyWhenAsked() throws Exception {
        oldJar = jarOf("before-leases");
        upgradeNodeByNode();

        assertThat(cluster.http(0).get("/admin/settings").text()).contains("\"readLeases\":\"none\"");
        assertThat(cluster.http(0)
                        .post("/admin/settings", "{\"readLeases\":\"all\"}")
                        .status())
                .isEqualTo(200);
        lead(1);
        assertNothingLostAndFilesEqual();
    }

    @Test
    void transactionsWithRowLocksGoOnWhileAClusterKeepsRules8() throws Exception {
        oldJar = jarOf("before-write-sets");
        assertUpgradeFailsNoTransactionWithRowLocks();
    }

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

    @Test
    void firstDriverLosesNoTransferWhenLeadersOfThisReleaseChange() throws Exception {
        Driver first = driverBeside(jarOf("first-driver"));
        start(newJar, newJar, newJar);
        startClients("first driver", first, cluster.files.jdbcUrl(), "");
        lead(1);

        cluster.node(1).kill();
        cluster.leaderBesides(1);
        ledger.awaitMore(TRANSFERS_PER_STEP);
        cluster.start(1, newJar).awaitReady();
        lead(1);

        assertNothingLostAndFilesEqual();
    }
}
