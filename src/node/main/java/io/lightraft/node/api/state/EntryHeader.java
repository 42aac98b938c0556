package io.lightraft.node.api.state;

import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * The bytes that the leader puts before each command when it appends it. All nodes take time and random numbers from
 * here, so that they compute the same results. Incarnation, number and the entry's term identify the proposal.
 *
 * @param formatVersion the format of this header and its command; a node stops at a version that it does not know
 * @param clockMillis the leader's clock when it appended the entry, in milliseconds since 1970 UTC. May be earlier than
 *     in the entry before, if another leader appended that, or if the leader's clock was set back
 * @param seed the seed for the random numbers of a command that has none of its own. It is no secret
 * @param incarnation identifies the run of the process that proposed the command
 * @param number the sequence number of the proposal within that run and the entry's term
 */
public record EntryHeader(int formatVersion, long clockMillis, long seed, UUID incarnation, long number) {

    public static final int FORMAT_VERSION = 1;
    public static final int BYTES = 1 + 8 + 8 + 16 + 8;

    /** Returns the data of an entry: this header, then the command as its origin encoded it. */
    public byte[] prepend(byte[] command) {
        return ByteBuffer.allocate(BYTES + command.length)
                .put((byte) formatVersion)
                .putLong(clockMillis)
                .putLong(seed)
                .putLong(incarnation.getMostSignificantBits())
                .putLong(incarnation.getLeastSignificantBits())
                .putLong(number)
                .put(command)
                .array();
    }

    /**
     * Reads the header from an entry's data. The command starts after the first {@link #BYTES} bytes.
     *
     * @throws IllegalArgumentException when the data is too short or of another format version
     */
    public static EntryHeader of(byte[] data) {
        if (data.length < BYTES) {
            throw new IllegalArgumentException("an entry of " + data.length + " bytes is too short for a command");
        }
        ByteBuffer in = ByteBuffer.wrap(data);
        int version = in.get();
        if (version != FORMAT_VERSION) {
            throw new IllegalArgumentException("entry format version " + version
                    + " is not supported by this release (it supports " + FORMAT_VERSION + "); start a newer release");
        }
        return new EntryHeader(version, in.getLong(), in.getLong(), new UUID(in.getLong(), in.getLong()), in.getLong());
    }
}
