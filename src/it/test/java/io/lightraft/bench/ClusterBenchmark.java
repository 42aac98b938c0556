package io.lightraft.bench;

import java.util.List;
import java.util.stream.Stream;

/**
 * Measures three Lightraft nodes and then, if etcd is on the PATH, three etcd nodes under the same load. Prints a
 * Markdown table with their ratios, which depend less on the machine than absolute figures do.
 *
 * <p>Usage, after packaging: {@code java io.lightraft.bench.ClusterBenchmark [SECONDS [ROUNDS
 * [NAME...]]]}. SECONDS is the length of each measurement (5). ROUNDS is how often everything runs (3); the medians are
 * printed. Each NAME selects measurements by a part of their name (all). For example, {@code 5 1 "Lightraft: writes/s,
 * 64 clients"} also leaves out etcd.
 *
 * <p>Alternatively, {@code -Dageing=MINUTES} shows how Lightraft behaves over time, and {@code -Dsize=MB} how it
 * behaves with much data.
 */
final class ClusterBenchmark {

    private static final int AGEING_MINUTES = Integer.getInteger("ageing", 0);
    private static final int SIZE_MEGABYTES = Integer.getInteger("size", 0);

    private ClusterBenchmark() {}

    public static void main(String[] args) throws Exception {
        int seconds = args.length > 0 ? Integer.parseInt(args[0]) : 5;
        int rounds = args.length > 1 ? Integer.parseInt(args[1]) : 3;
        if (AGEING_MINUTES > 0) {
            Ageing.measure(AGEING_MINUTES);
        } else if (SIZE_MEGABYTES > 0) {
            LargeTable.measure(SIZE_MEGABYTES, seconds);
        } else {
            compare(seconds, rounds, Stream.of(args).skip(2).toList());
        }
    }

    private static void compare(int seconds, int rounds, List<String> wanted) throws Exception {
        Figures figures = new Figures();
        for (int round = 0; round < rounds; round++) {
            try (Trial trial = new Trial(LightraftCluster.byScript(), seconds, wanted, figures)) {
                measure(trial);
            }
            if (EtcdCluster.isInstalled()) {
                try (Trial trial = new Trial(new EtcdCluster(), seconds, wanted, figures)) {
                    measure(trial);
                }
            }
        }
        figures.print();
    }

    private static void measure(Trial trial) throws Exception {
        trial.fromCold();
        trial.atLeader(Work.WRITES, 1, 64);
        trial.atLeader(Work.HTTP_WRITES, 64);
        trial.atFollower(Work.WRITES, 1, 64);
        trial.atLeader(Work.LINEARIZABLE_READS, 1, 64);
        trial.atLeader(Work.HTTP_READS, 64);
        trial.atLeader(Work.LOCAL_READS, 64);
        trial.atLeader(Work.HUNDRED_ROWS, 16);
        trial.atLeader(Work.NC_LINES, 64);
        trial.cpuOfAWrite(64);
        trial.failover();
    }
}
