package io.lightraft;

import java.util.function.Consumer;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Prints which tests did not run, and why. JUnit finds this listener by itself. Unlike an extension, it also sees
 * classes that are disabled or abort in {@code @BeforeAll}, and test factories.
 */
public final class SkippedTests implements TestExecutionListener {

    private final Consumer<String> output;

    public SkippedTests() {
        this(line -> System.out.println(line)); // looked up each time, as Surefire replaces it
    }

    SkippedTests(Consumer<String> output) {
        this.output = output;
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        report(name(test), reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() == TestExecutionResult.Status.ABORTED) {
            report(name(test), result.getThrowable().map(Throwable::getMessage).orElse("no reason is given"));
        }
    }

    void report(String what, String reason) {
        output.accept("NOT TESTED: " + what + ": " + reason);
    }

    private static String name(TestIdentifier test) {
        return test.getSource().orElse(null) instanceof MethodSource method
                ? method.getJavaClass().getSimpleName() + ", " + test.getDisplayName()
                : test.getDisplayName();
    }
}
