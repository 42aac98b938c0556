package io.lightraft.bench;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.lightraft.bench.Load.Client;
import io.lightraft.bench.Load.Result;
import io.lightraft.bench.Load.Workload;
import java.util.Arrays;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Measures the JDBC driver's overhead. It sends the same statements to a running cluster, in turn through {@link
 * JdbcTemplate} with a pool and as the load generator's plain HTTP requests.
 *
 * <p>Usage: {@code JdbcBenchmark SECONDS HOST:PORT...}
 */
final class JdbcBenchmark {

    private static final int ROWS = 10_000;
    private static final int[] CLIENTS = {1, 16, 64};
    private static final String INSERT = "INSERT INTO jdbc_bench(name) VALUES(?)";
    private static final String SELECT = "SELECT name FROM jdbc_bench WHERE id = ?";

    private JdbcBenchmark() {}

    public static void main(String[] args) throws Exception {
        int seconds = Integer.parseInt(args[0]);
        List<String> addresses = Arrays.asList(args).subList(1, args.length);
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl("jdbc:lightraft://" + String.join(",", addresses) + "/");
        config.setDriverClassName("io.lightraft.jdbc.Driver"); // only the driver's jar has the service file
        config.setMaximumPoolSize(CLIENTS[CLIENTS.length - 1]);
        try (HikariDataSource pool = new HikariDataSource(config)) {
            JdbcTemplate jdbc = new JdbcTemplate(pool);
            jdbc.execute("CREATE TABLE IF NOT EXISTS jdbc_bench(id INTEGER PRIMARY KEY, name TEXT)");
            jdbc.update("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < " + ROWS
                    + ") INSERT OR IGNORE INTO jdbc_bench SELECT i, 'row ' || i FROM n");
            Workload updates = of((client, n) -> jdbc.update(INSERT, "client " + client + " row " + n));
            Workload queries = of((client, n) -> jdbc.queryForObject(SELECT, String.class, id(client, n)));
            Workload writes = new HttpRequests(
                    addresses,
                    "/db/execute",
                    (client, n) -> "[[\"" + INSERT + "\",\"client " + client + " row " + n + "\"]]");
            Workload reads = new HttpRequests(
                    addresses, "/db/query", (client, n) -> "[[\"" + SELECT + "\"," + id(client, n) + "]]");
            for (int clients : CLIENTS) {
                compare("update", clients, seconds, writes, updates);
                compare("queryForObject", clients, seconds, reads, queries);
            }
        }
    }

    private interface Call {
        void of(int client, long n);
    }

    private static Workload of(Call call) {
        return client -> new Client() {
            @Override
            public void once(long n) {
                call.of(client, n);
            }

            @Override
            public void close() {}
        };
    }

    private static long id(int client, long n) {
        return 1 + (client * 7919L + n * 31) % ROWS;
    }

    private static void compare(String name, int clients, int seconds, Workload http, Workload jdbc)
            throws InterruptedException {
        int warmUp = Integer.getInteger("warmUpSeconds", 5);
        Result plain = Load.run(clients, warmUp, seconds, http);
        Result driver = Load.run(clients, warmUp, seconds, jdbc);
        System.out.printf(
                "%s, %d clients: %.0f/s by HTTP, %.0f/s by JDBC, ratio %.2f; half within %d and %d us%n",
                name,
                clients,
                plain.perSecond(),
                driver.perSecond(),
                driver.perSecond() / plain.perSecond(),
                plain.p50Micros(),
                driver.p50Micros());
    }
}
