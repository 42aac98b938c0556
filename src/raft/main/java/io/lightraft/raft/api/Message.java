package io.lightraft.raft.api;

import java.util.List;

/**
 * A message from one core to another, or to the two workers of its own node. Names are those of the paper; ids are raft ids
 * (the node's index + 1, never 0); {@code term} is the sender's term, or 0 for what is forwarded on behalf of a client.
 */
public sealed interface Message {

    /** The address of the node's own storage worker. */
    long APPEND_THREAD = Long.MAX_VALUE;

    /** The address of the node's own apply worker. */
    long APPLY_THREAD = Long.MAX_VALUE - 1;

    long from();

    long to();

    long term();

    /**
     * The leader replicates entries (Raft §5.3). {@code prevLogTerm} is the term of the entry at {@code prevLogIndex}.
     */
    record AppendEntries(
            long from, long to, long term, long prevLogTerm, long prevLogIndex, List<Entry> entries, long commit)
            implements Message {}

    /**
     * A follower accepts or rejects an {@link AppendEntries}.
     *
     * @param index the highest index that is now known to match; on a rejection, the rejected {@code prevLogIndex}
     * @param hint on a rejection, the highest index at which follower and leader may still agree; else 0
     * @param hintTerm on a rejection, the term of the follower's entry at {@code hint}; else 0
     */
    record AppendEntriesResponse(long from, long to, long term, long index, boolean reject, long hint, long hintTerm)
            implements Message {}

    /**
     * The leader shows that it is alive. {@code commit} never exceeds the follower's match index. {@code context} names
     * a ReadIndex round, or is empty.
     */
    record Heartbeat(long from, long to, long term, long commit, String context) implements Message {}

    record HeartbeatResponse(long from, long to, long term, String context) implements Message {}

    /**
     * A candidate asks for a vote. {@code transfer} means that the leader asked for this election, so leader stickiness
     * does not apply (thesis §4.2.3).
     */
    record RequestVote(long from, long to, long term, long lastLogTerm, long lastLogIndex, boolean transfer)
            implements Message {}

    record RequestVoteResponse(long from, long to, long term, boolean reject) implements Message {}

    /**
     * Asks whether the sender would get a vote (thesis §9.6). {@code term} is the term that it would campaign in.
     *
     * @param voters those of all configurations in the sender's log, from the one in force on
     */
    record RequestPreVote(long from, long to, long term, long lastLogTerm, long lastLogIndex, List<Long> voters)
            implements Message {

        public RequestPreVote {
            voters = List.copyOf(voters);
        }

        public RequestPreVote(long from, long to, long term, long lastLogTerm, long lastLogIndex) {
            this(from, to, term, lastLogTerm, lastLogIndex, List.of());
        }
    }

    /** The answer to a {@link RequestPreVote}. A grant carries the requested term, a rejection the voter's own term. */
    record RequestPreVoteResponse(long from, long to, long term, boolean reject) implements Message {}

    record InstallSnapshot(long from, long to, long term, Snapshot snapshot) implements Message {}

    /** A follower asks the leader for a read index (thesis §6.4). */
    record ReadIndex(long from, long to, long term, String context) implements Message {}

    record ReadIndexResponse(long from, long to, long term, long index, String context) implements Message {}

    /** The leader tells the target of a transfer to campaign at once (thesis §3.10). */
    record TimeoutNow(long from, long to, long term) implements Message {}

    /**
     * Announces that the entry at {@code index} with term {@code logTerm} is committed. This holds in any term, so
     * {@code term} is 0.
     */
    record Committed(long from, long to, long term, long logTerm, long index) implements Message {}

    /** A follower asks the leader to make {@code transferee} the next leader. */
    record TransferLeadership(long from, long to, long term, long transferee) implements Message {}

    /** A follower passes on a proposal; entries have no term and index yet. */
    record Propose(long from, long to, long term, List<Entry> entries) implements Message {}

    /**
     * Asks the storage worker to write, in the order of arrival. When the write is durable, the worker sends {@code
     * responses}, to peers and to this core itself.
     *
     * @param hardState the hard state to write; {@link HardState#EMPTY} when nothing changed
     * @param snapshot the snapshot to install first; {@link Snapshot#EMPTY} when there is none
     */
    record StorageAppend(
            long from,
            long to,
            long term,
            HardState hardState,
            List<Entry> entries,
            Snapshot snapshot,
            List<Message> responses)
            implements Message {}

    /**
     * The storage worker reports that the log is durable up to this entry. Ignored if the entry was overwritten since.
     */
    record StorageAppendResponse(long from, long to, long term, long logTerm, long index, Snapshot snapshot)
            implements Message {}

    /** Asks the apply worker to apply these entries in order, and then to send {@code responses}. */
    record StorageApply(long from, long to, long term, List<Entry> entries, List<Message> responses)
            implements Message {}

    /** The apply worker reports that these entries are applied. */
    record StorageApplyResponse(long from, long to, long term, List<Entry> entries) implements Message {}
}
