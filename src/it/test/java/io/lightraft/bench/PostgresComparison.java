package io.lightraft.bench;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The transactions of applications, statement by statement over JDBC, beside PostgreSQL. */
final class PostgresComparison {

    private static final Set<AppWorkload> IN_ALL_MODES = Set.of(AppWorkload.EDIT, AppWorkload.ORDER, AppWorkload.LOCK);

    private final Options options;
    private final List<AppWorkload> workloads;

    PostgresComparison(Options options) {
        this.options = options;
        workloads = options.rowsOf(AppWorkload.class);
    }

    List<Table> measure() throws Exception {
        try (PostgresCluster postgres = new PostgresCluster();
                LightraftCluster lightraft = new LightraftCluster(options.script(), MeasuredCluster.NODES)) {
            postgres.start(PostgresCluster.PORT);
            lightraft.start();
            try (Application theirs = new Application("PostgreSQL " + postgres.version(), PostgresCluster.URL);
                    Application ours = new Application("Lightraft", lightraft.recommendedUrl());
                    Application concurrent =
                            new Application("`begin=concurrent`", lightraft.url() + "?begin=concurrent");
                    Application byDefault = new Application("no options", lightraft.url())) {
                List<Application> otherModes = List.of(concurrent, byDefault);
                ours.createTables();
                theirs.createTables();
                Settling.settle(() -> warmUp(ours, theirs, otherModes));
                List<Table> tables = compare(ours, theirs, otherModes);
                ours.checkSums();
                theirs.checkSums();
                return tables;
            }
        }
    }

    private void warmUp(Application ours, Application theirs, List<Application> otherModes) throws Exception {
        for (AppWorkload workload : workloads) {
            ours.perSecond(workload, options.shareOfWarmUp(workloads.size()));
            theirs.perSecond(
                    workload, options.shareOfWarmUp(4 * workloads.size())); // only its driver has to be compiled
            if (IN_ALL_MODES.contains(workload)) {
                for (Application mode : otherModes) {
                    mode.perSecond(workload, options.shareOfWarmUp(workloads.size()));
                }
            }
        }
    }

    private List<Table> compare(Application ours, Application theirs, List<Application> otherModes) {
        Table transactions = new Table("transactions", "transactions/s", theirs.name);
        Table modes = new Table("modes", "transactions/s", theirs.name);
        for (int round = 0; round < options.rounds(); round++) {
            for (AppWorkload workload : workloads) {
                String name = "`" + Options.nameOf(workload) + "`";
                Table.Pair rates = transactions.row(name + ": " + workload.description);
                rates.ours().measure(() -> ours.perSecond(workload, options.round()));
                rates.theirs().measure(() -> theirs.perSecond(workload, options.round()));
                if (IN_ALL_MODES.contains(workload)) {
                    for (Application mode : otherModes) {
                        modes.row(name + ", " + mode.name, rates.theirs())
                                .ours()
                                .measure(() -> mode.perSecond(workload, options.round()));
                    }
                }
            }
        }
        transactions.addNote(retries(List.of(ours, theirs)));
        modes.addNote(retries(otherModes));
        return List.of(transactions, modes);
    }

    private static String retries(List<Application> applications) {
        return applications.stream()
                .map(Application::describeRetries)
                .collect(Collectors.joining("; ", "Retries after a conflict or a deadlock, in the whole run: ", "."));
    }
}
