package io.lightraft.common.tls;

import io.lightraft.common.HowTo;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.apache.catalina.connector.Connector;
import org.apache.coyote.http11.AbstractHttp11Protocol;
import org.apache.tomcat.util.net.SSLHostConfig;
import org.apache.tomcat.util.net.SSLHostConfig.CertificateVerification;
import org.apache.tomcat.util.net.SSLHostConfigCertificate;
import org.apache.tomcat.util.net.SSLUtil;

/** TLS for one of a node's ports, and for its connections to the same port of other nodes. Thread-safe. */
public final class Tls {

    private static final String PROTOCOLS = "TLSv1.2+TLSv1.3";

    private final Credentials credentials;
    private final TlsManagers managers;
    private final SSLContext context;

    private Tls(Credentials credentials) throws GeneralSecurityException {
        this.credentials = credentials;
        this.managers = new TlsManagers(credentials);
        this.context = SSLContext.getInstance("TLS");
        context.init(new TlsManagers[] {managers}, new TlsManagers[] {managers}, null);
    }

    /**
     * Sets up TLS from PEM files.
     *
     * @throws GeneralSecurityException if the files don't hold what they should
     */
    public static Tls of(TlsFiles files) throws IOException, GeneralSecurityException {
        return new Tls(new PemFiles(files));
    }

    /**
     * Sets up TLS from a secret that all nodes share.
     *
     * @throws GeneralSecurityException if the secret is too short
     */
    public static Tls of(String secret, HowTo howTo) throws GeneralSecurityException {
        return new Tls(new SharedSecret(secret, howTo));
    }

    /**
     * Returns a context for clients that present no certificate.
     *
     * @param ca a PEM file with the authorities to trust for server certificates
     */
    public static SSLContext trusting(String ca) throws IOException, GeneralSecurityException {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {PemFiles.trust(PemFiles.authorities(ca))}, null);
        return context;
    }

    /** The context for sockets, as a client or a server. */
    public SSLContext context() {
        return context;
    }

    public X509TrustManager trustManager() {
        return managers;
    }

    /** Whether a server's certificate must have its host's name in it. */
    public boolean checksNames() {
        return credentials.checksNames();
    }

    /** Returns when this node's certificate and its authority's certificate expire; empty if dates are not checked. */
    public List<Validity> validities() {
        return credentials.validities();
    }

    /**
     * Enables TLS on a Tomcat connector.
     *
     * @param mutual whether clients must present a trusted certificate
     */
    public void install(Connector connector, boolean mutual) {
        connector.setScheme("https");
        connector.setSecure(true);
        AbstractHttp11Protocol<?> protocol = (AbstractHttp11Protocol<?>) connector.getProtocolHandler();
        protocol.setSSLEnabled(true);
        SSLHostConfig host = new SSLHostConfig();
        host.setProtocols(PROTOCOLS);
        host.setCertificateVerification(
                (mutual ? CertificateVerification.REQUIRED : CertificateVerification.NONE).name());
        SSLHostConfigCertificate certificate =
                new SSLHostConfigCertificate(host, SSLHostConfigCertificate.Type.UNDEFINED);
        certificate.setSslContext(SSLUtil.createSSLContext(context, managers, managers));
        host.addCertificate(certificate);
        protocol.addSslHostConfig(host);
    }
}
