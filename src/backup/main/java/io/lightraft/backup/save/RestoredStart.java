package io.lightraft.backup.save;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.BranchInfo;
import io.lightraft.backup.archive.CopyLink;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.store.api.Place;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The state with which a restored cluster began, as {@code restore --node} noted it next to the node's data. */
record RestoredStart(CopyLink link) implements FirstCopy {

    /** Reads the note. Returns null if there is none; the backup then begins with a real copy. */
    static @Nullable RestoredStart read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new RestoredStart(CopyLink.readFrom(in));
        } catch (IOException e) {
            return null;
        }
    }

    @Override
    public long index() {
        return link.index();
    }

    @Override
    public @Nullable CopyName store(Place place, BackupOrigin origin, String folder, long clockMillis)
            throws IOException {
        if (!link.origin().isSameCluster(origin) || !isParentAt(place)) {
            return null;
        }
        CopyName name = link.name(folder);
        place.write(name.path(), link::writeTo);
        return name;
    }

    /** The node may have been restored from another location, or with another key. */
    private boolean isParentAt(Place place) throws IOException {
        Archive archive = Archive.read(place);
        Branch parent = archive.find(link.parent()).orElse(null);
        long restored = link.index() - 1;
        return parent != null
                && parent.ranges().stream()
                        .anyMatch(range -> range.from().index() <= restored && restored <= range.lastIndex())
                && BranchInfo.read(place, archive, parent).origin() != null;
    }
}
