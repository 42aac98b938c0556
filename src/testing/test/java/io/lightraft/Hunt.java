package io.lightraft;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs a test class on new seeds until its time is up, for {@code .ci/run hunt}. The first round runs all its tests, and
 * the later ones only those that have asked for seeds.
 */
public final class Hunt implements TestExecutionListener {

    /** The share of a test's seeds in one round. */
    private static final int PERCENT = 10;

    private final Class<?> tests;
    private final String command;
    private final PrintStream report;
    private final Deque<TestIdentifier> running = new ArrayDeque<>();
    private final Set<DiscoverySelector> seeded = new LinkedHashSet<>();
    private final Set<Long> seeds = new HashSet<>();
    private String commit = "";
    private int failures;

    /** @param command runs the test whose name follows it */
    Hunt(Class<?> tests, String command, PrintStream report) {
        this.tests = tests;
        this.command = command;
        this.report = report;
    }

    /** The arguments are the class, its seconds, the command that takes a test's name, and a file for the output. */
    public static void main(String[] arguments) throws ClassNotFoundException, IOException {
        Hunt hunt = new Hunt(Class.forName(arguments[0]), arguments[2], System.out);
        PrintStream output = new PrintStream(arguments[3], StandardCharsets.UTF_8);
        System.setOut(output);
        System.setErr(output);
        System.exit(hunt.run(Duration.ofSeconds(Long.parseLong(arguments[1]))) ? 0 : 1);
    }

    /** Returns whether all rounds have passed. */
    boolean run(Duration time) {
        long start = System.nanoTime();
        System.setProperty("seeds.percent", String.valueOf(PERCENT));
        Seeds.observe(this::drawn);
        runRound(List.of(DiscoverySelectors.selectClass(tests)));
        int rounds = 1;
        // A round is begun only if it will probably end in time.
        for (long last = 0; !seeded.isEmpty() && System.nanoTime() - start + last < time.toNanos(); rounds++) {
            long roundStart = System.nanoTime();
            runRound(List.copyOf(seeded));
            last = System.nanoTime() - roundStart;
        }
        report.printf(
                "%-36s %7d seeds in %4d rounds, %4d s, %d failed%n",
                tests.getSimpleName(),
                seeds.size(),
                rounds,
                Duration.ofNanos(System.nanoTime() - start).toSeconds(),
                failures);
        return failures == 0 && !seeds.isEmpty();
    }

    private void runRound(List<DiscoverySelector> selected) {
        commit = "%08x".formatted(new Random().nextInt());
        System.setProperty("seeds.commit", commit);
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selected)
                                .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
                                .build(),
                        this);
    }

    private synchronized void drawn(long[] some) {
        Arrays.stream(some).forEach(seeds::add);
        seeded.add(running.stream()
                .filter(test -> test.getSource().orElse(null) instanceof MethodSource)
                .reduce((inner, outer) -> outer)
                .<DiscoverySelector>map(test -> DiscoverySelectors.selectUniqueId(test.getUniqueIdObject()))
                .orElse(DiscoverySelectors.selectClass(tests)));
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        running.push(test);
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            failures++;
            Throwable failure = result.getThrowable().orElseThrow();
            failure.printStackTrace(System.out);
            report.printf(
                    "FAILED %s: %.300s%n  SEEDS_COMMIT=%s SEEDS_PERCENT=%d %s'%s'%n",
                    test.getDisplayName(),
                    failure.toString().replaceAll("\\s+", " "),
                    commit,
                    PERCENT,
                    command,
                    name());
        }
        running.pop();
    }

    /** Returns Maven's name for the test that is running. */
    private String name() {
        return running.stream()
                .flatMap(test -> test.getSource().stream())
                .filter(MethodSource.class::isInstance)
                .map(MethodSource.class::cast)
                .map(method -> method.getClassName().replaceFirst(".*\\.", "") + "#" + method.getMethodName())
                .findFirst()
                .orElse(tests.getSimpleName());
    }
}
