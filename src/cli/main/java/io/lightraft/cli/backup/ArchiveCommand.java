package io.lightraft.cli.backup;

import io.lightraft.app.config.BackupConfig;
import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.ConfigFile;
import io.lightraft.backup.restore.RestoreProgress;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.cli.command.ProgressLine;
import io.lightraft.cli.command.Subcommand;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Common code of the commands that use the continuous backup: finds its location, and prints progress. */
abstract class ArchiveCommand extends Subcommand {

    static final String LOCATION =
            "LOCATION is a folder or s3://BUCKET/PREFIX. Default: the one in [backup] of lightraft.toml.";

    private static final long BETWEEN_LINES_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long MEBIBYTE = 1 << 20;

    @Option(
            names = "--endpoint",
            paramLabel = "URL",
            description = "The object store's URL. Overrides endpoint in [backup].")
    private @Nullable String endpoint;

    @Option(
            names = "--region",
            paramLabel = "REGION",
            description = "The object store's region. Overrides region in [backup].")
    private @Nullable String region;

    @Option(
            names = "--key-file",
            paramLabel = "FILE",
            description = "The backup's encryption key. Overrides keyFile in [backup].")
    private @Nullable String keyFile;

    @Option(names = "--instance-role", description = "Take S3 credentials from the machine's metadata service.")
    private boolean instanceRole;

    @Option(names = "--virtual-hosted", description = "Put the S3 bucket into the host name instead of the path.")
    private boolean virtualHosted;

    private long shownNanos = System.nanoTime();
    private @Nullable ProgressLine line;

    /** Returns the given location, or the one in {@code lightraft.toml} if it is null, with the options applied. */
    PlaceSettings place(@Nullable String location) {
        PlaceSettings place = location == null ? configuredPlace() : new PlaceSettings(location, null, null, null);
        return new PlaceSettings(
                place.to(),
                endpoint == null ? place.endpoint() : endpoint,
                region == null ? place.region() : region,
                keyFile == null ? place.keyFile() : path(keyFile),
                instanceRole || place.instanceRole(),
                virtualHosted || place.virtualHosted());
    }

    private PlaceSettings configuredPlace() {
        ClusterConfig cluster = ConfigFile.load(configFile());
        BackupConfig backup = cluster.backup();
        if (backup == null) {
            throw usageError(cluster.file() + " has no [backup] section. Pass the backup's location as an argument.");
        }
        return backup.place();
    }

    /** Returns the cluster's name from {@code lightraft.toml}, or "" if a location was given. */
    String clusterName(@Nullable String location) {
        return location == null ? ConfigFile.load(configFile()).name() : "";
    }

    @Override
    protected String describe(Exception failure) {
        endLine();
        return super.describe(failure);
    }

    /** Returns a listener that prints the progress at most once a second. */
    RestoreProgress progress() {
        return (what, done, total) -> {
            if (System.nanoTime() - shownNanos > BETWEEN_LINES_NANOS) {
                shownNanos = System.nanoTime();
                if (line == null) {
                    line = new ProgressLine(errors);
                }
                line.show(text(what, done, total));
            }
        };
    }

    /** Ends the progress line. Call this before printing anything else. */
    void endLine() {
        if (line != null) {
            line.close();
        }
    }

    private static String text(String what, long done, long total) {
        return switch (what) {
            case RestoreProgress.COPY -> "copy: " + done / MEBIBYTE + " of " + total / MEBIBYTE + " MiB";
            case RestoreProgress.LOG -> "log: " + done + " of " + total + " entries";
            default -> what + ": " + done + " of " + total;
        };
    }
}
