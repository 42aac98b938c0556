package io.lightraft.node.membership;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes members as the context of the log entry that adds them or changes their addresses:
 *
 * <pre>
 *   format version      1 byte
 *   number of members   2 bytes
 *   for each member:
 *     node id           4 bytes
 *     stays a learner   1 byte
 *     client, rpc and http address, each: length (2 bytes), UTF-8
 * </pre>
 *
 * An empty list has no bytes at all.
 */
public final class MemberCodec {

    private static final int VERSION = 1;
    private static final byte[] NONE = {};

    private MemberCodec() {}

    public static byte[] encode(List<Member> members) {
        if (members.isEmpty()) {
            return NONE;
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(VERSION);
            out.writeShort(members.size());
            for (Member member : members) {
                out.writeInt(member.nodeId().index());
                out.writeBoolean(member.staysLearner());
                out.writeUTF(member.clientAddress());
                out.writeUTF(member.rpcAddress());
                out.writeUTF(member.httpAddress());
            }
        } catch (IOException tooLong) {
            throw new UncheckedIOException(tooLong);
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes a list of members.
     *
     * @throws IllegalArgumentException when the bytes are damaged, or of a format that this release does not know
     */
    public static List<Member> decode(byte[] bytes) {
        if (bytes.length == 0) {
            return List.of();
        }
        if (bytes[0] != VERSION) {
            throw new IllegalArgumentException("the addresses in a membership change have format version "
                    + (bytes[0] & 0xff) + ", which is not known to this release (it knows " + VERSION
                    + "); start a newer release");
        }
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes, 1, bytes.length - 1))) {
            int count = in.readUnsignedShort();
            List<Member> members = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                NodeId nodeId = NodeId.of(in.readInt());
                boolean staysLearner = in.readBoolean();
                members.add(new Member(nodeId, in.readUTF(), in.readUTF(), in.readUTF(), staysLearner));
            }
            if (in.available() > 0) {
                throw new IllegalArgumentException(
                        "the addresses in a membership change have " + in.available() + " trailing bytes");
            }
            return List.copyOf(members);
        } catch (IOException e) {
            throw new IllegalArgumentException("the addresses in a membership change are truncated", e);
        }
    }
}
