package io.lightraft.app.config;

import io.lightraft.backup.store.api.PlaceSettings;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The {@code [backup]} block.
 *
 * @param to a folder, or {@code s3://BUCKET/PREFIX}
 * @param endpoint the address of an S3-compatible store that is not Amazon's
 * @param region the bucket's region
 * @param intervalSeconds the time between saves, and so how much may be missing if all machines are lost
 * @param keepDays how far back a point-in-time restore is possible; 0 means forever
 * @param keyFile the file with the encryption key, or null for no encryption
 * @param instanceRole whether the instance metadata service may be asked for credentials
 * @param virtualHosted whether the store accepts the bucket only in the host name
 */
public record BackupConfig(
        String to,
        @Nullable String endpoint,
        @Nullable String region,
        @Range(max = BackupConfig.MAX_INTERVAL_SECONDS) int intervalSeconds,
        @Range(min = 0, max = BackupConfig.MAX_KEEP_DAYS) int keepDays,
        @Nullable String keyFile,
        boolean instanceRole,
        boolean virtualHosted) {

    public static final int MAX_INTERVAL_SECONDS = 86_400;
    public static final int MAX_KEEP_DAYS = 36_500;

    static final BackupConfig DEFAULT = new BackupConfig("", null, null, 10, 30, null, false, false);

    public PlaceSettings place() {
        return new PlaceSettings(
                to, endpoint, region, keyFile == null ? null : Path.of(keyFile), instanceRole, virtualHosted);
    }
}
