package io.lightraft.node;

import io.lightraft.node.transport.frame.Frame;
import io.lightraft.raft.api.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;

/** The frames in flight. The plan decides how they are lost, duplicated, delayed and reordered, until {@link #heal}. */
final class SimulationNetwork {

    private static final int MAX_LATE_MILLIS = 60;

    /** Frames that cause each other would fill the heap, and not fail the episode. */
    private static final int MAX_FRAMES_AT_ONCE = 50_000;

    record Flight(long due, long number, long from, Frame frame) {}

    private record Stream(long from, long to, boolean bulk) {}

    private final SimulationPlan plan;
    private final SplittableRandom random;
    private final Map<Long, PriorityQueue<Flight>> inboxes = new HashMap<>();
    private final Map<Stream, Long> lastDue = new HashMap<>();
    private final Set<Long> cuts = new HashSet<>();
    private final Set<Long> inOrder = new HashSet<>();
    private final Set<Long> losingEntries = new HashSet<>();
    private int entryMillis;
    private boolean healed;
    private long count;

    SimulationNetwork(SimulationPlan plan, SplittableRandom random) {
        this.plan = plan;
        this.random = random;
    }

    void send(long now, long from, long to, Frame frame) {
        if (isCut(from, to) || (losesEntries(from, to) && hasEntries(frame))) {
            return;
        }
        if (healed) {
            fly(now + 1, from, to, frame);
            return;
        }
        if (random.nextDouble() < plan.lossRate()) {
            return;
        }
        long due = now + 1 + random.nextInt(plan.maxDelayMillis()) + (hasEntries(frame) ? entryMillis : 0);
        boolean keepsOrder = inOrder.contains(to);
        if (plan.ordered() || keepsOrder) {
            due = lastDue.merge(new Stream(from, to, isBulk(frame) && !keepsOrder), due, Math::max);
        }
        boolean late = random.nextDouble() < plan.duplicateRate();
        if (!late || random.nextInt(4) > 0) {
            fly(due, from, to, frame);
        }
        if (late) {
            long lateDue = now + 1 + random.nextInt(MAX_LATE_MILLIS);
            if (!keepsOrder) {
                fly(lateDue, from, to, frame);
            }
        }
    }

    /** Returns the frames that have reached a node by now, in order. */
    Deque<Flight> arrived(long now, long to) {
        Deque<Flight> arrived = new ArrayDeque<>();
        PriorityQueue<Flight> inbox = inboxes.get(to);
        while (inbox != null && !inbox.isEmpty() && inbox.peek().due() <= now) {
            arrived.add(inbox.poll());
        }
        SimulationInvariants.check(arrived.size() < MAX_FRAMES_AT_ONCE, "frames multiply");
        return arrived;
    }

    /**
     * Makes frames to this node arrive once and in order, as on real streams. A node that lost its data needs that: a
     * heartbeat that refers to its old log must not arrive after the message that readmits it.
     */
    void keepOrder(long to) {
        inOrder.add(to);
    }

    /** Drops all frames in flight from or to this node. */
    void drop(long id) {
        inboxes.remove(id);
        inboxes.values().forEach(inbox -> inbox.removeIf(flight -> flight.from() == id));
    }

    /** Cuts the link between two nodes in both directions. Even frames in flight don't get through. */
    void part(long a, long b) {
        cut(a, b);
        cut(b, a);
        forget(a, b);
        forget(b, a);
    }

    /** Delays the frames in flight to this node, as if they had to be retransmitted. */
    void holdUp(long to, int millis) {
        PriorityQueue<Flight> inbox = inboxes.remove(to);
        while (inbox != null && !inbox.isEmpty()) {
            Flight flight = inbox.poll();
            fly(flight.due() + millis, flight.from(), to, flight.frame());
        }
    }

    private void forget(long from, long to) {
        PriorityQueue<Flight> inbox = inboxes.get(to);
        if (inbox != null) {
            inbox.removeIf(flight -> flight.from() == from);
        }
    }

    boolean isCut(long from, long to) {
        return cuts.contains(link(from, to));
    }

    void cut(long from, long to) {
        cuts.add(link(from, to));
    }

    /** Drops the frames with clients' data from and to this node, as a link does that loses large packets. */
    void loseEntries(long id) {
        losingEntries.add(id);
    }

    /** Makes all links so slow that a frame with clients' data takes this long. */
    void slowDown(int millis) {
        entryMillis = millis;
    }

    boolean isCarryingEntries(long from, long to) {
        PriorityQueue<Flight> inbox = inboxes.get(to);
        return entryMillis > 0
                && inbox != null
                && inbox.stream().anyMatch(flight -> flight.from() == from && hasEntries(flight.frame()));
    }

    boolean losesEntries(long from, long to) {
        return losingEntries.contains(from) || losingEntries.contains(to);
    }

    private static boolean hasEntries(Frame frame) {
        return frame instanceof Frame.Proposals
                || (frame instanceof Frame.Raft raft
                        && raft.message() instanceof Message.AppendEntries append
                        && append.entries().stream().anyMatch(entry -> entry.data().length > 0));
    }

    void joinAll() {
        cuts.clear();
    }

    boolean isHealed() {
        return healed;
    }

    void heal() {
        healed = true;
        losingEntries.clear();
        joinAll();
    }

    /** Cuts a random part of the cluster off from the rest. */
    void partition(List<Long> ids) {
        joinAll();
        List<Long> side = new ArrayList<>();
        ids.forEach(id -> {
            if (random.nextBoolean()) {
                side.add(id);
            }
        });
        boolean oneWay = random.nextInt(3) == 0;
        for (long a : side) {
            for (long b : ids) {
                if (!side.contains(b)) {
                    cut(a, b);
                    if (!oneWay) {
                        cut(b, a);
                    }
                }
            }
        }
    }

    private void fly(long due, long from, long to, Frame frame) {
        inboxes.computeIfAbsent(
                        to,
                        id -> new PriorityQueue<>(
                                Comparator.comparingLong(Flight::due).thenComparingLong(Flight::number)))
                .add(new Flight(due, ++count, from, frame));
    }

    private static boolean isBulk(Frame frame) {
        if (frame instanceof Frame.Progress) {
            return false;
        }
        return !(frame instanceof Frame.Raft raft)
                || raft.message() instanceof Message.AppendEntries
                || raft.message() instanceof Message.AppendEntriesResponse;
    }

    private static long link(long from, long to) {
        return from << 8 | to;
    }
}
