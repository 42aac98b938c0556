package io.lightraft.bench;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;

/** Runs workloads against the database behind JDBC, and checks that they leave the right data. */
final class Application implements AutoCloseable {

    /** @param pauseMicros how long each waits before a round trip */
    record Clients(int threads, int pauseMicros) {}

    interface Database {
        Connection connect() throws SQLException;
    }

    private static final Clients USUAL = new Clients(32, 500);
    private static final Clients TERMINALS = new Clients(Warehouses.TERMINALS, 0);

    final String name;
    private final Database database;
    /** Kept between measurements, as by an application, so that prepared statements stay prepared. */
    private final List<Connection> pool = new ArrayList<>();

    private long commits;
    private long retries;

    Application(String name, String url) {
        this(name, () -> DriverManager.getConnection(url));
    }

    Application(String name, Database database) {
        this.name = name;
        this.database = database;
    }

    void createTables() throws SQLException {
        try (AppSession session = connect()) {
            Shop.create(session);
            Forum.create(session);
            Warehouses.create(session);
        }
    }

    /** Adds hundreds of tables, and a million rows. */
    void grow() throws SQLException {
        try (AppSession session = connect()) {
            Shop.grow(session, /* tables= */ 300, /* invoices= */ 250_000);
        }
    }

    void checkSums() throws SQLException {
        try (AppSession session = connect()) {
            Shop.check(session);
            Forum.check(session);
            Warehouses.check(session);
        }
    }

    /** Returns the commits per second. */
    double perSecond(AppWorkload workload, Load.Timing timing) throws Exception {
        return perSecond(workload, workload == AppWorkload.TPCC ? TERMINALS : USUAL, timing);
    }

    double perSecond(AppWorkload workload, Clients clients, Load.Timing timing) throws Exception {
        if (workload.commitCount == null) {
            return run(workload, clients, timing);
        }
        try (AppSession checker = connect()) {
            long offset = checker.select(workload.commitCount) - commits;
            double perSecond = run(workload, clients, timing);
            checker.checkEqual(workload.commitCount, "SELECT " + (offset + commits));
            return perSecond;
        }
    }

    String describeRetries() {
        return String.format(Locale.ROOT, "%s %,d in %,d transactions", name, retries, commits);
    }

    private double run(AppWorkload workload, Clients clients, Load.Timing timing) throws Exception {
        while (pool.size() < clients.threads) {
            pool.add(database.connect());
        }
        List<AppSession> sessions = new ArrayList<>();
        for (int thread = 0; thread < clients.threads; thread++) {
            sessions.add(new AppSession(pool.get(thread), thread, clients.pauseMicros));
        }
        try {
            return Load.perSecond(
                    sessions.size(), timing, thread -> client(sessions.get(thread), workload.bodyOf(thread)));
        } catch (Exception e) {
            close(); // the next measurement gets new connections
            throw e;
        } finally {
            for (AppSession session : sessions) {
                commits += session.commits;
                retries += session.retries;
            }
        }
    }

    private static Load.Client client(AppSession session, AppSession.Body body) {
        return new Load.Client() {
            @Override
            public void once(long n) throws SQLException {
                try {
                    session.transact(body, ThreadLocalRandom.current().nextLong());
                } catch (SQLException e) {
                    session.close(); // the others may wait for its locks
                    throw e;
                }
            }

            @Override
            public void close() {
                // The connection stays in the pool.
            }
        };
    }

    private AppSession connect() throws SQLException {
        return new AppSession(database.connect(), 0, 0);
    }

    @Override
    public void close() throws SQLException {
        while (!pool.isEmpty()) {
            pool.remove(0).close();
        }
    }
}
