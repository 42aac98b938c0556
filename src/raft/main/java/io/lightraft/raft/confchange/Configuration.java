package io.lightraft.raft.confchange;

import io.lightraft.raft.api.ConfState;
import io.lightraft.raft.confchange.ConfChange.Change;
import io.lightraft.raft.tracker.Progress;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * The members of a cluster, with the leader's view of each. Each method returns the next configuration, or throws if
 * the change is not allowed. This one stays as it is: changes are made to a draft, which is checked as a whole.
 *
 * @param newMember creates the initial progress of a new member
 */
public record Configuration(ConfState confState, SortedMap<Long, Progress> progress, Supplier<Progress> newMember) {

    /** Returns this configuration with a progress for each member, when only {@code confState} is known. */
    public Configuration restore() {
        Draft draft = new Draft();
        confState.members().forEach(draft::member);
        draft.learners.forEach(id -> draft.member(id).learner(true));
        return draft.finish(confState.autoLeave());
    }

    /**
     * Returns the configuration that results from a committed change.
     *
     * @throws ConfChangeException when the change is not allowed now
     */
    public Configuration apply(ConfChange change) {
        if (change.leavesJoint()) {
            return leaveJoint();
        }
        return change.entersJoint() ? enterJoint(change.autoLeave(), change.changes()) : simple(change.changes());
    }

    /**
     * Goes from C_old to C_old,new. The current voters become the outgoing half, and the changes go to the incoming
     * half.
     */
    public Configuration enterJoint(boolean autoLeave, List<Change> changes) {
        Draft draft = new Draft();
        require(draft.outgoing.isEmpty(), "config is already joint");
        require(!draft.incoming.isEmpty(), "can't make a zero-voter config joint");
        draft.outgoing.addAll(draft.incoming);
        draft.make(changes);
        return draft.finish(autoLeave);
    }

    /** Goes from C_old,new to C_new: the incoming half decides alone, and {@code learnersNext} become learners. */
    public Configuration leaveJoint() {
        Draft draft = new Draft();
        require(!draft.outgoing.isEmpty(), "can't leave a non-joint config");
        for (long id : draft.learnersNext) {
            draft.learners.add(id);
            draft.member(id).learner(true);
        }
        draft.learnersNext.clear();
        draft.members
                .keySet()
                .removeIf(id ->
                        draft.outgoing.contains(id) && !draft.incoming.contains(id) && !draft.learners.contains(id));
        draft.outgoing.clear();
        return draft.finish(false);
    }

    /** Changes any number of learners and at most one voter. That needs no joint configuration (thesis §4.1). */
    public Configuration simple(List<Change> changes) {
        Draft draft = new Draft();
        require(draft.outgoing.isEmpty(), "can't apply simple config change in joint config");
        draft.make(changes);
        Set<Long> before = new HashSet<>(confState.voters());
        Set<Long> changed = new HashSet<>(draft.incoming);
        changed.removeAll(before);
        before.removeAll(draft.incoming);
        require(changed.size() + before.size() <= 1, "more than one voter changed without entering joint config");
        return draft.finish(false);
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new ConfChangeException(message);
        }
    }

    /** A mutable copy of the configuration, to which the changes are made. */
    private final class Draft {
        final Set<Long> incoming = new TreeSet<>(confState.voters());
        final Set<Long> outgoing = new TreeSet<>(confState.votersOutgoing());
        final Set<Long> learners = new TreeSet<>(confState.learners());
        final Set<Long> learnersNext = new TreeSet<>(confState.learnersNext());
        final SortedMap<Long, Progress> members = new TreeMap<>();

        Draft() {
            progress.forEach((id, peer) -> members.put(id, peer.copy()));
        }

        void make(List<Change> changes) {
            for (Change change : changes) {
                // Id 0 stands for a change that was dropped after it was proposed.
                if (change.nodeId() != 0) {
                    make(change);
                }
            }
            require(!incoming.isEmpty(), "removed all voters");
        }

        private void make(Change change) {
            switch (change.kind()) {
                case ADD_VOTER -> makeVoter(change.nodeId());
                case ADD_LEARNER -> makeLearner(change.nodeId());
                case REMOVE -> remove(change.nodeId());
                case UPDATE -> {}
            }
        }

        private void makeVoter(long id) {
            member(id).learner(false);
            learners.remove(id);
            learnersNext.remove(id);
            incoming.add(id);
        }

        private void makeLearner(long id) {
            Progress known = members.get(id);
            if (known != null && known.isLearner()) {
                return;
            }
            Progress peer = known == null ? member(id) : known;
            remove(id);
            members.put(id, peer);
            if (outgoing.contains(id)) {
                learnersNext.add(id);
            } else {
                peer.learner(true);
                learners.add(id);
            }
        }

        private void remove(long id) {
            incoming.remove(id);
            learners.remove(id);
            learnersNext.remove(id);
            // A voter of the outgoing half must still be sent entries.
            if (!outgoing.contains(id)) {
                members.remove(id);
            }
        }

        Progress member(long id) {
            return members.computeIfAbsent(id, any -> newMember.get());
        }

        Configuration finish(boolean autoLeave) {
            checkSound();
            ConfState next = new ConfState(
                    List.copyOf(incoming),
                    List.copyOf(learners),
                    List.copyOf(outgoing),
                    List.copyOf(learnersNext),
                    autoLeave);
            return new Configuration(next, members, newMember);
        }

        /**
         * Checks that all members have a progress, no voter is a learner, and {@code learnersNext} are outgoing voters.
         */
        private void checkSound() {
            for (Set<Long> named : List.of(incoming, outgoing, learners, learnersNext)) {
                named.forEach(id -> require(members.containsKey(id), "no replication state for member " + id));
            }
            for (long id : learnersNext) {
                require(outgoing.contains(id), id + " is a pending learner, but not a voter in the outgoing config");
                require(!member(id).isLearner(), id + " is a pending learner, but is already a learner");
            }
            for (long id : learners) {
                require(!outgoing.contains(id) && !incoming.contains(id), id + " is both voter and learner");
                require(member(id).isLearner(), "learner " + id + " has the replication state of a voter");
            }
            require(
                    !outgoing.isEmpty() || learnersNext.isEmpty(),
                    "pending learners are only allowed in a joint config");
        }
    }
}
