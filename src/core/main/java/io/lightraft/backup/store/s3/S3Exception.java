package io.lightraft.backup.store.s3;

import io.lightraft.backup.store.api.PlaceException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Set;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/** An error response from an S3 store, with its error code. */
final class S3Exception extends IOException {

    private static final int MAX_BODY = 1 << 16;
    private static final int MAX_WORDS = 300;
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(15);
    private static final Set<Integer> TEMPORARY = Set.of(408, 409, 425, 429, 500, 502, 503, 504);
    private static final Set<String> TEMPORARY_CODES =
            Set.of("InternalError", "RequestTimeout", "ServiceUnavailable", "SlowDown");
    private static final Set<String> OF_KEYS_THAT_RAN_OUT = Set.of(
            "ExpiredToken",
            "ExpiredTokenException",
            "InvalidAccessKeyId", // revoked; its replacement may already be there
            "InvalidToken",
            "RequestExpired",
            "TokenRefreshRequired");

    private final int status;
    private final String code;
    private final String region;
    private final @Nullable Duration clockIsAhead;

    /**
     * @param body the part of the response body that was read
     */
    S3Exception(Response response, Xml body) {
        super("the store answered " + (response.code() + " " + body.value("Code")).strip() + ": "
                + words(response, body));
        this.status = response.code();
        this.code = body.value("Code");
        String named = response.header("x-amz-bucket-region");
        this.region = named == null ? body.value("Region") : named;
        Date date = response.headers().getDate("Date");
        this.clockIsAhead = date == null ? null : Duration.between(date.toInstant(), Instant.now());
    }

    static S3Exception of(Response response) throws IOException {
        return new S3Exception(response, Xml.parse(response.peekBody(MAX_BODY).bytes(), ""));
    }

    private static String words(Response response, Xml body) {
        String message = body.value("Message").isEmpty() ? response.message() : body.value("Message");
        String clean = message.replaceAll("[\\p{Cntrl}\\s]+", " ").strip();
        return clean.length() > MAX_WORDS ? clean.substring(0, MAX_WORDS) : clean;
    }

    boolean isOfMissingObject() {
        return status == 404 && code.equals("NoSuchKey");
    }

    /** Whether the same request may succeed at the next try. */
    boolean isTemporary() {
        return TEMPORARY.contains(status) || TEMPORARY_CODES.contains(code);
    }

    boolean isOfKeysThatRanOut() {
        return OF_KEYS_THAT_RAN_OUT.contains(code);
    }

    /** Explains the error to the user, and what to do about it. */
    PlaceException explain(S3Address address, AwsKeys.Key key, String use) {
        String what = address.asWritten() + " can't be " + use + ": ";
        return isTemporary()
                ? PlaceException.temporary(what + getMessage(), this)
                : PlaceException.permanent(what + advice(address, key), this);
    }

    private String advice(S3Address address, AwsKeys.Key key) {
        String host = address.url().host();
        if (status == 403 && clockIsAhead != null && clockIsAhead.abs().compareTo(MAX_CLOCK_SKEW) > 0) {
            return "this machine's clock is " + clockIsAhead.abs().toMinutes() + " minutes "
                    + (clockIsAhead.isNegative() ? "behind" : "ahead of") + " that of " + host
                    + ", which allows at most 15: correct the clock";
        }
        if (code.equals("RequestTimeTooSkewed")) {
            return "this machine's clock differs from that of " + host + " by more than 15 minutes: correct the clock";
        }
        if (code.equals("NoSuchBucket")) {
            return host + " has no bucket '" + address.bucket()
                    + "': create it, or correct the name, endpoint or region";
        }
        boolean elsewhere =
                status == 301 || status == 307 || status == 308 || code.equals("AuthorizationHeaderMalformed");
        if (elsewhere && !region.isEmpty() && !region.equals(address.region())) {
            return "the bucket '" + address.bucket() + "' is in region " + region + ", not in " + address.region()
                    + ": set the region";
        }
        if (elsewhere) {
            return "the bucket '" + address.bucket() + "' is not at " + host + " in region " + address.region()
                    + ": correct the endpoint or region (" + getMessage() + ")";
        }
        if (code.equals("SignatureDoesNotMatch")) {
            return "the secret for access key " + key + " is wrong";
        }
        if (isOfKeysThatRanOut()) {
            return "the access key " + key + " is unknown to " + host + " or has expired: renew it (" + getMessage()
                    + ")";
        }
        if (status == 403 || status == 401) {
            return "the access key " + key + " has no permission. It needs to list the bucket '" + address.bucket()
                    + "' and to read, write and delete its objects (" + getMessage() + ")";
        }
        if (code.isEmpty()) {
            return host + " did not return a valid S3 response: correct the endpoint (" + getMessage() + ")";
        }
        return String.valueOf(getMessage());
    }
}
