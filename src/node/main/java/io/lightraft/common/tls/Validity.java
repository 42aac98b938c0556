package io.lightraft.common.tls;

import java.time.Duration;
import java.time.Instant;

/**
 * The end of a certificate's validity, and where the certificate is stored.
 *
 * @param file the file that holds the certificate, possibly among others
 * @param subject the certificate's subject, such as {@code CN=Our CA}; may be empty
 * @param until when the certificate expires
 */
public record Validity(String file, String subject, Instant until) {

    /** Returns the whole days until the certificate expires; negative once it has expired. */
    public long daysLeft(Instant now) {
        return Math.floorDiv(
                Duration.between(now, until).toSeconds(), Duration.ofDays(1).toSeconds());
    }
}
