package io.lightraft.node.health;

import io.lightraft.node.api.Fault;
import io.lightraft.raft.api.Role;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** The one rule for readiness, handover and the choice of a successor. A pure function of the nodes' faults. */
final class HealthRule {

    /**
     * Another voter that answers the leader.
     *
     * @param appliedIndex how far it is known to have applied the log
     * @param wasSlowLeader whether it was recently slow while it led
     */
    record Voter(long id, Fault fault, long appliedIndex, long matchIndex, boolean wasSlowLeader) {}

    enum Handover {
        NONE,
        /** Keep leading until a successor has taken over. */
        TRANSFER,
        /** Stop leading now: any other leader is better, and a transfer may never finish. */
        STEP_DOWN
    }

    enum Candidacy {
        FREE,
        /** Campaign only if no other node gets elected. */
        LAST_RESORT,
        NEVER
    }

    /** @param successors the voters that should lead rather than this node if it stops leading, the best first */
    record Verdict(Fault fault, boolean ready, Handover handover, Candidacy candidacy, List<Long> successors) {}

    private static final Comparator<Voter> BEST_FIRST = Comparator.comparing(Voter::fault)
            .thenComparingLong(Voter::appliedIndex)
            .thenComparingLong(Voter::matchIndex)
            .reversed();

    private HealthRule() {}

    static Verdict judge(Set<Fault> faults, Role role, List<Voter> others) {
        Fault fault = faults.isEmpty() ? Fault.NONE : Collections.min(faults);
        List<Long> successors = others.stream()
                .filter(other -> faults.isEmpty()
                        ? maySucceed(other, Fault.NONE)
                        : faults.stream().anyMatch(own -> maySucceed(other, own)))
                .sorted(BEST_FIRST)
                .map(Voter::id)
                .toList();
        Handover handover = role == Role.LEADER ? handover(faults, successors) : Handover.NONE;
        boolean isBestLeader = role == Role.LEADER && handover == Handover.NONE;
        boolean ready = fault.keepsUp() || (fault.isSlow() && isBestLeader);
        return new Verdict(fault, ready, handover, candidacy(faults, fault), successors);
    }

    private static boolean maySucceed(Voter other, Fault own) {
        if ((own.isSlow() || own == Fault.WRONG_CLOCK) && other.wasSlowLeader()) {
            return false; // slowness that moves with the leadership is caused by the load
        }
        return other.fault() == Fault.NONE || (other.fault() == Fault.WRONG_CLOCK && own != Fault.WRONG_CLOCK);
    }

    private static Handover handover(Set<Fault> faults, List<Long> successors) {
        if (faults.contains(Fault.LOG_STALLED) || faults.contains(Fault.SEND_STALLED)) {
            return Handover.STEP_DOWN;
        } else if (successors.isEmpty()) {
            return faults.contains(Fault.QUARANTINE) ? Handover.STEP_DOWN : Handover.NONE;
        }
        return faults.isEmpty() ? Handover.NONE : Handover.TRANSFER;
    }

    private static Candidacy candidacy(Set<Fault> faults, Fault worst) {
        if (faults.contains(Fault.LOG_STALLED)) {
            return Candidacy.NEVER; // it couldn't store its own vote
        }
        // Writes that don't arrive may be the fault of the leader that is being replaced.
        return worst.keepsUp() || worst == Fault.FORWARD_STALLED ? Candidacy.FREE : Candidacy.LAST_RESORT;
    }
}
