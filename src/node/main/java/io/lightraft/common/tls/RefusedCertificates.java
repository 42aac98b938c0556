package io.lightraft.common.tls;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs that clients refuse this node's certificate, as otherwise only they would see why they can't connect. Thread-safe.
 */
public final class RefusedCertificates {

    private static final Logger log = LoggerFactory.getLogger(RefusedCertificates.class);

    /**
     * Matches the alerts that clients send about certificates: RFC 8446, section 6.2. OpenSSL clients send them
     * unencrypted, which Java mistakes for an encrypted message of two bytes.
     */
    private static final Pattern ALERT =
            Pattern.compile("fatal alert: \\w*(certificate|unknown_ca)|cipher fragment \\(2\\)");

    private static final long QUIET_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** When the last warning was logged. Warnings are rate-limited, because a client may keep retrying. */
    private final AtomicLong lastLogged = new AtomicLong(System.nanoTime() - QUIET_NANOS);

    /**
     * Logs a warning if a handshake seems to have failed because of this node's certificate.
     *
     * @param client the client's address
     * @param failure whatever ended the handshake; not an {@link SSLException} if the client received the certificate
     *     and then disconnected without an alert
     */
    public void handshakeFailed(String client, IOException failure) {
        boolean said = failure instanceof SSLException;
        long last = lastLogged.get();
        long now = System.nanoTime();
        if (now - last >= QUIET_NANOS
                && (!said || ALERT.matcher(String.valueOf(failure.getMessage())).find())
                && lastLogged.compareAndSet(last, now)) {
            log.warn(
                    "{} {} this node's certificate; other clients may be affected too. The certificate has expired,"
                            + " lacks the host name that the client uses, or is from a CA that the client doesn't trust",
                    client,
                    said ? "rejected" : "seems to have rejected");
        }
    }
}
