package io.lightraft.app;

import io.lightraft.common.Disks;
import io.lightraft.common.PrivateFiles;
import io.lightraft.node.health.Quarantine;
import io.lightraft.node.health.StateRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores the reason of a node's quarantine in a file beside its database, so that the quarantine survives a restart. */
final class QuarantineFile {

    private static final Logger log = LoggerFactory.getLogger(QuarantineFile.class);

    private QuarantineFile() {}

    static Quarantine open(Path file, StateRecord record) {
        try {
            String kept = Files.exists(file) ? Files.readString(file).strip() : null;
            String told = "".equals(kept) ? "the reason was not recorded" : kept;
            return new Quarantine(told, reason -> keep(file, reason), record);
        } catch (IOException e) {
            throw new UncheckedIOException("can't read " + file, e);
        }
    }

    static void keep(Path file, @Nullable String reason) {
        try {
            if (reason == null) {
                Files.deleteIfExists(file);
            } else {
                Disks.publish(Files.writeString(PrivateFiles.ensure(Path.of(file + ".part")), reason + "\n"), file);
            }
        } catch (IOException e) {
            log.error("can't write {}: {}", file, e.toString());
        }
    }
}
