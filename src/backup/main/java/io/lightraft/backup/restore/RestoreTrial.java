package io.lightraft.backup.restore;

import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.Copy;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.archive.Proof;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.common.ContentDigest;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.apply.DetachedState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs a trial restore to prove that a backup is good. The newest copy must match its recorded hash. The previous copy
 * plus the log must give the same content. The log after the newest copy must apply to its end. All entries must have the
 * results that they had in the cluster. Not thread-safe.
 *
 * @param file a scratch file; it must not exist, and is deleted afterwards
 */
public record RestoreTrial(Place place, BackupOrigin here, RestoreProgress progress, Path file) {

    /**
     * The result of a successful trial.
     *
     * @param copy the copy that was proven
     * @param from the earlier copy from which its content was rebuilt, or null if there is none
     * @param warning says which entries after the copy could not be checked
     */
    public record Result(
            Branch branch, CopyName copy, @Nullable CopyName from, Optional<String> warning) {}

    /** The log contradicts a copy, and nothing but damage explains that. */
    public static final class RefutedException extends IOException {

        private final transient CopyName copy;

        private RefutedException(CopyName copy, String message) {
            super(message);
            this.copy = copy;
        }

        public CopyName copy() {
            return copy;
        }
    }

    /**
     * Runs the trial on the newest copy of a branch.
     *
     * @throws IOException if the backup is bad or can't be checked; the message says why
     */
    public Result run(Branch branch) throws IOException {
        CopyName copy = branch.newestCopy()
                .orElseThrow(() -> new IOException("there is no database copy in " + branch.id() + " at " + place));
        return run(branch, copy);
    }

    /** Runs the trial on the given copy. An idle cluster may have several at its newest index. */
    public Result run(Branch branch, CopyName copy) throws IOException {
        CopyName from = previous(branch, copy);
        try {
            Rebuilt rebuilt = from == null ? null : rebuild(branch, from, copy.index());
            Restore restore = new Restore(place, here, progress);
            Copy head = restore.fetch(copy, file);
            ContentDigest stored = DetachedState.contentDigest(file);
            if (!stored.hash().equals(copy.contentHash())) {
                throw new IOException(mismatch(copy, stored, "as stored"));
            }
            if (rebuilt != null) {
                rebuilt.requireEqual(copy, stored);
            }
            OutcomeCheck.Verdict later =
                    restore.applyLog(branch, copy, head, file).verdict();
            requireNone(later.difference(), copy);
            return new Result(branch, copy, from, later.unchecked());
        } finally {
            DatabaseCopies.delete(file);
        }
    }

    private static void requireNone(Optional<OutcomeCheck.Difference> difference, CopyName start) throws IOException {
        if (difference.isPresent()) {
            throw new IOException("a restore from the database copy at index " + start.index()
                    + " doesn't give what the cluster had. " + difference.get().text());
        }
    }

    /** A differing row is left to the comparison of the content, which also tells whose the damage was. */
    private Rebuilt rebuild(Branch branch, CopyName from, long index) throws IOException {
        Restore.Replayed restored = new Restore(place, here, progress).run(from, branch, Target.index(index), file);
        if (restored.verdict().otherResult().isPresent()) {
            requireNone(restored.verdict().difference(), from);
        }
        ContentDigest content = DetachedState.contentDigest(file);
        DatabaseCopies.delete(file);
        return new Rebuilt(from, content, restored.state().remarks());
    }

    /**
     * Returns the copy before the given one, or null. A link doesn't count, because users may delete the folders that
     * it refers to. Nor does a copy that a node made with its own key during a key change, or a refuted one.
     */
    private @Nullable CopyName previous(Branch branch, CopyName copy) throws IOException {
        for (int i = branch.copies().size() - 1; i >= 0; i--) {
            CopyName each = branch.copies().get(i);
            try {
                if (each.index() < copy.index() && !each.isLink() && !branch.isRefuted(each)) {
                    each.readHead(place);
                    return each;
                }
            } catch (IOException e) {
                if (!PlaceException.isOtherKey(e)) {
                    throw e;
                }
            }
        }
        return null;
    }

    /**
     * Returns the ranges that a restore accepts, found by replaying the log from each copy up to the next. Unlike {@link
     * Branch#ranges}, they end before an entry that fails or has another result than in the cluster.
     */
    public List<Branch.Range> restorable(Branch branch) throws IOException {
        List<Branch.Range> ranges = new ArrayList<>();
        List<CopyName> copies = branch.copies();
        for (int i = 0; i < copies.size(); i++) {
            CopyName copy = copies.get(i);
            long beforeNext = i + 1 < copies.size() ? copies.get(i + 1).index() - 1 : Long.MAX_VALUE;
            long last = Math.min(beforeNext, branch.lastContiguousIndex(copy.index() + 1));
            new Restore(place, here, progress)
                    .latestBetween(branch, copy.index(), last, file)
                    .ifPresent(state -> {
                        boolean continues = !ranges.isEmpty()
                                && ranges.get(ranges.size() - 1).lastIndex() + 1 == copy.index();
                        CopyName from =
                                continues ? ranges.remove(ranges.size() - 1).from() : copy;
                        ranges.add(new Branch.Range(from, state.index(), state.clockMillis()));
                    });
        }
        return ranges;
    }

    /** Stores a proof at the place, where other nodes and commands can see it. */
    public void record(Result proven, long nowMillis) throws IOException {
        byte[] text = ("copy " + proven.copy() + "\n").getBytes(StandardCharsets.US_ASCII);
        place.write(new Proof(proven.copy().folder(), proven.copy().index(), nowMillis).path(), out -> out.write(text));
    }

    /**
     * The content that an earlier copy and the log give.
     *
     * @param remarks remarks of the restore that may explain a difference
     */
    private record Rebuilt(CopyName from, ContentDigest content, List<String> remarks) {

        /** Compares part by part: the whole hash also covers statistics on Lightraft's own tables, which may differ. */
        void requireEqual(CopyName copy, ContentDigest stored) throws IOException {
            List<String> differences = ContentDigest.differences(List.of(content, stored));
            if (differences.isEmpty()) {
                return;
            }
            String message = mismatch(copy, content, "rebuilt from the copy at index " + from.index())
                    + " They differ in " + String.join(", ", differences) + ".";
            throw remarks.isEmpty()
                    ? new RefutedException(copy, message)
                    : new IOException(message + " " + String.join(" ", remarks));
        }
    }

    private static String mismatch(CopyName copy, ContentDigest found, String how) {
        return "the database copy at index " + copy.index() + ", " + how + ", has a different content hash ("
                + found.hash() + ") than it had on its node (" + copy.contentHash() + ").";
    }
}
