package io.lightraft.backup.store.s3;

import java.net.URI;
import java.time.Duration;
import okhttp3.HttpUrl;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.client.config.ClientOverrideConfiguration;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.retries.DefaultRetryStrategy;
import software.amazon.awssdk.retries.api.BackoffStrategy;
import software.amazon.awssdk.retries.api.RetryStrategy;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sts.StsClient;

/** Configures the SDK's clients, with their transport and retries. */
final class AwsClients {

    static final int MAX_ATTEMPTS = 8;

    private static final Duration MAX_PAUSE = Duration.ofSeconds(20);

    /**
     * @param firstPause the longest pause before the first retry; it doubles with each retry
     * @param silence how long the store may take to read more of a request, or to answer. It assembles a large object first
     * @param request the limit for a request with its retries, against a store that sends or reads a byte now and then
     */
    record Timeouts(Duration firstPause, Duration silence, Duration request) {
        static final Timeouts DEFAULT =
                new Timeouts(Duration.ofMillis(150), Duration.ofMinutes(2), Duration.ofMinutes(15));
    }

    private AwsClients() {}

    static SdkHttpClient http(Timeouts timeouts) {
        return new OkHttpTransport(timeouts.silence());
    }

    static S3Client s3(S3Address address, AwsCredentialsProvider credentials, SdkHttpClient http, Timeouts timeouts) {
        ClientOverrideConfiguration.Builder overrides = ClientOverrideConfiguration.builder()
                .retryStrategy(retries(timeouts))
                .apiCallTimeout(timeouts.request())
                .addExecutionInterceptor(new S3ResponseCheck());
        return configure(S3Client.builder(), overrides, address.endpoint(), address.region())
                .credentialsProvider(credentials)
                .httpClient(http)
                .forcePathStyle(address.hasBucketInPath())
                .crossRegionAccessEnabled(address.regionFromProfile())
                // Many stores refuse the SDK's default checksums, and the chunked encoding that carries them.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(
                        service -> service.chunkedEncodingEnabled(false).expectContinueEnabled(false))
                .build();
    }

    static StsClient sts(@Nullable URI endpoint, String region, AwsCredentialsProvider caller, SdkHttpClient http) {
        return configure(StsClient.builder(), ClientOverrideConfiguration.builder(), endpoint, region)
                .credentialsProvider(caller)
                .httpClient(http)
                .build();
    }

    private static RetryStrategy retries(Timeouts timeouts) {
        BackoffStrategy backoff = BackoffStrategy.exponentialDelay(timeouts.firstPause(), MAX_PAUSE);
        return DefaultRetryStrategy.standardStrategyBuilder()
                .useClientDefaults(false) // they would retry an untrusted certificate, and not a truncated listing
                .retryOnException(S3Errors::isTemporary)
                .maxAttempts(MAX_ATTEMPTS)
                .backoffStrategy(backoff)
                .throttlingBackoffStrategy(backoff)
                .circuitBreakerEnabled(false) // a backup sends few requests, and can't do without any
                .build();
    }

    /** Sets everything that the SDK would otherwise look up itself, in the end from the instance metadata service. */
    private static <B extends AwsClientBuilder<B, ?>> B configure(
            B builder, ClientOverrideConfiguration.Builder overrides, @Nullable URI endpoint, String region) {
        if (endpoint != null) {
            builder.fipsEnabled(false).dualstackEnabled(false); // the SDK refuses these beside an endpoint
        }
        if (endpoint != null && endpoint.getHost() == null) {
            HttpUrl url = HttpUrl.get(endpoint.toString());
            builder.endpointOverride(
                    url.newBuilder().host(UnusualHost.STAND_IN).build().uri());
            overrides.addExecutionInterceptor(new UnusualHost(url.host()));
        } else {
            builder.endpointOverride(endpoint);
        }
        overrides.defaultProfileFile(ProfileFile.aggregator().build());
        return builder.region(Region.of(region))
                .defaultsMode(DefaultsMode.STANDARD)
                .overrideConfiguration(overrides.build());
    }

    /** URI, and so the SDK, finds no host in a name with an underscore, which Compose allows. */
    private static final class UnusualHost implements ExecutionInterceptor {

        static final String STAND_IN = "host.invalid";

        private final String host;

        UnusualHost(String host) {
            this.host = host;
        }

        @Override
        public SdkHttpRequest modifyHttpRequest(Context.ModifyHttpRequest context, ExecutionAttributes unused) {
            return context.httpRequest().copy(request -> request.host(host));
        }
    }
}
