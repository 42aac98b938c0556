package io.lightraft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.MutantLoader.Episode;
import io.lightraft.node.MutantLoader.Script;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Shows that each rule of read leases is needed, and that the tests would notice its loss. */
class PlantedLeaseBugTests {

    private static final int MAX_SEEDS = 500;

    @ParameterizedTest
    @EnumSource
    void changesAPlaceThatIsStillThere(PlantedLeaseBug bug) {
        MutantLoader.plant(bug.source, bug.original, bug.replacement);
    }

    @Tag("thorough")
    @ParameterizedTest
    @EnumSource
    void causesAStaleReadInItsScript(PlantedLeaseBug bug) throws ReflectiveOperationException {
        Script script = new Script(LeaseSafetyTests.class.getName(), bug.script);
        MutantLoader mutant = mutant(bug);

        script.run(getClass().getClassLoader());
        assertThatThrownBy(() -> script.run(mutant)).hasMessageContaining(StaleReadChecker.STALE);
    }

    @Tag("thorough")
    @ParameterizedTest
    @EnumSource(names = {"A_COMMIT_DOES_NOT_WAIT_FOR_HOLDERS", "A_NEW_LEADER_DOES_NOT_WAIT"})
    void isAlsoFoundByRandomFaults(PlantedLeaseBug bug) {
        MutantLoader mutant = mutant(bug);

        assertThat(mutant.assertCaught(bug.name(), Episode.WITH_LEASES, MAX_SEEDS))
                .hasMessageContaining(StaleReadChecker.STALE);
    }

    private static MutantLoader mutant(PlantedLeaseBug bug) {
        return MutantLoader.of(bug.source, bug.original, bug.replacement);
    }
}
