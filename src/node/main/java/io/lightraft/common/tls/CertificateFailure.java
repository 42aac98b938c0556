package io.lightraft.common.tls;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import javax.net.ssl.SSLHandshakeException;

/**
 * Explains in plain words why a server's certificate was refused. Java only names the step of the check that failed.
 */
public final class CertificateFailure {

    private CertificateFailure() {}

    /**
     * Returns why a handshake failed, without a final period. Starts with "its certificate" if that is the reason.
     *
     * @param authority the advice to give if the certificate's authority is unknown
     */
    public static String reason(SSLHandshakeException failure, String authority) {
        String reason = String.valueOf(failure.getMessage());
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateExpiredException) {
                return "its certificate has expired. Replace it there; no restart is needed";
            } else if (cause instanceof CertificateNotYetValidException) {
                return "its certificate is not valid yet. Compare the clocks of both machines";
            } else if (cause instanceof CertPathBuilderException) {
                return "its certificate is from an unknown certificate authority. " + authority;
            } else if (cause instanceof CertificateException) {
                reason = "its certificate was rejected: " + cause.getMessage();
            }
        }
        return reason;
    }
}
