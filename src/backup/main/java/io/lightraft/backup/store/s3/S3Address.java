package io.lightraft.backup.store.s3;

import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.backup.store.api.PlaceSettings;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import okhttp3.HttpUrl;
import org.jspecify.annotations.Nullable;

/**
 * A bucket, or a prefix in it, and the store that has it. Doesn't need the SDK.
 *
 * @param prefix the prefix of the object keys; empty, or ending in a slash
 * @param endpoint null for Amazon's S3
 * @param regionFromProfile whether the region is only the default of the user's AWS profile
 * @param virtualHosted whether the user has asked for the bucket in the host name
 */
public record S3Address(
        String asWritten,
        String bucket,
        String prefix,
        @Nullable URI endpoint,
        String region,
        boolean regionFromProfile,
        boolean virtualHosted) {

    private static final String SCHEME = "s3://";
    private static final String DEFAULT_REGION = "us-east-1";

    private static final List<String> SDK_CLASSES = List.of("services/s3/S3Client", "services/sts/StsClient");

    /** Stores that are known to want the bucket in the host name. Most others accept it only in the path. */
    private static final Pattern BUCKET_IN_HOST =
            Pattern.compile("s3\\..*\\.amazonaws\\.com(\\.cn)?|.*\\.(aliyuncs|myqcloud)\\.com");

    /** Whether the user named an S3 store, and not a folder. */
    public static boolean isS3Url(String to) {
        return to.regionMatches(true, 0, SCHEME, 0, SCHEME.length());
    }

    /**
     * Validates the settings without contacting the store.
     *
     * @throws PlaceException if the bucket, region or endpoint is malformed, or the SDK is missing
     */
    public static void check(PlaceSettings settings, Map<String, String> environment) throws PlaceException {
        of(settings, environment, property -> null);
        for (String client : SDK_CLASSES) {
            if (S3Address.class.getResource("/software/amazon/awssdk/" + client + ".class") == null) {
                throw PlaceException.permanent(
                        "backups to S3 need the AWS SDK: add the dependencies software.amazon.awssdk:s3 and"
                                + " software.amazon.awssdk:sts to the application (see docs/s3.md)",
                        null);
            }
        }
    }

    /**
     * Parses the settings. What they leave out comes from the environment variables, or else from the profile.
     *
     * @param profile looks up a property of the AWS profile
     */
    static S3Address of(
            PlaceSettings settings, Map<String, String> environment, UnaryOperator<@Nullable String> profile)
            throws PlaceException {
        String to = settings.to().strip();
        String[] parts = to.substring(SCHEME.length()).split("/", 2);
        String bucket = parts[0];
        checkBucket(bucket);
        String prefix = prefix(to, parts.length == 1 ? "" : parts[1]);
        String explicitRegion =
                firstNonBlank(settings.region(), environment.get("AWS_REGION"), environment.get("AWS_DEFAULT_REGION"));
        String region = firstNonBlank(explicitRegion, profile.apply("region"));
        String endpoint = configuredEndpoint(settings, environment, profile);
        if (endpoint == null && region != null && !region.matches("[A-Za-z0-9-]+")) {
            throw PlaceException.permanent(
                    "'" + region + "' is not a valid region; expected a name such as eu-central-1", null);
        }
        URI endpointUrl = endpoint == null ? null : url(endpoint);
        boolean regionFromProfile = explicitRegion == null && region != null;
        boolean virtualHosted =
                settings.virtualHosted() || "virtual".equals(firstNonBlank(profile.apply("s3.addressing_style")));
        return new S3Address(
                to,
                bucket,
                prefix,
                endpointUrl,
                Objects.requireNonNullElse(region, DEFAULT_REGION),
                regionFromProfile,
                virtualHosted);
    }

    private static void checkBucket(String bucket) throws PlaceException {
        if (!bucket.matches("[A-Za-z0-9][A-Za-z0-9._-]+")) {
            throw PlaceException.permanent(
                    "invalid S3 location: expected s3://BUCKET/PREFIX, with only letters, digits, '-' and"
                            + " '.' in BUCKET",
                    null);
        }
    }

    /** Turns the path after the bucket into a prefix of object keys. */
    private static String prefix(String to, String path) throws PlaceException {
        String trimmed = path.replaceFirst("/+$", "");
        if (Arrays.stream(trimmed.split("/")).anyMatch(part -> part.equals(".") || part.equals(".."))) {
            throw PlaceException.permanent(to + " is invalid: an S3 path can't contain the segments '.' or '..'", null);
        }
        return trimmed.isEmpty() ? "" : trimmed + "/";
    }

    private static @Nullable String configuredEndpoint(
            PlaceSettings settings, Map<String, String> environment, UnaryOperator<@Nullable String> profile) {
        return firstNonBlank(
                settings.endpoint(),
                environment.get("AWS_ENDPOINT_URL_S3"),
                environment.get("AWS_ENDPOINT_URL"),
                profile.apply("s3.endpoint_url"),
                profile.apply("endpoint_url"));
    }

    /** Returns the first value that is not blank, stripped; or null. */
    static @Nullable String firstNonBlank(@Nullable String... values) {
        for (String value : values) {
            if (value != null && !value.isBlank()) {
                return value.strip();
            }
        }
        return null;
    }

    static URI url(String endpoint) throws PlaceException {
        HttpUrl url = HttpUrl.parse(endpoint);
        if (url == null
                || url.query() != null
                || url.fragment() != null
                || !url.username().isEmpty()) {
            throw PlaceException.permanent( // don't quote the endpoint: it may contain a secret
                    "invalid S3 endpoint: expected https://HOST or https://HOST:PORT. (Credentials belong in"
                            + " AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or in ~/.aws/credentials.)",
                    null);
        }
        return URI.create(url.uri().toString().replaceFirst("/+$", ""));
    }

    /** The store's host, for messages. */
    String host() {
        return endpoint == null
                ? "s3." + region + ".amazonaws.com"
                : HttpUrl.get(endpoint.toString()).host();
    }

    boolean hasBucketInPath() {
        if (virtualHosted) {
            return endpoint != null && endpoint.getHost() == null; // the SDK can't extend a name with an underscore
        }
        return bucket.contains(".") // in a host name, the certificate wouldn't match
                || !BUCKET_IN_HOST.matcher(host()).matches();
    }
}
