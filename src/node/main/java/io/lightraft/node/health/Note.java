package io.lightraft.node.health;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.Disks;
import io.lightraft.common.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A text that survives a restart in a file of its own. Without a text there is no file. Thread-safe. */
final class Note {

    private static final Logger log = LoggerFactory.getLogger(Note.class);

    private final @Nullable Path file;
    private volatile Optional<String> text;

    /** @param directory null to keep the text in memory only */
    Note(@Nullable Path directory, String name) {
        file = directory == null ? null : directory.resolve(name);
        try {
            text = file != null && Files.exists(file)
                    ? Optional.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8).strip())
                    : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException("can't read " + file, e);
        }
    }

    Optional<String> get() {
        return text;
    }

    /** Changes the text, and saves it on another thread, because the raft loop must not wait for a disk. */
    void set(Optional<String> newText) {
        boolean changes = !newText.equals(text);
        text = newText;
        if (changes && file != null) {
            DaemonThreads.create("note", this::saveOrLog).start();
        }
    }

    /** Returns when the latest text is on disk. */
    synchronized void save() throws IOException {
        if (file == null) {
            return;
        }
        Optional<String> latest = text;
        if (latest.isPresent()) {
            Disks.publish(Files.writeString(PrivateFiles.ensure(Path.of(file + ".part")), latest.get() + "\n"), file);
        } else {
            Files.deleteIfExists(file);
        }
    }

    private void saveOrLog() {
        try {
            save();
        } catch (IOException e) {
            log.error("can't write {}: {}", file, e.toString());
        }
    }
}
