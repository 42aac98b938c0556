package io.lightraft.node.transport.frame;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.lightraft.common.ContentDigest;
import io.lightraft.common.DroppedWrites;
import io.lightraft.raft.api.Message;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;

/** What one node tells another: a line of a stream between them. Byte arrays are shared and never modified. */
public sealed interface Frame {

    /**
     * A message of the consensus core.
     *
     * @param waitMillis how long a read lease that the sender knows of may still be valid
     */
    record Raft(Message message, long waitMillis) implements Frame {

        public Raft(Message message) {
            this(message, 0);
        }
    }

    /** A frame about read leases. It counts only in its term. */
    sealed interface OfLease extends Frame {

        long term();
    }

    /** The leader renews its lease. Stamps are numbered from 1 in each term. */
    record Stamp(long term, long number) implements OfLease {}

    /** The sender will make any later leader wait until the lease of this stamp has run out. */
    record StampAnswer(long term, long number) implements OfLease {}

    /**
     * Asks for a read point, which the leader may take from its lease, and for a lease. A leader without one answers as
     * it does a {@link Message.ReadIndex}.
     */
    record LeaseRequest(long term, String context) implements OfLease {}

    /**
     * The answer to a {@link LeaseRequest}.
     *
     * @param commit the read point for the reads that came before the request
     * @param lastIndex the end of the leader's log, and so the least read point under the lease
     * @param millis how long the lease lasts, from when it was requested; 0 if none is granted
     */
    record LeaseAnswer(long term, String context, long commit, long lastIndex, long millis) implements OfLease {}

    /** The sender's readers know of all entries up to this index, which may not be on its disk yet. */
    record Receipt(long term, long index) implements OfLease {}

    /**
     * Commands that the sender wants the leader of {@code term} to append.
     *
     * @param incarnation identifies one run of the sending process
     * @param term the term whose leader is meant; any other node ignores the frame
     * @param firstNumber the number of the first command; the others follow without a gap. Numbers count from 1 for
     *     each incarnation and term
     * @param settled the leader may forget its replies up to this number
     * @param timeoutMillis for each command, how long from now its origin waits for the outcome
     * @param commands the commands as their origin encoded them; they are appended unchanged
     */
    record Proposals(
            UUID incarnation,
            long term,
            long firstNumber,
            long settled,
            List<Long> timeoutMillis,
            List<byte[]> commands)
            implements Frame {

        public Proposals {
            if (timeoutMillis.size() != commands.size()) {
                throw new IllegalArgumentException("the number of timeouts must equal the number of commands");
            }
        }

        /** Returns this frame without the commands whose numbers are below the given one. */
        public Proposals from(long number) {
            int skipped = (int) (number - firstNumber);
            return skipped <= 0
                    ? this
                    : new Proposals(
                            incarnation,
                            term,
                            number,
                            settled,
                            timeoutMillis.subList(skipped, timeoutMillis.size()),
                            commands.subList(skipped, commands.size()));
        }
    }

    /** The leader's answers to {@link Proposals}, again numbered without a gap. */
    record ProposalReplies(
            UUID incarnation,
            long term,
            long firstNumber,

            @JsonSerialize(converter = ReplyLetters.Writer.class)
            @JsonDeserialize(converter = ReplyLetters.Reader.class)
            List<ProposalReply> replies)
            implements Frame {}

    /**
     * A hash of the sender's state at an index. Nodes that disagree at the same index have diverged.
     *
     * @param content true for a hash of the whole content, false for a running hash over the effects of all entries
     * @param engine the sender's SQLite release and processor type; different ones may compute different results
     * @param witness whether the hash counts as a vote
     * @param parts the hashes of the content's parts
     * @param dropped empty under rules that keep no record of them
     */
    record Hash(
            boolean content,
            long index,
            String hash,
            String engine,
            Witness witness,
            List<ContentDigest.Part> parts,
            Optional<DroppedWrites> dropped)
            implements Frame {

        /** Creates the frame with its optional fields left out. */
        public Hash(boolean content, long index, String hash, String engine) {
            this(content, index, hash, engine, Witness.INDEPENDENT, List.of(), Optional.empty());
        }
    }

    /** What a node's state is worth as evidence. */
    enum Witness {
        /** It was built from the log, or confirmed by other nodes. Only such a state has a vote. */
        @JsonProperty("i")
        INDEPENDENT,
        /** It is an unconfirmed copy of another node's state, and has whatever damage that had. */
        @JsonProperty("c")
        COPY,
        /** The node has found it damaged. */
        @JsonProperty("d")
        DAMAGED
    }

    /**
     * An operator has declared which content hash at an index is right.
     *
     * @param dropped those of the trusted node; empty under rules that keep no record of them
     */
    record Trusted(long index, String hash, Optional<DroppedWrites> dropped) implements Frame {}

    /**
     * The sender's state is wrong, and it asks the leader for a copy.
     *
     * @param leastIndex the lowest log index that the copy must include
     */
    record StateWanted(long leastIndex) implements Frame {}

    /**
     * The answer to a vote request from a node that is not a member.
     *
     * @param index the sender's applied index when it answered
     */
    record NotMember(long index) implements Frame {}

    /**
     * Says whether the sender belongs to a cluster. From these a node without data learns whether a cluster exists, or
     * whether it may start a new one.
     */
    record Presence(Standing standing) implements Frame {}

    /**
     * A node without data asks the leader to make it a member.
     *
     * @param incarnation identifies this run of the sender's process
     */
    record Join(UUID incarnation) implements Frame {}

    /**
     * The leader's answer to {@link Join}.
     *
     * @param incarnation the incarnation from the {@link Join}
     * @param member false if the asking node is not a member of the cluster; term and index then mean nothing
     * @param term the leader's term
     * @param index the index up to which the node must have the log before it votes
     */
    record Admission(UUID incarnation, boolean member, long term, long index) implements Frame {}

    /** The sender's wall clock. */
    record Clock(long millis) implements Frame {}

    /**
     * How far the sender has come, for the receiver to compare itself with. Sent with the frequency of heartbeats.
     *
     * @param proposals the number up to which the receiver's proposals of this term have arrived at the sender
     * @param receiving whether a large frame of the receiver is slowly arriving at the sender
     * @param storing whether the sender waits for its disk
     * @param fault the label of what is wrong with the sender
     */
    record Progress(long commit, long applied, long proposals, boolean receiving, boolean storing, String fault)
            implements Frame {}

    /**
     * What the sender has done with an entry that it or the receiver can't apply.
     *
     * @param ordered whether an operator has ordered that the entry be given up
     * @param missing the raft ids of the members that the operator has declared missing
     */
    record EntryFate(long index, Fate fate, boolean ordered, List<Long> missing) implements Frame {}

    /**
     * What a node has done with an entry that some nodes can't apply. {@link #STUCK} and {@link #GIVEN_UP} also ask the
     * receiver to report what it has done.
     */
    enum Fate {
        /** The sender has stopped just before the entry. */
        @JsonProperty("s")
        STUCK,
        /** The sender has stopped just before the entry, and has promised never to apply it. */
        @JsonProperty("g")
        GIVEN_UP,
        /** The sender has applied the entry. */
        @JsonProperty("a")
        APPLIED,
        /** The sender has applied the entry as a failed write, as all members had given it up. */
        @JsonProperty("f")
        FAILED
    }

    /** How far a node has come in starting or joining a cluster. */
    enum Standing {
        /** The node has no data, and has not heard of a cluster. */
        @JsonProperty("b")
        BLANK,
        /** The node has started a new cluster, but has no vote or entry yet. */
        @JsonProperty("f")
        FRESH,
        /** The node is or was a member of a working cluster, or has asked to become one. */
        @JsonProperty("o")
        FORMED
    }

    /** What the leader of a term did with a proposal; repeated unchanged however often the proposal arrives. */
    enum ProposalReply {
        /** The proposal is in the leader's log. Whether it commits is known only when it is applied. */
        APPENDED,
        /** Refused for this term: the leader's queues are full. It was not and will not be done. */
        BUSY,
        /** Refused for this term: leadership is being transferred. It was not and will not be done. */
        TRANSFERRING,
        /** Refused for this term: a transaction held the write lock too long. It was not and will not be done. */
        HELD,
        /** Refused for this term: the leader's disk is full. It was not and will not be done. */
        DISK_FULL
    }
}
