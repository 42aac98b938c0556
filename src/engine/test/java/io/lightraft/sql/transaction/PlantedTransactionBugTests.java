package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.LongRunning;
import io.lightraft.Seeds;
import io.lightraft.node.MutantLoader;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Constants;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

/** Shows that the tests of transactions find bugs: each planted bug must fail the test named for it, which passes without. */
@LongRunning
class PlantedTransactionBugTests {

    /** A planted race shows only if the test's threads overlap, which a busy machine may prevent in one run. */
    private static final int MAX_RUNS = 5;

    private static final int PERCENT_OF_SEEDS = 25;

    /** Several bugs may name the same test. */
    private static final Map<String, List<Throwable>> FAILURES_WITHOUT_BUG = new HashMap<>();

    @ParameterizedTest
    @EnumSource
    void changesAPlaceThatIsStillThere(PlantedTransactionBug bug) throws ClassNotFoundException {
        MutantLoader.plant(bug.source, bug.original, bug.replacement);
        test(getClass().getClassLoader(), bug);
    }

    @Tag("thorough")
    @ParameterizedTest
    @EnumSource
    void isCaught(PlantedTransactionBug bug) throws ReflectiveOperationException {
        Method test = testWith(bug.replacement, bug);

        if (!FAILURES_WITHOUT_BUG.containsKey(test.toString())) {
            FAILURES_WITHOUT_BUG.put(test.toString(), run(testWith(bug.original, bug)));
        }
        assertThat(FAILURES_WITHOUT_BUG.get(test.toString()))
                .as("failures of %s without the bug", test)
                .isEmpty();

        List<Throwable> failures = List.of();
        for (int runs = 0; runs < MAX_RUNS && failures.isEmpty(); runs++) {
            failures = run(test);
        }

        assertThat(failures).as("failures of %s", test).isNotEmpty().doesNotHaveAnyElementsOfTypes(LinkageError.class);
        Throwable cause = failures.get(0).getCause() != null ? failures.get(0).getCause() : failures.get(0);
        System.out.printf(
                "%s: caught by %s: %.200s%n",
                bug, bug.testMethod, cause.toString().replace('\n', ' '));
    }

    /** The seeds are fixed, as those of another commit could miss the bug. */
    private static Method testWith(String code, PlantedTransactionBug bug) throws ReflectiveOperationException {
        MutantLoader copy = MutantLoader.of(bug.source, bug.original, code);
        copy.loadClass(Seeds.class.getName()).getMethod("fixAt", int.class).invoke(null, PERCENT_OF_SEEDS);
        return test(copy, bug);
    }

    private static Method test(ClassLoader loader, PlantedTransactionBug bug) throws ClassNotFoundException {
        return Arrays.stream(loader.loadClass(bug.testClass).getDeclaredMethods())
                .filter(method -> method.getName().equals(bug.testMethod))
                .filter(method -> method.getReturnType() == void.class) // not the source of its arguments
                .findFirst()
                .orElseThrow(() -> new AssertionError("there is no test " + bug.testMethod));
    }

    private static List<Throwable> run(Method test) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create(LauncherConfig.builder()
                        .enableTestExecutionListenerAutoRegistration(false)
                        .build())
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectMethod(test.getDeclaringClass(), test))
                                .configurationParameter(Constants.PARALLEL_EXECUTION_ENABLED_PROPERTY_NAME, "false")
                                .build(),
                        listener);
        return listener.getSummary().getFailures().stream()
                .map(Failure::getException)
                .toList();
    }
}
