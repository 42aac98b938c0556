package io.lightraft.backup.store;

import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceSettings;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import org.gaul.s3proxy.S3Proxy;
import org.gaul.s3proxy.auth.AuthenticationType;
import org.gaul.s3proxy.nio2blob.TransientNio2BlobStore;

/** An S3 store in this JVM, with one bucket. It checks signatures and keeps everything in memory. */
public final class S3Store implements AutoCloseable {

    public static final String BUCKET = "backups";
    public static final String KEY_ID = "test-key";
    public static final String SECRET = "test-secret";

    private final S3Proxy server;

    private S3Store(S3Proxy server) {
        this.server = server;
    }

    public static S3Store start() {
        TransientNio2BlobStore blobs = new TransientNio2BlobStore();
        blobs.createContainer(BUCKET);
        S3Proxy server = S3Proxy.builder()
                .blobStore(blobs)
                .endpoint(URI.create("http://127.0.0.1:0"))
                .awsAuthentication(AuthenticationType.AWS_V4, KEY_ID, SECRET)
                .build();
        try {
            server.start();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
        return new S3Store(server);
    }

    /** Opens the place below a prefix in the store's bucket. */
    public Place open(String prefix) throws IOException {
        return Places.open(new PlaceSettings("s3://" + BUCKET + "/" + prefix, endpoint(), null, null), environment());
    }

    /** Returns the environment variables that make a process use this store, and no other. */
    public Map<String, String> environment() {
        return Map.of("AWS_ACCESS_KEY_ID", KEY_ID, "AWS_SECRET_ACCESS_KEY", SECRET, "AWS_ENDPOINT_URL", endpoint());
    }

    public String endpoint() {
        return "http://127.0.0.1:" + server.getPort();
    }

    @Override
    public void close() {
        try {
            server.stop();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }
}
