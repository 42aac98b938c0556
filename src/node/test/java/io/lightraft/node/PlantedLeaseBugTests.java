package io.lightraft.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.platform.commons.support.ReflectionSupport;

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
        Class<?> tests = mutant(bug).loadClass(LeaseSafetyTests.class.getName());
        Method script = tests.getDeclaredMethod(bug.script);

        assertThatThrownBy(() -> ReflectionSupport.invokeMethod(script, ReflectionSupport.newInstance(tests)))
                .hasMessageContaining(StaleReadChecker.STALE);
    }

    @Tag("thorough")
    @ParameterizedTest
    @EnumSource(names = {"A_COMMIT_DOES_NOT_WAIT_FOR_HOLDERS", "A_NEW_LEADER_DOES_NOT_WAIT"})
    void isAlsoFoundByRandomFaults(PlantedLeaseBug bug) {
        MutantLoader mutant = mutant(bug);

        assertThatThrownBy(() -> LongStream.rangeClosed(1, MAX_SEEDS).forEach(mutant::episodeWithLeases))
                .hasMessageContaining(StaleReadChecker.STALE);
    }

    private static MutantLoader mutant(PlantedLeaseBug bug) {
        return MutantLoader.of(bug.source, bug.original, bug.replacement);
    }
}
