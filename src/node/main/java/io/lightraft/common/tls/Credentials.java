package io.lightraft.common.tls;

import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * The certificate that one side of a TLS connection presents, and its check of the other side's. Consulted at each
 * handshake. Thread-safe.
 */
interface Credentials {

    /** Returns the private key of the first certificate in {@link #chain}. */
    PrivateKey privateKey();

    X509Certificate[] chain();

    /**
     * Checks the other side's certificate chain.
     *
     * @param authType as in {@link javax.net.ssl.X509TrustManager}
     * @param server whether the other side is the server
     * @throws CertificateException if the other side is not trusted
     */
    void check(X509Certificate[] others, String authType, boolean server) throws CertificateException;

    /** Returns when this side's certificate and its authority's certificate expire; empty if dates are not checked. */
    List<Validity> validities();

    /** Whether a certificate must also have the host's name in it. */
    boolean checksNames();
}
