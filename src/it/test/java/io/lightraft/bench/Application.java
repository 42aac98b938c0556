package io.lightraft.bench;

import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;

/** Runs workloads against the database at one JDBC URL, and checks that they leave the right data. */
final class Application {

    private static final int THREADS = 32;
    private static final int PAUSE_MICROS = 500;

    final String name;
    private final String url;
    private long commits;
    private long retries;

    Application(String name, String url) {
        this.name = name;
        this.url = url;
    }

    void createTables() throws SQLException {
        try (AppSession session = connect(0, 0)) {
            Shop.create(session);
            Forum.create(session);
            Warehouses.create(session);
        }
    }

    void checkSums() throws SQLException {
        try (AppSession session = connect(0, 0)) {
            Shop.check(session);
            Forum.check(session);
            Warehouses.check(session);
        }
    }

    /** Returns the commits per second. */
    double perSecond(AppWorkload workload, Load.Timing timing) throws Exception {
        if (workload.commitCount == null) {
            return run(workload, timing);
        }
        try (AppSession checker = connect(0, 0)) {
            long offset = checker.select(workload.commitCount) - commits;
            double perSecond = run(workload, timing);
            checker.checkEqual(workload.commitCount, "SELECT " + (offset + commits));
            return perSecond;
        }
    }

    String describeRetries() {
        return String.format(Locale.ROOT, "%s %,d in %,d transactions", name, retries, commits);
    }

    private double run(AppWorkload workload, Load.Timing timing) throws Exception {
        boolean isTpcc = workload == AppWorkload.TPCC;
        List<AppSession> sessions = new ArrayList<>();
        for (int thread = 0; thread < (isTpcc ? Warehouses.TERMINALS : THREADS); thread++) {
            sessions.add(connect(thread, isTpcc ? 0 : PAUSE_MICROS));
        }
        double perSecond = Load.perSecond(sessions.size(), timing, thread -> new Load.Client() {
            @Override
            public void once(long n) throws SQLException {
                sessions.get(thread)
                        .transact(
                                workload.bodyOf(thread),
                                ThreadLocalRandom.current().nextLong());
            }

            @Override
            public void close() throws SQLException {
                sessions.get(thread).close();
            }
        });
        for (AppSession session : sessions) {
            commits += session.commits;
            retries += session.retries;
        }
        return perSecond;
    }

    private AppSession connect(int number, int pauseMicros) throws SQLException {
        return new AppSession(DriverManager.getConnection(url), number, pauseMicros);
    }
}
