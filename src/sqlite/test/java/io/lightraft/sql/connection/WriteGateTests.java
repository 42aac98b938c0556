package io.lightraft.sql.connection;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WriteGateTests {

    private final WriteGate gate = new WriteGate();

    @Test
    void aGenerationIsInDoubtWhileEntriesAreApplied() {
        int generation = gate.generation();
        assertThat(gate.isSurelyCurrent(generation)).isTrue();

        gate.enterToApply();
        assertThat(gate.isSurelyCurrent(generation)).isFalse();

        gate.leave();
        assertThat(gate.isSurelyCurrent(generation)).isTrue();
    }

    @Test
    void onlyTheLatestGenerationIsCurrent() {
        int first = gate.generation();
        gate.nextGeneration();

        assertThat(gate.isSurelyCurrent(first)).isFalse();
        assertThat(gate.isSurelyCurrent(gate.generation())).isTrue();
    }
}
