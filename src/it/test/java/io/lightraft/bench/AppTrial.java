package io.lightraft.bench;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Starts one system, runs the workloads on it, checks the data, and prints a line for each measurement. Each trial has
 * its own JVM, so that no system finds its driver warmed up by another.
 */
final class AppTrial {

    private static final int THREADS = Integer.getInteger("threads", 32);
    private static final int PAUSE_MICROS = Integer.getInteger("pauseMicros", 500);
    private static final int SECONDS = Integer.getInteger("seconds", 5);
    private static final int WARM_UP_SECONDS = Integer.getInteger("warmUpSeconds", 8);
    private static final int COLD_SECONDS = Integer.getInteger("coldSeconds", 10);

    /** Lets the threads get out of step before a warm measurement begins. */
    private static final int RAMP_UP_SECONDS = 1;

    private final JdbcCluster cluster;
    private final AppSession checker;

    private AppTrial(JdbcCluster cluster, AppSession checker) {
        this.cluster = cluster;
        this.checker = checker;
    }

    public static void main(String[] args) throws Exception {
        AppSystem system = AppSystem.valueOf(args[0]);
        // PostgreSQL has no JIT compiler to wait for.
        int warmUpSeconds = system.isPostgres() ? Math.min(1, WARM_UP_SECONDS) : WARM_UP_SECONDS;
        try (JdbcCluster cluster = system.start.call();
                AppSession checker = new AppSession(cluster.connect(), 0, 0)) {
            new AppTrial(cluster, checker)
                    .run(TransactionBenchmark.chosen("workloads", AppWorkload.class), warmUpSeconds);
        }
    }

    private void run(List<AppWorkload> workloads, int warmUpSeconds) throws Exception {
        Shop.create(checker);
        Forum.create(checker);
        Warehouses.create(checker);
        if (COLD_SECONDS > 0) {
            String when = "the first " + COLD_SECONDS + " s after a start";
            System.out.println(measure(workloads.get(0), when, 0, COLD_SECONDS).line());
        }
        if (warmUpSeconds > 0) {
            for (AppWorkload workload : workloads) {
                measure(workload, "warm-up", 0, warmUpSeconds);
            }
        }
        for (AppWorkload workload : workloads) {
            System.out.println(measure(workload, workload.description, RAMP_UP_SECONDS, SECONDS)
                    .line());
        }
        Shop.check(checker);
        Forum.check(checker);
        Warehouses.check(checker);
        System.out.println("all sums are correct");
    }

    private AppFigures measure(AppWorkload workload, String note, int rampUpSeconds, int seconds) throws Exception {
        String commitCount = workload.commitCount;
        long countBefore = commitCount == null ? 0 : checker.select(commitCount);
        List<AppSession> sessions = new ArrayList<>();
        boolean isTpcc = workload == AppWorkload.TPCC;
        for (int thread = 0; thread < (isTpcc ? Warehouses.TERMINALS : THREADS); thread++) {
            sessions.add(new AppSession(cluster.connect(), thread, isTpcc ? 0 : PAUSE_MICROS));
        }
        List<CpuClock> nodes = cluster.processes().map(CpuClock::new).toList();
        CpuClock client = new CpuClock(ProcessHandle.current());
        Load.Result result = load(workload, sessions, rampUpSeconds, seconds);
        double nodeMicros = nodes.stream().mapToLong(CpuClock::micros).sum();
        double clientMicros = client.micros();
        long commits = 0;
        long retries = 0;
        long roundTrips = 0;
        for (AppSession session : sessions) {
            commits += session.commits;
            retries += session.retries;
            roundTrips += session.roundTrips;
            session.close();
        }
        if (commitCount != null) {
            checker.checkEqual(commitCount, "SELECT " + (countBefore + commits));
        }
        return new AppFigures(
                "`" + workload.name().toLowerCase(Locale.ROOT) + "`: " + note,
                result.perSecond(),
                result.p99Micros() / 1e3,
                100.0 * retries / commits,
                nodeMicros / roundTrips,
                clientMicros / roundTrips);
    }

    private static Load.Result load(AppWorkload workload, List<AppSession> sessions, int rampUpSeconds, int seconds)
            throws InterruptedException, SQLException {
        Queue<SQLException> failures = new ConcurrentLinkedQueue<>();
        Load.Result result = Load.run(sessions.size(), rampUpSeconds, seconds, thread -> new Load.Client() {
            @Override
            public void once(long n) throws IOException {
                try {
                    sessions.get(thread)
                            .transact(
                                    workload.bodyOf(thread),
                                    ThreadLocalRandom.current().nextLong());
                } catch (SQLException e) {
                    failures.add(e);
                    throw new IOException(e);
                }
            }

            @Override
            public void close() {
                // The session stays open until its server process's CPU time has been read.
            }
        });
        if (!failures.isEmpty()) {
            throw failures.remove();
        }
        return result;
    }

    /** Counts a process's CPU time from now on. It shows 0 once the process has exited. */
    private record CpuClock(ProcessHandle process, Duration start) {

        CpuClock(ProcessHandle process) {
            this(process, process.info().totalCpuDuration().orElse(Duration.ZERO));
        }

        long micros() {
            return process.info().totalCpuDuration().orElse(start).minus(start).toNanos() / 1_000;
        }
    }
}
