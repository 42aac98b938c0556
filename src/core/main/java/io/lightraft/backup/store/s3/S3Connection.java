package io.lightraft.backup.store.s3;

import io.lightraft.backup.store.api.PlaceException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import okhttp3.HttpUrl;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Makes calls to the SDK, each on another thread, so that the caller can be interrupted whatever the store does. It
 * retries them itself, because the SDK's retries cover neither a truncated response nor renewed keys.
 */
final class S3Connection implements AutoCloseable {

    /** A request, and the check of its response. If either fails, it may be run again. */
    interface Request<T> {
        T send(S3Client s3) throws IOException;
    }

    /**
     * @param firstPause the pause before the first retry; it doubles with each retry
     * @param retrying the time after which no further try begins, so that a silent store isn't tried eight times
     * @param silence how long the store may be silent. It assembles a large object before it answers
     * @param attempt the limit for one try, against a store that sends a byte now and then
     */
    record Timeouts(Duration firstPause, Duration retrying, Duration silence, Duration attempt) {
        static final Timeouts DEFAULT = new Timeouts(
                Duration.ofMillis(100), Duration.ofMinutes(1), Duration.ofMinutes(2), Duration.ofMinutes(15));
    }

    private static final int MAX_TRIES = 8;
    private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(5);

    private final S3Address address;
    private final S3Credentials credentials;
    private final SdkHttpClient http;
    private final Timeouts timeouts;
    private final S3Client s3;
    private final CountDownLatch closed = new CountDownLatch(1);
    private final Set<FutureTask<?>> inProgress = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "backup-store");
        thread.setDaemon(true);
        return thread;
    });

    S3Connection(S3Address address, S3Credentials credentials, SdkHttpClient http, Timeouts timeouts) {
        this.address = address;
        this.credentials = credentials;
        this.http = http;
        this.timeouts = timeouts;
        this.s3 = configure(S3Client.builder(), address.endpoint(), address.region(), this::currentCredentials)
                .httpClient(http)
                .forcePathStyle(address.hasBucketInPath())
                .crossRegionAccessEnabled(address.regionFromProfile())
                // Many stores refuse the SDK's default checksums, and the chunked encoding that carries them.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(service -> service.chunkedEncodingEnabled(false))
                .build();
    }

    /** Sets everything that the SDK would otherwise look up itself, in the end from the instance metadata service. */
    static <B extends AwsClientBuilder<B, ?>> B configure(
            B builder, @Nullable URI endpoint, String region, AwsCredentialsProvider credentials) {
        ClientOverrideConfiguration.Builder overrides = ClientOverrideConfiguration.builder()
                .retryStrategy(AwsRetryStrategy.doNotRetry())
                .defaultProfileFile(ProfileFile.aggregator().build());
        if (endpoint != null) {
            builder.fipsEnabled(false).dualstackEnabled(false); // the SDK refuses these beside an endpoint
        }
        if (endpoint != null && endpoint.getHost() == null) {
            // URI, and so the SDK, finds no host in a name with an underscore, which Compose allows.
            HttpUrl url = HttpUrl.get(endpoint.toString());
            builder.endpointOverride(
                    url.newBuilder().host("host.invalid").build().uri());
            overrides.addExecutionInterceptor(new ExecutionInterceptor() {
                @Override
                public SdkHttpRequest modifyHttpRequest(Context.ModifyHttpRequest context, ExecutionAttributes unused) {
                    return context.httpRequest().copy(request -> request.host(url.host()));
                }
            });
        } else {
            builder.endpointOverride(endpoint);
        }
        return builder.region(Region.of(region))
                .credentialsProvider(credentials)
                .defaultsMode(DefaultsMode.STANDARD)
                .overrideConfiguration(overrides.build());
    }

    private AwsCredentials currentCredentials() {
        try {
            return credentials.current().credentials();
        } catch (PlaceException e) {
            throw SdkClientException.create(e.getMessage(), e);
        }
    }

    S3Address address() {
        return address;
    }

    /**
     * Sends a request, and retries it where that may help.
     *
     * @param use "read" or "written", for messages
     * @throws NoSuchFileException if the store has no object with the key
     */
    <T> T send(String use, String key, Request<T> request) throws IOException {
        long start = System.nanoTime();
        for (int tries = 1; ; tries++) {
            S3Credentials.Key used = null;
            PlaceException failure;
            boolean renewed = false;
            try {
                used = await(credentials::current);
                return await(() -> request.send(s3));
            } catch (ClosedByInterruptException e) {
                throw e;
            } catch (PlaceException e) {
                failure = e;
            } catch (IOException | SdkException e) {
                if (S3Errors.code(e).equals("NoSuchKey")) {
                    throw new NoSuchFileException(key + " in " + address.asWritten());
                }
                renewed =
                        S3Errors.isExpiredKey(e) && !await(credentials::current).equals(used);
                failure = new S3Errors(address).explain(e, use, used);
            }
            if (!failure.isTemporary() && !renewed) {
                checkOpen();
                throw failure;
            }
            pauseOrThrow(failure, tries, start);
        }
    }

    /** Sends a cleanup request once, even if the place is closed or the thread interrupted. Ignores its failure. */
    void sendBestEffort(Consumer<S3Client> request) {
        try {
            threads.submit(() -> request.accept(s3)).get(CLEANUP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // What is left is for the bucket's lifecycle rule.
        }
    }

    /** Runs the work on another thread. Waits until it ends, it times out, or the place is closed. */
    <T> T await(Callable<T> work) throws IOException {
        FutureTask<T> task = new FutureTask<>(work);
        inProgress.add(task);
        try {
            checkOpen(); // after add(), because close() does these two steps in the opposite order
            threads.execute(task);
            return task.get(timeouts.attempt().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClosedByInterruptException();
        } catch (CancellationException e) {
            throw PlaceException.closed(address.asWritten());
        } catch (TimeoutException e) {
            throw new SocketTimeoutException(
                    "timeout after " + timeouts.attempt().toSeconds() + " s");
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
        if (closed.getCount() == 0) {
            throw PlaceException.closed(address.asWritten());
        }
    }

    /**
     * Waits before a retry, with exponential backoff, or throws the failure if there have been enough tries.
     *
     * @param start the {@link System#nanoTime()} of the first try
     */
    void pauseOrThrow(PlaceException failure, int tries, long start) throws IOException {
        if (tries == MAX_TRIES
                || System.nanoTime() - start > timeouts.retrying().toNanos()) {
            throw failure;
        }
        long millis = timeouts.firstPause().toMillis() << (tries - 1);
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

    @Override
    public void close() {
        closed.countDown();
        inProgress.forEach(task -> task.cancel(true));
        http.close(); // not the SDK's client: it has no threads yet, and an upload may still have to be aborted
    }
}
