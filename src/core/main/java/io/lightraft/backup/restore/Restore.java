package io.lightraft.backup.restore;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.Copy;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.archive.History;
import io.lightraft.backup.archive.Piece;
import io.lightraft.backup.archive.PieceName;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.apply.DetachedState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Restores a database to a point in time: takes the newest copy before that point, and applies the log from there. Not
 * thread-safe.
 */
public final class Restore {

    /** How many entries are applied in one transaction. */
    private static final int MAX_ENTRIES_PER_TRANSACTION = 1000;

    private record Start(Branch branch, CopyName copy) {}

    private final Place place;
    private final BackupOrigin here;
    private final RestoreProgress progress;
    private final List<String> remarks = new ArrayList<>();
    private final Set<String> releases = new HashSet<>();

    /**
     * Prepares a restore from a place.
     *
     * @param here this release, and the name of the cluster to restore; the name is empty if it isn't known
     */
    public Restore(Place place, BackupOrigin here, RestoreProgress progress) {
        this.place = place;
        this.here = here;
        this.progress = progress;
    }

    /**
     * Restores the database as of the target, including Lightraft's own tables.
     *
     * @param branchId the branch to use, or null for this cluster's branch with the latest writes before the target
     * @param file the file to create; after a failure the caller must delete what is left of it
     */
    public RestoredState run(@Nullable String branchId, Target target, Path file) throws IOException {
        Archive archive = Archive.read(place);
        List<Branch> branches = branchId == null
                ? ClusterChoice.among(place, archive.branches(), here.cluster())
                : List.of(find(archive, branchId));
        List<Start> starts = starts(branches, target);
        for (Start start : starts) {
            Copy copy;
            try {
                copy = fetch(start.copy(), file);
            } catch (IOException e) {
                DatabaseCopies.delete(file);
                if (start.equals(starts.get(starts.size() - 1))) {
                    throw e;
                }
                PlaceException.throwIfTemporary(e);
                remarks.add(e.getMessage() + ". An earlier database copy was used instead.");
                continue;
            }
            noteOthers(branches, start.branch(), target);
            noteUnusable(branches, start.branch(), target);
            return apply(start, copy, target, file);
        }
        throw new IOException("there is nothing to restore at " + place);
    }

    /**
     * Applies all of the log that follows a copy.
     *
     * @param file the unpacked copy
     */
    RestoredState applyLog(Branch branch, CopyName from, Copy copy, Path file) throws IOException {
        return apply(new Start(branch, from), copy, Target.NEWEST, file);
    }

    private Branch find(Archive archive, String branchId) throws IOException {
        return archive.find(branchId)
                .orElseThrow(() -> new IOException("there is no branch " + branchId + " at " + place
                        + "; run the backups command to list the branches"));
    }

    /** Restores from the given copy, without falling back to an earlier one. */
    RestoredState run(CopyName from, Branch branch, Target target, Path file) throws IOException {
        return apply(new Start(branch, from), fetch(from, file), target, file);
    }

    /** Picks the branch that comes closest to the target, and returns its copies up to the target, newest first. */
    private List<Start> starts(List<Branch> branches, Target target) throws IOException {
        List<CopyName> all =
                branches.stream().flatMap(branch -> branch.copies().stream()).toList();
        if (all.isEmpty()) {
            throw new IOException("the backup has no database copy at " + place
                    + (branches.isEmpty() ? "" : "; see GET /admin/backup on the cluster for the reason"));
        }
        List<Branch> usable = branches.stream()
                .filter(branch -> branch.copies().stream().anyMatch(target::includes))
                .toList();
        if (usable.isEmpty()) {
            CopyName first = all.stream()
                    .min(Comparator.comparing(CopyName::clockMillis).thenComparing(CopyName::index))
                    .orElseThrow();
            throw new IOException("the backup at " + place + " does not go back that far: it begins at "
                    + time(first.clockMillis()) + ", with index " + first.index());
        }
        String chosen = nearest(usable, target);
        return usable.stream()
                .filter(branch -> branch.id().equals(chosen))
                .flatMap(branch ->
                        branch.copies().stream().filter(target::includes).map(copy -> new Start(branch, copy)))
                .sorted(Comparator.comparing(Start::copy, target.newestLast()).reversed())
                .toList();
    }

    /** Returns the id of the branch with the latest write before the target. */
    private String nearest(List<Branch> branches, Target target) throws IOException {
        Map<String, Long> nearness = new TreeMap<>();
        for (Branch branch : branches) {
            PieceName across = branch.pieceSpanning(target.millis()).orElse(null);
            nearness.put(
                    branch.id(),
                    across == null || branches.size() == 1 ? target.nearness(branch) : lastClock(across, target));
        }
        return nearness.entrySet().stream()
                .max(Map.Entry.<String, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .orElseThrow()
                .getKey();
    }

    private long lastClock(PieceName name, Target target) throws IOException {
        try {
            return name.read(place).entries().stream()
                    .mapToLong(Piece::clockMillis)
                    .filter(clock -> clock <= target.millis())
                    .max()
                    .orElse(0);
        } catch (IOException e) {
            PlaceException.throwIfTemporary(e);
            return name.earliestMillis();
        }
    }

    /** Adds a remark for each branch that has later writes, but no copy to start from. */
    private void noteUnusable(List<Branch> branches, Branch chosen, Target target) {
        branches.stream()
                .filter(branch -> branch.copies().isEmpty()
                        && target.index() == Long.MAX_VALUE
                        && target.nearness(branch) > target.nearness(chosen))
                .forEach(branch -> remarks.add(branch.id() + " has later writes, up to " + time(branch.latestMillis())
                        + ", but they can't be restored until it has a database copy."));
    }

    /** Adds a remark if other branches also cover the target. */
    private void noteOthers(List<Branch> branches, Branch chosen, Target target) {
        List<String> others = branches.stream()
                .filter(branch -> !branch.id().equals(chosen.id()))
                .filter(branch -> branch.copies().stream().anyMatch(target::includes)
                        && (target.millis() == Long.MAX_VALUE || branch.latestMillis() >= target.millis()))
                .map(branch -> branch.id() + " (up to " + time(branch.latestMillis()) + ")")
                .toList();
        if (!others.isEmpty()) {
            remarks.add(
                    "Using branch " + chosen.id() + ". Other branches also cover that time; select one with --branch: "
                            + String.join(", ", others) + ".");
        }
    }

    Copy fetch(CopyName name, Path file) throws IOException {
        return name.read(place, file, (bytes, of) -> progress.at(RestoreProgress.COPY, bytes, of));
    }

    private RestoredState apply(Start start, Copy copy, Target target, Path file) throws IOException {
        Branch branch = start.branch();
        try (DetachedState state = DetachedState.open(file);
                History history = new History(place, branch, copy)) {
            long last = Math.min(target.index(), branch.lastContiguousIndex(copy.index() + 1));
            long reached = copy.index();
            long clockMillis = start.copy().clockMillis();
            boolean isBeyond = false;
            while (!isBeyond && reached < target.index()) {
                Piece piece = history.next();
                if (piece == null) {
                    break;
                }
                noteRelease(piece);
                List<Entry> wanted = wanted(branch, piece, target);
                isBeyond = wanted.size() < piece.entries().size();
                apply(
                        wanted,
                        state,
                        index -> progress.at(RestoreProgress.LOG, index - copy.index(), last - copy.index()));
                reached += wanted.size();
                clockMillis = wanted.stream().mapToLong(Piece::clockMillis).reduce(clockMillis, Math::max);
            }
            if (!isBeyond && target.millis() != Long.MAX_VALUE) {
                remarks.add("The backup ends here. If there were writes between then and " + time(target.millis())
                        + ", they were never saved.");
            }
            if (target.index() != Long.MAX_VALUE && reached < target.index()) {
                throw new IOException("the backup ends at index " + reached + "; " + target.index()
                        + " was never saved in " + branch.id());
            }
            return new RestoredState(branch, copy, reached, state.applied().term(), clockMillis, remarks);
        }
    }

    private static void apply(List<Entry> entries, DetachedState state, LongConsumer applied) throws IOException {
        for (int from = 0; from < entries.size(); from += MAX_ENTRIES_PER_TRANSACTION) {
            List<Entry> some = entries.subList(from, Math.min(entries.size(), from + MAX_ENTRIES_PER_TRANSACTION));
            state.apply(some.stream()
                    .map(entry -> CommittedEntry.of(entry, entry.type() != EntryType.NORMAL))
                    .toList());
            applied.accept(some.get(some.size() - 1).index());
        }
    }

    /** Returns the entries of a piece up to the first one beyond the target, which is excluded. */
    private List<Entry> wanted(Branch branch, Piece piece, Target target) throws IOException {
        for (int i = 0; i < piece.entries().size(); i++) {
            if (target.excludes(piece.entries().get(i))) {
                noteWrongClocks(branch, piece, piece.entries().get(i), target);
                return piece.entries().subList(0, i);
            }
        }
        return piece.entries();
    }

    /** Adds a remark if another SQLite release wrote the log: the same statements may give different results. */
    private void noteRelease(Piece piece) {
        BackupOrigin origin = piece.origin();
        if (!origin.sqlite().equals(here.sqlite()) && releases.add(origin.sqlite())) {
            remarks.add("The log from index " + piece.first() + " on was written with SQLite " + origin.sqlite()
                    + ", but replayed with " + here.sqlite() + ", so floating-point results may differ. Lightraft "
                    + origin.release() + " restores it exactly.");
        }
    }

    /**
     * Adds a remark if a wrong clock affects the result. If a clock was set back, entries from before the target time
     * follow the first later entry. If a clock was ahead, it is impossible to tell which entries belong.
     */
    private void noteWrongClocks(Branch branch, Piece piece, Entry beyond, Target target) throws IOException {
        if (target.millis() == Long.MAX_VALUE) {
            return;
        }
        PieceName end = branch.pieces().stream()
                .filter(later -> later.last() > piece.last()
                        && later.earliestMillis() > 0
                        && later.earliestMillis() <= target.millis())
                .reduce((earlier, later) -> later)
                .orElse(null);
        long last = lastWithin(piece.entries(), target);
        if (end != null) {
            last = Math.max(last, lastWithin(end.read(place).entries(), target));
        }
        if (last > beyond.index()) {
            remarks.add("A node's clock was set back. This is the state before entry " + beyond.index() + ", dated "
                    + time(Piece.clockMillis(beyond)) + "; entry " + last
                    + " is also dated before the requested time: --index " + last
                    + " includes it and all earlier entries.");
        } else if (Piece.clockMillis(beyond) > System.currentTimeMillis()) {
            remarks.add(
                    "A node's clock was ahead: entry " + beyond.index() + " is dated " + time(Piece.clockMillis(beyond))
                            + ", which is in the future. This is the state before it; --index "
                            + branch.lastContiguousIndex(beyond.index())
                            + " restores everything that was saved.");
        }
    }

    private static long lastWithin(List<Entry> entries, Target target) {
        return entries.stream()
                .filter(entry -> Piece.clockMillis(entry) > 0 && Piece.clockMillis(entry) <= target.millis())
                .mapToLong(Entry::index)
                .max()
                .orElse(0);
    }

    /** Formats a time of the log for a message, in a form that {@code restore --to} accepts. */
    public static String time(long millis) {
        return Instant.ofEpochMilli(millis).toString();
    }
}
