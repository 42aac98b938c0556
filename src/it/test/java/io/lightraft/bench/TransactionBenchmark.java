package io.lightraft.bench;

import static java.util.Locale.ROOT;

import java.io.BufferedReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Measures the transactions of applications, statement by statement over JDBC, on Lightraft and on PostgreSQL with
 * synchronous replication. Prints Markdown tables. {@code docs/testing.md} has the command and its options.
 */
final class TransactionBenchmark {

    private TransactionBenchmark() {}

    public static void main(String[] args) throws Exception {
        List<AppSystem> systems = new ArrayList<>(chosen("systems", AppSystem.class));
        if (!PostgresCluster.isAvailable() && systems.removeIf(AppSystem::isPostgres)) {
            System.err.println("PostgreSQL is left out. Install it, and add its JDBC driver to the class path.");
        }
        Map<String, Map<AppSystem, AppFigures>> rows = new LinkedHashMap<>();
        for (AppSystem system : systems) {
            for (AppFigures figures : trial(system)) {
                rows.computeIfAbsent(figures.row(), row -> new LinkedHashMap<>())
                        .put(system, figures);
            }
        }
        print("transactions/s (ratio to PostgreSQL)", systems, rows, TransactionBenchmark::throughput);
        print(
                "retries per 100 commits",
                systems,
                rows,
                each(figures -> String.format(ROOT, "%.2f", figures.retryPercent())));
        print("p99 latency, ms", systems, rows, each(figures -> String.format(ROOT, "%,.0f", figures.p99Millis())));
        print(
                "CPU per round trip, microseconds: nodes + client",
                systems,
                rows,
                each(figures -> String.format(ROOT, "%,.0f + %,.0f", figures.nodeMicros(), figures.clientMicros())));
    }

    /** Returns the constants that a system property lists, or all of them if it is not set. */
    static <E extends Enum<E>> List<E> chosen(String property, Class<E> type) {
        String names = System.getProperty(property);
        if (names == null) {
            return List.of(type.getEnumConstants());
        }
        return Stream.of(names.toUpperCase(ROOT).replace('-', '_').split(","))
                .map(name -> Enum.valueOf(type, name))
                .toList();
    }

    private static List<AppFigures> trial(AppSystem system) throws Exception {
        Process trial = Jvm.running(AppTrial.class, system.name()).start();
        Runtime.getRuntime().addShutdownHook(new Thread(trial::destroy));
        List<AppFigures> figures = new ArrayList<>();
        try (BufferedReader output = trial.inputReader()) {
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                System.err.println(system.title + ": " + line);
                if (line.startsWith(AppFigures.PREFIX)) {
                    figures.add(AppFigures.parse(line));
                }
            }
        }
        if (trial.waitFor() != 0) {
            throw new IllegalStateException("The trial of " + system.title + " failed; see the error above.");
        }
        return figures;
    }

    private interface Cell {
        String of(AppSystem system, Map<AppSystem, AppFigures> row);
    }

    private static Cell each(Function<AppFigures, String> text) {
        return (system, row) -> text.apply(row.get(system));
    }

    private static String throughput(AppSystem system, Map<AppSystem, AppFigures> row) {
        double perSecond = row.get(system).perSecond();
        AppFigures postgres = row.get(AppSystem.POSTGRES);
        return postgres == null || system == AppSystem.POSTGRES
                ? String.format(ROOT, "%,.0f", perSecond)
                : String.format(ROOT, "%,.0f (%.2f)", perSecond, perSecond / postgres.perSecond());
    }

    private static void print(
            String title, List<AppSystem> systems, Map<String, Map<AppSystem, AppFigures>> rows, Cell cell) {
        System.out.println();
        printRow(title, systems.stream().map(system -> system.title));
        System.out.println("|---".repeat(systems.size() + 1) + "|");
        rows.forEach((name, row) -> printRow(name, systems.stream().map(system -> cell.of(system, row))));
    }

    private static void printRow(String name, Stream<String> cells) {
        System.out.println(cells.collect(Collectors.joining(" | ", "| " + name + " | ", " |")));
    }
}
