package io.lightraft.backup.save;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.archive.FolderName;
import io.lightraft.backup.archive.HistoryDigest;
import io.lightraft.backup.archive.Piece;
import io.lightraft.backup.archive.PieceName;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.log.LogStorage.CompactedException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Saves the applied log to the backup, piece by piece. It continues an existing branch only if this log has the entries
 * of the branch's last piece, byte for byte. Otherwise it starts a new branch. Not thread-safe, except for {@link
 * #progress}, {@link #savesTo} and {@link #leaderSavesTo}.
 */
final class LogSaver {

    private static final Logger logger = LoggerFactory.getLogger(LogSaver.class);

    static final long PIECE_BYTES = 16 << 20;

    /**
     * How many entries to search backwards for one with a command. Each leader change adds an entry without a command,
     * and these pile up while there are no writes.
     */
    private static final int MAX_WITHOUT_COMMAND = 1_000;

    /** How long a new leader may take to apply the entries that the previous leader has saved. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * How far the log is saved.
     *
     * @param branch the branch as it was when chosen, without its pieces: there may be hundreds of thousands
     * @param branchBegins the branch has all entries after this index
     * @param savedIndex the index up to which the log is saved
     * @param matchIndex the log must be kept from this index on, so that the next leader can verify that its log
     *     continues the branch
     * @param loadIndex an index at or soon after the last load of a database or rise of the rules; 0 if there was none
     * @param warning something that an operator should look into, or null
     */
    record Progress(
            Branch branch,
            long branchBegins,
            long savedIndex,
            long matchIndex,
            long loadIndex,
            @Nullable String warning) {}

    private final Place place;
    private final AppliedLog log;
    private final Supplier<BackupOrigin> origin;
    private final Supplier<Instant> clock;

    private HistoryDigest digest = new HistoryDigest();
    private volatile @Nullable Progress progress;
    private @Nullable Pause catchingUp;

    private final LoadWatch loads = new LoadWatch();

    /** The state with which the cluster began, until it has a branch. Null if this node doesn't know it. */
    private @Nullable FirstCopy firstCopy;

    /** The last folder that this node has stored the cluster's label in. */
    private @Nullable FolderName labelled;

    /** The index where the last new branch began. */
    private long begunAt = -1;

    /**
     * The id of the folder that this cluster last saved to. Kept in memory only, so a cluster started from a copy of
     * the disks doesn't know it.
     */
    private volatile @Nullable String own;

    LogSaver(Place place, AppliedLog log, Supplier<BackupOrigin> origin, Supplier<Instant> clock) {
        this.place = place;
        this.log = log;
        this.origin = origin;
        this.clock = clock;
    }

    void beginWith(@Nullable FirstCopy first) {
        firstCopy = first;
    }

    /**
     * Remembers the folder that the leader saves to.
     *
     * @param id the folder's id; null while the leader has no file there
     */
    void leaderSavesTo(@Nullable String id) {
        own = id == null ? own : id;
    }

    /** Returns the id of the folder that this cluster last saved to, or null if none is known. Thread-safe. */
    @Nullable
    String savesTo() {
        return own;
    }

    /** Returns how far the log is saved, or null until {@link #save} has chosen a branch. Thread-safe. */
    @Nullable
    Progress progress() {
        return progress;
    }

    /** Forgets the branch, as another node may have continued it while this one didn't lead. */
    void forget() {
        progress = null;
        catchingUp = null;
    }

    /** Saves all applied entries. After a failure, the pieces that were already stored are not sent again. */
    void save() throws IOException {
        long applied = log.appliedIndex();
        Progress now = progress == null ? findBranch(applied) : progress;
        while (now != null && now.savedIndex() < applied) {
            List<Entry> entries = read(now.savedIndex() + 1, applied);
            if (entries.isEmpty() && now.savedIndex() == begunAt) {
                throw new IOException("entry " + (begunAt + 1) + " of this node's log can't be read");
            }
            now = entries.isEmpty()
                    ? begin(applied, null, "the log after index " + now.savedIndex() + " can no longer be replayed")
                    : save(entries, now);
        }
        progress = now;
    }

    /**
     * Reads entries for the backup. Returns none if the first entry is compacted away or damaged, or if its effect
     * differed from what the log says.
     */
    private List<Entry> read(long first, long last) throws IOException {
        long high = Math.min(log.alteredFrom(first), last + 1);
        List<Entry> entries = new ArrayList<>();
        long bytes = 0;
        try {
            for (long next = first; next < high && bytes < PIECE_BYTES; next = first + entries.size()) {
                List<Entry> more = log.read(next, high, PIECE_BYTES - bytes);
                entries.addAll(more);
                bytes += more.stream().mapToLong(entry -> entry.data().length).sum();
            }
            return entries;
        } catch (CompactedException e) {
            return List.of();
        } catch (IOException e) {
            logger.warn("can't read log entries, so the backup will leave them out: {}", e.getMessage());
            return List.of();
        }
    }

    private Progress save(List<Entry> entries, Progress before) throws IOException {
        Map<Long, Integer> outcomes = new HashMap<>();
        for (Entry entry : entries) {
            log.outcomeOf(entry.index()).ifPresent(outcome -> outcomes.put(entry.index(), outcome));
        }
        Piece piece = new Piece(origin.get(), digest.toString(), entries, outcomes);
        HistoryDigest after = piece.after();
        boolean isLoad = loads.isIn(entries);
        PieceName name = piece.name(before.branch().folder().toString(), after, isLoad);
        place.write(name.path(), piece::writeTo);
        own = before.branch().id();
        if (!before.branch().folder().equals(labelled)) {
            place.write(
                    Archive.labelPath(before.branch().folder(), piece.origin().cluster()), out -> {});
            labelled = before.branch().folder();
        }
        digest = after;
        progress = new Progress(
                before.branch(),
                before.branchBegins(),
                piece.last(),
                hasCommand(entries) ? piece.first() : before.matchIndex(),
                isLoad ? piece.last() : before.loadIndex(),
                before.warning());
        return progress;
    }

    /**
     * Chooses the branch to continue, or starts a new one. Returns null if it is too early to decide: this node may not
     * have applied yet what the previous leader saved.
     */
    private @Nullable Progress findBranch(long applied) throws IOException {
        Archive archive = Archive.read(place);
        makePrivate(archive.foldersOf(origin.get().cluster()));
        List<FolderName> folders = archive.newestFirst();
        String otherFolder = null;
        for (FolderName folder : folders) {
            Branch branch = archive.branch(folder);
            Piece last = branch.lastIndex() < log.firstIndex() ? null : lastPiece(branch);
            if (last == null || !last.origin().isSameCluster(origin.get()) || last.last() < log.firstIndex()) {
                continue;
            }
            if (last.last() > applied && !isCatchUpOver()) {
                return null;
            }
            long proving = last.last() <= applied ? matchIndex(branch, last) : 0;
            if (proving > 0) {
                digest = last.after();
                firstCopy = null;
                boolean isOwn = folder.id().equals(own) && !archive.isContinued(folder);
                FolderName next = isOwn ? folder : folder.next(clock.get(), last.last());
                logger.info("the backup continues in folder {} of {}, after index {}", next, place, last.last());
                return new Progress(
                        branch.continuedIn(next).withoutPieces(),
                        branch.pieces().get(0).first() - 1,
                        last.last(),
                        proving,
                        branch.lastLoad(),
                        warning(otherFolder == null ? null : otherWrites(otherFolder), next));
            }
            otherFolder = otherFolder == null ? folder.id() : otherFolder;
        }
        if (firstCopy() instanceof EmptyState && firstClock(applied) == 0) {
            return null; // the cluster's first command isn't applied yet
        }
        return begin(
                applied,
                otherFolder == null ? missingFolder(folders) : otherWrites(otherFolder),
                folders.isEmpty() ? "there is no earlier backup" : "this log does not continue an earlier backup");
    }

    /** Earlier releases, and tools that copy a backup, leave its folders open to all users. */
    private void makePrivate(List<FolderName> folders) {
        for (FolderName folder : folders) {
            try {
                place.makePrivate(folder.toString());
            } catch (IOException e) {
                logger.debug("can't make the folder {} of {} private: {}", folder, place, e.toString());
            }
        }
    }

    /**
     * Whether a clone of this cluster, started from a copy of its disks, has since begun to save to this place. Always
     * false once there is a warning.
     *
     * @param recent the folders created recently
     */
    boolean isCloneSaving(Archive recent) throws IOException {
        Progress now = progress;
        if (now == null || now.warning() != null) {
            return false;
        }
        FolderName folder = now.branch().folder();
        for (FolderName other : recent.newestFirst()) {
            boolean isLater =
                    other.begun().isAfter(folder.begun()) && !other.id().equals(folder.parentId());
            Branch branch = recent.branch(other);
            Piece last = isLater ? lastPiece(branch) : null;
            if (last != null
                    && last.origin().isSameCluster(origin.get())
                    && (last.last() > log.appliedIndex() || matchIndex(branch, last) == 0)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Makes the next save start a new folder, so that a restore can distinguish this cluster from a clone with the same
     * early history.
     */
    void beginElsewhere() {
        forget();
        own = null;
    }

    /** Returns the warning about a folder whose entries differ from this log's at the same indexes. */
    private String otherWrites(String otherFolder) {
        return otherFolder + " at " + place
                + " has writes that this cluster doesn't have: this cluster's disks were rolled back, or another"
                + " cluster backs up to the same location.";
    }

    /** Returns a warning if the previous leader saved to a folder that this node can't see, otherwise null. */
    private @Nullable String missingFolder(List<FolderName> folders) {
        String before = own;
        return before == null || folders.stream().anyMatch(folder -> folder.id().equals(before))
                ? null
                : "the previous leader backed up to folder " + before + ", which this node can't find at " + place
                        + ". All nodes need the same backup location, such as a shared disk.";
    }

    private @Nullable String warning(@Nullable String reason, FolderName next) {
        if (reason == null) {
            return null;
        }
        String warning = reason + " The backup continues in folder " + next.id();
        logger.warn("{}", warning);
        return warning;
    }

    private boolean isCatchUpOver() {
        Instant now = clock.get();
        catchingUp = catchingUp == null ? new Pause(now, TIMEOUT) : catchingUp;
        return catchingUp.isOver(now);
    }

    /** Reads the branch's last piece. Returns null if there is none, or it can't be read (wrong key, for example). */
    private @Nullable Piece lastPiece(Branch branch) throws IOException {
        return lastPiece(branch, Long.MAX_VALUE);
    }

    /** Reads the last piece that ends before the given index. */
    private @Nullable Piece lastPiece(Branch branch, long before) throws IOException {
        PieceName last = branch.pieces().stream()
                .filter(piece -> piece.last() < before)
                .max(Comparator.comparing(PieceName::last))
                .orElse(null);
        if (last == null) {
            return null;
        }
        try {
            return last.read(place);
        } catch (IOException e) {
            PlaceException.throwIfTemporary(e);
            logger.warn("the backup can't continue in {}: {}", branch.id(), e.getMessage());
            return null;
        }
    }

    /**
     * Compares the end of the branch with this log, back to an entry with a command. Entries without one prove nothing:
     * they look the same in any history.
     *
     * @return the first index compared, or 0 if this log has different entries or no longer has them
     */
    private long matchIndex(Branch branch, Piece last) throws IOException {
        for (Piece piece = last; piece != null; piece = lastPiece(branch, piece.first())) {
            long first = Math.max(piece.first(), log.firstIndex());
            if (first > piece.last()) {
                return 0;
            }
            List<Entry> wanted = piece.entries()
                    .subList((int) (first - piece.first()), piece.entries().size());
            if (!wanted.equals(read(first, piece.last()))) {
                return 0;
            }
            // A restored cluster has no command until its first write. Then its whole log has been compared.
            if (hasCommand(wanted)
                    || (first == log.firstIndex()
                            && first == branch.pieces().get(0).first())) {
                return first;
            }
        }
        return 0;
    }

    private static boolean hasCommand(List<Entry> entries) {
        return entries.stream().anyMatch(entry -> Piece.clockMillis(entry) > 0);
    }

    /**
     * Returns the index after which a new branch starts. The branch includes the log's last command, so that the next
     * leader can recognize it.
     */
    private long beginning(long applied) throws IOException {
        for (long index = applied; index >= log.firstIndex() && index > applied - MAX_WITHOUT_COMMAND; index--) {
            List<Entry> entry = read(index, index);
            if (entry.isEmpty() || hasCommand(entry)) {
                return entry.isEmpty() ? index : index - 1;
            }
        }
        return Math.max(log.firstIndex(), applied) - 1;
    }

    /** Returns the state with which the cluster began, if it is known and the log still follows it. */
    private @Nullable FirstCopy firstCopy() {
        return firstCopy != null && log.firstIndex() == firstCopy.index() + 1 ? firstCopy : null;
    }

    private long firstClock(long applied) throws IOException {
        return read(log.firstIndex(), applied).stream()
                .mapToLong(Piece::clockMillis)
                .filter(clock -> clock > 0)
                .findFirst()
                .orElse(0);
    }

    /**
     * Starts a new branch at the place.
     *
     * @param alarm a warning for the operator, or null
     */
    private Progress begin(long applied, @Nullable String alarm, String why) throws IOException {
        FolderName folder = FolderName.first(clock.get());
        digest = new HistoryDigest();
        FirstCopy first = firstCopy();
        CopyName copy = first == null ? null : first.store(place, origin.get(), folder.toString(), firstClock(applied));
        firstCopy = null;
        Branch branch = Branch.empty(folder);
        if (copy != null) {
            own = folder.id();
            branch = new Branch(folder, List.of(), List.of(copy), List.of(), 0);
        }
        long before = copy == null ? beginning(applied) : copy.index();
        logger.info("starting a new backup in folder {} of {}, because {}", folder, place, why);
        begunAt = before;
        progress = new Progress(branch, before, before, before + 1, 0, warning(alarm, folder));
        return progress;
    }
}
