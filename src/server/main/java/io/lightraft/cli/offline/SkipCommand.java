package io.lightraft.cli.offline;

import io.lightraft.cli.command.ExitCode;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The command {@code skip --index=N --node.index=I}: makes the stopped node I apply log entry N as a no-op. It is the
 * last resort against an entry that stops every node. All nodes must skip the entry; a node that skips it alone goes
 * into quarantine.
 */
public final class SkipCommand {

    public static final String NAME = "skip";

    public static final String USAGE = """
            skip --index=ENTRY --node.index=N    has node N, which has to be stopped, leave out an entry of the log that no
                                                 release can read. Give it for every node
            --lightraft.config=FILE names another file than ./lightraft.toml""";

    private static final String INDEX = "--index=";

    private final PrintStream out;
    private final PrintStream errors;

    public SkipCommand(PrintStream out, PrintStream errors) {
        this.out = out;
        this.errors = errors;
    }

    /**
     * Runs the command.
     *
     * @return the exit code: 0 if the skip was recorded, or 1 with the reason printed
     */
    public int run(String[] arguments, UnaryOperator<@Nullable String> properties) {
        List<String> others = new ArrayList<>(List.of(arguments));
        others.remove(NAME);
        String index = others.stream()
                .filter(argument -> argument.startsWith(INDEX))
                .reduce("", (earlier, later) -> later.substring(INDEX.length()));
        others.removeIf(argument -> argument.startsWith(INDEX));
        if (!index.matches("[1-9]\\d{0,17}")) {
            errors.println("skip needs --index=N, the index of the entry that stops the node");
            return ExitCode.FAILED;
        }
        return new OfflineCommand(NAME, "nothing was recorded", errors)
                .run(others.toArray(String[]::new), properties, node -> record(node, Long.parseLong(index)));
    }

    private int record(OfflineNode node, long index) {
        try (DurableLog log = node.openLog()) {
            if (index > log.lastIndex()) {
                out.println("the log of node " + node.index() + " ends at index " + log.lastIndex() + "; entry " + index
                        + " is still to come from the other nodes");
            }
            SqliteStateMachine.skip(node.database(), node.cluster().initialLimits(), index);
        }
        out.println("node " + node.index() + " will apply entry " + index
                + " as one that does nothing. Give every other node the same command, then start them.");
        return ExitCode.DONE;
    }
}
