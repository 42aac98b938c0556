package io.lightraft.bench;

import static java.util.Locale.ROOT;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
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

    private static final int ROUNDS = Integer.getInteger("rounds", 3);

    private TransactionBenchmark() {}

    public static void main(String[] args) throws Exception {
        List<AppSystem> systems = new ArrayList<>(chosen("systems", AppSystem.class));
        if (!PostgresCluster.isAvailable() && systems.removeIf(AppSystem::isPostgres)) {
            System.err.println("PostgreSQL is left out. Install it, and add its JDBC driver to the class path.");
        }
        Map<String, Row> rows = new LinkedHashMap<>();
        for (int round = 0; round < ROUNDS; round++) {
            for (AppSystem system : systems) {
                for (AppFigures figures : trial(system)) {
                    rows.computeIfAbsent(figures.row(), name -> new Row()).add(system, figures);
                }
            }
        }
        if (systems.contains(AppSystem.POSTGRES)) {
            print("ratio to PostgreSQL's transactions/s", systems, rows, TransactionBenchmark::ratio);
            drawRatios(systems.get(0), rows);
        }
        print("transactions/s", systems, rows, median("%,.0f", AppFigures::perSecond));
        print("retries per 100 commits", systems, rows, median("%.2f", AppFigures::retryPercent));
        print("p99 latency, ms", systems, rows, median("%,.0f", AppFigures::p99Millis));
        print("microseconds of the nodes' CPU per round trip", systems, rows, median("%,.0f", AppFigures::nodeMicros));
        print(
                "microseconds of the client's CPU per round trip",
                systems,
                rows,
                median("%,.0f", AppFigures::clientMicros));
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

    /** The measurements of one workload, from all systems and rounds. */
    private static final class Row {
        private final Map<AppSystem, List<AppFigures>> rounds = new EnumMap<>(AppSystem.class);

        void add(AppSystem system, AppFigures figures) {
            rounds.computeIfAbsent(system, first -> new ArrayList<>()).add(figures);
        }

        Sample sample(AppSystem system, Function<AppFigures, Double> figure) {
            return new Sample(rounds.get(system).stream().map(figure).toList());
        }

        Sample ratio(AppSystem system) {
            return sample(system, AppFigures::perSecond).relativeTo(sample(AppSystem.POSTGRES, AppFigures::perSecond));
        }
    }

    private interface Cell {
        String of(AppSystem system, Row row);
    }

    private static Cell median(String format, Function<AppFigures, Double> figure) {
        return (system, row) -> row.sample(system, figure).median(format);
    }

    private static String ratio(AppSystem system, Row row) {
        return system == AppSystem.POSTGRES
                ? row.sample(system, AppFigures::perSecond).median("%,.0f/s")
                : row.ratio(system).medianAndRange("%.2f");
    }

    private static void drawRatios(AppSystem system, Map<String, Row> rows) throws IOException {
        Map<String, Double> ratios = new LinkedHashMap<>();
        rows.forEach((name, row) -> ratios.put(
                name.replaceFirst(".*?: ", "").replace("`", ""),
                row.ratio(system).median()));
        Files.writeString(Path.of("target", "performance.svg"), RatioPicture.of(ratios, "PostgreSQL"));
    }

    private static void print(String title, List<AppSystem> systems, Map<String, Row> rows, Cell cell) {
        System.out.println();
        printRow(title, systems.stream().map(system -> system.title));
        System.out.println("|---".repeat(systems.size() + 1) + "|");
        rows.forEach((name, row) -> printRow(name, systems.stream().map(system -> cell.of(system, row))));
    }

    private static void printRow(String name, Stream<String> cells) {
        System.out.println(cells.collect(Collectors.joining(" | ", "| " + name + " | ", " |")));
    }
}
