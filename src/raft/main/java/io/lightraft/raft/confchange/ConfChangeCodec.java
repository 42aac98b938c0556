package io.lightraft.raft.confchange;

import io.lightraft.raft.api.EntryType;
import io.lightraft.raft.confchange.ConfChange.Change;
import io.lightraft.raft.confchange.ConfChange.Kind;
import io.lightraft.raft.confchange.ConfChange.Transition;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The bytes of a {@link ConfChange}: format version, transition, number of changes (2 bytes), then per change its kind
 * and the node's id (8 bytes), and the context up to the end. No bytes at all stand for {@link ConfChange#leaveJoint()}:
 * a leader must be able to leave the joint configuration when the limit of uncommitted bytes is reached.
 */
final class ConfChangeCodec {

    private static final byte VERSION = 1;
    private static final int HEAD_BYTES = 4;
    private static final int CHANGE_BYTES = 9;

    private ConfChangeCodec() {}

    static byte[] encode(ConfChange change) {
        byte[] context = change.context();
        if (change.leavesJoint() && context.length == 0) {
            return context;
        }
        int count = change.changes().size();
        ByteBuffer data = ByteBuffer.allocate(HEAD_BYTES + count * CHANGE_BYTES + context.length)
                .put(VERSION)
                .put((byte) change.transition().number())
                .putShort((short) count);
        change.changes().forEach(each -> data.put((byte) each.kind().number()).putLong(each.nodeId()));
        return data.put(context).array();
    }

    static ConfChange decode(EntryType type, byte[] bytes) {
        if (type == EntryType.NORMAL) {
            throw new IllegalArgumentException("the log entry is not a membership change");
        }
        if (bytes.length == 0) {
            return ConfChange.leaveJoint();
        }
        ByteBuffer data = ByteBuffer.wrap(bytes);
        byte version = data.get();
        if (version != VERSION) {
            throw new IllegalArgumentException("a membership change has format version " + (version & 0xff)
                    + ", which is not known to this release (it knows " + VERSION + "); start a newer release");
        }
        try {
            Transition transition = Transition.of(data.get());
            List<Change> changes = new ArrayList<>();
            for (int count = data.getShort() & 0xffff; count > 0; count--) {
                changes.add(new Change(Kind.of(data.get()), data.getLong()));
            }
            byte[] context = new byte[data.remaining()];
            data.get(context);
            return new ConfChange(type == EntryType.CONF_CHANGE, transition, changes, context);
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new IllegalArgumentException("membership change of " + bytes.length + " bytes is damaged", e);
        }
    }
}
