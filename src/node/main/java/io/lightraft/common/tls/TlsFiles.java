package io.lightraft.common.tls;

import org.jspecify.annotations.Nullable;

/**
 * The PEM files for TLS: a certificate, its key, and the authorities to trust.
 *
 * @param certificate the file with the certificate, followed by any intermediate certificates
 * @param privateKey the file with the private key, without a password
 * @param ca the file with the trusted authorities; null for Java's default authorities
 */
public record TlsFiles(
        String certificate, String privateKey, @Nullable String ca) {}
