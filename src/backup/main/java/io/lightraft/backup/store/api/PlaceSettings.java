package io.lightraft.backup.store.api;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Where backups are stored, as the user wrote it in {@code lightraft.toml} or on the command line.
 *
 * @param to a folder, which has to exist, or {@code s3://BUCKET/PREFIX}
 * @param endpoint the address of an S3-compatible store that is not Amazon's
 * @param region the bucket's region, if the store has regions
 * @param keyFile the file with the encryption key, or null for no encryption
 * @param instanceRole whether the instance metadata service may be asked for credentials
 * @param virtualHosted whether the store accepts the bucket only in the host name
 */
public record PlaceSettings(
        String to,
        @Nullable String endpoint,
        @Nullable String region,
        @Nullable Path keyFile,
        boolean instanceRole,
        boolean virtualHosted) {

    public PlaceSettings(String to, @Nullable String endpoint, @Nullable String region, @Nullable Path keyFile) {
        this(to, endpoint, region, keyFile, false, false);
    }
}
