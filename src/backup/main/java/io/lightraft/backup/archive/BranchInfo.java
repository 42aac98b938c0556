package io.lightraft.backup.archive;

import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A branch, and the cluster that wrote it.
 *
 * @param origin null if the branch can't be read
 * @param failure why it can't be read; null if it can
 * @param label the {@link Archive#labelOf label} of the cluster's name; null if an older release wrote the branch
 */
public record BranchInfo(
        Branch branch,
        @Nullable BackupOrigin origin,
        @Nullable IOException failure,
        @Nullable String label) {

    /** Reads a few file headers of each branch. */
    public static List<BranchInfo> readAll(Place place, Archive archive) throws IOException {
        List<BranchInfo> all = new ArrayList<>();
        for (Branch branch : archive.branches()) {
            all.add(read(place, archive, branch));
        }
        return all;
    }

    /** Reads file headers until one is intact, so that no single damaged file hides a branch. */
    public static BranchInfo read(Place place, Archive archive, Branch branch) throws IOException {
        String label = archive.label(branch.folder());
        List<PieceName> pieces = branch.pieces();
        List<StoredFile> files = new ArrayList<>(branch.copies());
        if (!pieces.isEmpty()) {
            files.addAll(List.of(pieces.get(0), pieces.get(pieces.size() - 1)));
        }
        IOException failure = null;
        for (int i = files.size() - 1; i >= 0; i--) {
            try {
                return new BranchInfo(branch, files.get(i).readOrigin(place), null, label);
            } catch (IOException e) {
                PlaceException.throwIfTemporary(e);
                failure = e;
                // The log decides: during a key change, another node may have added a copy with its own key.
                if (i == branch.copies().size() && PlaceException.isOtherKey(e)) {
                    break;
                }
            }
        }
        return new BranchInfo(branch, null, failure, label);
    }

    public boolean isOtherKey() {
        return failure != null && PlaceException.isOtherKey(failure);
    }

    /** Whether the cluster of this name wrote the branch, or it is impossible to tell. */
    public boolean mayBelongTo(String cluster) {
        return origin != null
                ? origin.cluster().equals(cluster)
                : label == null || label.equals(Archive.labelOf(cluster));
    }

    public boolean isSameCluster(BackupOrigin other) {
        return origin != null && origin.isSameCluster(other);
    }

    /**
     * If this branch's cluster began without data although the place had a backup under its name, returns that backup's
     * branches, latest write first. This happens when nodes restart after all their disks were lost.
     */
    public List<Branch> predecessors(List<BranchInfo> all) {
        BackupOrigin own = origin;
        if (own == null || !own.beganEmpty()) {
            return List.of();
        }
        List<Branch> ours = new ArrayList<>(List.of(branch));
        all.stream().filter(each -> each.isSameCluster(own)).forEach(each -> ours.add(each.branch));
        Instant begun =
                ours.stream().map(Branch::begun).min(Comparator.naturalOrder()).orElseThrow();
        // An unreadable branch is this cluster's own from before a key change, unless we see how the cluster began.
        boolean isWhole = ours.stream().flatMap(each -> each.copies().stream()).anyMatch(CopyName::isEmptyState);
        return all.stream()
                .filter(other -> other.mayBelongTo(own.cluster()) && !other.isSameCluster(own))
                .filter(other -> other.origin != null || isWhole)
                .map(BranchInfo::branch)
                .filter(other -> !other.begun().isAfter(begun))
                .sorted(Comparator.comparing(Branch::latestMillis).reversed())
                .toList();
    }
}
