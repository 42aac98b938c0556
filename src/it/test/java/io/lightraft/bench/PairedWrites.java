package io.lightraft.bench;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * Writes to two running clusters in turn, and prints the ratio of the second to the first. This shows the cost of a
 * setting that only one of them has. The order alternates from pair to pair.
 *
 * <p>Usage: {@code PairedWrites CLIENTS SECONDS PAIRS HOST:PORT,… HOST:PORT,…}
 */
final class PairedWrites {

    private PairedWrites() {}

    public static void main(String[] args) throws Exception {
        int clients = Integer.parseInt(args[0]);
        int seconds = Integer.parseInt(args[1]);
        List<List<String>> clusters = List.of(Arrays.asList(args[3].split(",")), Arrays.asList(args[4].split(",")));
        for (List<String> cluster : clusters) {
            try (HttpConnection setUp = new HttpConnection(cluster.get(0))) {
                setUp.post("/db/execute", "[\"CREATE TABLE IF NOT EXISTS bench(id INTEGER PRIMARY KEY, name TEXT)\"]");
            }
            writesPerSecond(clients, 30, cluster);
        }
        List<Double> ratios = new ArrayList<>();
        for (int pair = 0; pair < Integer.parseInt(args[2]); pair++) {
            double[] writes = new double[2];
            for (int turn = 0; turn < 2; turn++) {
                int cluster = (pair + turn) % 2;
                writes[cluster] = writesPerSecond(clients, seconds, clusters.get(cluster));
            }
            ratios.add(writes[1] / writes[0]);
            System.out.printf("%.0f %.0f writes/s, ratio %.3f%n", writes[0], writes[1], writes[1] / writes[0]);
        }
        Collections.sort(ratios);
        int middle = ratios.size() / 2;
        double median = ratios.size() % 2 == 1 ? ratios.get(middle) : (ratios.get(middle - 1) + ratios.get(middle)) / 2;
        System.out.printf("median of %d pairs: %.3f%n", ratios.size(), median);
    }

    private static double writesPerSecond(int clients, int seconds, List<String> addresses) throws Exception {
        return Load.run(
                        clients,
                        1,
                        seconds,
                        new HttpRequests(
                                addresses,
                                "/db/execute",
                                (client, n) -> "[[\"INSERT INTO bench(name) VALUES(?)\",\"client " + client + " row "
                                        + n + "\"]]"))
                .perSecond();
    }
}
