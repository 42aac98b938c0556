package io.lightraft.bench;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Compares writes per second with ten consoles open and with none, in pairs of runs whose order alternates. The
 * consoles are simulated by sending the page's requests, so that no browser uses the machine's processors.
 *
 * <p>Usage, after packaging: {@code java io.lightraft.bench.ConsoleBenchmark [SECONDS [PAIRS
 * [CLIENTS]]]}, with the seconds of each measurement (10), the number of pairs (6), and the number of writing clients
 * (64).
 */
final class ConsoleBenchmark {

    private static final int CONSOLES = 10;
    private static final int WARM_UP_SECONDS = 20;

    private ConsoleBenchmark() {}

    public static void main(String[] args) throws Exception {
        int seconds = args.length > 0 ? Integer.parseInt(args[0]) : 10;
        int pairs = args.length > 1 ? Integer.parseInt(args[1]) : 6;
        int clients = args.length > 2 ? Integer.parseInt(args[2]) : 64;
        List<Double> ratios = new ArrayList<>();
        try (MeasuredCluster cluster = LightraftCluster.byScript()) {
            cluster.start();
            int leader = cluster.awaitLeader();
            cluster.load(Work.WRITES, leader, clients, WARM_UP_SECONDS, 1);
            System.out.println("writes/s without a console, with " + CONSOLES + ", ratio");
            for (int pair = 0; pair < pairs; pair++) {
                double[] perSecond = new double[2];
                for (int turn = 0; turn < 2; turn++) {
                    int open = (pair + turn) % 2;
                    perSecond[open] = measure(cluster, leader, clients, seconds, open * CONSOLES);
                }
                ratios.add(perSecond[1] / perSecond[0]);
                System.out.printf("%8.0f %8.0f %6.3f%n", perSecond[0], perSecond[1], ratios.get(pair));
            }
        }
        ratios.sort(null);
        System.out.printf(
                "median of the ratios: %.3f, from %.3f to %.3f%n",
                ratios.get(pairs / 2), ratios.get(0), ratios.get(pairs - 1));
    }

    private static double measure(MeasuredCluster cluster, int leader, int clients, int seconds, int consoles)
            throws Exception {
        List<Thread> open = new ArrayList<>();
        for (int i = 0; i < consoles; i++) {
            Thread console = new Thread(new Console(cluster.address(i % MeasuredCluster.NODES)), "console-" + i);
            console.start();
            open.add(console);
        }
        double perSecond =
                cluster.load(Work.WRITES, leader, clients, 2, seconds).perSecond();
        for (Thread console : open) {
            console.interrupt();
            console.join();
        }
        return perSecond;
    }

    /** Polls the cluster's state once a second, until it is interrupted. */
    private record Console(String address) implements Runnable {

        @Override
        public void run() {
            try (HttpConnection connection = new HttpConnection(address)) {
                while (true) {
                    connection.get("/admin/cluster");
                    TimeUnit.SECONDS.sleep(1);
                }
            } catch (InterruptedException closed) {
                Thread.currentThread().interrupt();
            } catch (IOException e) {
                System.err.println("a console gave up: " + e.getMessage());
            }
        }
    }
}
