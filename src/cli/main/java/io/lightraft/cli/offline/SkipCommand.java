package io.lightraft.cli.offline;

import io.lightraft.app.config.StartupException;
import io.lightraft.cli.command.ExitCode;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The command {@code skip --index=N --node.index=I}: makes the stopped node I apply log entry N as a no-op. It is the
 * last resort against an entry that stops every node. All nodes must skip the entry; a node that skips it alone goes
 * into quarantine.
 */
@Command(
        name = "skip",
        description = {"Make a stopped node skip a log entry that no release can read.", "Run it for every node."})
public final class SkipCommand extends OfflineCommand {

    @Option(names = "--index", paramLabel = "ENTRY", description = "The index of the log entry.")
    private String entry = "";

    @Override
    protected int run() throws IOException, InterruptedException {
        if (!entry.matches("[1-9]\\d{0,17}")) {
            throw new StartupException("skip needs --index=N, the index of the entry that stops the node");
        }
        return super.run();
    }

    @Override
    int run(OfflineNode node) {
        long index = Long.parseLong(entry);
        try (DurableLog log = node.openLog()) {
            if (index > log.lastIndex()) {
                out.println("the log of node " + node.index() + " ends at index " + log.lastIndex() + "; entry " + index
                        + " has not arrived from the other nodes yet");
            }
            SqliteStateMachine.skip(node.database(), node.cluster().initialLimits(), index);
        }
        out.println("node " + node.index() + " will apply entry " + index
                + " as a no-op. Run the same command for every other node, then start them.");
        return ExitCode.DONE;
    }
}
