package io.lightraft.backup.restore;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.Copy;
import io.lightraft.backup.archive.CopyLink;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.archive.History;
import io.lightraft.backup.archive.Piece;
import io.lightraft.backup.archive.PieceName;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.raft.api.ConfState;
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
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Restores a database to a point in time: takes the newest copy before that point, and applies the log from there. Not
 * thread-safe.
 */
public final class Restore {

    /** How many entries are applied in one transaction. */
    private static final int MAX_ENTRIES_PER_TRANSACTION = 1000;

    /** The entries of a transaction are decoded together, which takes at least their size in memory again. */
    private static final int MAX_BYTES_PER_TRANSACTION = 2 << 20;

    private record Start(Branch branch, CopyName copy) {}

    /** A restored state whose outcomes nobody has judged yet. */
    record Replayed(RestoredState state, OutcomeCheck.Verdict verdict) {}

    /** What a restore does if the entries don't give what the cluster had. */
    public enum OnDifference {
        FAIL,
        /** For when nothing better is left. A remark names the difference. */
        ACCEPT
    }

    private final Place place;
    private final BackupOrigin here;
    private final RestoreProgress progress;
    private final List<String> remarks = new ArrayList<>();
    private final Set<String> releases = new HashSet<>();
    private OnDifference onDifference = OnDifference.ACCEPT;

    /** The index up to which the last replay gave what the cluster had; 0 if it had no copy to start from. */
    private long soundIndex;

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

    /** Like {@link #run(String, Target, Path, OnDifference)}, and fails on a difference. */
    public RestoredState run(@Nullable String branchId, Target target, Path file) throws IOException {
        return run(branchId, target, file, OnDifference.FAIL);
    }

    /**
     * Restores the database as of the target, including Lightraft's own tables.
     *
     * @param branchId the branch to use, or null for this cluster's branch with the latest writes before the target
     * @param file the file to create; after a failure the caller must delete what is left of it
     */
    public RestoredState run(@Nullable String branchId, Target target, Path file, OnDifference onDifference)
            throws IOException {
        this.onDifference = onDifference;
        Replayed replayed = replay(branchId, target, file);
        replayed.verdict.difference().ifPresent(difference -> remarks.add(difference.text()));
        replayed.verdict.unchecked().ifPresent(remarks::add);
        return replayed.state.withRemarks(remarks);
    }

    private Replayed replay(@Nullable String branchId, Target target, Path file) throws IOException {
        BranchChoice choice = BranchChoice.of(place, Archive.read(place), branchId, here.cluster(), target);
        remarks.addAll(choice.remarks());
        return replay(choice.branch(), target, file);
    }

    /**
     * Restores the latest state between two indexes that a restore accepts, if there is one.
     *
     * @param file a scratch file, which is deleted
     */
    Optional<RestoredState> latestBetween(Branch branch, long first, long last, Path file) throws IOException {
        onDifference = OnDifference.FAIL;
        for (long index = last; index >= first; index = Math.min(index - 1, soundIndex)) {
            soundIndex = 0;
            try {
                return Optional.of(replay(branch, Target.index(index), file).state);
            } catch (IOException e) {
                PlaceException.throwIfTemporary(e);
            } finally {
                DatabaseCopies.delete(file);
            }
        }
        return Optional.empty();
    }

    private Replayed replay(Branch branch, Target target, Path file) throws IOException {
        List<CopyName> copies = startingPoints(branch, target);
        String failures = "";
        for (CopyName name : copies) {
            Copy copy;
            try {
                copy = fetch(name, file);
            } catch (IOException e) {
                DatabaseCopies.delete(file);
                PlaceException.throwIfTemporary(e);
                failures += (failures.isEmpty() ? "" : ". ") + e.getMessage();
                continue;
            }
            if (!failures.isEmpty()) {
                remarks.add(failures + ". An earlier database copy was used instead.");
            }
            noteRefuted(branch, copies, name);
            return apply(new Start(branch, name), copy, target, file);
        }
        throw new IOException(failures);
    }

    /** Returns the copies to start from, best first. A refuted copy comes last, if the log leads past it from another. */
    private static List<CopyName> startingPoints(Branch branch, Target target) {
        List<CopyName> copies =
                branch.copies().stream().filter(target::includes).toList();
        Predicate<CopyName> isAvoided = copy -> branch.isRefuted(copy)
                && copies.stream()
                        .anyMatch(other -> !branch.isRefuted(other)
                                && branch.lastContiguousIndex(other.index() + 1) >= copy.index());
        return copies.stream()
                .sorted(Comparator.comparing(isAvoided::test)
                        .thenComparing(target.newestLast().reversed()))
                .toList();
    }

    private void noteRefuted(Branch branch, List<CopyName> copies, CopyName used) {
        for (CopyName copy : copies) {
            if (branch.isRefuted(copy) && copy.index() >= used.index()) {
                remarks.add("The database copy at index " + copy.index()
                        + " has failed a test restore, and may come from a damaged node. "
                        + (copy.equals(used) ? "No other could be used; check the data." : "It was not used."));
            }
        }
    }

    /**
     * Applies all of the log that follows a copy.
     *
     * @param file the unpacked copy
     */
    Replayed applyLog(Branch branch, CopyName from, Copy copy, Path file) throws IOException {
        return apply(new Start(branch, from), copy, Target.NEWEST, file);
    }

    /** Restores from the given copy, without falling back to an earlier one. */
    Replayed run(CopyName from, Branch branch, Target target, Path file) throws IOException {
        return apply(new Start(branch, from), fetch(from, file), target, file);
    }

    /** Creates the file with the state of a copy. */
    Copy fetch(CopyName name, Path file) throws IOException {
        return name.isLink()
                ? follow(name.readLink(place), file)
                : name.read(place, file, (bytes, of) -> progress.at(RestoreProgress.COPY, bytes, of));
    }

    /** Repeats the restore with which a cluster began. */
    private Copy follow(CopyLink link, Path file) throws IOException {
        String what = "the cluster was restored from " + link.parent() + ", and restoring that earlier backup ";
        try {
            Restore parent = new Restore(place, here, progress);
            remarks.addAll(parent.replay(link.parent(), Target.index(link.index() - 1), file)
                    .state
                    .remarks()); // the link's content hash is the check
        } catch (IOException e) {
            PlaceException.throwIfTemporary(e);
            throw new IOException(what + "failed: " + e.getMessage(), e);
        }
        try (DetachedState state = DetachedState.open(file)) {
            // A restore ignores the membership, so any will do.
            state.begin(
                    new AppliedPosition(link.index(), link.term(), ConfState.ofVoters(List.of(1L))),
                    UUID.fromString(link.origin().lineage()));
        }
        if (!DetachedState.contentHash(file).equals(link.contentHash())) {
            throw new IOException(what + "gave different content. " + String.join(" ", remarks));
        }
        return link.asCopy();
    }

    private Replayed apply(Start start, Copy copy, Target target, Path file) throws IOException {
        Branch branch = start.branch();
        try (DetachedState state = DetachedState.open(file);
                History history = new History(place, branch, copy)) {
            long last = Math.min(target.index(), branch.lastContiguousIndex(copy.index() + 1));
            long reached = copy.index();
            soundIndex = reached;
            long clockMillis = start.copy().clockMillis();
            OutcomeCheck outcomes = new OutcomeCheck(state);
            boolean isBeyond = false;
            while (!isBeyond && reached < target.index()) {
                Piece piece = history.next();
                if (piece == null) {
                    break;
                }
                noteRelease(piece);
                List<Entry> wanted = wanted(branch, piece, target);
                isBeyond = wanted.size() < piece.entries().size();
                apply(wanted, state, batch -> {
                    batch.forEach(entry -> outcomes.applied(entry, piece));
                    long index = batch.get(batch.size() - 1).index();
                    progress.at(RestoreProgress.LOG, index - copy.index(), last - copy.index());
                    soundIndex = index;
                    judge(outcomes.verdict());
                });
                reached += wanted.size();
                clockMillis = wanted.stream().mapToLong(Piece::clockMillis).reduce(clockMillis, Math::max);
            }
            if (!isBeyond && target.millis() != Long.MAX_VALUE) {
                remarks.add("The backup ends here. If there were writes between then and " + time(target.millis())
                        + ", they were never saved.");
            }
            if (target.index() != Long.MAX_VALUE && reached < target.index()) {
                throw new IOException("the backup ends at index " + reached + "; entry " + target.index()
                        + " was never saved in " + branch.id());
            }
            if (target.equals(Target.NEWEST) && reached < branch.lastKnownIndex()) {
                throw new IOException("the history " + branch.id() + " went up to index " + branch.lastKnownIndex()
                        + ", but its files after index " + reached + " are missing or damaged. --index " + reached
                        + " restores the state up to there");
            }
            return new Replayed(
                    new RestoredState(branch, copy, reached, state.applied().term(), clockMillis, remarks),
                    outcomes.verdict());
        }
    }

    /** Fails at once, as a later error may only be a consequence of the difference. */
    private void judge(OutcomeCheck.Verdict verdict) throws IOException {
        Optional<OutcomeCheck.Difference> difference = verdict.difference();
        if (difference.isPresent() && onDifference == OnDifference.FAIL) {
            soundIndex = difference.get().index() - 1;
            throw new IOException("the restore doesn't give what the cluster had. "
                    + difference.get().text() + " "
                    + remarks.stream().map(remark -> remark + " ").collect(Collectors.joining())
                    + "Restore the state before it with --index " + soundIndex
                    + ", or go on with --accept-differences");
        }
    }

    private interface BatchListener {
        void accept(List<CommittedEntry> applied) throws IOException;
    }

    private static void apply(List<Entry> entries, DetachedState state, BatchListener applied) throws IOException {
        for (int next = 0; next < entries.size(); ) {
            List<CommittedEntry> batch = new ArrayList<>();
            long bytes = 0;
            while (next < entries.size()
                    && batch.size() < MAX_ENTRIES_PER_TRANSACTION
                    && bytes < MAX_BYTES_PER_TRANSACTION) {
                Entry entry = entries.get(next++);
                batch.add(CommittedEntry.of(entry, entry.type() != EntryType.NORMAL));
                bytes += entry.data().length;
            }
            state.apply(batch);
            applied.accept(batch);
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
                    + ", but replayed with " + here.sqlite() + ", so floating-point results may differ. "
                    + (origin.release().equals(here.release())
                            ? "For an exact restore, see docs/embedded.md#restoring."
                            : "For an exact restore, use Lightraft " + origin.release() + " with that SQLite."));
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
