package io.lightraft.backup.store.s3;

import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.common.DaemonThreads;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.services.s3.S3Client;

/** Makes calls to the SDK, each on another thread, so that the caller can be interrupted whatever the store does. */
final class S3Connection implements AutoCloseable {

    interface Request<T> {
        T send(S3Client s3) throws IOException;
    }

    private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(5);

    private final S3Address address;
    private final S3Credentials credentials;
    private final SdkHttpClient http;
    private final AwsClients.Timeouts timeouts;
    private final S3Client s3;
    private final Set<FutureTask<?>> inProgress = ConcurrentHashMap.newKeySet();
    /** Never shut down, as {@link #sendBestEffort} needs it after {@link #close}. Idle threads end by themselves. */
    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("backup-store"));

    private volatile boolean closed;

    S3Connection(S3Address address, S3Credentials credentials, SdkHttpClient http, AwsClients.Timeouts timeouts) {
        this.address = address;
        this.credentials = credentials;
        this.http = http;
        this.timeouts = timeouts;
        this.s3 = AwsClients.s3(address, credentials, http, timeouts);
    }

    S3Address address() {
        return address;
    }

    /**
     * Sends a request. The SDK retries it with the same credentials, so if those have expired and were replaced
     * meanwhile, it is sent once more.
     *
     * @throws NoSuchFileException if the store has no object with the key
     */
    <T> T send(S3Access access, String key, Request<T> request) throws IOException {
        for (int attempt = 1; ; attempt++) {
            S3Credentials.Key used = null;
            try {
                used = await(credentials::current);
                return await(() -> request.send(s3));
            } catch (ClosedByInterruptException | PlaceException e) {
                throw e;
            } catch (IOException | SdkException e) {
                checkOpen();
                if (S3Errors.code(e).equals("NoSuchKey")) {
                    throw new NoSuchFileException(key + " in " + address.asWritten());
                }
                boolean mayHaveNewKey = attempt == 1 && S3Errors.isExpiredKey(e);
                if (!mayHaveNewKey || await(credentials::current).equals(used)) {
                    throw new S3Errors(address).explain(e, access, used);
                }
            }
        }
    }

    /** Sends a cleanup request and ignores its failure. It has its own client, as the store may be closed by now. */
    void sendBestEffort(Consumer<S3Client> request) {
        AwsClients.Timeouts brief = new AwsClients.Timeouts(timeouts.firstPause(), CLEANUP_TIMEOUT, CLEANUP_TIMEOUT);
        Runnable cleanup = () -> {
            try (SdkHttpClient ownHttp = AwsClients.http(brief);
                    S3Client own = AwsClients.s3(address, credentials, ownHttp, brief)) {
                request.accept(own);
            }
        };
        try {
            threads.submit(cleanup).get(CLEANUP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // What is left is for the bucket's lifecycle rule.
        }
    }

    /** Runs the work on another thread. Waits until it ends, it times out, or the store is closed. */
    <T> T await(Callable<T> work) throws IOException {
        FutureTask<T> task = new FutureTask<>(work);
        inProgress.add(task);
        try {
            checkOpen(); // after add(), because close() does these two steps in the opposite order
            threads.execute(task);
            return task.get(timeouts.request().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClosedByInterruptException();
        } catch (CancellationException e) {
            throw PlaceException.closed(address.asWritten());
        } catch (TimeoutException e) {
            throw new SocketTimeoutException(
                    "timeout after " + timeouts.request().toSeconds() + " s");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw e.getCause() instanceof SdkException failure
                    ? failure
                    : SdkClientException.create(String.valueOf(e.getCause()), e.getCause());
        } finally {
            task.cancel(true);
            inProgress.remove(task);
        }
    }

    void checkOpen() throws PlaceException {
        if (closed) {
            throw PlaceException.closed(address.asWritten());
        }
    }

    @Override
    public void close() {
        closed = true;
        inProgress.forEach(task -> task.cancel(true));
        s3.close();
        http.close();
    }
}
