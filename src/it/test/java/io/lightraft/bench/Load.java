package io.lightraft.bench;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLongArray;

/** Clients that send one request after another, each in its own thread. */
final class Load {

    private static final int MICROS = 10_000_000;
    private static final int MICROS_A_BUCKET = 10;

    /** What clients do. */
    interface Workload {
        Client connect(int client) throws IOException;
    }

    interface Client extends AutoCloseable {
        /** Sends the nth request and waits for the answer. */
        void once(long n) throws IOException;

        @Override
        void close() throws IOException;
    }

    /**
     * @param p50Micros the median latency
     */
    record Result(double perSecond, long p50Micros, long p99Micros, long maxMicros) {}

    private final AtomicLongArray latencyCounts = new AtomicLongArray(MICROS / MICROS_A_BUCKET);
    private volatile boolean measuring;
    private volatile boolean done;

    private Load() {}

    static Result run(int clients, int warmUpSeconds, int seconds, Workload workload) throws InterruptedException {
        return new Load().measure(clients, warmUpSeconds, seconds, workload);
    }

    private Result measure(int clients, int warmUpSeconds, int seconds, Workload workload) throws InterruptedException {
        CountDownLatch ended = new CountDownLatch(clients);
        for (int i = 0; i < clients; i++) {
            int number = i;
            new Thread(() -> {
                        try (Client client = workload.connect(number)) {
                            repeat(client);
                        } catch (IOException e) {
                            System.err.println("client " + number + " gave up: " + e.getMessage());
                        } finally {
                            ended.countDown();
                        }
                    })
                    .start();
        }
        TimeUnit.SECONDS.sleep(warmUpSeconds);
        measuring = true;
        long start = System.nanoTime();
        TimeUnit.SECONDS.sleep(seconds);
        measuring = false;
        double elapsedSeconds = (System.nanoTime() - start) / 1e9;
        done = true;
        ended.await();
        long total = 0;
        for (int i = 0; i < latencyCounts.length(); i++) {
            total += latencyCounts.get(i);
        }
        return new Result(
                total / elapsedSeconds, percentile(total, 0.5), percentile(total, 0.99), percentile(total, 1));
    }

    private void repeat(Client client) throws IOException {
        for (long n = 0; !done; n++) {
            long start = System.nanoTime();
            client.once(n);
            if (measuring) {
                long bucket = (System.nanoTime() - start) / 1000 / MICROS_A_BUCKET;
                latencyCounts.incrementAndGet((int) Math.min(latencyCounts.length() - 1, bucket));
            }
        }
    }

    private long percentile(long total, double share) {
        long seen = 0;
        for (int i = 0; i < latencyCounts.length(); i++) {
            seen += latencyCounts.get(i);
            if (seen >= total * share) {
                return (i + 1L) * MICROS_A_BUCKET;
            }
        }
        return -1;
    }
}
