package io.lightraft.backup.restore;

import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.archive.PieceName;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * The result of checking all copies and pieces of a branch for damage.
 *
 * @param usable the branch without the damaged files
 * @param faults one message for each damaged file, which names it. A copy with another key is not damaged, but not usable either
 */
public record Inspection(Branch usable, List<String> faults) {

    private static final int READERS = 4;

    private interface Check {
        void run() throws IOException;
    }

    private record FileCheck(String path, boolean isCopy, Future<?> check) {}

    /**
     * Reads and checks all copies and pieces of a branch.
     *
     * @throws PlaceException if the place is temporarily unavailable
     */
    public static Inspection of(Place place, Branch branch, RestoreProgress progress) throws IOException {
        Set<String> damaged = new HashSet<>();
        List<String> faults = new ArrayList<>();
        ExecutorService readers = Executors.newFixedThreadPool(READERS);
        try {
            Queue<FileCheck> underWay = new ArrayDeque<>();
            int files = branch.copies().size() + branch.pieces().size();
            int done = 0;
            for (CopyName copy : branch.copies()) {
                underWay.add(read(readers, copy.path(), true, () -> copy.check(place)));
            }
            for (PieceName piece : branch.pieces()) {
                underWay.add(read(readers, piece.path(), false, () -> piece.check(place)));
                if (underWay.size() > 2 * READERS) {
                    await(underWay.remove(), damaged, faults);
                    progress.at(RestoreProgress.FILES, ++done, files);
                }
            }
            while (!underWay.isEmpty()) {
                await(underWay.remove(), damaged, faults);
                progress.at(RestoreProgress.FILES, ++done, files);
            }
            return new Inspection(branch.without(damaged), faults);
        } finally {
            readers.shutdownNow();
        }
    }

    private static FileCheck read(ExecutorService readers, String path, boolean isCopy, Check check) {
        return new FileCheck(path, isCopy, readers.submit(() -> {
            check.run();
            return path;
        }));
    }

    private static void await(FileCheck reading, Set<String> damaged, List<String> faults) throws IOException {
        try {
            reading.check().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof IOException failure)) {
                throw new IllegalStateException(e.getCause());
            }
            PlaceException.throwIfTemporary(failure);
            damaged.add(reading.path());
            if (!reading.isCopy() || !PlaceException.isOtherKey(failure)) {
                faults.add(String.valueOf(failure.getMessage()));
            }
        }
    }
}
