package io.lightraft.backup.store.s3;

import io.lightraft.backup.store.api.PlaceException;
import java.io.IOException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.xml.stream.XMLStreamException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.http.HttpStatusCode;
import software.amazon.awssdk.http.HttpStatusFamily;
import software.amazon.awssdk.utils.DateUtils;

/** Decides whether a failed request is worth retrying, and tells the user what to do about it. */
final class S3Errors {

    private static final int MAX_MESSAGE_LENGTH = 300;
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(15);
    private static final Pattern REGION = Pattern.compile("expecting '([\\w.-]+)'");
    private static final Set<Integer> REDIRECTS = Set.of(301, 307, 308);
    private static final Set<Integer> TEMPORARY_STATUSES = Set.of(408, 409, 425, 429);

    /** An unsupported request, and a full store. Other server errors may pass, like the 52x of gateways. */
    private static final Set<Integer> PERMANENT_SERVER_ERRORS = Set.of(501, 505, 507);

    private static final Set<String> TEMPORARY_CODES =
            Set.of("InternalError", "RequestTimeout", "ServiceUnavailable", "SlowDown");
    private static final Set<String> EXPIRED_CODES = Set.of(
            "ExpiredToken",
            "ExpiredTokenException",
            "InvalidAccessKeyId", // revoked; its replacement may already be there
            "InvalidToken",
            "RequestExpired",
            "TokenRefreshRequired");

    private final S3Address address;

    S3Errors(S3Address address) {
        this.address = address;
    }

    /** Whether another attempt may succeed. */
    static boolean isTemporary(Throwable failure) {
        if (failure instanceof AwsServiceException e) {
            boolean cutShort = e.statusCode() == HttpStatusCode.OK && code(e).isEmpty();
            return cutShort
                    || e.isThrottlingException()
                    || isTemporary(e.statusCode())
                    || TEMPORARY_CODES.contains(code(e));
        }
        return !isUntrusted(failure);
    }

    private static boolean isTemporary(int status) {
        return HttpStatusFamily.of(status) == HttpStatusFamily.SERVER_ERROR
                ? !PERMANENT_SERVER_ERRORS.contains(status)
                : TEMPORARY_STATUSES.contains(status);
    }

    private static boolean isUntrusted(Throwable failure) {
        return isCausedBy(failure, SSLPeerUnverifiedException.class) || isCausedBy(failure, CertificateException.class);
    }

    /** Returns the store's error code, or "". */
    static String code(Exception failure) {
        return failure instanceof AwsServiceException e && e.awsErrorDetails() != null
                ? Objects.requireNonNullElse(e.awsErrorDetails().errorCode(), "")
                : "";
    }

    static boolean isExpiredKey(Exception failure) {
        return EXPIRED_CODES.contains(code(failure));
    }

    /**
     * Returns the exception for the user.
     *
     * @param key the key that signed the request, if known
     */
    PlaceException explain(Exception failure, S3Access access, S3Credentials.@Nullable Key key) {
        String what = address.asWritten() + " can't be " + access.participle() + ": ";
        String host = address.host();
        if (failure instanceof AwsServiceException e) {
            return isTemporary(e)
                    ? PlaceException.temporary(what + reason(e), e)
                    : PlaceException.permanent(what + advice(e, key), e);
        }
        if (isUntrusted(failure)) {
            return PlaceException.permanent(
                    what + "Java doesn't trust the certificate of " + host
                            + ": add its CA to Java's trust store, or to the one set by -Djavax.net.ssl.trustStore ("
                            + reason(failure) + ")",
                    failure);
        }
        return PlaceException.temporary(what + transportProblem(failure), failure);
    }

    private String transportProblem(Exception failure) {
        String host = address.host();
        if (isCausedBy(failure, UnknownHostException.class)) {
            return "unknown host " + host + ": check the endpoint or region, and the network";
        }
        if (failure instanceof ApiCallTimeoutException) {
            return "the request to " + host + " timed out";
        }
        if (isCausedBy(failure, IOException.class) && !isCausedBy(failure, XMLStreamException.class)) {
            return host + " can't be reached or closed the connection: " + reason(failure);
        }
        return host + " did not return a valid S3 response: check the endpoint (" + reason(failure) + ")";
    }

    private static boolean isCausedBy(@Nullable Throwable failure, Class<? extends Throwable> type) {
        return failure != null && (type.isInstance(failure) || isCausedBy(failure.getCause(), type));
    }

    /** Describes a failure in one short line, without the SDK's wrappers. */
    static String reason(Throwable failure) {
        String text;
        if (failure instanceof AwsServiceException e && e.awsErrorDetails() != null) {
            text = "the store answered " + (e.statusCode() + " " + code(e)).strip() + ": "
                    + Objects.requireNonNullElse(e.awsErrorDetails().errorMessage(), "no message");
        } else if (failure.getCause() != null && !(failure instanceof IOException)) {
            return reason(failure.getCause());
        } else {
            text = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
        }
        String line = text.replaceAll("[\\p{Cntrl}\\s]+", " ").strip();
        return line.substring(0, Math.min(line.length(), MAX_MESSAGE_LENGTH));
    }

    private String advice(AwsServiceException e, S3Credentials.@Nullable Key key) {
        String host = address.host();
        String bucket = "the bucket '" + address.bucket() + "'";
        String code = code(e);
        int status = e.statusCode();
        Duration ahead = clockSkew(e);
        if (status == HttpStatusCode.FORBIDDEN && ahead.abs().compareTo(MAX_CLOCK_SKEW) > 0) {
            return "this machine's clock is " + ahead.abs().toMinutes() + " minutes "
                    + (ahead.isNegative() ? "behind" : "ahead of") + " that of " + host
                    + ", which allows at most " + MAX_CLOCK_SKEW.toMinutes() + ": correct the clock";
        }
        if (code.equals("RequestTimeTooSkewed")) {
            return "this machine's clock differs from that of " + host + " by more than " + MAX_CLOCK_SKEW.toMinutes()
                    + " minutes: correct the clock";
        }
        if (code.equals("VirtualHostDomainRequired")) {
            return host + " accepts the bucket only in the host name: set virtualHosted = true (--virtual-hosted)";
        }
        if (code.equals("NoSuchBucket")) {
            return host + " has no bucket '" + address.bucket()
                    + "': create it, or correct the name, endpoint or region";
        }
        if (REDIRECTS.contains(status) || code.equals("AuthorizationHeaderMalformed")) {
            return wrongRegion(e);
        }
        if (code.equals("SignatureDoesNotMatch")) {
            return "the secret for access key " + key + " is wrong";
        }
        if (isExpiredKey(e)) {
            return "the access key " + key + " is unknown to " + host + " or has expired: renew it (" + reason(e) + ")";
        }
        if (status == HttpStatusCode.FORBIDDEN || status == HttpStatusCode.UNAUTHORIZED) {
            return "the access key " + key + " has no permission. It needs to list " + bucket
                    + " and to read, write and delete its objects (" + reason(e) + ")";
        }
        return code.isEmpty()
                ? host + " did not return a valid S3 response: correct the endpoint (" + reason(e) + ")"
                : reason(e);
    }

    private String wrongRegion(AwsServiceException e) {
        String bucket = "the bucket '" + address.bucket() + "'";
        String region = regionOfBucket(e);
        if (region.isEmpty() || region.equals(address.region())) {
            return bucket + " is not at " + address.host() + " in region " + address.region()
                    + ": correct the endpoint or region (" + reason(e) + ")";
        }
        return bucket + " is in region " + region + ", not in " + address.region() + ": set the region";
    }

    /** Returns how far this machine's clock is ahead of the store's; zero if the response has no date. */
    private static Duration clockSkew(AwsServiceException e) {
        try {
            return Duration.between(DateUtils.parseRfc1123Date(header(e, "Date")), Instant.now());
        } catch (DateTimeParseException noDate) {
            return Duration.ZERO;
        }
    }

    private static String regionOfBucket(AwsServiceException e) {
        Matcher named = REGION.matcher(reason(e));
        return named.find() ? named.group(1) : header(e, "x-amz-bucket-region");
    }

    private static String header(AwsServiceException e, String name) {
        return Optional.ofNullable(e.awsErrorDetails())
                .map(AwsErrorDetails::sdkHttpResponse)
                .flatMap(response -> response.firstMatchingHeader(name))
                .orElse("");
    }
}
