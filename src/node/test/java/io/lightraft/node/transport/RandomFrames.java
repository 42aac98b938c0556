package io.lightraft.node.transport;

import io.lightraft.common.ContentDigest;
import io.lightraft.common.DroppedWrites;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.EntryType;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.Snapshot;
import io.lightraft.raft.api.SnapshotMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.Supplier;

/** Frames of every kind with values from all corners of their ranges. */
public final class RandomFrames {

    private final Random random;
    private final List<Supplier<Frame>> kinds = List.of(
            () -> raft(new Message.AppendEntries(n(), n(), n(), n(), n(), list(this::entry), n())),
            () -> raft(new Message.AppendEntriesResponse(n(), n(), n(), n(), bool(), n(), n())),
            () -> raft(new Message.Heartbeat(n(), n(), n(), n(), text())),
            () -> raft(new Message.HeartbeatResponse(n(), n(), n(), text())),
            () -> raft(new Message.RequestVote(n(), n(), n(), n(), n(), bool())),
            () -> raft(new Message.RequestVoteResponse(n(), n(), n(), bool())),
            () -> raft(new Message.RequestPreVote(n(), n(), n(), n(), n())),
            () -> raft(new Message.RequestPreVoteResponse(n(), n(), n(), bool())),
            () -> raft(new Message.InstallSnapshot(n(), n(), n(), snapshot())),
            () -> raft(new Message.ReadIndex(n(), n(), n(), text())),
            () -> raft(new Message.ReadIndexResponse(n(), n(), n(), n(), text())),
            () -> raft(new Message.TimeoutNow(n(), n(), n())),
            () -> raft(new Message.Committed(n(), n(), n(), n(), n())),
            () -> raft(new Message.TransferLeadership(n(), n(), n(), n())),
            () -> raft(new Message.Propose(n(), n(), n(), list(this::entry))),
            this::proposals,
            () -> new Frame.ProposalReplies(uuid(), n(), n(), list(this::reply)),
            () -> new Frame.NotMember(n()),
            () -> new Frame.StateWanted(n()),
            () -> new Frame.Hash(bool(), n(), text(), text()),
            () -> new Frame.Hash(
                    bool(),
                    n(),
                    text(),
                    text(),
                    bool() ? Frame.Witness.COPY : Frame.Witness.DAMAGED,
                    List.of(new ContentDigest.Part(text(), text())),
                    Optional.of(DroppedWrites.NONE.plus(n()).plus(-n()))),
            () -> new Frame.Trusted(n(), text(), Optional.empty()),
            () -> new Frame.Trusted(n(), text(), Optional.of(DroppedWrites.NONE.plus(n()))),
            () -> new Frame.Presence(standing()),
            () -> new Frame.Join(uuid()),
            () -> new Frame.Admission(uuid(), bool(), n(), n()),
            () -> new Frame.Clock(n()),
            () -> new Frame.Raft(new Message.AppendEntries(n(), n(), n(), n(), n(), list(this::entry), n()), n()),
            () -> new Frame.Raft(new Message.RequestVoteResponse(n(), n(), n(), bool()), n()),
            () -> new Frame.Stamp(n(), n()),
            () -> new Frame.StampAnswer(n(), n()),
            () -> new Frame.LeaseRequest(n(), text()),
            () -> new Frame.LeaseAnswer(n(), text(), n(), n(), n()),
            () -> new Frame.Receipt(n(), n()),
            () -> new Frame.Progress(n(), n(), n(), bool(), bool(), text()),
            () -> new Frame.EntryFate(n(), fate(), bool(), list(this::n)));

    public RandomFrames(long seed) {
        this.random = new Random(seed);
    }

    public int kinds() {
        return kinds.size();
    }

    public Frame next(int kind) {
        return kinds.get(kind).get();
    }

    private Frame proposals() {
        List<byte[]> commands = list(this::data);
        return new Frame.Proposals(
                uuid(), n(), n(), n(), commands.stream().map(command -> n()).toList(), commands);
    }

    private static Frame raft(Message message) {
        return new Frame.Raft(message);
    }

    private long n() {
        return switch (random.nextInt(6)) {
            case 0 -> 0;
            case 1 -> Long.MAX_VALUE;
            case 2 -> Long.MIN_VALUE;
            case 3 -> random.nextLong();
            default -> random.nextInt(1000);
        };
    }

    private Frame.Standing standing() {
        return Frame.Standing.values()[random.nextInt(Frame.Standing.values().length)];
    }

    private Frame.Fate fate() {
        return Frame.Fate.values()[random.nextInt(Frame.Fate.values().length)];
    }

    private boolean bool() {
        return random.nextBoolean();
    }

    private UUID uuid() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    private Frame.ProposalReply reply() {
        return Frame.ProposalReply.values()[random.nextInt(Frame.ProposalReply.values().length)];
    }

    private Entry entry() {
        return new Entry(n(), n(), EntryType.values()[random.nextInt(EntryType.values().length)], data());
    }

    private byte[] data() {
        byte[] data = new byte[random.nextInt(50) == 0 ? random.nextInt(100_000) : random.nextInt(300)];
        random.nextBytes(data);
        return data;
    }

    /**
     * Returns random text that includes control characters, quotes, line feeds, surrogate pairs and lone surrogates.
     */
    private String text() {
        StringBuilder text = new StringBuilder();
        int length = random.nextInt(40);
        for (int i = 0; i < length; i++) {
            switch (random.nextInt(4)) {
                case 0 -> text.append((char) random.nextInt(128));
                case 1 -> text.append((char) random.nextInt(0x10000));
                case 2 -> text.appendCodePoint(0x1F600 + random.nextInt(60));
                default -> text.append("\"\\\n\r\t/\u2028ä".charAt(random.nextInt(8)));
            }
        }
        return text.toString();
    }

    private Snapshot snapshot() {
        ConfState conf = new ConfState(list(this::n), list(this::n), list(this::n), list(this::n), bool());
        return new Snapshot(new SnapshotMetadata(conf, n(), n()), data());
    }

    private <T> List<T> list(Supplier<T> item) {
        List<T> list = new ArrayList<>();
        int size = random.nextInt(3) == 0 ? 0 : random.nextInt(20);
        for (int i = 0; i < size; i++) {
            list.add(item.get());
        }
        return list;
    }
}
