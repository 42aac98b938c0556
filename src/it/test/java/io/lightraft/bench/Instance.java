package io.lightraft.bench;

import io.lightraft.embedded.EmbeddedNode;
import io.lightraft.embedded.LightraftProperties;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * One instance of a web application, in a process of its own. {@link Instances} starts it, and sends it a line for each
 * command. Its arguments are a JDBC URL, or the addresses of three nodes and the index of the one that it embeds.
 */
final class Instance {

    static final String CREATE_TABLES = "create-tables";

    /** HikariCP's default. */
    private static final int CONNECTIONS = 10;

    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

    private final List<AppSession> pool = new ArrayList<>();

    private Instance(Callable<Connection> database) throws Exception {
        for (int i = 0; i < CONNECTIONS; i++) {
            pool.add(new AppSession(database.call(), i, 0));
        }
    }

    public static void main(String[] args) throws Exception {
        PrintStream answers = System.out;
        System.setOut(System.err); // for the node's log
        Instance instance =
                new Instance(args.length == 1 ? () -> DriverManager.getConnection(args[0]) : embed(args[0], args[1]));
        answers.println(0);
        Scanner commands = new Scanner(System.in, StandardCharsets.UTF_8);
        try {
            while (commands.hasNextLine()) {
                answers.println(instance.answer(commands.nextLine().split(" ", -1)));
            }
        } finally {
            answers.close(); // ends the benchmark's wait, even if the node's threads keep this process alive
        }
        System.exit(0);
    }

    /** Starts a node. The first one takes the lead, as PostgreSQL's primary is in the first zone too. */
    private static Callable<Connection> embed(String nodes, String index) {
        LightraftProperties properties = new LightraftProperties(
                Path.of("data" + index),
                List.of(nodes.split(",", -1)),
                index,
                /* secretFile= */ null,
                /* httpPort= */ null,
                /* ncPort= */ null,
                /* adminPasswordFile= */ null,
                START_TIMEOUT,
                /* memory= */ null,
                /* upgradeAfter= */ Duration.ofDays(7),
                Map.of("compatibility", "postgresql-15"),
                /* backup= */ null,
                /* limits= */ null);
        EmbeddedNode node = new EmbeddedNode(properties, failure -> System.exit(1));
        node.start();
        if (index.equals("0")) {
            node.lead(0, START_TIMEOUT);
        }
        return node.dataSource()::getConnection;
    }

    /** Takes {@link #CREATE_TABLES}, or a request's name, milliseconds, and requests per second (0 for no limit). */
    private double answer(String[] command) throws Exception {
        if (command[0].equals(CREATE_TABLES)) {
            WebRequest.createTables(pool.get(0));
            return 0;
        }
        return meanMicros(
                WebRequest.valueOf(command[0]),
                Duration.ofMillis(Long.parseLong(command[1])),
                Integer.parseInt(command[2]));
    }

    private double meanMicros(WebRequest request, Duration time, int perSecond) throws Exception {
        double meanPauseNanos = perSecond == 0 ? 0 : 1e9 * CONNECTIONS / perSecond;
        long endNanos = System.nanoTime() + time.toNanos();
        LongAdder nanos = new LongAdder();
        LongAdder requests = new LongAdder();
        List<Callable<Long>> users = new ArrayList<>();
        for (AppSession session : pool) {
            users.add(() -> {
                while (awaitArrival(meanPauseNanos, endNanos)) {
                    long start = System.nanoTime();
                    request.run(session, ThreadLocalRandom.current().nextLong());
                    nanos.add(System.nanoTime() - start);
                    requests.increment();
                }
                return session.commits;
            });
        }
        ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS);
        try {
            for (Future<Long> user : threads.invokeAll(users)) {
                user.get();
            }
        } finally {
            threads.shutdown();
        }
        return nanos.sum() / 1e3 / requests.sum();
    }

    /** Requests arrive at random times. Returns false if the next one would come after the end. */
    private static boolean awaitArrival(double meanPauseNanos, long endNanos) {
        long pauseNanos = (long) (ThreadLocalRandom.current().nextExponential() * meanPauseNanos);
        if (endNanos - System.nanoTime() < pauseNanos) {
            return false;
        }
        LockSupport.parkNanos(pauseNanos);
        return true;
    }
}
