package io.lightraft.bench;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.sql.Driver;
import java.util.List;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.function.Function;

/** Two clusters of Lightraft that differ in one thing, and are measured in turn. */
final class OwnComparison {

    /** Lets the second cluster run beside the first. */
    private static final int OTHER_PORTS = 30;

    private interface Growth {
        void addTo(Application application) throws Exception;
    }

    private final Options options;

    OwnComparison(Options options) {
        this.options = options;
    }

    /** Compares {@code order} among hundreds of tables and a million rows with the same in the usual database. */
    List<Table> measureLargeDatabase() throws Exception {
        Table table =
                new Table("large", "transactions/s, among 300 tables and a million rows", "in the small database");
        return compare(
                table,
                List.of(AppWorkload.ORDER),
                Application::grow,
                options.script(),
                cluster -> new Application("the small database", cluster.recommendedUrl()));
    }

    /** Compares this build with an earlier one, each through its own driver. */
    List<Table> measureBeside(Path earlierScript) throws Exception {
        Table table = new Table("baseline", "transactions/s", "baseline");
        Path jar = earlierScript.toRealPath().resolveSibling("../lib/lightraft-jdbc-1.0.0-SNAPSHOT.jar");
        try (URLClassLoader classes =
                new URLClassLoader(new URL[] {jar.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
            Driver driver =
                    ServiceLoader.load(Driver.class, classes).findFirst().orElseThrow();
            return compare(
                    table,
                    options.rowsOf(AppWorkload.class),
                    application -> {},
                    earlierScript,
                    cluster -> new Application(
                            "baseline",
                            () -> driver.connect(cluster.url() + "?compatibility=postgresql-15", new Properties())));
        }
    }

    private List<Table> compare(
            Table table,
            List<AppWorkload> workloads,
            Growth growth,
            Path otherScript,
            Function<LightraftCluster, Application> otherApplication)
            throws Exception {
        try (LightraftCluster first = new LightraftCluster(options.script(), MeasuredCluster.NODES);
                LightraftCluster second =
                        new LightraftCluster(otherScript, MeasuredCluster.NODES, port -> port, OTHER_PORTS)) {
            first.start();
            second.start();
            try (Application ours = new Application("Lightraft", first.recommendedUrl());
                    Application other = otherApplication.apply(second)) {
                ours.createTables();
                other.createTables();
                growth.addTo(ours);
                Settling.settle(() -> {
                    for (AppWorkload workload : workloads) {
                        ours.perSecond(workload, options.shareOfWarmUp(2 * workloads.size()));
                        other.perSecond(workload, options.shareOfWarmUp(2 * workloads.size()));
                    }
                });
                for (int round = 0; round < options.rounds(); round++) {
                    for (AppWorkload workload : workloads) {
                        Table.Pair rates = table.row("`" + Options.nameOf(workload) + "`: " + workload.description);
                        rates.ours().measure(() -> ours.perSecond(workload, options.round()));
                        rates.theirs().measure(() -> other.perSecond(workload, options.round()));
                    }
                }
                ours.checkSums();
                other.checkSums();
                return List.of(table);
            }
        }
    }
}
