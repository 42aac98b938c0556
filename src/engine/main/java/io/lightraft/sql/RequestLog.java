package io.lightraft.sql;

import io.lightraft.common.DurationStats;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.api.UserLimits;
import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.stats.StatementStats;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.text.StatementShape;
import io.lightraft.sql.text.TransactionControl;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records clients' requests as the clients saw them: how many there were, how they ended, and how long they took. Slow
 * requests are logged and added to {@link #slowStatements}. Statements that arrived together count as one request.
 * Thread-safe.
 */
public final class RequestLog {

    /** The logger for slow requests. It has its own name so that it can be routed separately. */
    private static final Logger log = LoggerFactory.getLogger("io.lightraft.slow");

    private static final int MAX_SHOWN_CHARS = 200;
    private static final long NEVER_SLOW = Long.MAX_VALUE;

    public enum Purpose {
        READ,
        WRITE,
        /** Neither a read nor a write: BEGIN, ROLLBACK, settings. */
        OTHER;

        private static Purpose of(List<ParsedStatement> statements) {
            Purpose purpose = OTHER;
            for (ParsedStatement statement : statements) {
                if (writes(statement)) {
                    return WRITE;
                }
                if (reads(statement.kind())) {
                    purpose = READ;
                }
            }
            return purpose;
        }

        private static boolean writes(ParsedStatement statement) {
            return statement.kind() == Kind.WRITE
                    || statement.kind() == Kind.TEMPORARY
                    || statement.kind() == Kind.INDEX_BUILD
                    || statement.control().kind() == TransactionControl.Kind.COMMIT;
        }

        private static boolean reads(Kind kind) {
            return kind == Kind.READ || kind == Kind.LOCAL_READ || kind == Kind.CHANGES;
        }
    }

    public enum Outcome {
        DONE,
        /** The request is at fault. */
        FAILED,
        /** Nothing was done, or not in time. The same request may succeed later. */
        REFUSED,
        /** A write may or may not have been done. */
        UNKNOWN;

        static Outcome of(int errorCode) {
            return switch (ErrorCode.general(errorCode)) {
                case SqlErrors.NOT_DONE,
                        SqlErrors.BUSY,
                        SqlErrors.BUSY_SNAPSHOT,
                        SqlErrors.INTERRUPT,
                        SqlErrors.TIMED_OUT -> REFUSED;
                case SqlErrors.OUTCOME_UNKNOWN -> UNKNOWN;
                default -> FAILED;
            };
        }

        private static Outcome of(ReplicaException e) {
            return of(ErrorCode.of(e));
        }
    }

    interface Request {
        Outcome perform() throws IOException;
    }

    private final long slowNanos;
    private final Map<Purpose, Map<Outcome, DurationStats>> durations = new EnumMap<>(Purpose.class);
    private final Latencies writes = new Latencies();
    private final SlowStatements slowStatements;
    private final StatementStats statementStats;

    /**
     * Creates an empty log.
     *
     * @param slow the duration from which a request is logged as slow; zero to log none
     * @param isInSchema see {@link StatementShape#of}
     */
    public RequestLog(Duration slow, Predicate<String> isInSchema) {
        slowStatements = new SlowStatements(isInSchema);
        statementStats = new StatementStats(isInSchema);
        slowNanos = slow.isZero() ? NEVER_SLOW : slow.toNanos();
        for (Purpose purpose : Purpose.values()) {
            Map<Outcome, DurationStats> ofPurpose = new EnumMap<>(Outcome.class);
            for (Outcome outcome : Outcome.values()) {
                ofPurpose.put(outcome, new DurationStats());
            }
            durations.put(purpose, ofPurpose);
        }
    }

    public DurationStats durations(Purpose purpose, Outcome outcome) {
        return Objects.requireNonNull(
                Objects.requireNonNull(durations.get(purpose)).get(outcome));
    }

    /** How long the successful writes took. */
    public Latencies writes() {
        return writes;
    }

    public SlowStatements slowStatements() {
        return slowStatements;
    }

    /** The calls of this node's clients, by shape. */
    public StatementStats statementStats() {
        return statementStats;
    }

    /** The duration from which a request counts as slow, or null if none ever does. */
    public @Nullable Duration slow() {
        return slowNanos == NEVER_SLOW ? null : Duration.ofNanos(slowNanos);
    }

    Outcome measure(Session session, List<ParsedStatement> statements, Request request) throws IOException {
        long start = System.nanoTime() - session.waitedNanos();
        long heldUpBefore = session.heldUpNanos();
        Outcome outcome = Outcome.FAILED;
        UserLimits limits = session.limits();
        try {
            limits.begin();
            try {
                outcome = request.perform();
                return outcome;
            } finally {
                limits.end();
            }
        } catch (ReplicaException e) {
            outcome = Outcome.of(e);
            throw e;
        } catch (SqlFailure e) { // from a sink that gives up at the first failure
            outcome = Outcome.of(e.code());
            throw e;
        } finally {
            long nanos = System.nanoTime() - session.waitedNanos() - start;
            add(session, statements, outcome, nanos, session.heldUpNanos() - heldUpBefore);
        }
    }

    /** Records a query that has succeeded without waiting, and that its caller has timed. */
    void addQuery(Session session, ParsedStatement query, long nanos, long rows) {
        statementStats.addCall(query.text(), nanos, 0, rows);
        add(session, List.of(query), Outcome.DONE, nanos, 0);
    }

    private void add(
            Session session, List<ParsedStatement> statements, Outcome outcome, long nanos, long waitingNanos) {
        Purpose purpose = Purpose.of(statements);
        durations(purpose, outcome).add(nanos);
        if (purpose == Purpose.WRITE && outcome == Outcome.DONE) {
            writes.add(nanos);
        }
        if (nanos >= slowNanos) {
            logSlow(session, statements, outcome, nanos, waitingNanos);
        }
    }

    /** Logs a slow request. Its values are left out, as they are private. */
    private void logSlow(
            Session session, List<ParsedStatement> statements, Outcome outcome, long nanos, long waitingNanos) {
        SqlText first = statements.get(0).text();
        String ended = outcome.name().toLowerCase(Locale.ROOT);
        StatementShape shape = slowStatements.add(
                first.given(), statements.size(), nanos, waitingNanos, ended, System.currentTimeMillis());
        String more = statements.size() > 1 ? " (and " + (statements.size() - 1) + " more)" : "";
        log.info(
                "slow: {} ms, {}, for {}: {}{}",
                TimeUnit.NANOSECONDS.toMillis(nanos),
                ended,
                session.user(),
                oneShortLine(shape.sql()),
                more);
    }

    private static String oneShortLine(String sql) {
        String start = sql.substring(0, Math.min(sql.length(), MAX_SHOWN_CHARS)).replaceAll("[\\s\\p{Cntrl}]+", " ");
        return sql.length() > MAX_SHOWN_CHARS ? start + "…" : start;
    }
}
