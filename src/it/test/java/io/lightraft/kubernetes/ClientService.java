package io.lightraft.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;

/**
 * Simulates the Kubernetes service for clients. Each request goes to any pod that was ready and not terminating at the
 * last check. Clients write through the service nonstop, and record each write that was not done.
 */
final class ClientService implements AutoCloseable {

    /** Stands for the status of a request that failed or timed out. */
    static final int NO_ANSWER = 0;

    private static final String LOGIN = "Basic "
            + Base64.getEncoder().encodeToString(("admin:" + Example.PASSWORD).getBytes(StandardCharsets.UTF_8));
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final IntFunction<String> addresses;
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(5))
            .build();
    private final List<Integer> endpoints = new CopyOnWriteArrayList<>();
    private final AtomicLong lastId = new AtomicLong();
    private final AtomicLong done = new AtomicLong();
    private final List<String> refused = new CopyOnWriteArrayList<>();
    private final List<Thread> writers = new ArrayList<>();
    private volatile boolean stopping;

    /**
     * @param addresses gives the address of a pod by its index
     */
    ClientService(IntFunction<String> addresses) {
        this.addresses = addresses;
    }

    void add(int pod) {
        endpoints.add(pod);
    }

    void remove(int pod) {
        endpoints.remove(Integer.valueOf(pod));
    }

    int get(int pod, String path) {
        try {
            return send(request(pod, path).timeout(Duration.ofSeconds(2)).build())
                    .statusCode();
        } catch (IOException noAnswer) {
            return NO_ANSWER;
        }
    }

    String execute(int pod, String sql) throws IOException {
        return execute(pod, sql, TIMEOUT);
    }

    /** Whether a pod takes a write soon. After addresses have changed, a request may be lost without an error. */
    boolean takesWrite(int pod) throws IOException {
        return execute(pod, "DELETE FROM t WHERE id = 0", Duration.ofSeconds(5)).startsWith("200");
    }

    private String execute(int pod, String sql, Duration timeout) throws IOException {
        HttpRequest request = request(pod, "/db/execute?timeout=20s")
                .timeout(timeout)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("[\"" + sql + "\"]"))
                .build();
        HttpResponse<String> response = send(request);
        return response.statusCode() + " " + response.body();
    }

    String query(int pod, String sql) throws IOException {
        String path = "/db/query?q=" + URLEncoder.encode(sql, StandardCharsets.UTF_8);
        return send(request(pod, path).timeout(TIMEOUT).build()).body();
    }

    String members(int pod) throws IOException {
        return send(request(pod, "/admin/members").timeout(TIMEOUT).build()).body();
    }

    int removeMember(int pod, int member) throws IOException {
        return send(request(pod, "/admin/members/" + member)
                        .timeout(TIMEOUT)
                        .DELETE()
                        .build())
                .statusCode();
    }

    void write(int clients) {
        for (int i = 0; i < clients; i++) {
            Thread writer = new Thread(this::write, "writer-" + i);
            writer.setDaemon(true);
            writers.add(writer);
            writer.start();
        }
    }

    private void write() {
        while (!stopping) {
            int pod = endpoints.get(ThreadLocalRandom.current().nextInt(endpoints.size()));
            String answer;
            try {
                answer = execute(pod, "INSERT INTO t VALUES(" + lastId.incrementAndGet() + ")");
            } catch (IOException broken) {
                answer = broken.toString();
            }
            if (answer.contains("\"rows_affected\":1")) {
                done.incrementAndGet();
            } else {
                refused.add("pod " + pod + ": " + answer);
            }
        }
    }

    long done() {
        return done.get();
    }

    List<String> refused() {
        return refused;
    }

    /** Stops the clients and waits until each has its last answer. */
    void finish() throws InterruptedException {
        stopping = true;
        for (Thread writer : writers) {
            writer.join(TIMEOUT.toMillis());
            assertThat(writer.isAlive()).as("%s waits for an answer", writer).isFalse();
        }
    }

    @Override
    public void close() {
        stopping = true;
    }

    private HttpRequest.Builder request(int pod, String path) {
        return HttpRequest.newBuilder(URI.create("http://" + addresses.apply(pod) + ":4001" + path))
                .header("Authorization", LOGIN);
    }

    private HttpResponse<String> send(HttpRequest request) throws IOException {
        try {
            return client.send(request, BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }
}
