package io.lightraft.node.snapshot;

import io.lightraft.common.Disks;
import io.lightraft.common.PrivateFiles;
import io.lightraft.raft.api.SnapshotMetadata;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The directory of a node's snapshots. A file that has one of these names is complete and on disk:
 *
 * <pre>
 *   made-INDEX-TERM        a snapshot of this node's state
 *   received-INDEX-TERM    a snapshot that a leader has sent
 *   installing             marker: names the received snapshot that is being installed, see SnapshotInstaller
 *   admission              the log index below which this node may not vote, see ClusterBootstrap
 *   attempt, given-up, machine    entries that this node could not apply, see node.poison.AttemptFiles
 *   unconfirmed, disputed, damaged, replaced.sqlite    doubts about the state, see node.health.StateRecord
 *   compared               when the content was last compared, see node.health.ComparisonSchedule
 * </pre>
 */
public final class SnapshotFiles implements SnapshotStore {

    private static final String RECEIVED = "received";
    private static final String MARKER = "installing";
    private static final String MIN_INDEX_TO_VOTE = "admission";
    public static final String ATTEMPT = "attempt";
    public static final String GIVEN_UP = "given-up";
    public static final String MACHINE = "machine";
    public static final String UNCONFIRMED = "unconfirmed";
    public static final String DISPUTED = "disputed";
    public static final String DAMAGED = "damaged";
    public static final String COMPARED = "compared";
    public static final String REPLACED = "replaced.sqlite";

    /** The files that are kept at startup. All others are snapshots. */
    private static final Set<String> KEPT = Set.of(
            MARKER, MIN_INDEX_TO_VOTE, ATTEMPT, GIVEN_UP, MACHINE, UNCONFIRMED, DISPUTED, DAMAGED, COMPARED, REPLACED);

    private static final String UNFINISHED = ".part";
    private static final String FORMAT = "1";

    /** Writes a file that does not exist yet. */
    public interface SnapshotWriter<T> {
        T to(Path unfinished) throws IOException;
    }

    private final Path directory;
    private volatile long installedIndex;

    private SnapshotFiles(Path directory) {
        this.directory = directory;
    }

    /** Creates the directory if needed, and deletes all snapshots but one that is being installed. */
    public static SnapshotFiles open(Path directory) throws IOException {
        PrivateFiles.createDirectories(directory);
        SnapshotFiles files = new SnapshotFiles(directory);
        Optional<Path> installing = files.marker().map(marker -> files.received(marker.index(), marker.term()));
        try (Stream<Path> all = Files.list(directory)) {
            for (Path file : all.toList()) {
                String name = file.getFileName().toString();
                if (!KEPT.contains(name) && installing.filter(file::equals).isEmpty()) {
                    Files.delete(file);
                }
            }
        }
        return files;
    }

    @Override
    public Path directory() {
        return directory;
    }

    Path made(SnapshotMetadata metadata) {
        return directory.resolve("made-" + metadata.index() + "-" + metadata.term());
    }

    @Override
    public Path received(long index, long term) {
        return directory.resolve(RECEIVED + "-" + index + "-" + term);
    }

    /**
     * Lets {@code writing} write a temporary file. Unless it calls {@link #complete}, the file is deleted: it may have
     * filled the disk.
     */
    public <T> T write(String name, SnapshotWriter<T> writing) throws IOException {
        Path unfinished = directory.resolve(name + UNFINISHED);
        try {
            return writing.to(unfinished);
        } finally {
            for (String suffix : List.of("", "-journal", "-wal", "-shm")) {
                Files.deleteIfExists(Path.of(unfinished + suffix));
            }
        }
    }

    @Override
    public boolean has(Path file) {
        return Files.exists(file);
    }

    @Override
    public void complete(Path unfinished, Path file) throws IOException {
        Disks.publish(unfinished, file);
    }

    /** Renames a file that is no longer needed. If it is left behind, the next start deletes it. */
    Path setAside(Path file) throws IOException {
        Path aside = directory.resolve("unused-" + UUID.randomUUID());
        return Files.exists(file) ? Files.move(file, aside) : aside;
    }

    @Override
    public void delete(Path file) throws IOException {
        Files.deleteIfExists(file);
    }

    @Override
    public void saveLeastIndexToVote(long index) throws IOException {
        write(MIN_INDEX_TO_VOTE, FORMAT + " " + index);
    }

    void deleteLeastIndexToVote() throws IOException {
        Files.deleteIfExists(directory.resolve(MIN_INDEX_TO_VOTE));
    }

    /** Returns the index that this node's log must reach before it may vote, or 0 if none was saved. */
    public long leastIndexToVote() {
        Path file = directory.resolve(MIN_INDEX_TO_VOTE);
        try {
            return Files.exists(file) ? Long.parseLong(words(MIN_INDEX_TO_VOTE, 0, 1)[1]) : 0;
        } catch (IOException e) {
            throw new UncheckedIOException("can't read " + file, e);
        }
    }

    @Override
    public void writeMarker(SnapshotMetadata metadata) throws IOException {
        write(MARKER, FORMAT + " " + metadata.index() + " " + metadata.term());
    }

    /**
     * Writes a small file, which is on disk when this returns.
     *
     * @param text the content, starting with the version of its format
     */
    public void write(String name, String text) throws IOException {
        Path unfinished = directory.resolve(name + UNFINISHED);
        try (FileChannel channel = PrivateFiles.open(
                unfinished,
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap((text + "\n").getBytes(StandardCharsets.US_ASCII)));
        }
        complete(unfinished, directory.resolve(name));
    }

    @Override
    public Optional<Marker> marker() throws IOException {
        Path marker = directory.resolve(MARKER);
        if (!Files.exists(marker)) {
            return Optional.empty();
        }
        String[] words = words(MARKER, 0, 2);
        return Optional.of(new Marker(Long.parseLong(words[1]), Long.parseLong(words[2])));
    }

    /**
     * Returns the words of a file that {@link #write} has made: the version of its format, then {@code texts} words of
     * any kind, then {@code numbers} that fit a long.
     */
    public String[] words(String name, int texts, int numbers) throws IOException {
        Path file = directory.resolve(name);
        String[] words =
                Files.readString(file, StandardCharsets.ISO_8859_1).strip().split(" ");
        if (words[0].matches("[1-9][0-9]*") && !words[0].equals(FORMAT)) {
            throw new IOException("the file " + file + " has format version " + words[0]
                    + ", which is not known to this release (it knows " + FORMAT + "); start a newer release");
        }
        if (!words[0].equals(FORMAT)
                || words.length != 1 + texts + numbers
                || !Stream.of(words).skip(1L + texts).allMatch(SnapshotFiles::isLong)) {
            throw new IOException("the file " + file + " is damaged: its content is invalid");
        }
        return words;
    }

    private static boolean isLong(String word) {
        return word.matches("-?[0-9]+") && new BigInteger(word).bitLength() < Long.SIZE;
    }

    @Override
    public void deleteMarker() throws IOException {
        Files.delete(directory.resolve(MARKER));
        Disks.sync(directory);
    }

    /** Deletes received snapshots that were never installed, as the log was ahead of them when they arrived. */
    void deleteReceivedBefore(long index) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            for (Path file : all.toList()) {
                String[] words = file.getFileName().toString().split("-");
                if (words[0].equals(RECEIVED) && Long.parseLong(words[1]) < index) {
                    Files.delete(file);
                }
            }
        }
    }

    @Override
    public void installed(long index) {
        installedIndex = index;
    }

    @Override
    public boolean isInstalled(long index) {
        return index <= installedIndex;
    }
}
