package io.lightraft.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.Fault;
import io.lightraft.node.health.HealthRule.Candidacy;
import io.lightraft.node.health.HealthRule.Handover;
import io.lightraft.node.health.HealthRule.Verdict;
import io.lightraft.node.health.HealthRule.Voter;
import io.lightraft.raft.api.Role;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HealthRuleTests {

    @ParameterizedTest
    @CsvSource(textBlock = """
            # fault,        ready, with a successor, if all have the fault, candidacy
            QUARANTINE,     false, TRANSFER,         STEP_DOWN,             LAST_RESORT
            BLOCKED,        false, TRANSFER,         NONE,                  LAST_RESORT
            LOG_STALLED,    false, STEP_DOWN,        STEP_DOWN,             NEVER
            APPLY_STALLED,  false, TRANSFER,         NONE,                  LAST_RESORT
            SEND_STALLED,   false, STEP_DOWN,        STEP_DOWN,             LAST_RESORT
            LOG_SLOW,       false, TRANSFER,         NONE,                  LAST_RESORT
            APPLY_SLOW,     false, TRANSFER,         NONE,                  LAST_RESORT
            LOW_DISK_SPACE, true,  TRANSFER,         NONE,                  FREE
            WRONG_CLOCK,    true,  TRANSFER,         NONE,                  FREE
            """)
    void eachFaultHasItsConsequences(Fault fault, boolean ready, Handover with, Handover without, Candidacy candidacy) {
        assertThat(HealthRule.judge(Set.of(fault), Role.FOLLOWER, List.of()))
                .isEqualTo(new Verdict(fault, ready, Handover.NONE, candidacy, List.of()));
        assertThat(leader(Set.of(fault), voter(2, Fault.NONE, 9)).handover()).isEqualTo(with);
        assertThat(leader(Set.of(fault), voter(2, fault, 9)).handover()).isEqualTo(without);
    }

    @Test
    void theBestSuccessorIsHealthyAndHasAppliedMost() {
        Verdict verdict = leader(
                Set.of(),
                voter(2, Fault.NONE, 5),
                voter(3, Fault.LOG_SLOW, 9),
                voter(4, Fault.WRONG_CLOCK, 9),
                voter(5, Fault.NONE, 8));

        assertThat(verdict.handover()).isEqualTo(Handover.NONE);
        assertThat(verdict.successors()).containsExactly(5L, 2L, 4L);
    }

    @Test
    void aFormerSlowLeaderTakesOverOnlyFromALeaderThatIsWorseThanSlow() {
        boolean wasSlowLeader = true;
        Voter former = new Voter(2, Fault.NONE, 9, 9, wasSlowLeader);

        assertThat(leader(Set.of(Fault.LOG_SLOW), former).handover()).isEqualTo(Handover.NONE);
        assertThat(leader(Set.of(Fault.LOG_SLOW, Fault.LOW_DISK_SPACE), former).handover())
                .isEqualTo(Handover.TRANSFER);
    }

    private static Verdict leader(Set<Fault> faults, Voter... others) {
        return HealthRule.judge(faults, Role.LEADER, List.of(others));
    }

    private static Voter voter(long id, Fault fault, long appliedIndex) {
        boolean wasSlowLeader = false;
        return new Voter(id, fault, appliedIndex, 9, wasSlowLeader);
    }
}
