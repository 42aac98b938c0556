package io.lightraft.backup.save;

import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.archive.PieceName;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which files of a backup can be deleted. A restore to any moment of the retention period needs the newest copy
 * before that period, and all of the log from there. The newest proven copy is always kept.
 *
 * <p>A wrong clock must not cause deletions. So the age of a copy is the sum of the plausible intervals between it, the
 * later copies, and now:
 *
 * <pre>
 *   copy of index   100      200      300       400      now
 *   its clock       1 Dec    8 Dec    in 2030   9 Dec    15 Dec
 *   counts              7 days    none      none    6 days        so the first copy is 13 days old
 * </pre>
 */
final class Retention {

    /**
     * The most that the time between two copies adds to an age. Copies are made at least once a week, so a longer gap
     * means that a clock jumped or that nobody wrote. Such a gap counts only once its later end is this old too.
     */
    private static final long MAX_BETWEEN_COPIES = Duration.ofDays(8).toMillis();

    /**
     * The newest copy that is older than the retention period. Nothing before it is needed.
     *
     * @param millis when the copy was made; 0 if there is no such copy
     */
    private record Limit(long index, long millis) {

        static Limit of(Branch own, Duration kept, Instant now) {
            long next = now.toEpochMilli();
            long made = next;
            long age = 0;
            for (int i = own.copies().size() - 1; i >= 0; i--) {
                CopyName copy = own.copies().get(i);
                long passed = next - copy.clockMillis();
                boolean isRecent = now.toEpochMilli() - Math.max(next, copy.clockMillis()) < MAX_BETWEEN_COPIES;
                age += Math.abs(passed) > MAX_BETWEEN_COPIES && isRecent
                        ? 0
                        : Math.max(-MAX_BETWEEN_COPIES, Math.min(MAX_BETWEEN_COPIES, passed));
                next = copy.clockMillis();
                made = Math.min(made, next); // if the clock went back, assume that it was ahead before
                if (age >= kept.toMillis()) {
                    return new Limit(copy.index(), made);
                }
            }
            return new Limit(0, 0);
        }
    }

    private Retention() {}

    /**
     * Returns the paths of the files that can be deleted. Branches may share the files from before they forked.
     *
     * @param own the branch that is being saved
     */
    static List<String> obsolete(Branch own, List<Branch> branches, Duration kept, Instant now) {
        Limit limit = Limit.of(own, kept, now);
        CopyName proven = provenCopies(own)
                .reduce((earlier, later) -> later)
                .or(() -> branches.stream()
                        .flatMap(Retention::provenCopies)
                        .max(Comparator.comparing(CopyName::clockMillis)))
                .orElse(null);
        Map<String, Long> firsts = new HashMap<>();
        for (Branch branch : branches) {
            long first = withSoundStart(
                    branch, branch.id().equals(own.id()) ? limit.index() : first(branch, limit.millis()));
            Stream.concat(
                            branch.pieces().stream().map(PieceName::folder),
                            branch.copies().stream().map(CopyName::folder))
                    .forEach(folder -> firsts.merge(folder, first, Math::min));
        }
        Set<String> obsolete = new LinkedHashSet<>();
        for (Branch branch : branches) {
            branch.copies().stream()
                    .filter(copy -> copy.index() < firsts.getOrDefault(copy.folder(), 0L) && !copy.equals(proven))
                    .forEach(copy -> {
                        obsolete.add(copy.path());
                        branch.verdicts().stream()
                                .filter(verdict -> verdict.copy().equals(copy))
                                .forEach(verdict -> obsolete.add(verdict.path()));
                        branch.proofs().stream()
                                .filter(proof -> proof.isOf(copy))
                                .forEach(proof -> obsolete.add(proof.path()));
                    });
            branch.pieces().stream()
                    .filter(piece -> piece.last() <= firsts.getOrDefault(piece.folder(), 0L))
                    .forEach(piece -> obsolete.add(piece.path()));
        }
        return List.copyOf(obsolete);
    }

    /** Moves the first index that is kept from a refuted copy back to the one that a restore starts from instead. */
    private static long withSoundStart(Branch branch, long first) {
        if (branch.copies().stream().noneMatch(copy -> copy.index() == first && branch.isRefuted(copy))) {
            return first;
        }
        return branch.copies().stream()
                .filter(copy -> copy.index() <= first && !branch.isRefuted(copy))
                .mapToLong(CopyName::index)
                .max()
                .orElse(first);
    }

    /** Returns the index of the oldest copy that another branch still needs. Everything before it can go. */
    private static long first(Branch branch, long since) {
        return branch.latestMillis() < since
                ? Long.MAX_VALUE
                : branch.copies().stream()
                        .filter(copy -> copy.clockMillis() <= since)
                        .mapToLong(CopyName::index)
                        .max()
                        .orElse(0);
    }

    private static Stream<CopyName> provenCopies(Branch branch) {
        return branch.copies().stream().filter(copy -> branch.proofs().stream().anyMatch(proof -> proof.isOf(copy)));
    }
}
