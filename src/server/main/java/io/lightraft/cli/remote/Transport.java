package io.lightraft.cli.remote;

import io.lightraft.app.config.FileErrors;
import io.lightraft.common.HttpClients;
import io.lightraft.common.tls.HttpsSockets;
import io.lightraft.common.tls.Tls;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import okhttp3.ConnectionSpec;
import okhttp3.OkHttpClient;
import org.jspecify.annotations.Nullable;

/** How a command connects to all nodes: with TLS or without. It sets up neither TLS nor OkHttp unless they are used. */
final class Transport {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    private final @Nullable String ca;
    private final @Nullable SSLSocketFactory tls;
    private @Nullable OkHttpClient streaming;

    /**
     * @param ca the file with the certificate authority to trust, or null for Java's own
     */
    Transport(boolean https, @Nullable String ca) throws IOException {
        this.ca = ca;
        this.tls = https ? trusting(ca) : null;
    }

    private static SSLSocketFactory trusting(@Nullable String ca) throws IOException {
        try {
            return (ca == null ? SSLContext.getDefault() : Tls.trusting(ca)).getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IOException(FileErrors.reason(e), e);
        }
    }

    String scheme() {
        return tls == null ? "http" : "https";
    }

    @Nullable
    SSLSocketFactory tls() {
        return tls;
    }

    synchronized OkHttpClient streaming() throws IOException {
        if (streaming == null) {
            OkHttpClient.Builder builder = HttpClients.builder(CONNECT_TIMEOUT);
            try {
                streaming = tls == null
                        ? builder.connectionSpecs(List.of(ConnectionSpec.CLEARTEXT))
                                .build()
                        : HttpsSockets.install(builder, ca).build();
            } catch (GeneralSecurityException e) {
                throw new IOException(FileErrors.reason(e), e);
            }
        }
        return streaming;
    }
}
