package io.lightraft.node.api.state;

import io.lightraft.node.api.Member;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A committed entry, as the state machine gets it.
 *
 * @param header null for an entry without a command: the first one of a leader, or a membership change
 * @param command the bytes after the header, read-only; empty without a header
 * @param confState the membership after this entry if the entry changes it, else null
 * @param members the members' addresses after this entry if it changes the membership, else null
 */
public record CommittedEntry(
        long index,
        long term,
        @Nullable EntryHeader header,
        ByteBuffer command,
        @Nullable ConfState confState,
        @Nullable List<Member> members) {

    public CommittedEntry(
            long index, long term, @Nullable EntryHeader header, ByteBuffer command, @Nullable ConfState confState) {
        this(index, term, header, command, confState, null);
    }

    /**
     * Reads an entry that is not a membership change.
     *
     * @param empty whether to leave out its command without reading it
     * @throws UnappliableEntryException when its header is not known to this release
     */
    public static CommittedEntry of(Entry entry, boolean empty) {
        if (empty || entry.data().length == 0) {
            return new CommittedEntry(entry.index(), entry.term(), null, ByteBuffer.allocate(0), null);
        }
        try {
            EntryHeader header = EntryHeader.of(entry.data());
            ByteBuffer command = ByteBuffer.wrap(
                            entry.data(), EntryHeader.BYTES, entry.data().length - EntryHeader.BYTES)
                    .slice()
                    .asReadOnlyBuffer();
            return new CommittedEntry(entry.index(), entry.term(), header, command, null);
        } catch (IllegalArgumentException e) {
            throw new UnappliableEntryException(entry.index(), String.valueOf(e.getMessage()), e);
        }
    }
}
