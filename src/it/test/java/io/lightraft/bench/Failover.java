package io.lightraft.bench;

import io.lightraft.bench.Load.Client;
import io.lightraft.bench.Load.Workload;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Measures how long writes are impossible after the leader is killed, and how soon that node is ready again. */
final class Failover {

    private static final int KILLS = 5;

    private Failover() {}

    /** Kills the leader several times. Each time another node has to take over. */
    static void measure(MeasuredCluster cluster, Figures figures) throws Exception {
        for (int i = 0; i < KILLS; i++) {
            TimeUnit.SECONDS.sleep(2);
            int leader = cluster.awaitLeader();
            figures.record(cluster, "ms from a killed leader to the next write", untilWritten(cluster, leader));
            figures.record(cluster, "ms from a restart to ready", (double) cluster.restart(leader));
        }
    }

    /** Times the first successful write. A new attempt goes to a follower every 20 ms, without waiting for the last. */
    private static double untilWritten(MeasuredCluster cluster, int leader) throws Exception {
        Workload writes =
                cluster.workload(Work.WRITES, MeasuredCluster.follower(leader)).orElseThrow();
        CompletableFuture<Long> written = new CompletableFuture<>();
        long start = System.nanoTime();
        cluster.kill(leader);
        for (long n = 0; !written.isDone(); n++) {
            long number = n;
            new Thread(() -> {
                        try (Client client = writes.connect(0)) {
                            client.once(number);
                            written.complete(System.nanoTime());
                        } catch (IOException e) {
                            // There is no leader yet.
                        }
                    })
                    .start();
            TimeUnit.MILLISECONDS.sleep(20);
        }
        return (written.get() - start) / 1e6;
    }
}
