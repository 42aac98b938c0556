package io.lightraft;

import java.net.SocketTimeoutException;
import java.net.http.HttpTimeoutException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Prints a thread dump when a test times out, as its own stack shows only the client. JUnit finds this listener by itself. */
public final class ThreadDumps implements TestExecutionListener {

    private static final List<Class<?>> TIMEOUTS = List.of(
            TimeoutException.class,
            ConditionTimeoutException.class,
            HttpTimeoutException.class,
            SocketTimeoutException.class);

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getThrowable().filter(ThreadDumps::isTimeout).isPresent()) {
            System.out.println("THREAD DUMP after the timeout of " + test.getUniqueId() + "\n" + dump());
        }
    }

    static boolean isTimeout(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> TIMEOUTS.stream().anyMatch(type -> type.isInstance(cause)));
    }

    /** Shows each stack once, as hundreds of idle threads have the same. */
    static String dump() {
        Map<String, String> namesByStack = Thread.getAllStackTraces().entrySet().stream()
                .collect(Collectors.groupingBy(
                        thread -> format(thread.getValue()),
                        Collectors.mapping(thread -> thread.getKey().getName(), Collectors.joining(", "))));
        return namesByStack.entrySet().stream()
                .map(group -> group.getValue() + group.getKey())
                .sorted()
                .collect(Collectors.joining("\n"));
    }

    private static String format(StackTraceElement[] stack) {
        return Arrays.stream(stack).map(frame -> "\n\tat " + frame).collect(Collectors.joining());
    }
}
