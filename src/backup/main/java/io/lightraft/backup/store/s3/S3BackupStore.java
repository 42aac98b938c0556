package io.lightraft.backup.store.s3;

import io.lightraft.backup.store.api.BodyStream;
import io.lightraft.backup.store.api.FileNames;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.backup.store.api.PlaceSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Backups in a bucket of an S3 store, or below a prefix in it. Each file is an object. */
public final class S3BackupStore implements Place {

    private final S3Address address;
    private final S3Connection store;

    S3BackupStore(
            PlaceSettings settings, Map<String, String> environment, SdkHttpClient http, AwsClients.Timeouts timeouts)
            throws PlaceException {
        address = S3Address.of(settings, environment, AwsProfiles.read(environment)::property);
        S3Credentials credentials = new S3Credentials(environment, settings.instanceRole(), address.region(), http);
        store = new S3Connection(address, credentials, http, timeouts);
    }

    /**
     * Opens the place without contacting the store. Fails if no credentials are configured.
     *
     * @param environment the variables from which AWS tools take credentials, endpoint and region
     */
    public static Place open(PlaceSettings settings, Map<String, String> environment) throws IOException {
        SdkHttpClient http = AwsClients.http(AwsClients.Timeouts.DEFAULT);
        try {
            return new S3BackupStore(settings, environment, http, AwsClients.Timeouts.DEFAULT);
        } catch (PlaceException | RuntimeException e) {
            http.close();
            throw e;
        }
    }

    @Override
    public void list(String prefix, Consumer<FileInfo> reader) throws IOException {
        String token = null;
        while (true) {
            ListObjectsV2Response page = page(prefix, token);
            for (S3Object object : page.contents()) {
                String key = Objects.requireNonNullElse(object.key(), "");
                String name =
                        key.substring(Math.min(key.length(), address.prefix().length()));
                if (FileNames.isValid(name)) { // skips the empty objects that stand for folders
                    reader.accept(new FileInfo(name, Objects.requireNonNullElse(object.size(), 0L)));
                }
            }
            if (!Boolean.TRUE.equals(page.isTruncated())) {
                return;
            }
            String next = page.nextContinuationToken();
            if (next == null || next.isEmpty() || next.equals(token)) {
                throw PlaceException.permanent(
                        address.host() + " returned a truncated object listing without a continuation token", null);
            }
            token = next;
        }
    }

    private ListObjectsV2Response page(String prefix, @Nullable String token) throws IOException {
        ListObjectsV2Request request = ListObjectsV2Request.builder()
                .bucket(address.bucket())
                .prefix(address.prefix() + prefix)
                .encodingType(EncodingType.URL)
                .continuationToken(token)
                .build();
        return store.send(S3Access.READ, prefix, s3 -> s3.listObjectsV2(request));
    }

    @Override
    public InputStream read(String name) throws IOException {
        return new S3Download(store, key(name));
    }

    @Override
    public long write(String name, Body body) throws IOException {
        S3Upload upload = new S3Upload(store, key(name), S3Upload.partSize(body.expectedBytes()));
        try {
            long bytes = BodyStream.write(body, upload);
            upload.finish();
            return bytes;
        } finally {
            upload.abort();
        }
    }

    @Override
    public void delete(String name) throws IOException {
        String key = key(name);
        try {
            store.send(
                    S3Access.WRITE,
                    key,
                    s3 -> s3.deleteObject(
                            request -> request.bucket(address.bucket()).key(key)));
        } catch (NoSuchFileException e) {
            // Most stores don't even report a missing object.
        }
    }

    private String key(String name) {
        FileNames.check(name);
        return address.prefix() + name;
    }

    @Override
    public String toString() {
        return address.asWritten();
    }

    @Override
    public void close() {
        store.close();
    }
}
