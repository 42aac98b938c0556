package io.lightraft.cluster.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.cluster.fixture.HttpSql;
import io.lightraft.cluster.fixture.LocalCluster;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The upgrade from the previous release. */
@Tag("thorough")
class RollingUpgradeIT extends UpgradeTestSupport {

    @Test
    void rollingUpgradeLosesNoTransferWhicheverReleaseLeads() throws Exception {
        upgradeNodeByNode();
        lead(1);
        assertNothingLostAndFilesEqual();
    }

    @Test
    void rollingUpgradeFailsNoTransactionWithRowLocksAndTriggers() throws Exception {
        assertUpgradeFailsNoTransactionWithRowLocks();
    }

    @Test
    void adminCallsAndSettingsWorkWhicheverReleaseLeads() throws Exception {
        start(oldJar, oldJar, oldJar);
        switchAutoAnalyze(1, 0);
        restart(0, newJar);
        awaitAutoAnalyze(0);

        lead(2);
        assertForwarded(0, 2);
        switchAutoAnalyze(0, 1);
        lead(0);
        assertForwarded(1, 0);
        switchAutoAnalyze(0, 0);
        switchAutoAnalyze(1, 1);
        switchAutoAnalyze(0, 0);
        restart(0, oldJar);
        awaitAutoAnalyze(0);

        for (int node = 0; node < 3; node++) {
            restart(node, newJar);
        }
        awaitNewestRules();
        awaitAutoAnalyze(0);
        switchAutoAnalyze(1, 1);
    }

    private void assertForwarded(int follower, int leader) throws IOException {
        assertThat(cluster.http(follower)
                        .get("/admin/transactions")
                        .json()
                        .path("leaderId")
                        .asInt(-1))
                .isEqualTo(leader);
        HttpSql.Reply refusal = cluster.http(follower).post("/admin/members/7/promote");
        assertThat(refusal.status()).isEqualTo(422);
        assertThat(refusal).isEqualTo(cluster.http(leader).post("/admin/members/7/promote"));
    }

    private void switchAutoAnalyze(int node, int value) {
        // A change whose outcome is unknown, as after a restart of the leader, can be sent again.
        await().atMost(LocalCluster.TIMEOUT)
                .until(() -> cluster.http(node)
                                .post("/admin/settings", "{\"autoAnalyze\":" + value + "}")
                                .status()
                        == 200);
        awaitAutoAnalyze(value);
    }

    private void awaitAutoAnalyze(int value) {
        await().atMost(LocalCluster.TIMEOUT).untilAsserted(() -> {
            for (int node = 0; node < 3; node++) {
                assertThat(cluster.http(node).get("/admin/settings").text()).contains("\"autoAnalyze\":" + value);
            }
        });
    }
}
