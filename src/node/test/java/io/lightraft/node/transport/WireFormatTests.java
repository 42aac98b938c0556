package io.lightraft.node.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.Golden;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameCodec;
import io.lightraft.node.transport.frame.WireNames;
import io.lightraft.node.transport.peer.PeerRefusedException;
import io.lightraft.node.transport.snapshot.SnapshotHead;
import io.lightraft.node.transport.stream.Lane;
import io.lightraft.node.transport.stream.StreamHead;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.api.SnapshotMetadata;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The wire format between nodes: the heads of streams and of snapshot parts, and one line of each kind. */
class WireFormatTests {

    private static final UUID RUN = new UUID(0x0102030405060708L, 0x1112131415161718L);
    private static final List<Entry> ENTRIES = List.of(
            new Entry(3, 10, EntryType.NORMAL, new byte[] {1, 2}),
            new Entry(3, 11, EntryType.CONF_CHANGE_V2, new byte[0]));
    private static final Message.InstallSnapshot SNAPSHOT = new Message.InstallSnapshot(
            1,
            2,
            5,
            new Snapshot(
                    new SnapshotMetadata(
                            new ConfState(List.of(1L, 2L), List.of(3L), List.of(4L), List.of(5L), true), 20, 4),
                    new byte[0]));
    private static final List<Frame> FRAMES = List.of(
            raft(new Message.AppendEntries(1, 2, 5, 3, 9, ENTRIES, 8)),
            raft(new Message.AppendEntriesResponse(2, 1, 5, 9, true, 7, 2)),
            raft(new Message.Heartbeat(1, 2, 5, 8, "é\"")),
            raft(new Message.HeartbeatResponse(2, 1, 5, "x")),
            raft(new Message.RequestVote(1, 2, 5, 3, 9, true)),
            raft(new Message.RequestVoteResponse(2, 1, 5, false)),
            raft(new Message.RequestPreVote(1, 2, 5, 3, 9)),
            raft(new Message.RequestPreVoteResponse(2, 1, 5, true)),
            raft(SNAPSHOT),
            raft(new Message.ReadIndex(2, 1, 5, "x")),
            raft(new Message.ReadIndexResponse(1, 2, 5, 9, "x")),
            raft(new Message.TimeoutNow(1, 2, 5)),
            raft(new Message.Committed(1, 2, 5, 3, 9)),
            raft(new Message.TransferLeadership(1, 2, 5, 3)),
            raft(new Message.Propose(1, 2, 5, ENTRIES)),
            new Frame.Proposals(RUN, 5, 7, 6, List.of(1000L, 2000L), List.of(new byte[] {1}, new byte[] {2, 3})),
            new Frame.ProposalReplies(RUN, 5, 7, List.of(Frame.ProposalReply.values())),
            new Frame.Hash(true, 9, "5d7c", "3.53 amd64"),
            new Frame.Trusted(9, "5d7c", Optional.empty()),
            new Frame.StateWanted(9),
            new Frame.NotMember(9),
            new Frame.Presence(Frame.Standing.FORMED),
            new Frame.Join(RUN),
            new Frame.Admission(RUN, true, 5, 9),
            new Frame.Clock(1_700_000_000_000L),
            new Frame.Stamp(5, 7),
            new Frame.StampAnswer(5, 7),
            new Frame.LeaseRequest(5, "x"),
            new Frame.LeaseAnswer(5, "x", 8, 9, 350),
            new Frame.Receipt(5, 9),
            new Frame.Progress(9, 8, 7, false, true, "log_slow"),
            new Frame.EntryFate(9, Frame.Fate.GIVEN_UP, true, List.of(3L)));

    private final Golden golden = Golden.of("wire-1.txt");
    private final FrameCodec codec = new FrameCodec(1 << 20);

    @Test
    void theFormatIsWhatItWas() {
        Map<String, String> now = new TreeMap<>();
        StreamHead stream = new StreamHead("ünit test", 1, 2, Lane.BULK, 77, RUN, "1.0", 2, "");
        now.put("stream-head", stream.toHeaders().toString());
        SnapshotHead part = new SnapshotHead("ünit test", SNAPSHOT, 5000, 0x89abcdef, 4096, 0x1234567);
        now.put("snapshot-head", part.toHeaders(codec).toString());
        for (Frame frame : FRAMES) {
            String line = line(frame);
            now.put("line-" + line.substring(6, line.indexOf('"', 6)), line);
        }
        assertThat(now).hasSize(2 + WireNames.KINDS.size());
        golden.assertEqual(now);
    }

    @Test
    void whatThisFormatHasWrittenIsRead() throws Exception {
        for (Frame frame : FRAMES) {
            String line = line(frame);
            byte[] kept = golden.text("line-" + line.substring(6, line.indexOf('"', 6)))
                    .getBytes(StandardCharsets.US_ASCII);
            assertThat(codec.decode(kept))
                    .usingRecursiveComparison()
                    .withEqualsForType(Arrays::equals, byte[].class)
                    .isEqualTo(frame);
        }
    }

    @Test
    void aCandidateAddsItsVotersAsAFieldThatOlderReleasesIgnore() throws Exception {
        Frame request = raft(new Message.RequestPreVote(1, 2, 5, 3, 9, List.of(1L, 2L, 4L)));

        assertThat(line(request)).isEqualTo(golden.text("line-pre").replace("}", ",\"voters\":[1,2,4]}"));
        assertThat(codec.decode(line(request).getBytes(StandardCharsets.US_ASCII)))
                .isEqualTo(request);
    }

    /** Older releases ignore a field that they don't know. */
    @Test
    void theWaitForReadLeasesIsOneMoreFieldOfAMessage() throws Exception {
        Frame vote = new Frame.Raft(new Message.RequestVoteResponse(2, 1, 5, false), 350);

        assertThat(line(vote))
                .isEqualTo("{\"w\":350," + golden.text("line-voter").substring(1));
        assertThat(codec.decode(line(vote).getBytes(StandardCharsets.US_ASCII))).isEqualTo(vote);
    }

    @Test
    void aNewerNumberIsRefusedInOneLine() {
        assertThatThrownBy(() -> StreamHead.of(name -> name.equals(StreamHead.VERSION) ? "2" : null))
                .isInstanceOf(PeerRefusedException.class)
                .hasMessageContainingAll("protocol version 1", "sender uses version 2");
        assertThatThrownBy(() -> SnapshotHead.of(codec, name -> name.equals("Lightraft-Snapshot-Format") ? "2" : null))
                .isInstanceOf(PeerRefusedException.class)
                .hasMessageContainingAll("snapshot format 1", "sender uses format 2");
        assertThatThrownBy(() -> StreamHead.checkVersion(name -> "2\n<h1>"))
                .isInstanceOf(PeerRefusedException.class)
                .hasMessageContaining("version 2??h1?:");
    }

    private static Frame raft(Message message) {
        return new Frame.Raft(message);
    }

    private String line(Frame frame) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        codec.encode(frame, out);
        return out.toString(StandardCharsets.US_ASCII).strip();
    }
}
