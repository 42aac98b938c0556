package io.lightraft.cli.offline;

import io.lightraft.app.start.StartupFailure;
import io.lightraft.cli.command.Subcommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import picocli.CommandLine.Option;
import picocli.CommandLine.Unmatched;

/** Common code of {@code recover} and {@code skip}: finds the stopped node, and explains failures. */
abstract class OfflineCommand extends Subcommand {

    @Option(names = "--node.index", paramLabel = "N", description = "The node, which must be stopped.")
    private @Nullable String nodeIndex;

    /** Spring Boot properties are accepted as for a start, so that the same arguments can be used. */
    @Unmatched
    private List<String> others = new ArrayList<>();

    private @Nullable OfflineNode node;

    /** Does the work, and returns the exit code. */
    abstract int run(OfflineNode node) throws IOException, InterruptedException;

    @Override
    protected int run() throws IOException, InterruptedException {
        if (nodeIndex != null) {
            others.add("--node.index=" + nodeIndex);
        }
        OfflineNode chosen = OfflineNode.of(name(), startOptions(others));
        node = chosen;
        MDC.put("node", Integer.toString(chosen.index()));
        try {
            return run(chosen);
        } finally {
            chosen.keepOwner();
            MDC.remove("node");
        }
    }

    @Override
    protected final String describe(Exception failure) {
        return node == null
                ? super.describe(failure)
                : name() + " failed: " + StartupFailure.of(failure, node.node()).line();
    }
}
