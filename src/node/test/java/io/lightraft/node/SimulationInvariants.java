package io.lightraft.node;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.node.api.state.StateMachine;
import io.lightraft.raft.api.Entry;
import io.lightraft.raft.api.HardState;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks the invariants that must hold across all nodes at every moment (Raft, figure 3). Every check compares with all
 * that was seen before, so a violation shows at the very event that causes it.
 */
final class SimulationInvariants {

    private record Place(long term, long index) {}

    private record Content(long prevTerm, Entry entry) {}

    private record Ballot(long voter, long term) {}

    private record Outcome(long term, String result) {}

    final StaleReadChecker leasedReads = new StaleReadChecker();

    private final Map<Long, Long> leaders = new HashMap<>();
    private final Map<Ballot, Long> votes = new HashMap<>();
    private final Map<Place, Content> entries = new HashMap<>();
    private final Map<Long, Long> committedTerms = new HashMap<>();

    /** By index: the latest term in which the entry can have been committed. */
    private final Map<Long, Long> committedIn = new HashMap<>();

    private final Map<Long, Outcome> outcomes = new HashMap<>();
    private final Map<Long, StateMachine.AppliedPosition> standings = new HashMap<>();
    private final Set<Long> onlyVoters = new HashSet<>();
    private final Map<List<Object>, Long> proposals = new HashMap<>();
    private long committed;

    /** Thrown when an invariant does not hold. */
    static final class Violation extends AssertionError {
        Violation(String message) {
            super(message);
        }
    }

    static void check(boolean holds, String what, Object... details) {
        if (!holds) {
            throw new Violation(what + " " + Arrays.toString(details));
        }
    }

    /** Returns the highest index that is known to be committed. */
    long committed() {
        return committed;
    }

    /** Election safety: at most one leader in a term. */
    void leads(long node, long term) {
        Long other = leaders.putIfAbsent(term, node);
        check(other == null || other == node, "two leaders in a term", term, other, node);
    }

    /** Leader completeness: a leader has all entries that were committed in earlier terms. */
    void hasAllCommitted(long node, long officeTerm, SimulationLogView log) {
        for (long index = Math.max(1, log.firstIndex()); index <= committed; index++) {
            Long term = committedTerms.get(index);
            check(
                    term == null || committedIn.get(index) >= officeTerm || term == log.term(index),
                    "a leader lacks a committed entry",
                    node,
                    index,
                    term,
                    log.term(index));
        }
    }

    /** A node votes for at most one candidate in a term. */
    void voted(long voter, long term, long candidate) {
        Long other = votes.putIfAbsent(new Ballot(voter, term), candidate);
        check(other == null || other == candidate, "two votes in a term", voter, term, other, candidate);
    }

    /**
     * Forgets the votes of a node that lost its disk. The node may vote again in the same term. All that matters is
     * that no second leader results.
     */
    void forgetVotes(long voter) {
        votes.keySet().removeIf(ballot -> ballot.voter() == voter);
    }

    /** Log matching: if two logs agree on an entry, they agree on all entries before it. */
    void holds(Entry entry, long prevTerm) {
        Content content = new Content(prevTerm, entry);
        Content other = entries.putIfAbsent(new Place(entry.term(), entry.index()), content);
        check(
                other == null || (other.prevTerm == prevTerm && other.entry.equals(entry)),
                "two entries of one index and term",
                entry,
                other);
    }

    /** Checks that an entry which one node considers committed is the same on all nodes, for ever. */
    void commits(long node, HardState state, SimulationLogView log, long before) {
        check(state.commit() >= before, "the commit index went back", node, before, state.commit());
        check(state.commit() <= log.lastIndex(), "committed behind the end of the log", node, state, log.lastIndex());
        for (long index = Math.max(before + 1, log.firstIndex()); index <= state.commit(); index++) {
            long term = log.term(index);
            Long other = committedTerms.putIfAbsent(index, term);
            committedIn.merge(index, state.term(), Math::min);
            check(other == null || other == term, "two entries are committed at one index", node, index, other, term);
        }
        committed = Math.max(committed, state.commit());
    }

    /** Checks that states with the same applied index have the same term and membership on every node. */
    void stands(long node, StateMachine.AppliedPosition applied) {
        StateMachine.AppliedPosition other = standings.putIfAbsent(applied.index(), applied);
        check(other == null || other.equals(applied), "a state is a mixture", node, applied, other);
        if (applied.confState().voters().equals(List.of(node))) {
            onlyVoters.add(node);
        }
    }

    boolean hasBeenTheOnlyVoter(long node) {
        return onlyVoters.contains(node);
    }

    /** Whether any node ever applied this index, even if it has lost its state since. */
    boolean wasApplied(long index) {
        return outcomes.containsKey(index);
    }

    /** Like {@link #wasApplied}, unless the members have left the entry out. */
    boolean hasRun(long index) {
        return wasApplied(index) && !outcomes.get(index).result().equals(SimulationState.LEFT_OUT);
    }

    /** State machine safety. Also, each proposal is applied at most once, in order, with one result everywhere. */
    void applied(long node, long before, CommittedEntry entry, String result) {
        check(entry.index() == before + 1, "entries are applied out of order", node, before, entry.index());
        Outcome outcome = new Outcome(entry.term(), result);
        Outcome other = outcomes.putIfAbsent(entry.index(), outcome);
        check(other == null || other.equals(outcome), "nodes differ at an index", node, entry, outcome, other);
        EntryHeader header = entry.header();
        if (header != null) {
            leasedReads.shown(entry.index(), entry.term());
        }
        if (header != null && header.number() > 0) {
            List<Object> id = List.of(header.incarnation(), entry.term(), header.number());
            Long index = proposals.putIfAbsent(id, entry.index());
            check(index == null || index == entry.index(), "a proposal is applied twice", node, index, entry);
        }
    }
}
