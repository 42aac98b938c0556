package io.lightraft.server.console;

import io.lightraft.sql.RequestLog;
import io.lightraft.sql.SlowStatements.SlowStatement;
import io.lightraft.sql.stats.StatementStats;
import io.lightraft.sql.stats.StatementTotals;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Answers the questions that nodes ask each other for the console, as JSON: {@code {"question":"REPORT"}}. Thread-safe. */
public final class NodeQuestions {

    /** The path of these questions on the rpc port. */
    public static final String PATH = "/raft/console";

    enum Question {
        REPORT,
        SLOW_STATEMENTS,
        STATEMENTS
    }

    private record Request(Question question) {}

    /**
     * @param slowMillis the duration from which a statement counts as slow; null if none ever does
     */
    record SlowAnswer(@Nullable Long slowMillis, List<SlowStatement> statements) {}

    record StatementsAnswer(List<StatementTotals> statements) {}

    private final NodeReporter reporter;
    private final RequestLog requests;
    private final StatementStats replays;

    /** @param replays what this node has spent as the leader on running statements of transactions again */
    public NodeQuestions(NodeReporter reporter, RequestLog requests, StatementStats replays) {
        this.reporter = reporter;
        this.requests = requests;
        this.replays = replays;
    }

    byte[] ask(Question question) {
        return JsonMapper.shared().writeValueAsBytes(new Request(question));
    }

    /**
     * Answers a question. Both are JSON.
     *
     * @throws IOException if there is no answer, for example because the question is from a later release
     */
    public byte[] answer(byte[] request) throws IOException {
        try {
            return JsonMapper.shared()
                    .writeValueAsBytes(answer(JsonMapper.shared()
                            .readValue(request, Request.class)
                            .question()));
        } catch (RuntimeException e) {
            throw new IOException("this release can't answer the status request: " + e.getMessage(), e);
        }
    }

    private Object answer(Question question) throws IOException {
        return switch (question) {
            case REPORT -> reporter.report();
            case SLOW_STATEMENTS -> {
                Duration slow = requests.slow();
                yield new SlowAnswer(
                        slow == null ? null : slow.toMillis(),
                        requests.slowStatements().newest());
            }
            case STATEMENTS ->
                new StatementsAnswer(StatementTotals.sum(
                        Stream.concat(requests.statementStats().totals().stream(), replays.totals().stream())));
        };
    }

    <A> A read(byte[] answer, Class<A> type) throws IOException {
        try {
            return JsonMapper.shared().readValue(answer, type);
        } catch (RuntimeException e) {
            throw new IOException("this release can't parse the other node's status: " + e.getMessage(), e);
        }
    }
}
