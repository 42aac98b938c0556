package io.lightraft.server.console;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.UpgradePolicy;
import io.lightraft.server.console.ClusterState.Node;
import io.lightraft.server.console.NodeQuestions.Question;
import io.lightraft.server.console.NodeQuestions.SlowAnswer;
import io.lightraft.server.console.NodeQuestions.StatementsAnswer;
import io.lightraft.sql.QueryPlans;
import io.lightraft.sql.SlowStatements.SlowStatement;
import io.lightraft.sql.stats.StatementTotals;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/** Collects the reports of all nodes for the console, on demand and at most once a second. Thread-safe. */
public final class ClusterView {

    /**
     * The slow statements of one node.
     *
     * @param slowMillis the duration from which a statement counts as slow on that node; null if none ever does
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record NodeSlowStatements(
            NodeId nodeId, @Nullable Long slowMillis, List<SlowStatement> statements) {}

    /**
     * The slow statements of all nodes.
     *
     * @param unanswered the members that gave no answer
     */
    public record SlowStatementReport(List<NodeId> unanswered, List<NodeSlowStatements> nodes) {}

    private final String cluster;
    private final NodeAnswers answers;
    private final QueryPlans plans;
    private final IntSupplier rulesInForce;
    private final UpgradePolicy upgrades;
    private final SharedAnswer<ClusterState> state = new SharedAnswer<>(this::readState, System::nanoTime);
    private final SharedAnswer<SlowStatementReport> slow =
            new SharedAnswer<>(this::readSlowStatements, System::nanoTime);
    private final SharedAnswer<StatementReport> statements = new SharedAnswer<>(this::readStatements, System::nanoTime);
    /** The commit index at the previous poll, used to find the nodes that lag. */
    private long committedBefore;

    /** Creates the view of the cluster with this name. */
    public ClusterView(
            String cluster, NodeAnswers answers, QueryPlans plans, IntSupplier rulesInForce, UpgradePolicy upgrades) {
        this.rulesInForce = rulesInForce;
        this.upgrades = upgrades;
        this.cluster = cluster;
        this.answers = answers;
        this.plans = plans;
    }

    public ClusterState state() {
        return state.get();
    }

    public SlowStatementReport slowStatements() {
        return slow.get();
    }

    public StatementReport statements() {
        return statements.get();
    }

    private ClusterState readState() {
        ReplicaStatus now = answers.status();
        Map<NodeId, @Nullable NodeReport> reports = answers.ask(now, Question.REPORT, NodeReport.class);
        long committed = highestCommitIndex(reports);
        List<Node> nodes = now.members().stream()
                .map(member -> {
                    NodeReport report = reports.get(member.member().nodeId());
                    return Node.of(
                            member,
                            entriesBehind(report, committed),
                            now.faultOf(member.member().nodeId()),
                            report);
                })
                .toList();
        committedBefore = committed;
        ClusterSummary summary = ClusterSummary.of(nodes, reports.get(now.nodeId()));
        ClusterSummary.Leader leader = summary.leader();
        NodeId leaderId = leader == null ? null : leader.nodeId();
        long term = leader == null ? now.term() : leader.term();
        return new ClusterState(
                cluster,
                now.nodeId(),
                System.currentTimeMillis(),
                summary.state(),
                summary.words(),
                leaderId,
                term,
                BuildCommit.ID,
                RulesState.of(rulesInForce.getAsInt(), nodes, upgrades),
                unanswered(reports),
                nodes);
    }

    /** A node lags only if it lacks what was committed at the previous poll: newer entries may be on their way. */
    private long entriesBehind(@Nullable NodeReport report, long committed) {
        if (report == null || report.lastApplied() >= committedBefore) {
            return 0;
        }
        return committed - report.lastApplied();
    }

    private static long highestCommitIndex(Map<NodeId, @Nullable NodeReport> reports) {
        long highest = 0;
        for (NodeReport report : reports.values()) {
            if (report != null) {
                highest = Math.max(highest, report.commitIndex());
            }
        }
        return highest;
    }

    private SlowStatementReport readSlowStatements() {
        ReplicaStatus now = answers.status();
        Map<NodeId, @Nullable SlowAnswer> byNode = answers.ask(now, Question.SLOW_STATEMENTS, SlowAnswer.class);
        List<NodeSlowStatements> nodes = new ArrayList<>();
        byNode.forEach((id, answer) -> {
            if (answer != null) {
                nodes.add(new NodeSlowStatements(id, answer.slowMillis(), answer.statements()));
            }
        });
        return new SlowStatementReport(unanswered(byNode), nodes);
    }

    private StatementReport readStatements() {
        Map<NodeId, @Nullable StatementsAnswer> byNode =
                answers.ask(answers.status(), Question.STATEMENTS, StatementsAnswer.class);
        List<StatementTotals> counts = new ArrayList<>();
        for (StatementsAnswer answer : byNode.values()) {
            if (answer != null) {
                counts.addAll(answer.statements());
            }
        }
        return StatementReport.of(unanswered(byNode), counts.stream(), plans);
    }

    private static List<NodeId> unanswered(Map<NodeId, ?> answers) {
        return answers.entrySet().stream()
                .filter(answer -> answer.getValue() == null)
                .map(Map.Entry::getKey)
                .toList();
    }
}
