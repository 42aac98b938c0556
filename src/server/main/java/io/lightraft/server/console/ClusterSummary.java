package io.lightraft.server.console;

import io.lightraft.common.NodeId;
import io.lightraft.server.console.ClusterState.Node;
import io.lightraft.server.console.ClusterState.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sums up the state of a cluster in a sentence or two.
 *
 * @param leader null if there is no leader, or no majority that could follow one
 */
record ClusterSummary(State state, String words, @Nullable Leader leader) {

    record Leader(NodeId nodeId, long term) {}

    /**
     * Sums up the reports of the members.
     *
     * @param nodes all members
     * @param own the report of the node that was asked; null if it could not make one
     */
    static ClusterSummary of(List<Node> nodes, @Nullable NodeReport own) {
        if (nodes.isEmpty()) {
            String why = own == null || own.problems().isEmpty()
                    ? "it has not joined a cluster yet"
                    : own.problems().get(0);
            return new ClusterSummary(State.DOWN, "This node is not serving requests: " + why + ".", null);
        }
        long voters = nodes.stream().filter(Node::votes).count();
        long present =
                nodes.stream().filter(node -> node.votes() && node.isPresent()).count();
        Leader leader = leader(nodes);
        if (present <= voters / 2) {
            return new ClusterSummary(
                    State.DOWN,
                    "No quorum: " + present + " of " + voters + (voters == 1 ? " voter answers" : " voters answer")
                            + ", so nothing can be written.",
                    null);
        } else if (leader == null) {
            return new ClusterSummary(State.DOWN, "No leader: " + whyNobodyLeads(nodes) + ".", null);
        }
        List<String> troubles = troubles(nodes, leader);
        if (troubles.isEmpty()) {
            return new ClusterSummary(
                    State.GOOD,
                    nodes.size() == 1 ? "The only node is up." : nodes.size() + " of " + nodes.size() + " nodes agree.",
                    leader);
        }
        long agreeing = nodes.stream().filter(node -> agrees(node, leader)).count();
        String words = agreeing + " of " + nodes.size() + (nodes.size() == 1 ? " node is up; " : " nodes agree; ")
                + String.join("; ", troubles) + ".";
        boolean lastOnes = present < voters && present - 1 <= voters / 2;
        return new ClusterSummary(
                State.IMPAIRED, lastOnes ? words + " If one more fails, nothing can be written." : words, leader);
    }

    /** The leader according to the nodes with the newest term: a deposed one may not know it yet. */
    private static @Nullable Leader leader(List<Node> nodes) {
        Leader leader = null;
        for (Node node : nodes) {
            NodeReport report = node.report();
            NodeId led = report == null ? null : report.leaderId();
            if (report != null && led != null && (leader == null || report.term() > leader.term())) {
                leader = new Leader(led, report.term());
            }
        }
        Leader found = leader;
        return nodes.stream()
                        .anyMatch(node -> found != null && node.nodeId().equals(found.nodeId()) && node.isPresent())
                ? found
                : null;
    }

    private static String whyNobodyLeads(List<Node> nodes) {
        return nodes.stream()
                .map(Node::report)
                .filter(report -> report != null && report.isDown())
                .map(report -> name(report.nodeId())
                        + (report.problems().isEmpty() ? " is not serving requests" : " says: " + firstProblem(report)))
                .findFirst()
                .or(() -> nodes.stream()
                        .filter(node -> node.fault() != null)
                        .map(node -> name(node.nodeId()) + " says: " + node.fault())
                        .findFirst())
                .orElse("an election is in progress");
    }

    private static List<String> troubles(List<Node> nodes, Leader leader) {
        List<String> troubles = new ArrayList<>();
        Map<String, List<String>> said = new LinkedHashMap<>();
        for (Node node : nodes) {
            NodeReport report = node.report();
            String name = name(node.nodeId());
            if (report == null && node.fault() != null) {
                troubles.add(name + " says: " + node.fault());
            } else if (report == null) {
                troubles.add(name
                        + (node.connected() ? " is connected, but does not report its status" : " does not answer"));
            } else if (node.behind() > 0) {
                troubles.add(String.format(
                        Locale.ROOT,
                        "%s is %,d %s behind%s",
                        name,
                        node.behind(),
                        node.behind() == 1 ? "entry" : "entries",
                        node.fault() == null ? "" : ": " + node.fault()));
            } else if (!report.problems().isEmpty()) {
                said.computeIfAbsent(firstProblem(report), problem -> new ArrayList<>())
                        .add(name);
            } else if (!agrees(node, leader)) {
                troubles.add(name + " follows another leader");
            }
        }
        said.forEach((problem, names) -> troubles.add((names.size() == 1
                        ? names.get(0) + " says: "
                        : names.size() == nodes.size() ? "all say: " : String.join(" and ", names) + " say: ")
                + problem));
        return troubles;
    }

    private static boolean agrees(Node node, Leader leader) {
        NodeReport report = node.report();
        return report != null
                && report.isUp()
                && report.term() == leader.term()
                && leader.nodeId().equals(report.leaderId());
    }

    private static String name(NodeId nodeId) {
        return "node " + nodeId;
    }

    /** The first problem of a node, without a full stop, as more may follow. */
    private static String firstProblem(NodeReport report) {
        return report.problems().get(0).replaceFirst("\\.$", "");
    }
}
