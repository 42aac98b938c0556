package io.lightraft.app.start;

import io.lightraft.app.config.FileErrors;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.app.config.StartupException;
import io.lightraft.common.Disks;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Explains in one line why a node did not start.
 *
 * @param unexpected whether this looks like a bug: Lightraft has no message for it, so the stack trace is useful
 */
public record StartupFailure(String line, boolean unexpected) {

    /** A failed start removes what it has written, so a full disk may have this much left. */
    private static final long FULL_BYTES = 1 << 20;

    public static StartupFailure of(Throwable failure, NodeConfig node) {
        Throwable deepest = failure;
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof BindException) {
                // The port was free when Preflight checked. At the next start, Preflight will name it.
                return new StartupFailure(
                        "a port of node " + node.index()
                                + " was taken by another process during startup; start the node again",
                        false);
            }
            if (cause instanceof StartupException) {
                return new StartupFailure(oneLine(cause), false);
            }
            if (isInOwnWords(cause)) {
                return new StartupFailure("node " + node.index() + " can't start: " + oneLine(cause), false);
            }
            deepest = cause;
        }
        boolean environment = deepest instanceof IOException;
        String what = environment
                ? oneLine(FileErrors.reason(deepest))
                : deepest.getClass().getName() + ": " + oneLine(deepest);
        return new StartupFailure("node " + node.index() + " can't start: " + what, !environment);
    }

    /**
     * Like {@link #of(Throwable, NodeConfig)}, but names a full disk, which SQLite reports as any other I/O error.
     *
     * @param data the node's data directory
     */
    public static StartupFailure of(Throwable failure, NodeConfig node, Path data) {
        StartupFailure known = of(failure, node);
        if (!isFull(data)) {
            return known;
        }
        return new StartupFailure(
                known.line + "; the disk of " + data.toAbsolutePath().normalize()
                        + " is full. Free some space there, but keep the node's own files, and start it again",
                false);
    }

    private static boolean isFull(Path data) {
        try {
            return Disks.freeBytes(data) < FULL_BYTES;
        } catch (IOException unknown) {
            return false;
        }
    }

    private static boolean isInOwnWords(Throwable cause) {
        return cause.getMessage() != null && cause.getClass().getName().startsWith("io.lightraft.");
    }

    private static String oneLine(Throwable failure) {
        @Nullable String message = failure.getMessage();
        return message == null ? "no reason given" : oneLine(message);
    }

    private static String oneLine(String message) {
        return message.replaceAll("\\s*[\\r\\n]+\\s*", " ");
    }
}
