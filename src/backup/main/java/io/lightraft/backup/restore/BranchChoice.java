package io.lightraft.backup.restore;

import static io.lightraft.backup.restore.Restore.time;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.BranchInfo;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.archive.Piece;
import io.lightraft.backup.archive.PieceName;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The history to restore from, where a place holds several. Branches are ranked by their file names, whether or not
 * they can be read. If the best one can't be used, that is an error: a worse one never takes its place.
 *
 * @param branch a branch that has a copy at or before the target
 * @param remarks what the user must be told about the choice, in full sentences
 */
public record BranchChoice(Branch branch, List<String> remarks) {

    /** The newest history is that of a new, empty cluster, so only the user knows which one is wanted. */
    public static final class AmbiguousException extends IOException {
        private AmbiguousException(String message) {
            super(message);
        }
    }

    private static final Comparator<Branch> BY_LAST_WRITE =
            Comparator.comparing(Target.NEWEST::nearness).thenComparing(Branch::id);

    /**
     * Chooses the branch for a target.
     *
     * @param branchId the branch that the user has named, or null
     * @param cluster the cluster's name; empty if it isn't known
     * @throws IOException if no branch can be chosen safely; the message says what the user can do
     */
    public static BranchChoice of(
            Place place, Archive archive, @Nullable String branchId, String cluster, Target target) throws IOException {
        return branchId == null
                ? among(place, BranchInfo.readAll(place, archive), cluster, target)
                : named(place, archive, branchId, target);
    }

    /** Chooses among the given branches, as {@link #of} does if the user has named none. */
    public static BranchChoice among(Place place, List<BranchInfo> all, String cluster, Target target)
            throws IOException {
        List<BranchInfo> own = ofCluster(place, all, cluster);
        List<BranchInfo> readable =
                own.stream().filter(each -> each.origin() != null).toList();
        requireCopy(place, readable.stream().map(BranchInfo::branch).toList(), target, unreadable(own));
        Map<String, Long> nearness = new HashMap<>();
        for (BranchInfo each : own) {
            nearness.put(each.branch().id(), nearness(place, each.branch(), target, own.size() > 1));
        }
        Comparator<Branch> nearest = Comparator.comparing(branch -> Objects.requireNonNull(nearness.get(branch.id())));
        BranchInfo chosen = readable.stream()
                .filter(each -> hasCopy(each.branch(), target))
                .max(Comparator.comparing(BranchInfo::branch, nearest.thenComparing(BY_LAST_WRITE)))
                .orElseThrow();
        for (BranchInfo other : own) {
            boolean isBetter = target.index() == Long.MAX_VALUE
                    ? nearest.compare(other.branch(), chosen.branch()) > 0
                    : isNewerAt(target.index(), other, chosen);
            if (isBetter) {
                throw unusable(other, chosen.branch(), target);
            }
        }
        requireNoPredecessor(place, chosen, own);
        return new BranchChoice(chosen.branch(), remarks(chosen.branch(), own, target));
    }

    private static BranchChoice named(Place place, Archive archive, String id, Target target) throws IOException {
        Branch branch = archive.find(id)
                .orElseThrow(() -> new IOException("there is no branch " + id + " at " + place
                        + "; run the backups command to list the branches"));
        requireCopy(place, List.of(branch), target, "");
        boolean isCutShort = target.index() == Long.MAX_VALUE && target.millis() > branch.latestMillis();
        return new BranchChoice(
                branch,
                archive.branches().stream()
                        .filter(later -> isCutShort && later.latestMillis() > branch.latestMillis())
                        .filter(later -> archive.continues(later.folder(), branch.folder()))
                        .map(later -> "This history continues in " + describe(later) + "; --branch " + later.id()
                                + " includes the later writes.")
                        .toList());
    }

    /** Returns the branches that may be one cluster's. At least one of them can be read. */
    private static List<BranchInfo> ofCluster(Place place, List<BranchInfo> all, String cluster) throws IOException {
        Map<String, Branch> newest = new TreeMap<>();
        for (BranchInfo each : all) {
            BackupOrigin origin = each.origin();
            if (origin != null) {
                newest.merge(origin.cluster(), each.branch(), (a, b) -> BY_LAST_WRITE.compare(a, b) > 0 ? a : b);
            }
        }
        String name = cluster.isEmpty() && newest.size() == 1
                ? newest.keySet().iterator().next()
                : cluster;
        List<BranchInfo> own = all.stream()
                .filter(each -> (name.isEmpty() && newest.isEmpty()) || each.mayBelongTo(name))
                .toList();
        if (newest.containsKey(name)) {
            return own;
        }
        if (newest.isEmpty()) {
            throw all.stream()
                    .max(Comparator.comparing(BranchInfo::branch, BY_LAST_WRITE))
                    .map(BranchInfo::failure)
                    .orElseGet(() -> new IOException("the backup has no database copy at " + place));
        }
        throw new IOException(place + " has "
                + (name.isEmpty() ? "backups of several clusters" : "no backup of cluster " + name) + ". Choose one: "
                + newest.entrySet().stream()
                        .map(each -> "--branch " + each.getValue().id() + " belongs to cluster " + each.getKey())
                        .collect(Collectors.joining(", "))
                + unreadable(own));
    }

    /** Returns a sentence for each branch that can't be read, to be appended to an error message. */
    private static String unreadable(List<BranchInfo> branches) {
        return branches.stream()
                .flatMap(each -> Stream.ofNullable(each.failure())
                        .map(failure -> ". " + describe(each.branch()) + " can't be read: " + failure.getMessage()))
                .collect(Collectors.joining());
    }

    private static boolean hasCopy(Branch branch, Target target) {
        return branch.copies().stream().anyMatch(target::includes);
    }

    private static void requireCopy(Place place, List<Branch> branches, Target target, String more) throws IOException {
        if (branches.stream().anyMatch(branch -> hasCopy(branch, target))) {
            return;
        }
        CopyName first = branches.stream()
                .flatMap(branch -> branch.copies().stream())
                .min(Comparator.comparing(CopyName::clockMillis).thenComparing(CopyName::index))
                .orElseThrow(() -> new IOException("the backup has no database copy at " + place
                        + "; see GET /admin/backup on the cluster for the reason" + more));
        throw new IOException("the backup at " + place + " does not go back that far: it begins at "
                + time(first.clockMillis()) + ", with index " + first.index() + more);
    }

    /** Returns {@link Target#nearness}, which is made exact by reading a piece if the file names don't suffice. */
    private static long nearness(Place place, Branch branch, Target target, boolean isExact) throws IOException {
        PieceName across = branch.pieceSpanning(target.millis()).orElse(null);
        if (across == null || !isExact) {
            return target.nearness(branch);
        }
        try {
            return across.read(place).entries().stream()
                    .mapToLong(Piece::clockMillis)
                    .filter(clock -> clock <= target.millis())
                    .max()
                    .orElse(0);
        } catch (IOException e) {
            PlaceException.throwIfTemporary(e);
            return across.earliestMillis();
        }
    }

    /** Whether a newer history has this index too, and may have another entry there. */
    private static boolean isNewerAt(long index, BranchInfo other, BranchInfo chosen) {
        return other.branch().firstIndex() <= index
                && index <= other.branch().lastIndex()
                && !other.isSameCluster(Objects.requireNonNull(chosen.origin()))
                && BY_LAST_WRITE.compare(other.branch(), chosen.branch()) > 0;
    }

    private static IOException unusable(BranchInfo best, Branch older, Target target) {
        IOException failure = best.failure();
        String reason = failure != null
                ? failure.getMessage()
                : hasCopy(best.branch(), target)
                        ? "its log has a gap before that point"
                        : "it has no database copy to start from";
        return new IOException("the newest history, " + describe(best.branch()) + ", can't be restored: " + reason
                + ". To use the older history " + describe(older) + " instead, pass --branch " + older.id());
    }

    private static void requireNoPredecessor(Place place, BranchInfo chosen, List<BranchInfo> own)
            throws AmbiguousException {
        List<Branch> earlier = chosen.predecessors(own);
        if (!earlier.isEmpty()) {
            throw new AmbiguousException("the newest history at " + place + " is that of a new cluster, which began"
                    + " without data at " + chosen.branch().begun() + ", as after the loss of all disks. Choose one:"
                    + own.stream()
                            .filter(other -> earlier.contains(other.branch()))
                            .map(other -> "\n  --branch " + describe(other.branch())
                                    + (other.predecessors(own).isEmpty()
                                            ? " for the earlier data"
                                            : " for an earlier cluster that also began without data"))
                            .collect(Collectors.joining())
                    + "\n  --branch " + describe(chosen.branch()) + " for the new cluster's data");
        }
    }

    private static List<String> remarks(Branch chosen, List<BranchInfo> own, Target target) {
        List<String> others = own.stream()
                .filter(other -> !other.branch().id().equals(chosen.id()))
                .filter(other -> BY_LAST_WRITE.compare(other.branch(), chosen) > 0
                        || (hasCopy(other.branch(), target)
                                && (target.millis() == Long.MAX_VALUE
                                        || other.branch().latestMillis() >= target.millis())))
                .map(other -> describe(other.branch()) + (other.origin() == null ? ", which can't be read" : ""))
                .toList();
        if (others.isEmpty()) {
            return List.of();
        }
        boolean isNewest = own.stream().allMatch(other -> other.branch().latestMillis() <= chosen.latestMillis());
        return List.of("Using branch " + describe(chosen) + (isNewest ? "" : ", which is not the newest history")
                + ". Other branches can be selected with --branch: " + String.join("; ", others) + ".");
    }

    private static String describe(Branch branch) {
        return branch.id() + " (up to " + time(branch.latestMillis()) + ", index " + branch.lastIndex() + ")";
    }
}
