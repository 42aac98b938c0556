package io.lightraft.cluster;

import static org.assertj.core.api.Assertions.assertThat;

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
        start(oldJar, oldJar, oldJar);
        String url = JdbcFailOverTests.url(cluster.files) + "?isolation=read-committed";
        startClients("old driver", driverBeside(oldJar), url, "FOR UPDATE");
        startClients("new driver", new io.lightraft.jdbc.Driver(), url, "FOR UPDATE");
        lead(2);

        restart(0, newJar);
        lead(0);
        restart(1, newJar);
        lead(2);
        restart(2, newJar);
        awaitNewestRules();

        assertNothingLostAndFilesEqual();
        assertThat(ledger.failures()).isEmpty();
    }
}
