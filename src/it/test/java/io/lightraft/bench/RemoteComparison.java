package io.lightraft.bench;

import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Transactions over JDBC beside PostgreSQL, with the servers in different zones. The clients are close to all of them. */
final class RemoteComparison {

    private static final Duration ROUND_TRIP = Duration.ofMillis(2);
    private static final Set<AppWorkload> WORKLOADS =
            Set.of(AppWorkload.SAVE, AppWorkload.EDIT, AppWorkload.ORDER, AppWorkload.FIND, AppWorkload.LOCK);

    private static final Application.Clients ONE = new Application.Clients(1, 0);

    /** HikariCP's default. */
    private static final Application.Clients POOL = new Application.Clients(10, 0);

    private final Options options;
    private final List<AppWorkload> workloads;

    RemoteComparison(Options options) {
        this.options = options;
        workloads = options.rowsOf(AppWorkload.class).stream()
                .filter(WORKLOADS::contains)
                .toList();
    }

    List<Table> measure() throws Exception {
        try (Network network = new Network(ROUND_TRIP);
                PostgresCluster postgres = new PostgresCluster();
                LightraftCluster lightraft =
                        new LightraftCluster(options.script(), MeasuredCluster.NODES, network::distant)) {
            postgres.start(network.distant(PostgresCluster.PORT));
            lightraft.start();
            try (Application theirs = new Application("PostgreSQL " + postgres.version(), PostgresCluster.URL);
                    Application ours = new Application("Lightraft", lightraft.recommendedUrl())) {
                ours.createTables();
                theirs.createTables();
                Sample cold = new Sample("Lightraft, just started");
                for (AppWorkload workload : workloads) {
                    cold.measure(() -> ours.perSecond(workload, POOL, options.round()));
                }
                warmUp(ours, theirs);
                Sample settled = new Sample("Lightraft, settled");
                for (AppWorkload workload : workloads) {
                    settled.measure(() -> ours.perSecond(workload, POOL, options.round()));
                }
                Table table = compare(ours, theirs);
                table.addNote("Right after their start, the servers reach %s of their later rates with ten threads."
                        .formatted(cold.relativeTo(settled).medianAndRange("%.2f")));
                table.addNote(network.describeRoundTrip());
                ours.checkSums();
                theirs.checkSums();
                return List.of(table);
            }
        }
    }

    private void warmUp(Application ours, Application theirs) throws Exception {
        Settling.settle(() -> {
            for (AppWorkload workload : workloads) {
                ours.perSecond(workload, POOL, options.shareOfWarmUp(workloads.size()));
                ours.perSecond(workload, ONE, options.shareOfWarmUp(4 * workloads.size()));
                theirs.perSecond(workload, POOL, options.shareOfWarmUp(8 * workloads.size()));
            }
        });
    }

    private Table compare(Application ours, Application theirs) {
        Table table = new Table("remote", "transactions/s", theirs.name);
        for (int round = 0; round < options.rounds(); round++) {
            for (AppWorkload workload : workloads) {
                for (Application.Clients clients : List.of(ONE, POOL)) {
                    String threads = clients.equals(ONE) ? "1 thread" : clients.threads() + " threads";
                    Table.Pair rates = table.row("`" + Options.nameOf(workload) + "`, " + threads);
                    rates.ours().measure(() -> ours.perSecond(workload, clients, options.round()));
                    rates.theirs().measure(() -> theirs.perSecond(workload, clients, options.round()));
                }
            }
        }
        return table;
    }
}
