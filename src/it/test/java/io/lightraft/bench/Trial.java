package io.lightraft.bench;

import io.lightraft.bench.Load.Result;
import java.io.IOException;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** The measurement of one cluster. The cluster is started and warmed up when the first figure is needed. */
final class Trial implements AutoCloseable {

    static final int WARM_UP_SECONDS = Integer.getInteger("warmUpSeconds", 30);

    private final MeasuredCluster cluster;
    private final int seconds;
    private final List<String> wanted;
    private final Figures figures;
    private boolean started;
    private boolean warm;

    /**
     * @param wanted parts of the names of the measurements to run; empty for all
     */
    Trial(MeasuredCluster cluster, int seconds, List<String> wanted, Figures figures) {
        this.cluster = cluster;
        this.seconds = seconds;
        this.wanted = wanted;
        this.figures = figures;
    }

    void fromCold() throws Exception {
        String name = "writes/s in the first 10 s, 64 clients";
        if (isWanted(name)) {
            start();
            // Warm up first, so as not to measure the JIT compiling the load generator.
            cluster.load(Work.WRITES, cluster.awaitLeader(), 64, 10, 0);
            cluster.restart();
            record(Work.WRITES, name, cluster.load(Work.WRITES, cluster.awaitLeader(), 64, 0, 10));
        }
    }

    void atLeader(Work work, int... clients) throws Exception {
        at("", leader -> leader, work, clients);
    }

    void atFollower(Work work, int... clients) throws Exception {
        at(" at a follower", MeasuredCluster::follower, work, clients);
    }

    private void at(String where, IntUnaryOperator node, Work work, int... clients) throws Exception {
        for (int count : clients) {
            String name = work.title + where + (count == 1 ? ", 1 client" : ", " + count + " clients");
            if (isWanted(name) && cluster.workload(work, 0).isPresent()) {
                warmUp();
                record(work, name, cluster.load(work, node.applyAsInt(cluster.awaitLeader()), count, 1, seconds));
            }
        }
    }

    void cpuOfAWrite(int... clients) throws Exception {
        if (isWanted("CPU of a write") && ThreadTimes.areKnown()) {
            warmUp();
            new CpuBudget(cluster, seconds).print(clients);
        }
    }

    void failover() throws Exception {
        if (isWanted("ms from a killed leader to the next write")) {
            warmUp();
            Failover.measure(cluster, figures);
        }
    }

    private boolean isWanted(String name) {
        return wanted.isEmpty() || wanted.stream().anyMatch((cluster.name() + ": " + name)::contains);
    }

    private void start() throws Exception {
        if (!started) {
            started = true;
            cluster.start();
        }
    }

    private void warmUp() throws Exception {
        start();
        if (!warm) {
            warm = true;
            for (Work work : List.of(Work.WRITES, Work.HTTP_WRITES, Work.LINEARIZABLE_READS, Work.HTTP_READS)) {
                if (cluster.workload(work, 0).isPresent()) {
                    cluster.load(work, cluster.awaitLeader(), 64, WARM_UP_SECONDS / 3, 0);
                }
            }
        }
    }

    private void record(Work work, String name, Result result) {
        figures.record(cluster, name, result.perSecond());
        if (work == Work.WRITES) {
            figures.record(cluster, name.replace("writes/s", "ms for 99 % of the writes"), result.p99Micros() / 1000.0);
        }
    }

    @Override
    public void close() throws IOException {
        cluster.close();
    }
}
