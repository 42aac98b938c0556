package io.lightraft.cli.offline;

import io.lightraft.app.start.StartupFailure;
import io.lightraft.cli.command.ExitCode;
import java.io.IOException;
import java.io.PrintStream;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * Common code of {@code recover} and {@code skip}: finds the node, and prints failures in one line.
 *
 * @param name the command's name, as typed
 * @param failure the prefix of the error message when the command fails
 */
record OfflineCommand(String name, String failure, PrintStream errors) {

    interface Work {

        /** Does the work, and returns the exit code. */
        int on(OfflineNode node) throws IOException, InterruptedException;
    }

    /**
     * Finds the node and runs the work on it.
     *
     * @param arguments the arguments, without the command's name and its own options
     * @return the exit code of the work, or 1 with the reason printed
     */
    int run(String[] arguments, UnaryOperator<@Nullable String> properties, Work work) {
        @Nullable OfflineNode node = null;
        try {
            node = OfflineNode.of(name, arguments, properties);
            MDC.put("node", Integer.toString(node.index()));
            return work.on(node);
        } catch (IOException | RuntimeException e) {
            errors.println(
                    node == null
                            ? String.valueOf(e.getMessage())
                            : failure + ": " + StartupFailure.of(e, node.node()).line());
            return ExitCode.FAILED;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.FAILED;
        } finally {
            if (node != null) {
                node.keepOwner();
            }
            MDC.remove("node");
        }
    }
}
