package io.lightraft.node.lease;

import io.lightraft.node.api.LeaseMode;
import io.lightraft.node.api.state.LeaseSettings;
import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameSender;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.Message;
import io.lightraft.raft.api.ReadState;
import io.lightraft.raft.api.Role;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One node's part in read leases, in whatever role it has. Owned by the raft loop, except for the methods that say they
 * are thread-safe.
 */
public final class ReadLeases {

    /** How long after its last read a follower renews its lease. Then writers no longer pay for it. */
    private static final int RENEW_AFTER_READ_MILLIS = 2_000;

    /** Readers wait for unapplied entries that are larger than this in all, rather than look into them. */
    private static final int MAX_UNAPPLIED_BYTES = 64 << 10;

    private final Raft raft;
    private final LeaseSettings settings;
    private final UUID incarnation;
    private final FrameSender sender;
    private final LeaseTimer timer = new LeaseTimer();

    private volatile ReadLease published = ReadLease.NONE;
    private volatile boolean wasRead;

    private ClockReading now = ClockReading.LONG_AGO;
    private long startWaitMillis;
    private long lastReadMillis = now.monotonicMillis();
    private long lastGrantMillis = now.monotonicMillis();
    private long renewals;
    private boolean isRetiring;

    // These belong to one term.
    private long term;
    private FollowerLease following;
    private @Nullable Grantor grantor;

    /**
     * Creates the leases of a process that has just started.
     *
     * @param hasAlwaysBeenAlone whether no earlier run of the process can have promised another node anything
     */
    public ReadLeases(
            Raft raft, LeaseSettings settings, UUID incarnation, boolean hasAlwaysBeenAlone, FrameSender sender) {
        this.raft = raft;
        this.settings = settings;
        this.incarnation = incarnation;
        this.sender = sender;
        following = new FollowerLease(settings.leaseMillis());
        startWaitMillis = hasAlwaysBeenAlone ? 0 : settings.waitMillis();
    }

    /** Sets the time for the events that follow. It must have been read after they arrived. */
    public void now(ClockReading reading) {
        now = reading;
        timer.now(reading.monotonicMillis());
        timer.raise(startWaitMillis);
        startWaitMillis = 0;
    }

    /** Returns the lease that readers may use, if it is still valid. Thread-safe. */
    public ReadLease current() {
        return published;
    }

    /** Notes that a client has asked for a linearizable read, so that a lease is worth having. Thread-safe. */
    public void noteRead() {
        if (!wasRead) {
            wasRead = true;
        }
    }

    /**
     * Returns the frame for a message of the core. Votes carry this node's timer for the next leader. Appends carry it
     * for members that are so new that they have answered no stamp. Thread-safe.
     */
    public Frame.Raft frameOf(Message message) {
        boolean carriesTimer =
                message instanceof Message.RequestVoteResponse || message instanceof Message.AppendEntries;
        return new Frame.Raft(message, carriesTimer ? timer.remainingMillis() : 0);
    }

    /** Call it before the core gets the frame's message. */
    public void received(Frame.Raft frame) {
        timer.raise(Math.min(frame.waitMillis(), settings.waitMillis()));
    }

    /** Handles a frame. Returns the read point that it brings, if it answers a request. */
    public Optional<ReadState> received(long from, Frame.OfLease frame) {
        followCore();
        if (frame.term() != term) {
            return Optional.empty();
        }
        if (grantor != null) {
            receivedAsLeader(grantor, from, frame);
        } else if (frame instanceof Frame.Stamp stamp) {
            timer.raise(settings.waitMillis());
            sender.send(from, new Frame.StampAnswer(term, stamp.number()));
        } else if (frame instanceof Frame.LeaseAnswer answer) {
            following.answered(answer);
            lastGrantMillis = answer.millis() > 0 ? now.monotonicMillis() : lastGrantMillis;
            return Optional.of(new ReadState(answer.commit(), answer.context()));
        }
        return Optional.empty();
    }

    private void receivedAsLeader(Grantor leader, long from, Frame.OfLease frame) {
        switch (frame) {
            case Frame.StampAnswer answer -> leader.received(from, answer);
            case Frame.Receipt receipt -> leader.received(from, receipt);
            case Frame.LeaseRequest request -> leader.received(from, request, now);
            default -> throw new IllegalStateException("term " + term + " has a second leader, which sent " + frame);
        }
    }

    /**
     * Returns a committed read point if this node's lease gives it one. Otherwise asks the leader, whose answer will
     * have this context.
     */
    public Optional<ReadState> readIndex(String context) {
        followCore();
        if (now.millisUntil(leaseEnd()) > 0 && readPoint() <= raft.commitIndex()) {
            return Optional.of(new ReadState(readPoint(), context));
        }
        if (settings.mode().get() != LeaseMode.NONE && mayAskLeader()) {
            askLeader(context);
        } else {
            raft.readIndex(context);
        }
        return Optional.empty();
    }

    private boolean mayAskLeader() {
        return grantor == null && raft.leaderId() != 0 && !isRetiring;
    }

    private void askLeader(String context) {
        following.asking(context, now);
        sender.send(raft.leaderId(), new Frame.LeaseRequest(term, context));
    }

    /** Renews leases, and lets the core commit what they allow. Call it in each turn, after the events. */
    public void turn() {
        followCore();
        if (wasRead) {
            wasRead = false;
            lastReadMillis = now.monotonicMillis();
        }
        if (grantor != null) {
            grantor.stampIfDue(now);
            grantor.limitCommits(now);
        } else if (isRenewalDue()) {
            askLeader(incarnation + "/lease/" + ++renewals);
        }
    }

    private boolean isRenewalDue() {
        return now.monotonicMillis() - lastReadMillis < RENEW_AFTER_READ_MILLIS
                && now.millisUntil(following.lastRequest().plus(settings.renewalMillis())) <= 0
                && settings.mode().get() == LeaseMode.ALL
                && mayAskLeader();
    }

    /**
     * Shows readers the lease and its read point, and then sends a receipt for new entries. Call it in each turn, before
     * the core's output is handed out: that lets other nodes commit, or show what is committed.
     */
    public void publish(List<Message> output) {
        boolean hasNewEntries = following.received(acknowledgedIn(output));
        publishLease();
        if (hasNewEntries && sendsReceipts()) {
            sender.send(raft.leaderId(), new Frame.Receipt(term, following.readPoint()));
        }
    }

    /** Returns the last entry of this term's leader that the output will acknowledge once it is on disk, or 0. */
    private long acknowledgedIn(List<Message> output) {
        long index = 0;
        for (Message message : output) {
            if (message instanceof Message.StorageAppend append) {
                for (Message response : append.responses()) {
                    if (response instanceof Message.AppendEntriesResponse ack && !ack.reject() && ack.term() == term) {
                        index = Math.max(index, ack.index());
                    }
                }
            }
        }
        return index;
    }

    /** Receipts go on after a refusal, so that the leader sees when this node is quick enough again. */
    private boolean sendsReceipts() {
        long sinceRequestMillis =
                now.monotonicMillis() - following.lastRequest().monotonicMillis();
        return sinceRequestMillis < 2L * settings.waitMillis()
                && settings.mode().get() == LeaseMode.ALL
                && grantor == null
                && raft.leaderId() != 0;
    }

    private void publishLease() {
        ClockReading end = leaseEnd();
        if (now.millisUntil(end) <= 0) {
            published = ReadLease.NONE;
            return;
        }
        long index = readPoint();
        ReadLease before = published;
        boolean hasSameEntries = before.index() == index
                && !before.unapplied().isEmpty()
                && before.unapplied().get(0).index() == raft.appliedIndex() + 1;
        published = new ReadLease(end, index, hasSameEntries ? before.unapplied() : unappliedUpTo(index));
    }

    private List<Entry> unappliedUpTo(long index) {
        boolean hasThem = grantor != null || following.hasEntriesOfReadPoint();
        return hasThem ? raft.unappliedUpTo(index, MAX_UNAPPLIED_BYTES) : List.of();
    }

    private ClockReading leaseEnd() {
        return grantor != null ? grantor.leaseEnd() : following.end();
    }

    private long readPoint() {
        return grantor != null ? raft.commitIndex() : following.readPoint();
    }

    /**
     * On the leader, stops renewing a member's lease, or its own and with it all others. Renewals start again unless
     * this is called in each tick.
     *
     * @return whether the lease has run out, so that the node can be removed or hand over without delaying a write
     */
    public boolean letRunOut(long node) {
        followCore();
        return grantor == null || grantor.letRunOut(node, now);
    }

    /**
     * Stops asking for leases, because this node is about to stop.
     *
     * @return how long it must still send receipts if no write is to wait for it
     */
    public long retire() {
        isRetiring = true;
        return Math.max(0, lastGrantMillis + settings.waitMillis() - now.monotonicMillis());
    }

    /** Starts afresh when the core's term or role has changed. */
    private void followCore() {
        boolean leads = raft.role() == Role.LEADER;
        if (raft.term() != term || leads != (grantor != null)) {
            term = raft.term();
            following = new FollowerLease(settings.leaseMillis());
            grantor = leads ? new Grantor(raft, settings, timer, sender, now) : null;
            published = ReadLease.NONE;
        }
    }
}
