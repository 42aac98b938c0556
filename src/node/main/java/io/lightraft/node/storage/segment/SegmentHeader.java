package io.lightraft.node.storage.segment;

import io.lightraft.raft.api.HardState;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32C;

/**
 * The first block of a segment file. It is written and synced before the file gets its name, so a bad header in a named
 * segment is always damage, never a torn write.
 *
 * <p>All numbers are big-endian. In every format version the block is {@link #BYTES} long and begins with its CRC32C
 * (over the rest of the block), the magic number and the version. The remaining fields are those of version 1.
 *
 * @param number the number of the segment, counted from 1 without gaps
 * @param fileBytes the length that the file was created with; a shorter file was truncated later
 * @param before the state of the log at the end of the previous segment
 * @param lastBatch the number of the last batch in the previous segment
 * @param chain the checksum of that batch, which the first batch here is chained to
 * @param salt a random number that goes into every checksum of the segment, so that bytes from elsewhere never look
 *     valid
 */
public record SegmentHeader(
        long number, long fileBytes, LogIdentity identity, DurableState before, long lastBatch, int chain, long salt) {

    public static final int BYTES = 4096;

    private static final int FORMAT_VERSION = 1;
    private static final long MAGIC = 0x4c696768745f4c67L;
    private static final int CRC_BYTES = 4;
    private static final int MAX_NAME_BYTES = 1024;

    public ByteBuffer encode() {
        ByteBuffer block = ByteBuffer.allocate(BYTES);
        block.position(CRC_BYTES);
        block.putLong(MAGIC).putInt(FORMAT_VERSION).putLong(number).putLong(fileBytes);
        putString(block, identity.clusterName());
        putString(block, identity.nodeId());
        HardState hardState = before.hardState();
        block.putLong(hardState.term()).putLong(hardState.vote()).putLong(hardState.commit());
        block.putLong(before.compacted().index()).putLong(before.compacted().term());
        block.putLong(before.last().index()).putLong(before.last().term());
        block.putLong(lastBatch).putInt(chain).putLong(salt);
        block.clear();
        block.putInt(0, checksum(block));
        return block;
    }

    /**
     * Decodes and checks a header block.
     *
     * @param file the name of the file, for error messages
     */
    public static SegmentHeader decode(ByteBuffer block, String file) {
        if (block.getInt(0) != checksum(block)) {
            throw StorageException.Damaged.at(file, 0, "the segment's header is damaged");
        }
        block.position(CRC_BYTES);
        if (block.getLong() != MAGIC) {
            throw StorageException.Damaged.at(file, 0, "the file is not a Lightraft log segment");
        }
        int version = block.getInt();
        if (version != FORMAT_VERSION) {
            throw new StorageException.UnknownFormat(file + " has format version " + version
                    + ", which is not known to this release (it knows " + FORMAT_VERSION + "); start a newer release");
        }
        return new SegmentHeader(
                block.getLong(),
                block.getLong(),
                new LogIdentity(getString(block), getString(block)),
                new DurableState(
                        new HardState(block.getLong(), block.getLong(), block.getLong()),
                        new LogPoint(block.getLong(), block.getLong()),
                        new LogPoint(block.getLong(), block.getLong())),
                block.getLong(),
                block.getInt(),
                block.getLong());
    }

    private static int checksum(ByteBuffer block) {
        CRC32C crc = new CRC32C();
        crc.update(block.array(), CRC_BYTES, BYTES - CRC_BYTES);
        return (int) crc.getValue();
    }

    private static void putString(ByteBuffer block, String value) {
        byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
        if (bytes.length > MAX_NAME_BYTES) {
            throw new IllegalArgumentException("name is longer than " + MAX_NAME_BYTES + " bytes: " + value);
        }
        block.putShort((short) bytes.length).put(bytes);
    }

    private static String getString(ByteBuffer block) {
        byte[] bytes = new byte[block.getShort()];
        block.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
