package io.lightraft.server.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.UpgradePolicy;
import io.lightraft.server.console.ClusterState.Node;
import io.lightraft.sql.command.Rules;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The version of the rules that is in force, and when the next one begins.
 *
 * @param next the newest version that the asked node knows; null if it is in force
 * @param nextAt when the starter's wait for the next version ends; null if it has not begun, or there is none
 * @param olderNodes the members whose release doesn't know the next version
 * @param summary all this in a sentence or two
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RulesState(
        int inForce, @Nullable Integer next, @Nullable String nextAt, List<NodeId> olderNodes, String summary) {

    static RulesState of(int inForce, List<Node> nodes, UpgradePolicy policy) {
        int next = Rules.NEWEST.version();
        String present = "Rules " + inForce + " are in force.";
        if (inForce >= next) {
            return new RulesState(inForce, null, null, List.of(), present);
        }
        List<NodeId> older = nodes.stream()
                .filter(node -> isOlder(node.report(), next))
                .map(Node::nodeId)
                .toList();
        Optional<String> time = policy.endOfWait(next)
                .filter(end -> older.isEmpty())
                .map(end -> end.truncatedTo(ChronoUnit.SECONDS))
                .map(Instant::toString);
        String when = time.map(end -> "begin at " + end).orElseGet(() -> waitFor(older));
        return new RulesState(inForce, next, time.orElse(null), older, present + " Rules " + next + " " + when + ".");
    }

    private static boolean isOlder(@Nullable NodeReport report, int version) {
        return report != null && report.newestRules() < version;
    }

    private static String waitFor(List<NodeId> older) {
        return older.isEmpty()
                ? "wait until the leader has heard from all nodes"
                : older.stream()
                        .map(id -> "node " + id)
                        .collect(Collectors.joining(" and ", "wait for the upgrade of ", ""));
    }
}
