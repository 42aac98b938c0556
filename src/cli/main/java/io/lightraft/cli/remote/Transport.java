package io.lightraft.cli.remote;

import io.lightraft.app.config.FileErrors;
import io.lightraft.common.tls.Tls;
import java.io.IOException;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/** How a command connects to all nodes: with TLS or without, and below which path. Setting up TLS takes long, so only https does it. */
final class Transport {

    private final @Nullable SSLSocketFactory tls;
    private final String path;

    Transport(boolean https, @Nullable String ca) throws IOException {
        this(https, ca, "");
    }

    /**
     * @param ca the file with the certificate authority to trust, or null for Java's own
     * @param path as in {@link NodeUrl}
     */
    Transport(boolean https, @Nullable String ca, String path) throws IOException {
        this.path = path;

        this.tls = https ? trusting(ca) : null;
    }

    private static SSLSocketFactory trusting(@Nullable String ca) throws IOException {
        try {
            return (ca == null ? SSLContext.getDefault() : Tls.trusting(ca)).getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IOException(FileErrors.reason(e), e);
        }
    }

    String path() {
        return path;
    }

    String scheme() {
        return tls == null ? "http" : "https";
    }

    @Nullable
    SSLSocketFactory tls() {
        return tls;
    }
}
