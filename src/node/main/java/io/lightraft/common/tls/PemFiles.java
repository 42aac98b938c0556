package io.lightraft.common.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.pem.PemContent;

/**
 * Credentials from PEM files, with certificates issued by an authority. The files are reread when they change, because
 * tools renew certificates before they expire.
 */
final class PemFiles implements Credentials {

    private static final Logger log = LoggerFactory.getLogger(PemFiles.class);

    private record Content(
            List<FileTime> times,
            PrivateKey key,
            X509Certificate[] chain,
            List<X509Certificate> authorities,
            X509TrustManager trust) {}

    private static final Comparator<X509Certificate> BY_END = Comparator.comparing(X509Certificate::getNotAfter);

    private final TlsFiles files;
    private volatile Content content;

    /** The last failure to reread the files. Every handshake hits it, but it is logged only once. */
    private volatile String lastFailure = "";

    PemFiles(TlsFiles files) throws IOException, GeneralSecurityException {
        this.files = files;
        this.content = read();
    }

    @Override
    public PrivateKey privateKey() {
        return current().key();
    }

    @Override
    public X509Certificate[] chain() {
        return current().chain();
    }

    @Override
    public void check(X509Certificate[] others, String authType, boolean server) throws CertificateException {
        for (X509Certificate other : others) {
            if (other.getNotAfter().toInstant().isBefore(Instant.now())) {
                throw new CertificateExpiredException("the peer's certificate expired on "
                        + other.getNotAfter().toInstant() + ". Replace it there; no restart is needed");
            }
        }
        X509TrustManager trust = current().trust();
        if (server) {
            trust.checkServerTrusted(others, authType);
        } else {
            trust.checkClientTrusted(others, authType);
        }
    }

    @Override
    public List<Validity> validities() {
        Content now = current();
        List<Validity> validities = new ArrayList<>();
        validities.add(validity(files.certificate(), Stream.of(now.chain()), BinaryOperator.minBy(BY_END)));
        if (files.ca() != null && !files.ca().equals(files.certificate())) {
            // While an authority is being replaced the file has both certificates, and trusting the newer one is
            // enough.
            X509Certificate last = now.chain()[now.chain().length - 1];
            List<X509Certificate> issuers = now.authorities().stream()
                    .filter(ca -> ca.getSubjectX500Principal().equals(last.getIssuerX500Principal()))
                    .toList();
            validities.add(validity(
                    files.ca(),
                    (issuers.isEmpty() ? now.authorities() : issuers).stream(),
                    BinaryOperator.maxBy(BY_END)));
        }
        return validities;
    }

    private static Validity validity(
            String file, Stream<X509Certificate> certificates, BinaryOperator<X509Certificate> which) {
        X509Certificate decisive = certificates.reduce(which).orElseThrow();
        return new Validity(
                file,
                decisive.getSubjectX500Principal().getName(),
                decisive.getNotAfter().toInstant());
    }

    @Override
    public boolean checksNames() {
        return true;
    }

    /**
     * Returns the content of the files, rereading them if they have changed. Keeps the old content if the new files
     * can't be used, for example because only one of them has been replaced so far.
     */
    private Content current() {
        try {
            if (!times().equals(content.times())) {
                content = read();
                lastFailure = "";
                log.info("reloaded the certificate {}", files.certificate());
            }
        } catch (IOException | GeneralSecurityException | IllegalStateException e) {
            if (!lastFailure.equals(e.toString())) {
                log.warn(
                        "Cannot reload the certificate {}; keeping the old one: {}", files.certificate(), e.toString());
            }
            lastFailure = e.toString();
        }
        return content;
    }

    private List<FileTime> times() throws IOException {
        List<FileTime> times = new ArrayList<>();
        for (String file : Stream.of(files.certificate(), files.privateKey(), files.ca())
                .filter(Objects::nonNull)
                .toList()) {
            times.add(Files.getLastModifiedTime(Path.of(file)));
        }
        return times;
    }

    private Content read() throws IOException, GeneralSecurityException {
        List<FileTime> times = times();
        X509Certificate[] chain = content(files.certificate(), "PEM certificate", PemContent::getCertificates)
                .toArray(X509Certificate[]::new);
        PrivateKey key = content(files.privateKey(), "unencrypted PEM private key", PemContent::getPrivateKey);
        if (!fits(key, chain[0].getPublicKey())) {
            throw new GeneralSecurityException(
                    files.privateKey() + " has no private key that matches " + files.certificate());
        }
        List<X509Certificate> authorities = files.ca() == null ? null : authorities(files.ca());
        warnIfTooEarly(chain);
        return new Content(times, key, chain, authorities == null ? List.of() : authorities, trust(authorities));
    }

    private static <T> T content(String file, String kind, Function<PemContent, @Nullable T> part)
            throws IOException, GeneralSecurityException {
        PemContent content = PemContent.load(Path.of(file));
        try {
            return Objects.requireNonNull(part.apply(content));
        } catch (RuntimeException e) {
            throw new GeneralSecurityException(file + " contains no " + kind + ": " + e.getMessage(), e);
        }
    }

    /** Warns about a certificate that is not valid yet. Expiry is reported through {@link #validities}. */
    private void warnIfTooEarly(X509Certificate[] chain) {
        Instant beginning = Stream.of(chain)
                .map(certificate -> certificate.getNotBefore().toInstant())
                .max(Comparator.naturalOrder())
                .orElseThrow();
        if (beginning.isAfter(Instant.now())) {
            log.warn(
                    "the certificate {} is not valid before {}; connections fail until then. Check this machine's"
                            + " clock, or replace the file; no restart is needed",
                    files.certificate(),
                    beginning);
        }
    }

    private static boolean fits(PrivateKey key, PublicKey of) throws GeneralSecurityException {
        String algorithm = switch (key.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> key.getAlgorithm();
        };
        if (!key.getAlgorithm().equals(of.getAlgorithm())) {
            return false;
        }
        Signature signature = Signature.getInstance(algorithm);
        signature.initSign(key);
        signature.update((byte) 1); // Java 17 rejects Ed25519 signatures of empty input
        byte[] signed = signature.sign();
        signature.initVerify(of);
        signature.update((byte) 1);
        return signature.verify(signed);
    }

    static List<X509Certificate> authorities(String ca) throws IOException, GeneralSecurityException {
        return content(ca, "PEM certificate", PemContent::getCertificates);
    }

    /**
     * Returns a trust manager for some authorities.
     *
     * @param authorities null for Java's default authorities
     */
    static X509TrustManager trust(@Nullable List<X509Certificate> authorities)
            throws IOException, GeneralSecurityException {
        KeyStore trusted = null;
        if (authorities != null) {
            trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            for (X509Certificate certificate : authorities) {
                trusted.setCertificateEntry(Integer.toString(trusted.size()), certificate);
            }
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(trusted);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }
}
