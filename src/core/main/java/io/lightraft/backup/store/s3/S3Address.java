package io.lightraft.backup.store.s3;

import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.backup.store.api.PlaceSettings;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import okhttp3.HttpUrl;
import org.jspecify.annotations.Nullable;

/**
 * A bucket, or a prefix in it, and the URLs of its objects.
 *
 * @param url the bucket's URL
 * @param prefix the prefix of the object keys; empty, or ending in a slash
 */
record S3Address(String asWritten, HttpUrl url, String bucket, String prefix, String region) {

    static final String SCHEME = "s3://";

    private static final String DEFAULT_REGION = "us-east-1";

    /** The stores that want the bucket in the host name. All others also accept it in the path. */
    private static final Pattern BUCKET_IN_HOST =
            Pattern.compile("s3\\..*\\.amazonaws\\.com(\\.cn)?|.*\\.(aliyuncs|myqcloud)\\.com");

    private static final String UNRESERVED = "-._~";

    /**
     * Parses the settings.
     *
     * @param environment the environment variables, which supply what the settings leave out
     */
    static S3Address of(PlaceSettings settings, Map<String, String> environment) throws PlaceException {
        String to = settings.to().strip();
        String[] parts = to.substring(SCHEME.length()).split("/", 2);
        String bucket = parts[0];
        if (!bucket.matches("[A-Za-z0-9][A-Za-z0-9._-]+")) {
            throw PlaceException.permanent(
                    "invalid S3 location: expected s3://BUCKET/PREFIX, with only letters, digits, '-' and"
                            + " '.' in BUCKET",
                    null);
        }
        String prefix = parts.length == 1 ? "" : parts[1].replaceFirst("/+$", "");
        if (Arrays.stream(prefix.split("/")).anyMatch(part -> part.equals(".") || part.equals(".."))) {
            throw PlaceException.permanent(to + " is invalid: an S3 path can't contain the segments '.' or '..'", null);
        }
        String region = first(settings.region(), environment, "AWS_REGION", "AWS_DEFAULT_REGION");
        String endpoint = first(settings.endpoint(), environment, "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL");
        String inRegion = region == null ? DEFAULT_REGION : region;
        HttpUrl store = endpoint == null ? amazon(inRegion) : url(endpoint);
        boolean inHost = !bucket.contains(".") // with a dot, the certificate wouldn't match
                && BUCKET_IN_HOST.matcher(store.host()).matches();
        HttpUrl url = inHost
                ? store.newBuilder().host(bucket + "." + store.host()).build()
                : store.newBuilder().addPathSegment(bucket).build();
        return new S3Address(to, url, bucket, prefix.isEmpty() ? "" : prefix + "/", inRegion);
    }

    private static @Nullable String first(@Nullable String setting, Map<String, String> environment, String... names) {
        if (setting != null && !setting.isBlank()) {
            return setting.strip();
        }
        return List.of(names).stream()
                .map(name -> environment.getOrDefault(name, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse(null);
    }

    private static HttpUrl amazon(String region) throws PlaceException {
        if (!region.matches("[A-Za-z0-9-]+")) {
            throw PlaceException.permanent(
                    "'" + region + "' is not a valid region; expected a name such as eu-central-1", null);
        }
        return HttpUrl.get("https://s3." + region + ".amazonaws.com" + (region.startsWith("cn-") ? ".cn" : ""));
    }

    private static HttpUrl url(String endpoint) throws PlaceException {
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
        return url;
    }

    /**
     * Returns the URL for a request.
     *
     * @param key an object's key, or empty for the bucket itself
     */
    HttpUrl url(String key, Map<String, String> query) {
        StringBuilder result = new StringBuilder(url.toString());
        if (!key.isEmpty()) {
            if (result.charAt(result.length() - 1) != '/') {
                result.append('/');
            }
            result.append(encode(key).replace("%2F", "/"));
        }
        char separator = '?';
        for (Map.Entry<String, String> parameter : new TreeMap<>(query).entrySet()) {
            result.append(separator)
                    .append(encode(parameter.getKey()))
                    .append('=')
                    .append(encode(parameter.getValue()));
            separator = '&';
        }
        return HttpUrl.get(result.toString());
    }

    /**
     * Percent-encodes a text as signatures require. OkHttp would leave more characters unencoded, such as a plus, which
     * stores read as a space.
     */
    private static String encode(String text) {
        StringBuilder result = new StringBuilder();
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            boolean plain =
                    b >= '0' && b <= '9' || b >= 'A' && b <= 'Z' || b >= 'a' && b <= 'z' || UNRESERVED.indexOf(b) >= 0;
            if (plain) {
                result.append((char) b);
            } else {
                result.append(String.format("%%%02X", b));
            }
        }
        return result.toString();
    }
}
