package io.lightraft.node.membership;

import io.lightraft.node.transport.frame.Frame;
import io.lightraft.node.transport.frame.FrameSender;
import io.lightraft.raft.Raft;
import io.lightraft.raft.api.ProposeResult;
import io.lightraft.raft.api.ProposeResult.Outcome;
import io.lightraft.raft.api.Role;
import io.lightraft.raft.confchange.ConfChange;
import io.lightraft.raft.confchange.ConfChange.Kind;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BooleanSupplier;

/**
 * How a leader admits members that have lost their data, as {@link ClusterBootstrap} explains: each becomes a learner by an
 * entry that commits without anything the node acknowledged before. Until that entry is applied, all other messages from
 * the node are ignored, as it sent them before it lost its data. A learner that has caught up becomes a voter again ({@link
 * MembershipChanges}). Owned by the raft loop.
 */
public final class BlankNodeAdmission {

    /**
     * A node that asked to be admitted.
     *
     * @param term the leader's term at the time
     * @param index the index of the entry that makes the node a learner; 0 until it is appended
     * @param applied whether that entry is applied
     */
    private record Applicant(UUID incarnation, long term, long index, boolean applied) {}

    private final Raft raft;
    private final FrameSender sender;
    private final BooleanSupplier ownTermCommitted;
    private final Map<Long, Applicant> asked = new TreeMap<>();

    /**
     * Creates the leader's side of admissions.
     *
     * @param ownTermCommitted whether this leader has committed an entry of its own term
     */
    public BlankNodeAdmission(Raft raft, FrameSender sender, BooleanSupplier ownTermCommitted) {
        this.raft = raft;
        this.sender = sender;
        this.ownTermCommitted = ownTermCommitted;
    }

    public void received(long from, Frame.Join join) {
        if (raft.role() != Role.LEADER) {
            return;
        }
        Applicant before = asked.get(from);
        if (before != null
                && before.term() == raft.term()
                && before.incarnation().equals(join.incarnation())) {
            if (before.applied()) {
                answer(from, before);
            }
            return;
        }
        asked.put(from, new Applicant(join.incarnation(), raft.term(), 0, false));
        admitIfPossible();
    }

    /**
     * Whether to drop a node's Raft messages. While it waits to be admitted, they date from before it lost its data.
     */
    public boolean ignores(long from) {
        Applicant question = asked.get(from);
        return question != null && !question.applied() && question.term() == raft.term();
    }

    public void tick() {
        if (raft.role() != Role.LEADER) {
            asked.clear();
        }
        admitIfPossible();
    }

    private void admitIfPossible() {
        asked.values().removeIf(question -> question.term() != raft.term());
        // Not Map.copyOf, whose order differs from process to process: a simulation's seed must decide everything.
        for (Map.Entry<Long, Applicant> entry : new TreeMap<>(asked).entrySet()) {
            boolean possible = ownTermCommitted.getAsBoolean() && raft.isFreeForConfChange();
            if (possible && entry.getValue().index() == 0) {
                admit(entry.getKey(), entry.getValue());
            }
        }
    }

    private void admit(long id, Applicant question) {
        if (!raft.confState().members().contains(id)) {
            asked.remove(id);
            sender.send(id, new Frame.Admission(question.incarnation(), false, raft.term(), 0));
            return;
        }
        // Do this before the change is appended: the node's old acknowledgements must not count toward committing it.
        raft.forgetProgress(id);
        ProposeResult result = raft.proposeConfChange(ConfChange.of(Kind.ADD_LEARNER, id));
        if (result.outcome() == Outcome.APPENDED) {
            asked.put(id, new Applicant(question.incarnation(), result.term(), result.firstIndex(), false));
        }
    }

    public void applied(long index, long term) {
        for (Map.Entry<Long, Applicant> entry : asked.entrySet()) {
            Applicant question = entry.getValue();
            if (question.index() == index && question.term() == term && !question.applied()) {
                entry.setValue(new Applicant(question.incarnation(), question.term(), index, true));
                if (raft.role() == Role.LEADER && raft.term() == term) {
                    answer(entry.getKey(), entry.getValue());
                }
            }
        }
    }

    private void answer(long id, Applicant question) {
        sender.send(id, new Frame.Admission(question.incarnation(), true, question.term(), question.index()));
    }
}
