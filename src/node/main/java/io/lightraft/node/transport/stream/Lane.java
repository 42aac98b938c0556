package io.lightraft.node.transport.stream;

import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.Message;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** One of the two streams from a node to each peer. Frames keep their order within a lane only. */
public enum Lane {
    /** Small frames that elections and reads depend on. They never wait behind bulk data. */
    CONTROL,
    /** Frames with clients' data. */
    BULK;

    public static Lane of(Frame frame) {
        if (frame instanceof Frame.Raft raft) {
            Message message = raft.message();
            boolean bulk = message instanceof Message.AppendEntries
                    || message instanceof Message.Committed // never ahead of its entry
                    || message instanceof Message.InstallSnapshot
                    || message instanceof Message.Propose;
            return bulk ? BULK : CONTROL;
        }
        return frame instanceof Frame.Proposals ? BULK : CONTROL;
    }

    /** The name on the wire, in thread names and in the log. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Optional<Lane> ofLabel(String label) {
        return Stream.of(values()).filter(lane -> lane.label().equals(label)).findFirst();
    }
}
