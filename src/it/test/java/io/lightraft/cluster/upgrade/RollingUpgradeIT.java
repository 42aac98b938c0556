package io.lightraft.cluster.upgrade;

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
}
