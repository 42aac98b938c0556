package io.lightraft.cli.offline;

import io.lightraft.app.config.DriverConfig;
import io.lightraft.app.config.StartupException;
import io.lightraft.cli.command.ExitCode;
import io.lightraft.common.NodeId;
import io.lightraft.node.snapshot.QuorumRecovery;
import io.lightraft.node.snapshot.SnapshotFiles;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.raft.api.ConfState;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * The command {@code recover --node.index=I [--yes]}: makes node I, which does not run, the only member of its cluster
 * after the majority is lost for good. Without {@code --yes} it only prints what it would do, and what may be lost.
 */
@Command(
        name = "recover",
        description = {
            "Make one node a cluster of its own, after a majority of the nodes is permanently lost.",
            "Without --yes, only shows what might be lost, and exits with code 2."
        })
public final class RecoverCommand extends OfflineCommand {

    private static final String YES = "--yes";
    private static final int ONLY_PRINTED = 2;

    @Option(names = YES, arity = "0", description = "Carry out the recovery.")
    private boolean confirmed;

    @Override
    int run(OfflineNode node) throws IOException, InterruptedException {
        DriverConfig driver = node.cluster().driver();
        Path quarantine = driver.quarantine(node.index());
        boolean addThemselves = node.cluster().pattern() != null;
        try (DurableLog log = node.openLog()) {
            if (Files.exists(quarantine)) {
                throw new StartupException("node " + node.index() + " is in quarantine ("
                        + Files.readString(quarantine).strip()
                        + "): its data differs from the majority's. Recover another node; if none is left, remove "
                        + quarantine + " first");
            }
            try (SqliteStateMachine state =
                    SqliteStateMachine.open(node.database(), node.cluster().initialLimits())) {
                QuorumRecovery recovery = new QuorumRecovery(
                        log,
                        SnapshotFiles.open(driver.snapshots(node.index())),
                        state,
                        state,
                        SqliteStateMachine::recoverCopy);
                if (recovery.isDone(node.node().member())) {
                    out.println("node " + node.index() + " is already the only voter. Start it; other nodes "
                            + (addThemselves ? "join automatically." : "are added with POST /admin/members."));
                    return ExitCode.DONE;
                }
                QuorumRecovery.Plan plan = recovery.plan(node.node().member(), UUID.randomUUID());
                if (plan.lastIndex() == 0) {
                    throw new StartupException("node " + node.index()
                            + " has an empty log, so there is nothing to recover. Pick a node that has data");
                }
                printPlan(node, plan);
                if (!confirmed) {
                    out.println("Nothing was changed. To recover, run the same command with " + YES + ".");
                    return ONLY_PRINTED;
                }
                recovery.carryOut(plan);
                out.println("Done. Start node " + node.index() + "; then empty the data of every other node, "
                        + (addThemselves
                                ? "and start it; it joins automatically."
                                : "start it and add it: POST /admin/members {\"nodeId\":N}."));
                return ExitCode.DONE;
            }
        }
    }

    private void printPlan(OfflineNode node, QuorumRecovery.Plan plan) {
        int index = node.index();
        out.println("node " + index + " of cluster " + node.cluster().name() + ", data at " + node.database());
        out.println("  last entry of its log:   term " + plan.lastTerm() + ", index " + plan.lastIndex());
        out.println("  known as committed:      up to index " + plan.committed());
        out.println("  applied to its database: up to index " + plan.before().index());
        out.println("  members now:             " + members(plan.before().confState()));
        out.println("  members afterwards:      node " + index + " alone, from index "
                + plan.after().index() + ", term " + plan.after().term() + " on");
        long uncertain = plan.lastIndex() - plan.committed();
        out.println("All log entries are kept."
                + (uncertain == 0
                        ? ""
                        : " The last " + uncertain + " are not known to be committed; recovery commits them."));
        out.println("What may be lost: writes that the other nodes acknowledged but this node never received. If"
                + " several nodes are left, run this command for each, and recover the one whose last entry has the"
                + " highest term, then the highest index.");
        out.println("Do this only if a majority of the members is permanently lost. If they restarted with their old"
                + " data, they would form a second cluster.");
    }

    private static String members(ConfState members) {
        String voters = list(Stream.concat(members.voters().stream(), members.votersOutgoing().stream()));
        String learners = list(Stream.concat(members.learners().stream(), members.learnersNext().stream()));
        return "voters " + voters + (learners.isEmpty() ? "" : "; learners " + learners);
    }

    private static String list(Stream<Long> raftIds) {
        return raftIds.distinct()
                .sorted(Comparator.naturalOrder())
                .map(id -> NodeId.ofRaftId(id).toString())
                .collect(Collectors.joining(", "));
    }
}
