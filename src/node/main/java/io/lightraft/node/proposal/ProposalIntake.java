package io.lightraft.node.proposal;

import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.Frame.ProposalReply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of proposals. Each is appended at most once in a term, and a duplicate gets the same reply again.
 * Forgets everything when the term ends, as no proposal of an earlier term is accepted. Owned by the raft loop.
 */
final class ProposalIntake {

    /** Appends commands to the leader's log, all or none, and returns the outcome. */
    interface Appender {
        ProposalReply append(UUID incarnation, long firstNumber, List<byte[]> commands);

        /** Whether it refuses some commands and takes others, so that they must be offered one by one. */
        default boolean judgesEachCommand() {
            return false;
        }
    }

    private final Map<UUID, Source> sources = new HashMap<>();
    private final Appender appender;
    private long term;

    ProposalIntake(Appender appender) {
        this.appender = appender;
    }

    /**
     * Appends the new proposals of a frame. The caller must have checked, in the same turn, that this node leads {@code
     * currentTerm}.
     *
     * @return the replies to send back. Null if there is nothing to reply to (another term, or a gap). Also null if the
     *     frame is new and was appended, as its sender finds that out when it applies the entries
     */
    Frame.@Nullable ProposalReplies accept(Frame.Proposals frame, long currentTerm) {
        if (frame.term() != currentTerm) {
            return null;
        }
        Source source = source(frame.incarnation(), currentTerm);
        source.settle(frame.settled());
        boolean askedAgain = frame.firstNumber() < source.next;
        long end = frame.firstNumber() + frame.commands().size();
        while (frame.firstNumber() <= source.next && end > source.next) {
            long first = source.next;
            int from = (int) (first - frame.firstNumber());
            int to = appender.judgesEachCommand() ? from + 1 : (int) (source.endOfRun(end) - frame.firstNumber());
            List<byte[]> fresh = frame.commands().subList(from, to);
            source.record(appender.append(frame.incarnation(), first, fresh), fresh.size());
        }
        Frame.ProposalReplies replies = source.replies(frame, end);
        boolean needless = replies != null
                && !askedAgain
                && replies.replies().stream().allMatch(reply -> reply == ProposalReply.APPENDED);
        return needless ? null : replies;
    }

    /** Returns the replies to those proposals of the frame that were handled before, or null. Appends nothing. */
    Frame.@Nullable ProposalReplies knownReplies(Frame.Proposals frame, long currentTerm) {
        if (frame.term() != currentTerm) {
            return null;
        }
        Source source = source(frame.incarnation(), currentTerm);
        source.settle(frame.settled());
        return source.replies(frame, frame.firstNumber() + frame.commands().size());
    }

    /** Returns the next proposal number expected from an incarnation. */
    long next(UUID incarnation, long currentTerm) {
        return source(incarnation, currentTerm).next;
    }

    /** Refuses a proposal before its turn has come. The caller must tell its sender. */
    void refuse(UUID incarnation, long currentTerm, long number) {
        source(incarnation, currentTerm).refuse(number);
    }

    private Source source(UUID incarnation, long currentTerm) {
        if (term != currentTerm) {
            term = currentTerm;
            sources.clear();
        }
        return sources.computeIfAbsent(incarnation, unknown -> new Source());
    }

    /** One incarnation of one node. Replies are kept for the numbers from {@code firstKept} to {@code next - 1}. */
    private static final class Source {

        private final Deque<ProposalReply> kept = new ArrayDeque<>();
        private final TreeSet<Long> refused = new TreeSet<>();
        private long firstKept = 1;
        private long next = 1;

        void settle(long settled) {
            while (firstKept <= settled && !kept.isEmpty()) {
                kept.poll();
                firstKept++;
            }
        }

        void record(ProposalReply reply, int count) {
            for (int i = 0; i < count; i++) {
                kept.add(reply);
            }
            next += count;
            while (!refused.isEmpty() && refused.first() <= next) {
                if (refused.pollFirst() == next) {
                    kept.add(ProposalReply.HELD);
                    next++;
                }
            }
        }

        void refuse(long number) {
            if (number >= next) {
                refused.add(number);
                record(ProposalReply.HELD, 0);
            }
        }

        /** Returns the end (exclusive) of the numbers that can be appended together. A refused number ends the run. */
        long endOfRun(long end) {
            Long obstacle = refused.ceiling(next);
            return obstacle == null ? end : Math.min(end, obstacle);
        }

        Frame.@Nullable ProposalReplies replies(Frame.Proposals frame, long end) {
            long from = Math.max(frame.firstNumber(), firstKept);
            long to = Math.min(end, next);
            if (from >= to) {
                return null;
            }
            List<ProposalReply> answer = new ArrayList<>();
            Iterator<ProposalReply> replies = kept.iterator();
            for (long number = firstKept; number < to; number++) {
                ProposalReply reply = replies.next();
                if (number >= from) {
                    answer.add(reply);
                }
            }
            return new Frame.ProposalReplies(frame.incarnation(), frame.term(), from, answer);
        }
    }
}
