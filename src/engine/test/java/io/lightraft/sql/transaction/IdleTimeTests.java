package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operators see how long a transaction's program has sent nothing. */
class IdleTimeTests {

    @Test
    void renewingALeaseKeepsATransactionButDoesNotEndItsIdleTime(@TempDir Path directory) {
        try (ScriptedLeader leader = new ScriptedLeader(directory.resolve("leader.sqlite"))) {
            leader.create("CREATE TABLE t(x)");
            leader.time.stop();
            Client client = leader.client("BEGIN ISOLATION LEVEL READ COMMITTED WITH LEASE", "INSERT INTO t VALUES(1)");
            for (int i = 0; i < 4; i++) {
                leader.advance(Duration.ofSeconds(5));
                client.run("RENEW LEASE");
            }
            assertThat(idleMillis(leader)).isEqualTo(20_000L);

            client.run("INSERT INTO t VALUES(2)");

            assertThat(idleMillis(leader)).isZero();
        }
    }

    private static long idleMillis(ScriptedLeader leader) {
        return leader.server.report().open().get(0).idleMillis();
    }
}
