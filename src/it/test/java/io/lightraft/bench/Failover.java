package io.lightraft.bench;

import java.io.IOException;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Measures how long writes are impossible after the leader is killed. */
final class Failover {

    private Failover() {}

    /** Times the first successful write. A new attempt goes to a follower every 20 ms, without waiting for the last. */
    static double millisUntilWritten(MeasuredCluster cluster) throws Exception {
        int leader = cluster.awaitLeader();
        Load.Workload writes = cluster.workload(Work.WRITES, MeasuredCluster.follower(leader));
        CompletableFuture<Long> written = new CompletableFuture<Long>().orTimeout(20, TimeUnit.SECONDS);
        ExecutorService attempts = Executors.newCachedThreadPool();
        try {
            long start = System.nanoTime();
            cluster.kill(leader);
            while (!written.isDone()) {
                attempts.execute(() -> {
                    try (Load.Client client = writes.connect(0)) {
                        client.once(0);
                        written.complete(System.nanoTime());
                    } catch (IOException | SQLException e) {
                        // There is no leader yet.
                    }
                });
                Thread.sleep(20);
            }
            return (written.get() - start) / 1e6;
        } finally {
            attempts.shutdownNow();
        }
    }
}
