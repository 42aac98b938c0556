package io.lightraft.common.tls;

import io.lightraft.common.HowTo;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import okhttp3.tls.HeldCertificate;

/**
 * Credentials from a secret that all nodes share, without a certificate authority. At startup each node generates a key
 * pair, and a certificate whose name is the HMAC of the public key. Making one requires the secret. TLS proves that the
 * sender has the private key, so a copied certificate is useless.
 */
final class SharedSecret implements Credentials {

    /**
     * The minimum length of the secret. Anyone who connects sees the certificate, and could brute-force a short secret.
     */
    static final int MIN_LENGTH = 32;

    private static final String HMAC = "HmacSHA256";
    private static final String NAME = "CN=";
    private static final int DAYS = 36_500;

    private final SecretKeySpec secret;
    private final HeldCertificate own;
    private final HowTo howTo;

    SharedSecret(String secret, HowTo howTo) throws GeneralSecurityException {
        this.howTo = howTo;
        if (secret.length() < MIN_LENGTH) {
            throw new GeneralSecurityException("the secret has " + secret.length() + " characters but needs at least "
                    + MIN_LENGTH + ". Generate one with: openssl rand -hex 32");
        }
        this.secret = new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), HMAC);
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair keys = generator.generateKeyPair();
        this.own = new HeldCertificate.Builder()
                .keyPair(keys)
                .commonName(proof(keys.getPublic()))
                .duration(DAYS, TimeUnit.DAYS)
                .build();
    }

    private String proof(PublicKey key) throws GeneralSecurityException {
        Mac mac = Mac.getInstance(HMAC);
        mac.init(secret);
        return HexFormat.of().formatHex(mac.doFinal(key.getEncoded()));
    }

    @Override
    public PrivateKey privateKey() {
        return own.keyPair().getPrivate();
    }

    @Override
    public X509Certificate[] chain() {
        return new X509Certificate[] {own.certificate()};
    }

    /**
     * Checks that the certificate was made with the same secret. Dates are ignored: the clocks of two nodes may differ,
     * and nobody else could have made it.
     */
    @Override
    public void check(X509Certificate[] others, String authType, boolean server) throws CertificateException {
        String shown = others[0].getSubjectX500Principal().getName();
        try {
            String expected = NAME + proof(others[0].getPublicKey());
            if (MessageDigest.isEqual(
                    shown.getBytes(StandardCharsets.UTF_8), expected.getBytes(StandardCharsets.UTF_8))) {
                return;
            }
        } catch (GeneralSecurityException e) {
            throw new CertificateException(e);
        }
        throw new CertificateException("its cluster secret differs from this node's: check " + howTo.secretSetting());
    }

    @Override
    public List<Validity> validities() {
        return List.of();
    }

    /** Always false: whoever has the secret is a node, wherever it runs. */
    @Override
    public boolean checksNames() {
        return false;
    }
}
