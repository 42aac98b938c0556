package io.lightraft.backup.store.s3;

import io.lightraft.backup.store.api.PlaceException;
import java.io.IOException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.NoSuchFileException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLPeerUnverifiedException;
import okhttp3.Call;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/**
 * Sends requests to an S3 store, and retries them where that may help. Another thread reads the response, so that
 * callers can be interrupted while they wait.
 */
final class S3Client implements AutoCloseable {

    /** Reads the answer to a successful request. If it fails, the request is sent again. */
    interface Reader<T> {
        T read(Response response, Runnable cancel) throws IOException;
    }

    private static final int MAX_TRIES = 8;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** The read and write timeout. It is long because a store assembles a large object before it answers. */
    private static final Duration READ_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(5);

    private final S3Address address;
    private final AwsKeys keys;
    private final Duration firstPause;
    private final OkHttpClient http = new OkHttpClient.Builder()
            .protocols(List.of(Protocol.HTTP_1_1))
            .followRedirects(false) // a signature is valid for one host only
            .connectTimeout(CONNECT_TIMEOUT)
            .readTimeout(READ_TIMEOUT)
            .writeTimeout(READ_TIMEOUT)
            .build();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Set<Runnable> underWay = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "backup-store");
        thread.setDaemon(true);
        return thread;
    });

    /**
     * @param firstPause the pause before the first retry; it doubles with each retry
     */
    S3Client(S3Address address, AwsKeys keys, Duration firstPause) {
        this.address = address;
        this.keys = keys;
        this.firstPause = firstPause;
    }

    S3Address address() {
        return address;
    }

    <T> T send(S3Request request, Reader<T> reader) throws IOException {
        long start = System.nanoTime();
        for (int tries = 1; ; tries++) {
            AwsKeys.Key key = keys.current();
            try {
                Call call = http.newCall(signed(request, key));
                return await(() -> read(call, reader), call::cancel);
            } catch (ClosedByInterruptException | PlaceException e) {
                throw e;
            } catch (S3Exception e) {
                if (e.isOfMissingObject()) {
                    throw new NoSuchFileException(request.key() + " in " + address.asWritten());
                }
                boolean renewed = e.isOfKeysThatRanOut() && !keys.current().equals(key);
                if (isLastTry(tries, start) || !e.isTemporary() && !renewed) {
                    throw e.explain(address, key, request.use());
                }
            } catch (IOException e) {
                if (isLastTry(tries, start) || isOfCertificates(e)) {
                    throw unreachable(request, e);
                }
            }
            pause(tries);
        }
    }

    private Request signed(S3Request request, AwsKeys.Key key) {
        HttpUrl url = address.url(request.key(), request.query());
        byte[] body = request.body();
        int length = request.length();
        Map<String, String> headers = new HashMap<>(request.headers());
        if (request.hasBody()) { // buckets with Object Lock require Content-MD5
            headers.put("content-md5", Base64.getEncoder().encodeToString(Signature.digest("MD5", body, length)));
        }
        return new Request.Builder()
                .url(url)
                .headers(Headers.of(Signature.sign(
                        request.method(),
                        url,
                        headers,
                        Signature.digest("SHA-256", body, length),
                        key,
                        address.region(),
                        Instant.now())))
                .header("accept-encoding", "identity") // else OkHttp asks for gzip, and a store may change the bytes
                .method(request.method(), request.hasBody() ? RequestBody.create(body, null, 0, length) : null)
                .build();
    }

    private static <T> T read(Call call, Reader<T> reader) throws IOException {
        Response response = call.execute();
        try {
            if (!response.isSuccessful()) {
                throw S3Exception.of(response);
            }
            return reader.read(response, call::cancel);
        } catch (IOException | RuntimeException e) {
            response.close();
            throw e;
        }
    }

    /** Sends a cleanup request after a failure, even if the place is already closed. Ignores its own failure. */
    void sendBestEffort(S3Request request) {
        Future<?> sent = threads.submit(() -> read(http.newCall(signed(request, keys.current())), S3Client::close));
        try {
            sent.get(CLEANUP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // IncompleteUploads tries again
        }
    }

    /** A {@link Reader} for responses without useful content: it just closes them. */
    static boolean close(Response response, Runnable cancel) {
        response.close();
        return true;
    }

    /**
     * Runs the work on another thread and waits for the result.
     *
     * @param cancel aborts the work when this thread is interrupted or the place is closed
     */
    <T> T await(Callable<T> work, Runnable cancel) throws IOException {
        underWay.add(cancel);
        try {
            checkOpen(); // after add(), because close() does these two steps in the opposite order
            return threads.submit(work).get();
        } catch (InterruptedException e) {
            cancel.run();
            Thread.currentThread().interrupt();
            throw new ClosedByInterruptException();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw new IllegalStateException(e.getCause());
        } finally {
            underWay.remove(cancel);
        }
    }

    void checkOpen() throws PlaceException {
        if (closed.getCount() == 0) {
            throw PlaceException.closed(address.asWritten());
        }
    }

    /**
     * Waits before a retry, with exponential backoff.
     *
     * @param failures the number of consecutive failures
     */
    void pause(int failures) throws IOException {
        long millis = firstPause.toMillis() << (failures - 1);
        try {
            long random = ThreadLocalRandom.current().nextLong(millis / 2, millis + 1); // jitter, to spread out retries
            if (closed.await(random, TimeUnit.MILLISECONDS)) {
                checkOpen();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClosedByInterruptException();
        }
    }

    /**
     * Whether to give up. There is also a time limit, so that a silent store isn't tried eight times.
     *
     * @param start the {@link System#nanoTime()} of the first try
     */
    boolean isLastTry(int failures, long start) {
        return failures == MAX_TRIES || System.nanoTime() - start > TIMEOUT.toNanos();
    }

    private static boolean isOfCertificates(Throwable failure) {
        return failure instanceof SSLPeerUnverifiedException
                || failure instanceof CertificateException
                || failure.getCause() != null && isOfCertificates(failure.getCause());
    }

    /** Returns the error for a response that isn't from an S3 API, but from a web server or the store's console. */
    PlaceException notAStore() {
        return PlaceException.permanent(
                address.url().host() + ":" + address.url().port()
                        + " did not return a valid S3 response: correct the endpoint",
                null);
    }

    PlaceException unreachable(S3Request request, IOException failure) {
        String host = address.url().host();
        String what = address.asWritten() + " can't be " + request.use() + ": ";
        if (isOfCertificates(failure)) {
            return PlaceException.permanent(
                    what + "Java doesn't trust the certificate of " + host
                            + ": add its CA to Java's trust store, or to the one set by -Djavax.net.ssl.trustStore ("
                            + failure.getMessage() + ")",
                    failure);
        }
        return PlaceException.temporary(
                what
                        + (failure instanceof UnknownHostException
                                ? "unknown host " + host + ": check the endpoint or region, and the network"
                                : host + " can't be reached or closed the connection: " + failure.getMessage()),
                failure);
    }

    @Override
    public void close() {
        closed.countDown();
        underWay.forEach(Runnable::run);
        http.connectionPool().evictAll();
    }
}
