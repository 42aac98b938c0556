package io.lightraft.backup.store.s3;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.HostnameVerifier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import okhttp3.OkHttpClient;
import software.amazon.awssdk.http.SystemPropertyTlsKeyManagersProvider;

/**
 * Gives OkHttp the TLS behaviour of the SDK's own clients: it presents the certificate in {@code
 * javax.net.ssl.keyStore}, and accepts a host's name as a certificate's common name.
 */
final class StoreTls {

    /** The type of an alternative name that is a host's name. */
    private static final Integer DNS_NAME = 2;

    /** A wildcard stands for one label of a name, below a domain of at least two. */
    private static final Pattern WILDCARD = Pattern.compile("\\*\\.[^.]+\\..*[^.\\d]\\d*");

    private StoreTls() {}

    static OkHttpClient install(OkHttpClient client) {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            factory.init((KeyStore) null);
            TrustManager[] trust = factory.getTrustManagers();
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(SystemPropertyTlsKeyManagersProvider.create().keyManagers(), trust, null);
            // Java's own check of the host knows common names too, but refuses every host with an underscore.
            HostnameVerifier usual = client.hostnameVerifier();
            return client.newBuilder()
                    .sslSocketFactory(context.getSocketFactory(), (X509TrustManager) trust[0])
                    .hostnameVerifier((host, session) -> usual.verify(host, session) || hasCommonName(session, host))
                    .build();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Java's TLS settings can't be used: " + e.getMessage(), e);
        }
    }

    private static boolean hasCommonName(SSLSession session, String host) {
        try {
            return session.getPeerCertificates()[0] instanceof X509Certificate own && hasCommonName(own, host);
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    /** As in RFC 2818, only the most specific common name counts, and only if the certificate names no other host. */
    static boolean hasCommonName(X509Certificate certificate, String host) {
        try {
            Collection<List<?>> others = certificate.getSubjectAlternativeNames();
            if (others != null && others.stream().anyMatch(name -> DNS_NAME.equals(name.get(0)))) {
                return false;
            }
            return new LdapName(certificate.getSubjectX500Principal().getName())
                    .getRdns().stream()
                            .filter(part -> part.getType().equalsIgnoreCase("CN"))
                            .reduce((general, specific) -> specific)
                            .filter(part -> matches(part.getValue().toString(), host))
                            .isPresent();
        } catch (CertificateParsingException | InvalidNameException e) {
            return false;
        }
    }

    private static boolean matches(String name, String host) {
        String compared = WILDCARD.matcher(name).matches() ? host.replaceFirst("^[^.]+", "*") : host;
        return name.equalsIgnoreCase(compared);
    }
}
