package io.lightraft.server.shell;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import io.lightraft.sql.command.Column;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Prints a replica's status as tables, for {@code .status} and {@code .nodes}, with the names of {@code /actuator/raft}.
 * What a node can't know is NULL.
 */
final class StatusTables {

    private StatusTables() {}

    static void status(ReplicaStatus status, ResultPrinter table) throws IOException {
        table.columns(columns("property", "value"));
        row(table, "nodeId", status.nodeId().index());
        row(table, "role", status.role().name());
        row(table, "term", status.term());
        NodeId leader = status.leaderId();
        row(table, "leaderId", leader == null ? null : leader.index());
        row(table, "commitIndex", status.commitIndex());
        row(table, "lastApplied", status.lastApplied());
        row(table, "lastLogIndex", status.lastLogIndex());
        row(table, "firstLogIndex", status.firstLogIndex());
        row(table, "snapshotIndex", status.snapshotIndex());
        row(table, "ready", yesOrNo(status.ready()));
        row(table, "failure", status.failure());
        row(table, "impediment", status.impediment());
        table.endOfRows();
    }

    static void nodes(ReplicaStatus status, ResultPrinter table) throws IOException {
        table.columns(columns(
                "nodeId",
                "clientAddress",
                "rpcAddress",
                "httpAddress",
                "voter",
                "leader",
                "reachable",
                "matchIndex",
                "lag"));
        for (MemberStatus each : status.members()) {
            Member member = each.member();
            row(
                    table,
                    member.nodeId().index(),
                    member.clientAddress(),
                    member.rpcAddress(),
                    member.httpAddress(),
                    yesOrNo(each.voter()),
                    yesOrNo(each.leader()),
                    yesOrNo(each.reachable()),
                    each.matchIndex(),
                    each.lag());
        }
        table.endOfRows();
    }

    private static List<Column> columns(String... names) {
        return Stream.of(names).map(name -> new Column(name, null)).toList();
    }

    private static void row(ResultPrinter table, @Nullable Object... values) throws IOException {
        table.row(values);
    }

    private static @Nullable String yesOrNo(@Nullable Boolean value) {
        return value == null ? null : value ? "yes" : "no";
    }
}
