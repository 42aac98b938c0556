package io.lightraft.node.storage.segment;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The disk is too full for a new segment. Nothing has been written yet, so the write can be retried. A full disk can't
 * matter later, because a segment has all its blocks before it is used.
 */
public final class DiskFullException extends IOException {

    private static final String IN_ENGLISH = "no space left";
    private static final String ON_WINDOWS = "not enough space on the disk";
    private static final String LOCALIZED = localizedMessage();

    private DiskFullException(IOException cause) {
        super(cause.getMessage(), cause);
    }

    /** Returns a {@code DiskFullException} if the failure means a full disk, or else the failure itself. */
    static IOException of(IOException failure) {
        return meansFull(failure.getMessage()) ? new DiskFullException(failure) : failure;
    }

    /**
     * Whether an error message means a full disk. The JDK has no exception type for that. Its messages come from the C
     * library, in the language of the process.
     */
    static boolean meansFull(@Nullable String message) {
        String words = message == null ? "" : message.toLowerCase(Locale.ROOT);
        return words.contains(IN_ENGLISH)
                || words.contains(LOCALIZED)
                || words.contains("quota")
                || words.contains(ON_WINDOWS);
    }

    /** Returns the "disk full" message in the language of the process, by writing to {@code /dev/full}. */
    private static String localizedMessage() {
        try (FileChannel full = FileChannel.open(Path.of("/dev/full"), StandardOpenOption.WRITE)) {
            full.write(ByteBuffer.allocate(1));
        } catch (FileSystemException notOpened) {
            return IN_ENGLISH;
        } catch (IOException notWritten) {
            String message = notWritten.getMessage();
            return message == null ? IN_ENGLISH : message.toLowerCase(Locale.ROOT);
        }
        return IN_ENGLISH;
    }
}
