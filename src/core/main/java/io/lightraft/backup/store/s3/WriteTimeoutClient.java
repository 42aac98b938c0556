package io.lightraft.backup.store.s3;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.RepeatedTask;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import software.amazon.awssdk.http.ContentStreamProvider;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;

/**
 * Aborts a request whose body the store has stopped reading. The SDK's socket timeout covers only reading, and its
 * timeout for a whole attempt would also end an upload that is merely slow.
 */
final class WriteTimeoutClient implements SdkHttpClient {

    private static final int CHECKS_PER_TIMEOUT = 10;

    private final SdkHttpClient client;
    private final Duration timeout;
    private final Set<WatchedRequest> running = ConcurrentHashMap.newKeySet();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("backup-store-timer"));

    WriteTimeoutClient(SdkHttpClient client, Duration timeout) {
        this.client = client;
        this.timeout = timeout;
        long interval = Math.max(1, timeout.toMillis() / CHECKS_PER_TIMEOUT);
        RepeatedTask.start(timer, () -> running.forEach(WatchedRequest::abortIfStalled), interval, interval);
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        ContentStreamProvider body = request.contentStreamProvider().orElse(null);
        return body == null ? client.prepareRequest(request) : new WatchedRequest(request, body);
    }

    @Override
    public String clientName() {
        return client.clientName();
    }

    @Override
    public void close() {
        timer.shutdownNow();
        client.close();
    }

    private final class WatchedRequest implements ExecutableHttpRequest {

        private final ExecutableHttpRequest request;
        private volatile long movedNanos = System.nanoTime();
        private volatile boolean stalled;

        WatchedRequest(HttpExecuteRequest given, ContentStreamProvider body) {
            request = client.prepareRequest(HttpExecuteRequest.builder()
                    .request(given.httpRequest())
                    .metricCollector(given.metricCollector().orElse(null))
                    .contentStreamProvider(() -> watch(body.newStream()))
                    .build());
        }

        /** The transport reads more of the body only when the socket has taken the last piece. */
        private InputStream watch(InputStream body) {
            return new FilterInputStream(body) {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    movedNanos = System.nanoTime();
                    return super.read(bytes, offset, length);
                }
            };
        }

        @Override
        public HttpExecuteResponse call() throws IOException {
            running.add(this);
            try {
                return request.call();
            } catch (IOException | RuntimeException e) {
                if (stalled) {
                    throw new SocketTimeoutException("Write timed out");
                }
                throw e;
            } finally {
                running.remove(this);
            }
        }

        private void abortIfStalled() {
            if (System.nanoTime() - movedNanos > timeout.toNanos()) {
                stalled = true;
                request.abort();
            }
        }

        @Override
        public void abort() {
            request.abort();
        }
    }
}
