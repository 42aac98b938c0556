package io.lightraft.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Single writes and reads, the start, failover and memory, beside etcd. */
final class EtcdComparison {

    private static final Load.Timing FIRST_SECONDS = new Load.Timing(Duration.ZERO, Duration.ofSeconds(10));

    enum Row {
        WRITES("writes, 64 clients", Work.WRITES, 64),
        HTTP_WRITES("writes by HTTP, 64 clients", Work.HTTP_WRITES, 64),
        ONE_WRITER("writes, 1 client", Work.WRITES, 1),
        FOLLOWER_WRITES("writes at a follower, 64 clients", Work.WRITES, 64),
        ONE_FOLLOWER_WRITER("writes at a follower, 1 client", Work.WRITES, 1),
        READS("linearizable reads, 64 clients", Work.READS, 64),
        HTTP_READS("linearizable reads by HTTP, 64 clients", Work.HTTP_READS, 64),
        ONE_READER("linearizable reads, 1 client", Work.READS, 1),
        /** Needs a new cluster in each round, which then serves for the failover. */
        START("writes in the 10 s after the first answer, 64 clients", Work.WRITES, 64),
        /** Needs a new cluster too. A node of ours answers SQL before the rest of it has started. */
        HEALTHY("writes in the 10 s after the health check passes, 64 clients", Work.WRITES, 64);

        private final String title;
        private final Work work;
        private final int clients;

        Row(String title, Work work, int clients) {
            this.title = title;
            this.work = work;
            this.clients = clients;
        }

        private double perSecond(MeasuredCluster cluster, Load.Timing timing) throws Exception {
            int leader = cluster.awaitLeader();
            boolean atFollower = this == FOLLOWER_WRITES || this == ONE_FOLLOWER_WRITER;
            int node = atFollower ? MeasuredCluster.follower(leader) : leader;
            return Load.perSecond(clients, timing, cluster.workload(work, node));
        }
    }

    private final Options options;
    private final Table requests;
    private final Table costs;

    EtcdComparison(Options options) throws IOException {
        this.options = options;
        String peer = "etcd " + EtcdCluster.version();
        requests = new Table("requests", "requests/s", peer);
        costs = new Table("costs", "less is better", peer);
    }

    List<Table> measure() throws Exception {
        List<Row> rows = options.rowsOf(Row.class);
        measureWarm(rows.stream()
                .filter(row -> row != Row.START && row != Row.HEALTHY)
                .toList());
        if (rows.contains(Row.START)) {
            measureNewClusters();
        }
        if (rows.contains(Row.HEALTHY)) {
            measureHealthyClusters();
        }
        if (rows.containsAll(List.of(Row.START, Row.HEALTHY, Row.WRITES))) {
            requests.addNote("In the last two rows, Lightraft reaches %s and %s of its own warm rate."
                    .formatted(shareOfWarmRate(Row.START), shareOfWarmRate(Row.HEALTHY)));
        }
        return List.of(requests, costs);
    }

    private String shareOfWarmRate(Row row) {
        Sample warm = requests.row(Row.WRITES.title).ours();
        return requests.row(row.title).ours().relativeTo(warm).medianAndRange("%.2f");
    }

    private void measureWarm(List<Row> rows) throws Exception {
        try (MeasuredCluster ours = new LightraftCluster(options.script(), MeasuredCluster.NODES);
                MeasuredCluster etcd = new EtcdCluster()) {
            ours.start();
            etcd.start();
            Settling.settle(() -> {
                for (Row row : rows) {
                    row.perSecond(ours, options.shareOfWarmUp(rows.size()));
                    row.perSecond(etcd, options.shareOfWarmUp(2 * rows.size())); // only jetcd has to be compiled
                }
            });
            for (int round = 0; round < options.rounds(); round++) {
                for (Row row : rows) {
                    Table.Pair rates = requests.row(row.title);
                    rates.ours().measure(() -> row.perSecond(ours, options.round()));
                    rates.theirs().measure(() -> row.perSecond(etcd, options.round()));
                }
                Table.Pair memory = costs.row("MB of resident memory, at the leader");
                memory.ours().measure(() -> ours.residentMegabytes(ours.awaitLeader()));
                memory.theirs().measure(() -> etcd.residentMegabytes(etcd.awaitLeader()));
            }
        }
    }

    private void measureHealthyClusters() throws Exception {
        Table.Pair rates = requests.row(Row.HEALTHY.title);
        for (int round = 0; round < options.rounds(); round++) {
            measureHealthy(new LightraftCluster(options.script(), MeasuredCluster.NODES), rates.ours());
            measureHealthy(new EtcdCluster(), rates.theirs());
        }
    }

    private static void measureHealthy(MeasuredCluster cluster, Sample rate) throws Exception {
        try (cluster) {
            cluster.start();
            cluster.checkHealth();
            rate.measure(() -> Row.HEALTHY.perSecond(cluster, FIRST_SECONDS));
        }
    }

    private void measureNewClusters() throws Exception {
        Table.Pair rates = requests.row(Row.START.title);
        Table.Pair failover = costs.row("ms from a killed leader to the next write");
        for (int round = 0; round < options.rounds(); round++) {
            measureNew(new LightraftCluster(options.script(), MeasuredCluster.NODES), rates.ours(), failover.ours());
            measureNew(new EtcdCluster(), rates.theirs(), failover.theirs());
        }
    }

    private static void measureNew(MeasuredCluster cluster, Sample rate, Sample failover) throws Exception {
        try (cluster) {
            cluster.start();
            rate.measure(() -> Row.START.perSecond(cluster, FIRST_SECONDS));
            failover.measure(() -> Failover.millisUntilWritten(cluster));
        }
    }
}
