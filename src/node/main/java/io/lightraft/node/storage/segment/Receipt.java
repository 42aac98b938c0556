package io.lightraft.node.storage.segment;

import io.lightraft.raft.api.HardState;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Says that a batch was on disk, and so may have been acknowledged.
 *
 * @param after the state of the log after the batch
 */
public record Receipt(long batch, DurableState after) {
    static final int BYTES = 2 * Integer.BYTES + 8 * Long.BYTES;

    private static final int FORMAT_VERSION = 1;

    public ByteBuffer encode() {
        ByteBuffer bytes = ByteBuffer.allocate(BYTES).position(Integer.BYTES);
        HardState hardState = after.hardState();
        bytes.putInt(FORMAT_VERSION).putLong(batch);
        bytes.putLong(hardState.term()).putLong(hardState.vote()).putLong(hardState.commit());
        bytes.putLong(after.compacted().index()).putLong(after.compacted().term());
        bytes.putLong(after.last().index()).putLong(after.last().term());
        return bytes.putInt(0, checksum(bytes)).flip();
    }

    /** Returns the receipt, unless it is torn or damaged. */
    static Optional<Receipt> decode(ByteBuffer bytes, String file) {
        if (bytes.getInt() != checksum(bytes)) {
            return Optional.empty();
        }
        int version = bytes.getInt();
        if (version != FORMAT_VERSION) {
            throw new StorageException.UnknownFormat(file + " has format version " + version
                    + ", which is not known to this release (it knows " + FORMAT_VERSION + "); start a newer release");
        }
        return Optional.of(new Receipt(
                bytes.getLong(),
                new DurableState(
                        new HardState(bytes.getLong(), bytes.getLong(), bytes.getLong()),
                        new LogPoint(bytes.getLong(), bytes.getLong()),
                        new LogPoint(bytes.getLong(), bytes.getLong()))));
    }

    private static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.array(), Integer.BYTES, BYTES - Integer.BYTES);
        return (int) crc.getValue();
    }
}
