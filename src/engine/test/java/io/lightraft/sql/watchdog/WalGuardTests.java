package io.lightraft.sql.watchdog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.sql.SingleNode;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.transaction.connection.UnseenWrites;
import io.lightraft.sql.watchdog.OpenSnapshot.Kind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Drives a guard of its own, so that its time passes only when the test says so. */
class WalGuardTests {

    @Test
    void nobodyWaitsWhileTheHolderOfTheWriteLockMayBeWaitingForThem(@TempDir Path directory) {
        try (SingleNode node = new SingleNode(directory, 4);
                SqlSession report = new SqlSession(node.database, ReadOptions.DEFAULT);
                SqlSession migration = new SqlSession(node.database, ReadOptions.DEFAULT)) {
            migration.run("CREATE TABLE t(a); INSERT INTO t VALUES(0)");
            report.run("BEGIN READONLY; SELECT a FROM t");
            while (!node.machine.walRestart().isDue()) {
                migration.run("UPDATE t SET a = randomblob(4000000)");
            }
            UnseenWrites leader = node.transactions.unseenWrites();
            WalGuard guard = new WalGuard(node.machine.walRestart(), Runnable::run);
            guard.letReadersPassWhile(leader::isLockHolderIdle);
            OpenSnapshot open = new OpenSnapshot(Kind.TRANSACTION, () -> "a report");
            assertThat(heldBackAfterAMoment(guard, open)).containsExactly(true, true);

            migration.run("BEGIN IMMEDIATE; ALTER TABLE t ADD note");
            await().until(leader::isLockHolderIdle);
            assertThat(heldBackAfterAMoment(guard, open)).containsExactly(false, false);

            migration.run("COMMIT");
            assertThat(heldBackAfterAMoment(guard, open)).containsExactly(true, true);
        }
    }

    private static List<Boolean> heldBackAfterAMoment(WalGuard guard, OpenSnapshot open) {
        for (int tick = 0; tick < 10; tick++) {
            guard.tick(50, List.of(open));
        }
        return List.of(guard.holdsBack(Kind.QUERY), guard.holdsBack(Kind.TRANSACTION));
    }
}
