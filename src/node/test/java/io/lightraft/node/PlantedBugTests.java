package io.lightraft.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.MutantLoader.Episode;
import io.lightraft.node.MutantLoader.Script;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that the tests find bugs: the simulation must catch each planted one, or a script if it shows too rarely. */
class PlantedBugTests {

    /** Only one episode in about a thousand shows these bugs, so any change of the traces could hide them. */
    private static final Map<PlantedBug, Script> SCRIPTS = Map.of(
            PlantedBug.A_READ_JOINS_A_ROUND_THAT_IS_UNDER_WAY,
            new Script("io.lightraft.node.read.LinearizableReadsTests", "aReadDoesNotJoinARoundThatIsUnderWay"),
            PlantedBug.A_HEARTBEAT_OF_AN_EARLIER_ROUND_CONFIRMS_A_READ,
            new Script("io.lightraft.node.LinearizableReadTests", "aLateAnswerToAnEarlierRoundConfirmsNoRead"));

    static Stream<PlantedBug> scripted() {
        return SCRIPTS.keySet().stream().sorted();
    }

    static Stream<PlantedBug> simulated() {
        return Stream.of(PlantedBug.values()).filter(bug -> !SCRIPTS.containsKey(bug));
    }

    @ParameterizedTest
    @EnumSource
    void changesAPlaceThatIsStillThere(PlantedBug bug) {
        MutantLoader.plant(bug.source, bug.original, bug.replacement);
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("scripted")
    void isCaughtByItsScript(PlantedBug bug) throws ReflectiveOperationException {
        Script script = SCRIPTS.get(bug);
        MutantLoader mutant = MutantLoader.of(bug.source, bug.original, bug.replacement);

        script.run(getClass().getClassLoader());
        assertThatThrownBy(() -> script.run(mutant)).isInstanceOf(AssertionError.class);
    }

    @Tag("thorough")
    @ParameterizedTest
    @MethodSource("simulated")
    @Execution(ExecutionMode.CONCURRENT)
    void isCaught(PlantedBug bug) {
        MutantLoader mutant = MutantLoader.of(bug.source, bug.original, bug.replacement);

        mutant.assertCaught(bug.name(), Episode.PLAIN, MAX_SEEDS);
    }

    /** Over ten times what any bug needs, so that other traces find it too. */
    private static final int MAX_SEEDS = 5000;
}
