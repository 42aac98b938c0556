package io.lightraft.bench;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;

/** Clients that send one request after another, each in its own thread. */
final class Load {

    private static final long LAST_ANSWER_SECONDS = 40;

    /** What clients do. */
    interface Workload {
        Client connect(int client) throws IOException, SQLException;
    }

    interface Client extends AutoCloseable {
        /** Sends the nth request and waits for the answer. */
        void once(long n) throws IOException, SQLException;

        @Override
        void close() throws IOException, SQLException;
    }

    /** @param rampUp how long the clients run before their answers are counted */
    record Timing(Duration rampUp, Duration counted) {}

    private final LongAdder answers = new LongAdder();
    private volatile boolean done;

    private Load() {}

    /** Returns the answers per second. Fails if any request does. */
    static double perSecond(int clients, Timing timing, Workload workload) throws Exception {
        return new Load().measure(clients, timing, workload);
    }

    private double measure(int clients, Timing timing, Workload workload) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            List<Future<Long>> running = IntStream.range(0, clients)
                    .mapToObj(client -> threads.submit(() -> repeat(workload, client)))
                    .toList();
            Thread.sleep(timing.rampUp.toMillis());
            long start = System.nanoTime();
            long before = answers.sum();
            Thread.sleep(timing.counted.toMillis());
            double perSecond = (answers.sum() - before) * 1e9 / (System.nanoTime() - start);
            done = true;
            threads.shutdown();
            if (!threads.awaitTermination(LAST_ANSWER_SECONDS, TimeUnit.SECONDS)) {
                throw new TimeoutException("a client got no answer in " + LAST_ANSWER_SECONDS + " s");
            }
            for (Future<Long> client : running) {
                client.get();
            }
            return perSecond;
        } finally {
            done = true;
            threads.shutdownNow();
        }
    }

    /** Returns the number of requests. */
    private long repeat(Workload workload, int number) throws IOException, SQLException {
        try (Client client = workload.connect(number)) {
            long sent = 0;
            while (!done) {
                client.once(sent++);
                answers.increment();
            }
            return sent;
        }
    }
}
