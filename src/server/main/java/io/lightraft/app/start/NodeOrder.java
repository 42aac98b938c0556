package io.lightraft.app.start;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.app.config.StartupException;
import io.lightraft.common.HostPort;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.state.StateMachine.AppliedPosition;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.connection.NativeLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Refuses to start a node whose number has changed. The number is its position in the configuration, so deleting or
 * inserting an entry renumbers the later nodes. They would start without their data, or at another node's address.
 */
public final class NodeOrder {

    /** A member whose recorded address is configured for another node. */
    private record Shift(Member member, int position) {

        int number() {
            return member.nodeId().index();
        }
    }

    private NodeOrder() {}

    /** Checks against the node's file without opening it for use, and so without its write-ahead log. */
    static void checkFile(ClusterConfig cluster, NodeConfig node) {
        check(
                cluster,
                node,
                recorded(cluster, node.index())
                        .flatMap(state -> state.members().stream())
                        .toList());
    }

    /**
     * Checks against the members in the node's data.
     *
     * @param own empty if the node has no data. The newest data in its directory counts then, as that may be its own
     */
    public static void check(ClusterConfig cluster, NodeConfig node, List<Member> own) {
        List<Member> members = own.isEmpty() ? inDirectory(cluster) : own;
        List<Shift> shifts = shifts(cluster, members);
        // Members that have only exchanged their addresses find each other.
        boolean isExchange = shifts.stream()
                .allMatch(shift -> shift.number() < cluster.nodes().size()
                        && members.stream().anyMatch(member -> member.nodeId().index() == shift.position));
        for (Shift shift : shifts) {
            boolean concernsNode = shift.position == node.index() || shift.number() == node.index();
            if (concernsNode && (!isExchange || own.isEmpty())) {
                throw new StartupException("node " + node.index() + " can't start: " + cluster.file() + " has "
                        + shift.member.rpcAddress() + " as node " + shift.position + ", but the cluster has it as node "
                        + shift.number() + ". Nodes are numbered by their order there, so a removed node must keep"
                        + " its place, and a new one goes last. Restore the earlier order (docs/members.md)");
            }
        }
    }

    private static List<Shift> shifts(ClusterConfig cluster, List<Member> members) {
        List<Shift> shifts = new ArrayList<>();
        for (Member member : members) {
            for (Member configured : cluster.members()) {
                if (!configured.nodeId().equals(member.nodeId())
                        && !member.rpcAddress().isEmpty()
                        && HostPort.canonical(member.rpcAddress())
                                .equals(HostPort.canonical(configured.rpcAddress()))) {
                    shifts.add(new Shift(member, configured.nodeId().index()));
                }
            }
        }
        return shifts;
    }

    private static List<Member> inDirectory(ClusterConfig cluster) {
        return cluster.driver().nodesWithData().stream()
                .flatMap(index -> recorded(cluster, index))
                .max(Comparator.comparingLong(AppliedPosition::index))
                .map(AppliedPosition::members)
                .orElse(List.of());
    }

    private static Stream<AppliedPosition> recorded(ClusterConfig cluster, int node) {
        Path file = cluster.driver().database(node);
        if (!Files.exists(file)) {
            return Stream.empty();
        }
        NativeLibrary.load(cluster.driver().directory());
        try {
            return Stream.of(DatabaseCopies.peek(file));
        } catch (IOException unreadable) {
            return Stream.empty(); // it is in use, or its own node will report the damage
        }
    }
}
