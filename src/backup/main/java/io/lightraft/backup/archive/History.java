package io.lightraft.backup.archive;

import io.lightraft.backup.store.api.Place;
import io.lightraft.common.DaemonThreads;
import io.lightraft.raft.api.Entry;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Reads the entries of a branch that follow a copy, in order. It checks that each piece continues the previous one, and
 * tries another piece if it doesn't. Not thread-safe; it reads ahead on threads of its own.
 */
public final class History implements AutoCloseable {

    /** How many pieces are in memory at once. Each has up to 16 MiB, so a small heap gets no read-ahead. */
    private static final int READ_AHEAD =
            (int) Math.max(1, Math.min(3, Runtime.getRuntime().maxMemory() / (48 << 20)));

    private record LoadedPiece(Piece piece, HistoryDigest after) {}

    private record Prefetch(PieceName name, Future<LoadedPiece> read) {}

    private final Place place;
    private final Branch branch;
    private final ExecutorService readers = Executors.newFixedThreadPool(READ_AHEAD, DaemonThreads.named("read-ahead"));
    private final Deque<Prefetch> ahead = new ArrayDeque<>();
    private final Set<PieceName> unusable = new HashSet<>();
    private final long termBefore;

    private Deque<PieceName> plannedPieces = new ArrayDeque<>();
    private long next;

    /** The digest up to the last entry that was returned; null before the first piece. */
    private @Nullable HistoryDigest digest;

    private @Nullable String failure;

    public History(Place place, Branch branch, Copy copy) {
        this.place = place;
        this.branch = branch;
        next = copy.index() + 1;
        termBefore = copy.term();
        plan();
    }

    /**
     * Returns the next entries, or null at the end of the branch.
     *
     * @throws IOException if the next entries are missing or unreadable although later ones exist
     */
    public @Nullable Piece next() throws IOException {
        while (true) {
            for (PieceName name = plannedPieces.poll();
                    name != null;
                    name = ahead.size() < READ_AHEAD ? plannedPieces.poll() : null) {
                PieceName wanted = name;
                ahead.add(new Prefetch(wanted, readers.submit(() -> read(wanted))));
            }
            Prefetch first = ahead.poll();
            if (first == null) {
                refuseGap();
                return null;
            }
            Piece news = newEntries(first);
            if (news != null) {
                return news;
            }
            unusable.add(first.name());
            plan();
        }
    }

    /** Returns those entries of a piece that were not returned yet, or null if the piece can't be used. */
    private @Nullable Piece newEntries(Prefetch piece) throws IOException {
        try {
            LoadedPiece read = piece.read().get();
            List<Entry> entries = read.piece().entries();
            List<Entry> earlier = entries.subList(0, (int) (next - read.piece().first()));
            HistoryDigest before = HistoryDigest.of(read.piece().before());
            earlier.forEach(before::add);
            if (!follows(before, earlier)) {
                failure = piece.name().path() + " belongs to a different backup branch";
                return null;
            }
            digest = read.after();
            next = read.piece().last() + 1;
            return new Piece(
                    read.piece().origin(),
                    before.toString(),
                    entries.subList(earlier.size(), entries.size()),
                    read.piece().outcomes());
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            failure = String.valueOf((cause == null ? e : cause).getMessage());
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /**
     * Whether a piece continues this history. Right after the copy there is no digest to compare. There, if the piece
     * has the copy's last entry, the terms must match (Raft §5.3).
     */
    private boolean follows(HistoryDigest before, List<Entry> earlier) {
        return digest == null
                ? earlier.isEmpty() || earlier.get(earlier.size() - 1).term() == termBefore
                : before.toString().equals(digest.toString());
    }

    private void plan() {
        ahead.forEach(piece -> piece.read().cancel(true));
        ahead.clear();
        plannedPieces = new ArrayDeque<>(branch.piecesFrom(next, piece -> !unusable.contains(piece)));
    }

    private void refuseGap() throws IOException {
        boolean later = branch.pieces().stream().anyMatch(piece -> piece.last() >= next);
        if (later) {
            throw new IOException("entry " + next + " of the log is missing in " + branch.id()
                    + (failure == null ? ", although later entries exist" : ": " + failure) + ". --index " + (next - 1)
                    + " restores the state before it");
        }
    }

    private LoadedPiece read(PieceName name) throws IOException {
        Piece piece = name.read(place);
        HistoryDigest after = piece.after();
        name.check(piece, after);
        return new LoadedPiece(piece, after);
    }

    @Override
    public void close() {
        readers.shutdownNow();
    }
}
