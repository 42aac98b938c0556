package io.lightraft.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;

/** Measures Lightraft beside its peers, and writes the tables of {@code docs/performance.md}, which has the usage. */
final class Benchmark {

    private enum Section {
        ZONES,
        REMOTE,
        SQLITE,
        ETCD,
        POSTGRES,
        LARGE,
        REPORTS,
        BASELINE,
        FIRST_MINUTE
    }

    /** These need an option, so they run only if they are named, and only print their tables. */
    private static final EnumSet<Section> ON_REQUEST = EnumSet.of(Section.BASELINE, Section.FIRST_MINUTE);

    private Benchmark() {}

    public static void main(String[] args) throws IOException {
        List<Section> sections;
        Options options;
        try {
            sections = args.length == 0
                    ? List.copyOf(EnumSet.complementOf(ON_REQUEST))
                    : Options.named(List.of(args), List.of(Section.values()));
            options = Options.fromSystemProperties();
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage());
            System.exit(2);
            return;
        }
        // The manual describes the default method, so other runs go to a copy.
        ResultsPage page =
                new ResultsPage(Path.of("docs"), Path.of(options.equals(Options.DEFAULT) ? "docs" : "target"));
        List<Section> failed = new ArrayList<>();
        for (Section section : sections) {
            long start = System.nanoTime();
            try {
                List<Table> tables = measure(section, options);
                for (Table table : tables) {
                    System.out.println(table.markdown());
                    if (!ON_REQUEST.contains(section)) {
                        page.write(table, conditions(options));
                    }
                }
                if (tables.stream().anyMatch(Table::hasFailures)) {
                    failed.add(section);
                }
            } catch (Exception e) {
                e.printStackTrace();
                failed.add(section);
            }
            System.err.println(Options.nameOf(section) + " took "
                    + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s");
        }
        failed.forEach(section -> System.err.println(Options.nameOf(section) + " failed; see the errors above"));
        System.exit(failed.isEmpty() ? 0 : 1);
    }

    private static List<Table> measure(Section section, Options options) throws Exception {
        return switch (section) {
            case ZONES -> new ZonesComparison(options).measure();
            case REMOTE -> new RemoteComparison(options).measure();
            case SQLITE -> new SqliteComparison(options).measure();
            case ETCD -> new EtcdComparison(options).measure();
            case POSTGRES -> new PostgresComparison(options).measure();
            case LARGE -> new OwnComparison(options).measureLargeDatabase();
            case REPORTS -> new ReportsComparison(options).measure();
            case BASELINE -> new OwnComparison(options).measureBeside(Options.baselineScript());
            case FIRST_MINUTE -> new FirstMinuteComparison(options).measure(Options.jvmOptions());
        };
    }

    private static String conditions(Options options) {
        return "%s rounds on %s: %s cores, %s %s, Java %s"
                .formatted(
                        options.rounds(),
                        LocalDate.now(ZoneOffset.UTC),
                        Runtime.getRuntime().availableProcessors(),
                        System.getProperty("os.name"),
                        System.getProperty("os.arch"),
                        Runtime.version().feature());
    }
}
