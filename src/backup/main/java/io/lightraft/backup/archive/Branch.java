package io.lightraft.backup.archive;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One unbroken history of a cluster: its log pieces, copies and proofs, each list in order. It is built from the file
 * names at the place.
 *
 * @param folder the folder in which the history ends; earlier parts may be in other folders
 * @param bytes the total size of its folders' files
 */
public record Branch(
        FolderName folder,
        List<PieceName> pieces,
        List<CopyName> copies,
        List<Proof> proofs,
        List<CopyVerdict> verdicts,
        long bytes) {

    public Branch {
        pieces = List.copyOf(pieces);
        copies = List.copyOf(copies);
        proofs = List.copyOf(proofs);
        verdicts = List.copyOf(verdicts);
    }

    /** Creates a branch in which no copy is in doubt. */
    public Branch(FolderName folder, List<PieceName> pieces, List<CopyName> copies, List<Proof> proofs, long bytes) {
        this(folder, pieces, copies, proofs, List.of(), bytes);
    }

    /** Whether a copy probably has wrong content, and is only a last resort. */
    public boolean isRefuted(CopyName copy) {
        return verdicts.contains(new CopyVerdict(copy, CopyVerdict.Kind.REFUTED))
                && !verdicts.contains(new CopyVerdict(copy, CopyVerdict.Kind.UPHELD));
    }

    /** Returns the branch of a folder that has no files yet. */
    public static Branch empty(FolderName folder) {
        return new Branch(folder, List.of(), List.of(), List.of(), 0);
    }

    /** The name that users give on the command line. */
    public String id() {
        return folder.id();
    }

    /** Returns when the oldest folder with a copy was created; if there is no copy, when the last folder was. */
    public Instant begun() {
        return copies.isEmpty()
                ? folder.begun()
                : FolderName.begun(copies.get(0).folder());
    }

    /** Returns this branch without its list of pieces, which may have hundreds of thousands of names. */
    public Branch withoutPieces() {
        return new Branch(folder, List.of(), copies, proofs, verdicts, bytes);
    }

    /** This branch, continued in another folder. */
    public Branch continuedIn(FolderName next) {
        return new Branch(next, pieces, copies, proofs, verdicts, bytes);
    }

    /** Returns the last index that can be read without a gap from {@code first} on, or {@code first - 1}. */
    public long lastContiguousIndex(long first) {
        long next = first;
        for (PieceName piece : piecesFrom(first)) {
            next = piece.last() + 1;
        }
        return next - 1;
    }

    /** Returns the fewest pieces that hold the entries from {@code first} up to the next gap. They may overlap. */
    public List<PieceName> piecesFrom(long first) {
        return piecesFrom(first, piece -> true);
    }

    List<PieceName> piecesFrom(long first, Predicate<PieceName> allowed) {
        List<PieceName> way = new ArrayList<>();
        long next = first;
        PieceName furthest = null;
        for (PieceName piece : pieces) { // sorted by first index
            if (piece.first() > next) {
                if (furthest == null || !furthest.covers(next)) {
                    break;
                }
                way.add(furthest);
                next = furthest.last() + 1;
            }
            if (piece.first() > next) {
                break;
            }
            if (allowed.test(piece) && (furthest == null || piece.last() > furthest.last())) {
                furthest = piece;
            }
        }
        if (furthest != null && furthest.covers(next)) {
            way.add(furthest);
        }
        return way;
    }

    /**
     * A range of states that can be restored: from a copy up to a later index.
     *
     * @param lastMillis the approximate time of the last write in the range
     */
    public record Range(CopyName from, long lastIndex, long lastMillis) {}

    /** Returns the ranges that can be restored. There are several if the log has gaps. */
    public List<Range> ranges() {
        List<Range> ranges = new ArrayList<>();
        long last = -1;
        for (CopyName copy : copies) {
            if (copy.index() > last) {
                List<PieceName> way = piecesFrom(copy.index() + 1);
                last = way.isEmpty() ? copy.index() : way.get(way.size() - 1).last();
                ranges.add(new Range(copy, last, Math.max(copy.clockMillis(), latestMillis(way))));
            }
        }
        return ranges;
    }

    /** Returns the latest timestamp of the last piece that has a write, or 0 if none has. */
    private static long latestMillis(List<PieceName> pieces) {
        PieceName latest = last(pieces, piece -> piece.latestMillis() > 0);
        return latest == null ? 0 : latest.latestMillis();
    }

    /** A range of entries that is missing although later entries exist. */
    public record Gap(long first, long last) {}

    public List<Gap> gaps() {
        List<Gap> gaps = new ArrayList<>();
        long next = beginning();
        for (PieceName piece : pieces) {
            if (piece.first() > next) {
                gaps.add(new Gap(next, piece.first() - 1));
            }
            next = Math.max(next, piece.last() + 1);
        }
        return gaps;
    }

    /**
     * Returns the index from which the log should be complete. A proven copy is kept even after the log that follows it
     * has expired, so only the last copy before the first piece needs to connect to the log.
     */
    private long beginning() {
        long first = pieces.isEmpty() ? 0 : pieces.get(0).first();
        boolean isWithCopy = copies.stream().anyMatch(copy -> copy.index() >= first - 1);
        return isWithCopy ? first : newestCopy().map(CopyName::index).orElse(first - 1) + 1;
    }

    /** Returns this branch without the pieces and copies that have these paths. */
    public Branch without(Set<String> paths) {
        return new Branch(
                folder,
                pieces.stream().filter(piece -> !paths.contains(piece.path())).toList(),
                copies.stream().filter(copy -> !paths.contains(copy.path())).toList(),
                proofs,
                verdicts,
                bytes);
    }

    /** The index of its oldest entry or copy. */
    public long firstIndex() {
        return Math.min(
                copies.isEmpty() ? Long.MAX_VALUE : copies.get(0).index(),
                pieces.isEmpty() ? Long.MAX_VALUE : pieces.get(0).first());
    }

    /** The index of its newest entry or copy. */
    public long lastIndex() {
        return Math.max(
                newestCopy().map(CopyName::index).orElse(0L),
                pieces.stream().mapToLong(PieceName::last).max().orElse(0));
    }

    /** The highest index that the history is known to have reached, even if those files were deleted since. */
    public long lastKnownIndex() {
        long proven = proofs.stream().mapToLong(Proof::index).max().orElse(0);
        return Math.max(lastIndex(), Math.max(proven, folder.parentIndex()));
    }

    /** Returns the last index of the newest piece that loads a database or raises the rules, or 0. */
    public long lastLoad() {
        return pieces.stream()
                .filter(PieceName::loads)
                .mapToLong(PieceName::last)
                .max()
                .orElse(0);
    }

    public Optional<CopyName> newestCopy() {
        return copies.stream().reduce((earlier, later) -> later);
    }

    public Optional<Proof> newestProof() {
        return proofs.stream().max(Comparator.comparing(Proof::atMillis));
    }

    /**
     * Returns the approximate time of the last write at or before the given time. A single wrong timestamp earlier in
     * the log has no effect.
     */
    public long lastWriteMillisAtOrBefore(long millis) {
        PieceName piece = last(pieces, each -> each.earliestMillis() > 0 && each.earliestMillis() <= millis);
        CopyName copy = last(copies, each -> each.clockMillis() <= millis);
        if (piece == null || copy != null && copy.index() > piece.last()) {
            return copy == null ? 0 : copy.clockMillis();
        }
        return piece.latestMillis() <= millis ? piece.latestMillis() : piece.earliestMillis();
    }

    private static <T> @Nullable T last(List<T> names, Predicate<T> wanted) {
        return names.stream().filter(wanted).reduce((earlier, later) -> later).orElse(null);
    }

    /** Returns the last piece with writes up to the given time, but only if it also has later writes. */
    public Optional<PieceName> pieceSpanning(long millis) {
        return Optional.ofNullable(last(pieces, each -> each.earliestMillis() > 0 && each.earliestMillis() <= millis))
                .filter(piece -> piece.latestMillis() > millis);
    }

    /** Returns the timestamp of the newest entry or copy. */
    public long latestMillis() {
        long ofCopies = copies.stream().mapToLong(CopyName::clockMillis).max().orElse(0);
        return Math.max(ofCopies, latestMillis(pieces));
    }
}
