package io.lightraft.backup.store.s3;

import io.lightraft.backup.store.api.BodyStream;
import io.lightraft.backup.store.api.FileNames;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.backup.store.api.PlaceSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Backups in a bucket of an S3 store, or below a prefix in it. Each file is an object. */
public final class S3Place implements Place {

    /** The pause before the first retry. All pauses of a call then add up to at most 13 seconds. */
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);

    private final S3Address address;
    private final S3Client client;

    S3Place(S3Address address, S3Client client) {
        this.address = address;
        this.client = client;
    }

    /** Whether the user named an S3 store, and not a folder. */
    public static boolean isS3Url(String to) {
        return to.regionMatches(true, 0, S3Address.SCHEME, 0, S3Address.SCHEME.length());
    }

    /**
     * Validates the settings without contacting the store.
     *
     * @throws PlaceException if the bucket, region or endpoint is malformed
     */
    public static void check(PlaceSettings settings, Map<String, String> environment) throws PlaceException {
        S3Address.of(settings, environment);
    }

    /**
     * Opens the place without contacting the store.
     *
     * @param environment the variables from which AWS tools take keys, endpoint and region
     */
    public static Place open(PlaceSettings settings, Map<String, String> environment) throws IOException {
        S3Address address = S3Address.of(settings, environment);
        AwsKeys keys = new AwsKeys(environment);
        keys.current(); // fail now if there are no keys
        return new S3Place(address, new S3Client(address, keys, FIRST_PAUSE));
    }

    @Override
    public void list(String prefix, Consumer<FileInfo> reader) throws IOException {
        Map<String, String> query =
                new HashMap<>(Map.of("list-type", "2", "prefix", address.prefix() + prefix, "encoding-type", "url"));
        while (true) {
            Xml page = client.send(
                    S3Request.of("read", "GET", "", query),
                    (response, cancel) -> Xml.parse(response.body().bytes(), "Contents"));
            if (!page.root().equals("ListBucketResult")) {
                throw client.notAStore();
            }
            addFiles(page, reader);
            if (!page.value("IsTruncated").equals("true")) {
                return;
            }
            String next = page.value("NextContinuationToken");
            if (next.isEmpty() || next.equals(query.put("continuation-token", next))) {
                throw PlaceException.permanent(
                        address.url().host() + " returned a truncated object listing without a continuation token",
                        null);
            }
        }
    }

    /** Passes a page's files to the reader. Skips other objects, such as the empty ones that stand for folders. */
    private void addFiles(Xml page, Consumer<FileInfo> reader) {
        boolean encoded = page.value("EncodingType").equals("url"); // some stores ignore encoding-type
        for (Map<String, String> object : page.items()) {
            String written = object.getOrDefault("Key", "");
            String key = encoded ? URLDecoder.decode(written, StandardCharsets.UTF_8) : written;
            String name = key.substring(Math.min(key.length(), address.prefix().length()));
            if (FileNames.isValid(name)) {
                reader.accept(new FileInfo(name, Long.parseLong(object.getOrDefault("Size", "0"))));
            }
        }
    }

    @Override
    public InputStream read(String name) throws IOException {
        return new S3Download(client, key(name));
    }

    @Override
    public long write(String name, Body body) throws IOException {
        S3Upload upload = new S3Upload(client, key(name));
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
        try {
            client.send(S3Request.of("written", "DELETE", key(name), Map.of()), S3Client::close);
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
        client.close();
    }
}
