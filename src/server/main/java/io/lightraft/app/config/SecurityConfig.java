package io.lightraft.app.config;

import io.lightraft.common.tls.TlsFiles;
import org.jspecify.annotations.Nullable;

/**
 * The settings of {@code lightraft.toml} for encryption and logins.
 *
 * @param peerTls {@code [peerTls]}: the certificates with which nodes authenticate each other
 * @param secretFile {@code [cluster] secretFile}: a shared secret for the same purpose, for users without a CA
 * @param insecurePeers whether to run with neither, although other machines can reach the rpc ports
 * @param clientTls {@code [clientTls]}: the certificate of the ports that clients use
 * @param adminPasswordFile {@code [cluster] adminPasswordFile}: the password of the first user
 * @param insecureClients whether to run without logins, although other machines can reach the client ports
 */
public record SecurityConfig(
        @Nullable TlsFiles peerTls,
        @Nullable String secretFile,
        boolean insecurePeers,
        @Nullable TlsFiles clientTls,
        @Nullable String adminPasswordFile,
        boolean insecureClients) {}
