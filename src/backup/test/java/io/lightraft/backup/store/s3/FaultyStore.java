package io.lightraft.backup.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.lightraft.backup.store.api.PlaceSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** A fake S3 store that gives scripted answers, one per request. The last answer is repeated for ever. */
final class FaultyStore implements AutoCloseable {

    static final Map<String, String> KEYS =
            Map.of("AWS_ACCESS_KEY_ID", "the-id", "AWS_SECRET_ACCESS_KEY", "the-secret");
    static final AwsClients.Timeouts QUICK =
            new AwsClients.Timeouts(Duration.ofMillis(1), Duration.ofMinutes(1), Duration.ofMinutes(1));
    static final String EMPTY_LIST = "<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>";
    static final Answer FINE = xml(200, EMPTY_LIST);
    static final Answer HANG_UP = exchange -> {};

    interface Answer {
        void give(HttpExchange exchange) throws IOException;
    }

    /**
     * A request that the store received.
     *
     * @param length the length of the body
     * @param body the start of the body
     */
    record ReceivedRequest(String request, Map<String, String> headers, int length, String body) {}

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Queue<Answer> answers = new ConcurrentLinkedQueue<>();
    private final List<ReceivedRequest> received = new CopyOnWriteArrayList<>();
    private final HttpServer server;

    FaultyStore(Answer... answers) {
        this.answers.addAll(List.of(answers));
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    private void answer(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        exchange.getRequestHeaders().forEach((name, values) -> headers.put(name, values.get(0)));
        received.add(new ReceivedRequest(
                exchange.getRequestMethod() + " " + exchange.getRequestURI(),
                headers,
                body.length,
                new String(body, 0, Math.min(body.length, 1000), UTF_8)));
        try (exchange) {
            (answers.size() > 1 ? answers.remove() : answers.element()).give(exchange);
        }
    }

    static Answer status(int status, String code) {
        return status(status, code, "Words of the store.");
    }

    static Answer status(int status, String code, String message) {
        return xml(status, "<Error><Code>" + code + "</Code><Message>" + message + "</Message></Error>");
    }

    static Answer xml(int status, String body) {
        return exchange -> {
            byte[] bytes = body.getBytes(UTF_8);
            exchange.getResponseHeaders().add("ETag", "\"tag\"");
            exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
            exchange.getResponseBody().write(bytes);
        };
    }

    /** Returns an answer that sends the requested range of a body, but hangs up after some bytes. */
    static Answer cut(byte[] body, int after) {
        return exchange -> {
            String range = exchange.getRequestHeaders().getFirst("Range");
            int from = range == null ? 0 : Integer.parseInt(range.replaceAll("\\D", ""));
            exchange.getResponseHeaders().add("ETag", "\"tag\"");
            exchange.sendResponseHeaders(range == null ? 200 : 206, body.length - from);
            try (OutputStream out = exchange.getResponseBody()) {
                out.write(body, from, Math.min(after, body.length - from));
                out.flush(); // closing an incomplete body drops what is buffered
            }
        };
    }

    List<ReceivedRequest> received() {
        return received;
    }

    List<String> requests() {
        return received.stream().map(ReceivedRequest::request).toList();
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Opens a place in this store, with negligible pauses between retries. */
    S3BackupStore open(Map<String, String> environment) throws IOException {
        return open(new PlaceSettings("s3://shop/a", endpoint(), "eu-north-1", null), environment);
    }

    static S3BackupStore open(PlaceSettings settings, Map<String, String> environment) throws IOException {
        return new S3BackupStore(settings, environment, AwsClients.http(QUICK), QUICK);
    }

    S3BackupStore open() throws IOException {
        return open(KEYS);
    }

    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }
}
