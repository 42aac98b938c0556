package io.lightraft.jdbc.url;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;

/** Chooses the certificates that the driver trusts, according to the URL's properties. */
final class Certificates {

    private record LoadedCertificates(FileTime changed, SSLSocketFactory factory) {}

    /**
     * One socket factory per certificate file, so that connections share TLS sessions. Reloaded when the file changes.
     */
    private static final Map<Path, LoadedCertificates> FILES = new ConcurrentHashMap<>();

    private Certificates() {}

    /**
     * Returns a socket factory that trusts the certificates in a file.
     *
     * @param file a PEM file, or null for the certificates that Java trusts by default
     */
    static SSLSocketFactory socketFactory(@Nullable String file) throws SQLException {
        if (file == null || file.isEmpty()) {
            return (SSLSocketFactory) SSLSocketFactory.getDefault();
        }
        Path path = Path.of(file).toAbsolutePath();
        try {
            FileTime changed = Files.getLastModifiedTime(path);
            LoadedCertificates known = FILES.get(path);
            if (known == null || !known.changed().equals(changed)) {
                known = new LoadedCertificates(changed, trusting(path));
                FILES.put(path, known);
            }
            return known.factory();
        } catch (IOException | GeneralSecurityException e) {
            SQLException wrong =
                    ConnectionUrl.invalid("Cannot read PEM certificates from " + path + " (property ca): " + e);
            wrong.initCause(e);
            throw wrong;
        }
    }

    private static SSLSocketFactory trusting(Path file) throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        try (InputStream in = Files.newInputStream(file)) {
            for (Certificate one : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                trusted.setCertificateEntry("ca" + trusted.size(), one);
            }
        }
        if (trusted.size() == 0) {
            throw new IOException("the file is empty");
        }
        TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers.getTrustManagers(), null);
        return context.getSocketFactory();
    }
}
