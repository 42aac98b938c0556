package io.lightraft.backup.save;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.Copy;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.archive.CopyVerdict;
import io.lightraft.backup.restore.RestoreTrial;
import io.lightraft.backup.store.api.Place;
import io.lightraft.common.Backoff;
import io.lightraft.common.Disks;
import io.lightraft.sql.apply.DetachedState;
import io.lightraft.sql.table.AppliedState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Stores a copy of the database in the backup: hashes, compresses and uploads it, then runs a trial restore. This takes
 * a lot of CPU, so it runs in a child process where possible, see {@link CopyProcess}.
 */
public final class CopyUpload {

    private static final Backoff BACKOFF = Backoff.ofMillis(100, 120_000);

    /** The pauses add up to about three minutes. */
    private static final int MAX_PAUSES = 11;

    private final Place place;
    private final BackupOrigin origin;
    private final String folder;

    /**
     * @param origin the cluster and release that the copy comes from
     * @param folder the backup folder that gets the copy
     */
    public CopyUpload(Place place, BackupOrigin origin, String folder) {
        this.place = place;
        this.origin = origin;
        this.folder = folder;
    }

    /**
     * Hashes the copy and stores it at the place.
     *
     * @param file a copy that nobody else uses; the caller deletes it
     * @param clockMillis the timestamp of the last write in it
     */
    public CopyName store(Path file, long clockMillis) throws IOException {
        AppliedState state = DetachedState.stateOf(file);
        CopyName name = new CopyName(folder, state.index(), clockMillis, DetachedState.contentHash(file));
        Copy copy = new Copy(origin, state.index(), state.term(), Files.size(file));
        place.write(name.path(), Place.Body.expecting(copy.bytes(), out -> copy.writeTo(out, file)));
        return name;
    }

    /**
     * Runs a trial restore, and stores the proof or the refutation at the place.
     *
     * @param copy null for the newest
     */
    public void prove(@Nullable CopyName copy, Path scratch) throws IOException {
        SpareDiskSpace room = new SpareDiskSpace(Disks.directoryOf(scratch));
        RestoreTrial trial = new RestoreTrial(place, origin, (what, done, of) -> room.check(), scratch);
        Branch branch = Archive.read(place)
                .find(folder)
                .orElseThrow(() -> new IOException("there is no folder " + folder + " at " + place));
        try {
            trial.record(copy == null ? trial.run(branch) : trial.run(branch, copy), System.currentTimeMillis());
        } catch (RestoreTrial.RefutedException e) {
            if (branch.verdicts().stream().noneMatch(verdict -> verdict.copy().equals(e.copy()))) {
                new CopyVerdict(e.copy(), CopyVerdict.Kind.REFUTED).writeTo(place);
            }
            throw e;
        }
    }

    /**
     * Waits a limited time until the log up to the copy is saved. The leader saves it as soon as it hears of the copy,
     * but that takes a while. If the log is still missing then, the trial fails and says so.
     */
    public void awaitLog(CopyName copy) throws IOException {
        for (int pauses = 1; pauses <= MAX_PAUSES && !isLogThere(copy); pauses++) {
            try {
                TimeUnit.MILLISECONDS.sleep(BACKOFF.pauseAfter(pauses).toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            }
        }
    }

    private boolean isLogThere(CopyName copy) throws IOException {
        return Archive.read(place).find(folder).stream().anyMatch(branch -> hasLogUpTo(branch, copy));
    }

    /** A branch's first copy needs no log before it. */
    private static boolean hasLogUpTo(Branch branch, CopyName copy) {
        List<CopyName> listed = branch.copies();
        boolean isFirstCopy = !listed.isEmpty() && listed.get(0).equals(copy);
        return isFirstCopy || branch.pieces().stream().anyMatch(piece -> piece.last() >= copy.index());
    }
}
