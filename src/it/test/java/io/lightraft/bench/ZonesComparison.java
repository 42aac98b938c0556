package io.lightraft.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** Three instances of an application in three zones: each with the starter's node in it, or all with PostgreSQL. */
final class ZonesComparison {

    private static final Duration ROUND_TRIP = Duration.ofMillis(1);

    /** For each instance. It is far below what either system can do, so that no request waits for a processor. */
    private static final int REQUESTS_PER_SECOND = 30;

    private final Options options;
    private final List<WebRequest> requests;

    ZonesComparison(Options options) {
        this.options = options;
        requests = options.rowsOf(WebRequest.class);
    }

    List<Table> measure() throws Exception {
        try (Network network = new Network(ROUND_TRIP);
                PostgresCluster postgres = new PostgresCluster();
                Instances theirs = new Instances();
                Instances ours = new Instances()) {
            postgres.start(network.distant(PostgresCluster.PORT));
            theirs.startWithPostgres(network);
            ours.startWithNodes(network);
            Settling.settle(() -> warmUp(ours, theirs));
            List<Table> tables = compare(ours, theirs, "PostgreSQL " + postgres.version());
            tables.get(0).addNote(network.describeRoundTrip());
            return tables;
        }
    }

    private void warmUp(Instances ours, Instances theirs) throws IOException {
        Duration share = options.warmUp().dividedBy(requests.size());
        for (WebRequest request : requests) {
            ours.measure(request, share, 0);
            ours.measure(request, share.dividedBy(4), REQUESTS_PER_SECOND); // idle threads take other branches
            theirs.measure(request, share.dividedBy(4), 0);
        }
    }

    private List<Table> compare(Instances ours, Instances theirs, String peer) throws IOException {
        Table all = Table.ofTimes("zones", "µs per request, mean of all zones", peer);
        Table first = Table.ofTimes("first-zone", "µs per request, in the first zone", peer);
        for (int round = 0; round < options.rounds(); round++) {
            for (WebRequest request : requests) {
                String title = "`" + Options.nameOf(request) + "`: " + request.description;
                double[] our = ours.measure(request, options.time(), REQUESTS_PER_SECOND);
                double[] their = theirs.measure(request, options.time(), REQUESTS_PER_SECOND);
                all.row(title).ours().measure(() -> Arrays.stream(our).sum() / our.length);
                all.row(title).theirs().measure(() -> Arrays.stream(their).sum() / their.length);
                first.row(title).ours().measure(() -> our[0]);
                first.row(title).theirs().measure(() -> their[0]);
            }
        }
        return List.of(all, first);
    }
}
