package io.lightraft.load;

import io.lightraft.common.Disks;
import io.lightraft.common.NodeId;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks whether every node has enough disk space for a database that is to be loaded. Once it is in the log, a node
 * without space would wait until there is some.
 */
public final class DiskSpaceOnNodes {

    /**
     * The free disk space of a member.
     *
     * @param freeBytes null for this node, and for a node that didn't report it
     */
    public record Disk(
            NodeId nodeId, boolean voter, @Nullable Long freeBytes) {

        boolean lacks(long bytes) {
            return freeBytes != null && freeBytes - MIN_FREE_DISK_BYTES < bytes;
        }
    }

    private static final long MIB = 1 << 20;

    /** Space to leave free for the log and the database, which keep growing. */
    private static final long MIN_FREE_DISK_BYTES = 16 * MIB;

    private static final Logger log = LoggerFactory.getLogger(DiskSpaceOnNodes.class);

    private final Supplier<List<Disk>> members;

    /** @param members returns the disks of all members; called for each load */
    public DiskSpaceOnNodes(Supplier<List<Disk>> members) {
        this.members = members;
    }

    /**
     * Checks that the nodes have space to load a file.
     *
     * @param file the database to load
     * @return warnings about nodes that will wait for space while the others continue
     * @throws IOException if this node lacks space, or so many others do that no write could be committed
     */
    List<String> check(Path file) throws IOException {
        Path directory = Disks.directoryOf(file);
        List<Disk> disks = members.get();
        long bytes = Files.size(file);
        boolean fitsUncompressed = spareBytes(directory) > transferBytes(bytes)
                && disks.stream().noneMatch(disk -> disk.lacks(bytes + transferBytes(bytes)));
        if (fitsUncompressed) {
            return List.of();
        }
        return check(directory, bytes, packedBytes(file));
    }

    /** Like {@link #check(Path)}, for data of the given sizes, whose compressed form goes through the log. */
    public List<String> check(Path directory, long bytes, long packed) throws IOException {
        long neededBytes = bytes + transferBytes(packed);
        List<Disk> disks = members.get();
        String need = "loading the database temporarily needs " + neededBytes / MIB + " MiB, and the disk of ";
        if (spareBytes(directory) < transferBytes(packed)) { // this node has the uncompressed data already
            throw new IOException(need + directory
                    + " has too little free space. Nothing was changed; free some space there and on all nodes");
        }
        List<Disk> full = disks.stream().filter(disk -> disk.lacks(neededBytes)).toList();
        if (full.isEmpty()) {
            return List.of();
        }
        String lacking = need + names(full) + " has too little free space";
        boolean leavesNoMajority = 2 * voters(full) >= voters(disks);
        if (leavesNoMajority) {
            throw new IOException(lacking + ". Nothing was changed; free some space there, then retry");
        }
        String note = lacking + ". Free some space there: until then that node serves no reads or writes";
        log.warn("loading a database: {}", note);
        return List.of(note);
    }

    /** The compressed data is stored twice: in the log, and in the database until the load is done. */
    private static long transferBytes(long packed) {
        return 2 * packed;
    }

    private static long spareBytes(Path directory) throws IOException {
        return Disks.freeBytes(directory) - MIN_FREE_DISK_BYTES;
    }

    private static long voters(List<Disk> disks) {
        return disks.stream().filter(Disk::voter).count();
    }

    private static String names(List<Disk> disks) {
        return NodeId.names(disks.stream().map(Disk::nodeId).toList());
    }

    private static long packedBytes(Path file) throws IOException {
        try (InputStream in = OutgoingDatabase.packed(Files.newInputStream(file))) {
            return in.transferTo(OutputStream.nullOutputStream());
        }
    }
}
