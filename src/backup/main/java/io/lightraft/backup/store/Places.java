package io.lightraft.backup.store;

import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.backup.store.s3.S3Address;
import io.lightraft.backup.store.s3.S3BackupStore;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;

/** Opens places for backups: a folder or an S3 bucket, as the user has named it. */
public final class Places {

    private static final String FILE = "file:";

    private Places() {}

    /** Opens a place without accessing it yet: a disk may be mounted later, and a store may be down for now. */
    public static Place open(PlaceSettings settings) throws IOException {
        return open(settings, System.getenv());
    }

    /**
     * Returns a place that is opened on first use, so that a node can start while the keys can't be read. Until they
     * can, every use fails with the reason.
     *
     * @throws IOException if the settings don't describe a valid place
     */
    public static Place openLate(PlaceSettings settings) throws IOException {
        String to = settings.to().strip();
        if (S3Address.isS3Url(to)) {
            S3Address.check(settings, System.getenv());
        } else {
            folder(to).close();
        }
        return new LazyPlace(settings);
    }

    /**
     * Opens a place with the given environment variables.
     *
     * @param environment the variables from which AWS tools take keys, endpoint and region
     */
    public static Place open(PlaceSettings settings, Map<String, String> environment) throws IOException {
        BackupKey key = settings.keyFile() == null ? null : BackupKey.read(settings.keyFile());
        String to = settings.to().strip();
        if (!S3Address.isS3Url(to)) {
            return new EncryptedPlace(folder(to), key);
        }
        S3Address.check(settings, environment); // before S3BackupStore is loaded, which needs the SDK
        return new EncryptedPlace(S3BackupStore.open(settings, environment), key);
    }

    private static boolean isFile(String to) {
        return to.regionMatches(true, 0, FILE, 0, FILE.length());
    }

    private static Place folder(String to) throws IOException {
        if (to.isEmpty()) {
            throw PlaceException.permanent("no backup location is set: specify a folder, or s3://BUCKET/PREFIX", null);
        }
        if (to.contains("://") && !isFile(to)) {
            throw PlaceException.permanent(
                    "unsupported backup location " + to.replaceFirst(":.*", "")
                            + "://…: specify a folder, or s3://BUCKET/PREFIX with"
                            + " the address of the store as its endpoint",
                    null);
        }
        return new Folder(to, path(to));
    }

    private static Path path(String to) throws PlaceException {
        try {
            if (!isFile(to)) {
                return Path.of(to);
            }
            // Only a URL with escapes is parsed as a URI, which would refuse the spaces in one that was typed by hand.
            String rest = to.substring(FILE.length()).replaceFirst("^//(localhost)?(?=/)", "");
            return rest.contains("%") ? Path.of(URI.create(FILE + "//" + rest)) : Path.of(rest);
        } catch (IllegalArgumentException e) { // includes InvalidPathException
            throw PlaceException.permanent(to + " is not a valid folder path: " + e.getMessage(), e);
        }
    }
}
