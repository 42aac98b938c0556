package io.lightraft.node.storage.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the receipts of the latest batch, and of a batch whose entries were lost. They have files of their own, so that
 * damage to a segment doesn't reach them. Storage thread only.
 */
public final class Receipts {
    public static final String LATEST = "receipt";
    private static final String LOST = "lost";

    private final LogFiles files;
    private LogFiles.@Nullable OpenFile latest;

    Receipts(LogFiles files) {
        this.files = files;
    }

    /** Returns the latest receipt. After a power cut it may be an older one, or none. */
    public Optional<Receipt> latest() throws IOException {
        return read(latestFile(), LATEST);
    }

    /** Replaces the latest receipt without an fsync, which would double the cost of a write. */
    public void write(Receipt receipt) throws IOException {
        latestFile().write(receipt.encode(), 0);
    }

    public void writeDurably(Receipt receipt) throws IOException {
        write(receipt);
        latestFile().sync();
    }

    public Optional<Receipt> lost() throws IOException {
        if (!files.list().contains(LOST)) {
            return Optional.empty();
        }
        try (LogFiles.OpenFile file = files.open(LOST)) {
            return Optional.of(read(file, LOST)
                    .orElseThrow(() -> StorageException.Damaged.at(files.describe(LOST), 0, "it fails its checksum")));
        }
    }

    public void saveLost(Receipt receipt) throws IOException {
        String unfinished = LOST + Segment.UNFINISHED_SUFFIX;
        try (LogFiles.OpenFile file = files.create(unfinished)) {
            file.write(receipt.encode(), 0);
            file.sync();
        }
        files.rename(unfinished, LOST);
        files.syncDirectory();
    }

    public void deleteLost() throws IOException {
        files.delete(LOST);
    }

    void close() throws IOException {
        if (latest != null) {
            latest.close();
        }
    }

    private LogFiles.OpenFile latestFile() throws IOException {
        if (latest == null) {
            latest = files.list().contains(LATEST) ? files.open(LATEST) : files.create(LATEST);
            files.syncDirectory();
        }
        return latest;
    }

    private Optional<Receipt> read(LogFiles.OpenFile file, String name) throws IOException {
        if (file.size() < Receipt.BYTES) {
            return Optional.empty();
        }
        ByteBuffer bytes = ByteBuffer.allocate(Receipt.BYTES);
        file.read(bytes, 0);
        return Receipt.decode(bytes.flip(), files.describe(name));
    }
}
