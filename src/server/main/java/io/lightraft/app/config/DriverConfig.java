package io.lightraft.app.config;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The {@code [driver]} block.
 *
 * @param name the database engine; SQLite is the only one
 * @param pathPrefix the path prefix of a node's files, relative to the working directory
 * @param minFreeBytes with less free disk space than this, a leader takes only deletions; 0 turns this off
 * @param foreignKeys whether a new cluster enforces foreign keys
 */
public record DriverConfig(
        String name, String pathPrefix, @Range(min = 0) int minFreeBytes, boolean foreignKeys) {

    /** The defaults. The free space is enough for two segments of the log, and for SQLite to go on for a while. */
    static final DriverConfig DEFAULT = new DriverConfig("", "", 64 << 20, true);

    /** Returns the defaults with the given path prefix. */
    public static DriverConfig in(Path pathPrefix) {
        return new DriverConfig("sqlite", pathPrefix.toString(), DEFAULT.minFreeBytes, DEFAULT.foreignKeys);
    }

    /** Returns the configuration of an application's node, given its {@code lightraft.directory}. */
    public static DriverConfig embeddedIn(Path directory) {
        return in(directory.resolve("lightraft"));
    }

    /** The SQLite file of a node. */
    public Path database(int nodeIndex) {
        return Path.of(pathPrefix + "-" + nodeIndex + ".sqlite");
    }

    /** The directory of a node's Raft log. */
    public Path log(int nodeIndex) {
        return Path.of(pathPrefix + "-" + nodeIndex + ".raft");
    }

    /** The file that marks a node's database as wrong, and says why. */
    public Path quarantine(int nodeIndex) {
        return Path.of(pathPrefix + "-" + nodeIndex + ".quarantine");
    }

    /** The directory of the snapshots that a node makes or receives. */
    public Path snapshots(int nodeIndex) {
        return Path.of(pathPrefix + "-" + nodeIndex + ".snapshots");
    }

    /** The file in which {@code restore --node} notes which backup the node's data came from. */
    public Path restored(int nodeIndex) {
        return Path.of(pathPrefix + "-" + nodeIndex + ".restored");
    }

    /** Returns the node's existing files and directories, including everything in those directories. */
    public List<Path> existing(int nodeIndex) throws IOException {
        Path database = database(nodeIndex);
        List<Path> existing = new ArrayList<>();
        for (Path path : List.of(
                database,
                Path.of(database + "-wal"),
                Path.of(database + "-shm"),
                quarantine(nodeIndex),
                log(nodeIndex),
                snapshots(nodeIndex))) {
            addExisting(path, existing);
        }
        return existing;
    }

    /** Like {@link #existing}, with the files that don't count as data: notes, and what a crash has left unfinished. */
    public List<Path> owned(int nodeIndex) throws IOException {
        List<Path> owned = existing(nodeIndex);
        addExisting(restored(nodeIndex), owned);
        String besideDatabase = database(nodeIndex).getFileName() + ".";
        try (DirectoryStream<Path> files = Files.newDirectoryStream(
                directory(), file -> file.getFileName().toString().startsWith(besideDatabase))) {
            files.forEach(owned::add);
        }
        return owned;
    }

    /** Returns the indexes of the nodes that have a database here. */
    public List<Integer> nodesWithData() {
        String prefix = Path.of(pathPrefix + "-").toFile().getName();
        Pattern name = Pattern.compile(Pattern.quote(prefix) + "(\\d{1,9})\\.sqlite");
        return Stream.ofNullable(directory().toFile().list())
                .flatMap(Stream::of)
                .map(name::matcher)
                .filter(Matcher::matches)
                .map(found -> Integer.valueOf(found.group(1)))
                .toList();
    }

    /** Unlike {@link Files#walk}, this doesn't fail if a running node deletes a file meanwhile. */
    private static void addExisting(Path path, List<Path> existing) throws IOException {
        if (!Files.exists(path)) {
            return;
        }
        existing.add(path);
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
                for (Path file : files) {
                    addExisting(file, existing);
                }
            } catch (NoSuchFileException deleted) {
                existing.remove(path);
            }
        }
    }

    /** Gives a node's files to the owner of another path: root may run a command on them, and another user the node. */
    public void giveToOwnerOf(Path model, int nodeIndex) {
        try {
            UserPrincipal owner = Files.getOwner(model);
            for (Path file : owned(nodeIndex)) {
                Files.setOwner(file, owner);
            }
        } catch (IOException e) {
            // Only root may change owners. On start, the node checks that it can write its files, and says what to do.
        }
    }

    /** The directory that holds the data files of the nodes. */
    public Path directory() {
        Path parent = Path.of(pathPrefix + "-0.sqlite").getParent();
        return parent == null ? Path.of(".") : parent;
    }
}
