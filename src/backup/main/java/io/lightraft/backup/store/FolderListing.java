package io.lightraft.backup.store;

import io.lightraft.backup.store.api.FileNames;
import io.lightraft.backup.store.api.Place.FileInfo;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Lists the files in a folder and its subfolders, sorted by name. Reads one directory at a time. */
final class FolderListing {

    /** Every ext4 file system has this directory, and only root may read it. */
    private static final String LOST_AND_FOUND = "lost+found/";

    private static final long DIRECTORY = -1;

    private final FolderGuard guard;
    private final String prefix;
    private final Consumer<FileInfo> reader;

    /** The directories being read, from the top down. A symbolic link may lead back to one of them. */
    private final Set<Path> open = new HashSet<>();

    FolderListing(FolderGuard guard, String prefix, Consumer<FileInfo> reader) {
        this.guard = guard;
        this.prefix = prefix;
        this.reader = reader;
    }

    /**
     * Lists a directory and its subdirectories.
     *
     * @param path the directory's path within the folder; empty, or ending in a slash
     */
    void read(Path directory, String path) throws IOException {
        Path real = directory.toRealPath();
        if (!open.add(real)) {
            return;
        }
        for (Map.Entry<String, Long> entry : entries(directory, path).entrySet()) {
            String name = entry.getKey();
            if (entry.getValue() != DIRECTORY) {
                reader.accept(new FileInfo(name, entry.getValue()));
                continue;
            }
            try {
                read(directory.resolve(name.substring(path.length())), name);
            } catch (NoSuchFileException e) {
                // It was deleted meanwhile.
            }
        }
        open.remove(real);
    }

    /**
     * Returns the sizes of a directory's entries by name. The names of subdirectories end in a slash, so that their
     * files sort correctly among the others.
     */
    private Map<String, Long> entries(Path directory, String path) throws IOException {
        Map<String, Long> entries = new TreeMap<>();
        try (DirectoryStream<Path> children = Files.newDirectoryStream(directory)) {
            for (Path child : children) {
                guard.checkOpen();
                String name = child.getFileName().toString();
                String full = path + name;
                if (!FileNames.isValid(name) || !full.startsWith(prefix) && !prefix.startsWith(full + "/")) {
                    continue;
                }
                try {
                    BasicFileAttributes attributes = Files.readAttributes(child, BasicFileAttributes.class);
                    if (attributes.isRegularFile() && full.startsWith(prefix)) {
                        entries.put(full, attributes.size());
                    } else if (attributes.isDirectory() && !(full + "/").equals(LOST_AND_FOUND)) {
                        entries.put(full + "/", DIRECTORY);
                    }
                } catch (NoSuchFileException e) {
                    // It was deleted meanwhile.
                }
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
        return entries;
    }
}
