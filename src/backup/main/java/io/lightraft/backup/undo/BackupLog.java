package io.lightraft.backup.undo;

import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.Branch;
import io.lightraft.backup.archive.Piece;
import io.lightraft.backup.archive.PieceName;
import io.lightraft.backup.restore.Restore;
import io.lightraft.backup.restore.RestoreProgress;
import io.lightraft.backup.restore.Target;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The log of one branch of a backup, and the states along it. Holds one file of the log in memory. Not thread-safe. */
public final class BackupLog {

    interface Visitor {
        void visit(CommittedEntry entry, long clockMillis) throws IOException;
    }

    private final Place place;
    private final Branch branch;
    private final RestoreProgress progress;
    private final NavigableMap<Long, PieceName> byLastIndex = new TreeMap<>();
    private final Set<String> remarks = new LinkedHashSet<>();
    private @Nullable Piece current;

    public BackupLog(Place place, Branch branch, RestoreProgress progress) {
        this.place = place;
        this.branch = branch;
        this.progress = progress;
        branch.pieces().forEach(name -> byLastIndex.merge(name.last(), name, (a, b) -> a.first() <= b.first() ? a : b));
    }

    public Branch branch() {
        return branch;
    }

    /** Returns what the user should know besides the result, such as damaged files, in full sentences. */
    public Set<String> remarks() {
        return remarks;
    }

    CommittedEntry entry(long index) throws IOException {
        if (current == null || index < current.first() || index > current.last()) {
            current = null; // frees its memory for the next
            current = byLastIndex.tailMap(index, true).values().stream()
                    .filter(name -> name.covers(index))
                    .findFirst()
                    .orElseThrow(() -> missing(index))
                    .read(place);
        }
        Entry entry = current.entries().get((int) (index - current.first()));
        return CommittedEntry.of(entry, entry.type() != EntryType.NORMAL);
    }

    private IOException missing(long index) {
        return new IOException("entry " + index + " is not in the backup"
                + (index > branch.lastIndex()
                        ? ", which ends at index " + branch.lastIndex()
                                + ". New writes take up to intervalSeconds to be backed up; retry later"
                        : ". Run the backups command to see which entries it has"));
    }

    /**
     * Visits the entries of a period in log order. A file that can't be read gets a remark.
     *
     * @throws IOException if none of the period's files can be read
     */
    void forEach(long fromMillis, long toMillis, Visitor visitor) throws IOException {
        long next = 0;
        IOException failure = null;
        for (PieceName name : branch.pieces()) {
            if (name.latestMillis() < fromMillis || name.earliestMillis() > toMillis || name.last() < next) {
                continue;
            }
            Piece piece;
            try {
                piece = name.read(place);
            } catch (IOException e) {
                PlaceException.throwIfTemporary(e);
                failure = e;
                remarks.add("Entries " + name.first() + " to " + name.last() + " are not listed: " + e.getMessage());
                continue;
            }
            for (Entry entry : piece.entries()) {
                long clock = Piece.clockMillis(entry);
                if (entry.index() >= next && clock > 0 && clock >= fromMillis && clock <= toMillis) {
                    current = piece;
                    visitor.visit(CommittedEntry.of(entry, false), clock);
                }
            }
            next = name.last() + 1;
        }
        if (failure != null && next == 0) {
            throw failure;
        }
    }

    /** Returns an entry's command, which is an empty write if it has none. */
    static Command command(CommittedEntry entry) {
        return entry.header() == null
                ? Command.Write.EMPTY
                : CommandCodec.decode(entry.command().duplicate());
    }

    /** Restores a state into a file, replacing it. */
    void restore(Target target, Path file) throws IOException {
        current = null; // the restore needs the memory
        DatabaseCopies.delete(file);
        remarks.addAll(new Restore(place, BackupOrigin.here("", ""), progress)
                .run(branch.id(), target, file, Restore.OnDifference.ACCEPT)
                .remarks());
    }
}
