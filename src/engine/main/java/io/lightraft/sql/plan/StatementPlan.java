package io.lightraft.sql.plan;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.plan.QueuedStatement.Dependency;
import io.lightraft.sql.text.Savepoints;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.text.TransactionControl;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The statements that a client has sent, and how they depend on each other. {@link StepPlanner} divides them into steps.
 *
 * <p>Each statement is answered as if it was sent alone, after the previous one was answered. A <em>line</em> is a run of
 * statements in which each needs the success of the one before: a line typed into nc, the chained steps of a Hrana
 * batch, the statements of one SQL string.
 */
public final class StatementPlan {

    private final List<ParsedStatement> statements = new ArrayList<>();
    /** The same statements as their queue has them; empty if they came another way. */
    private final List<QueuedStatement> queued = new ArrayList<>();

    /** Marks the last statement of each line. A failure skips the rest of its line. */
    private final BitSet lines = new BitSet();

    /** Marks the last statement of each SQL string that the client sent. */
    private final BitSet strings;

    /** How all statements run, if that is known from the start. Settings before a write still run alone. */
    @Nullable
    StepKind singleStep;

    /** Whether the plan has the client's whole request, so that no related statements can follow. */
    boolean completeRequest;

    Mode mode = Mode.EACH;

    @Nullable
    IdempotencyKey key;

    private StatementPlan(List<List<ParsedStatement>> given) {
        for (List<ParsedStatement> line : given) {
            statements.addAll(line);
            lines.set(statements.size() - 1);
        }
        strings = (BitSet) lines.clone();
    }

    /** Plans the head of a session's queue, up to the first statement that has to wait for an answer. */
    public static StatementPlan ofQueue(Collection<QueuedStatement> queue, UnaryOperator<ParsedStatement> admit) {
        StatementPlan plan = new StatementPlan(List.of());
        for (QueuedStatement queued : queue) {
            if (plan.size() > 0) {
                Dependency dependency = queued.dependency();
                if (dependency == Dependency.ANSWER) {
                    break;
                }
                plan.lines.set(plan.size() - 1, dependency == Dependency.NONE);
            }
            plan.lines.set(plan.size());
            plan.strings.set(plan.size());
            plan.statements.add(admit.apply(queued.parsed()));
            plan.queued.add(queued);
        }
        return plan;
    }

    /** Plans the statements of one SQL string. */
    public static StatementPlan ofString(List<ParsedStatement> string) {
        return new StatementPlan(List.of(string));
    }

    /** Plans statements that are all read in one snapshot. */
    public static StatementPlan ofQuery(List<List<ParsedStatement>> strings) {
        StatementPlan plan = new StatementPlan(strings);
        plan.singleStep = StepKind.SNAPSHOT;
        return plan;
    }

    /**
     * Plans a request whose statements all arrive at once. It becomes one write if possible.
     *
     * @param strings the statements of each SQL string; no string is empty
     * @param atomic whether the request must be one write, which the first failure undoes
     * @param key identifies the request if it is sent again, and also requires one write; null for none
     * @throws ReplicaException.Rejected if the request has a key but can't be one write
     */
    public static StatementPlan ofRequest(
            List<List<ParsedStatement>> strings, boolean atomic, @Nullable IdempotencyKey key, Situation now)
            throws IOException {
        StatementPlan plan = new StatementPlan(strings);
        boolean script = plan.size() > strings.size();
        ParsedStatement refused = null;
        if (!atomic && plan.leavesTransactionOpen(plan.size())) {
            refused = plan.statements
                    .get(0)
                    .refused("the request begins a transaction but does not end it. Nothing was done;"
                            + " add a COMMIT.");
        } else if (atomic || key != null) {
            if (!atomic && script && strings.size() > 1) {
                throw new ReplicaException.Rejected(
                        "with an idempotency key, a string of several statements must be the only string in"
                                + " the request. Nothing was done; send it with ?transaction, or by itself.");
            }
            plan.singleStep = StepKind.ENTRY;
            plan.mode = atomic ? Mode.ATOMIC : script ? Mode.UNTIL_FAILURE : Mode.EACH;
            plan.key = key;
            List<ParsedStatement> checked = checked(plan.statements, now);
            if (key != null && checked.stream().anyMatch(statement -> statement.kind() == Kind.LOCAL_READ)) {
                throw new ReplicaException.Rejected("with an idempotency key, a request can't contain EXPLAIN or other"
                        + " statements whose result depends on the node. Nothing was done; send"
                        + " those separately.");
            }
            refused = firstRefused(checked, atomic);
            // The schema or a limit may have changed since an earlier attempt, even through that attempt.
            if (refused != null && key != null && now.hasRun(key)) {
                refused = refused.refused(
                        SqlErrors.RESULT_NOT_KEPT,
                        "this write came before with the same idempotency key and was not repeated; its result is not"
                                + " available, as it would be refused now");
            } else if (!atomic && refused != null) {
                throw new ReplicaException.Rejected(refused.text().refusal());
            }
        } else {
            boolean onlyTemporary = plan.size() == 1 && plan.statements.get(0).kind() == Kind.TEMPORARY;
            boolean fits = !script
                    && !onlyTemporary
                    && checked(plan.statements, now).stream()
                            .dropWhile(statement -> statement.kind() == Kind.SETTING)
                            .allMatch(ParsedStatement::fitsEntry);
            plan.singleStep = fits ? StepKind.ENTRY : null;
            plan.completeRequest = true;
            plan.joinTransactions();
        }
        return refused == null ? plan : ofString(List.of(refused));
    }

    static List<ParsedStatement> checked(List<ParsedStatement> statements, Situation now) throws IOException {
        List<ParsedStatement> checked = new ArrayList<>();
        for (ParsedStatement statement : statements) {
            checked.add(now.checked(statement));
        }
        return checked;
    }

    /** Returns the first statement that keeps the request from being one write, as a refused one; null if none does. */
    private static @Nullable ParsedStatement firstRefused(List<ParsedStatement> statements, boolean atomic) {
        boolean queryOnly = false;
        for (ParsedStatement statement : statements) {
            Kind kind = statement.kind();
            if (statement.text().setting() == Setting.QUERY_ONLY) {
                queryOnly = statement.text().on();
            }
            if (kind == Kind.REFUSED) {
                return statement;
            } else if (kind == Kind.CHANGES) {
                return statement.refused(SqlErrors.ERROR, ParsedStatement.CHANGES_NOT_ALONE);
            } else if (kind == Kind.INDEX_BUILD) {
                return statement.refused(ParsedStatement.INDEX_BUILD_NOT_ALONE);
            } else if (atomic && queryOnly && (kind == Kind.WRITE || kind == Kind.TEMPORARY)) {
                return statement.refused(
                        SqlErrors.READONLY, "attempt to write a readonly database: PRAGMA query_only is on");
            } else if (atomic && kind == Kind.CONTROL && !statement.control().isSavepoint()) {
                return statement.refused(
                        SqlErrors.ERROR,
                        "cannot start a transaction within a transaction: the request already runs as one");
            } else if (!atomic && !statement.fitsEntry() && kind != Kind.SETTING) {
                return statement.refused(
                        "with an idempotency key, a request has to be one write. Nothing was done; send"
                                + " it with ?transaction, or without reads and BEGIN.");
            }
        }
        return null;
    }

    /** Joins the statements of a transaction into one line, if each was sent as a separate string. */
    private void joinTransactions() {
        int begin = -1;
        for (int i = 0; i < size(); i++) {
            TransactionControl control = statements.get(i).control();
            begin = !isString(i) ? -1 : begin < 0 && control.isBegin() ? i : begin;
            if (begin >= 0 && control.ends()) {
                lines.clear(begin, i);
                begin = -1;
            }
        }
    }

    /**
     * Returns what an idempotency key stands for, in the plan of a queue: the only statement, or those
     * between BEGIN and COMMIT.
     *
     * @throws ReplicaException.Rejected if the plan is neither
     */
    public ParsedRequest oneWrite() {
        boolean transaction = size() > 2
                && statements.get(0).control().isBegin()
                && statements.get(size() - 1).control().kind() == TransactionControl.Kind.COMMIT;
        if (size() > 1 && !transaction) {
            throw notOneWrite();
        }
        int begin = transaction ? 1 : 0;
        int end = size() - begin;
        return new ParsedRequest(
                queued.subList(begin, end).stream().map(QueuedStatement::given).toList(),
                statements.subList(begin, end));
    }

    public int size() {
        return statements.size();
    }

    public List<ParsedStatement> statements() {
        return statements;
    }

    /** Whether the whole plan is meant to run as one write or in one snapshot, rather than string by string. */
    public boolean isSingleStep() {
        return singleStep != null;
    }

    /** Whether the plan is {@linkplain #ofQuery a query's}, which must not write. */
    public boolean isQuery() {
        return singleStep == StepKind.SNAPSHOT;
    }

    /** Whether no step may begin here: at the end, or where a queued statement must now wait, as during a shutdown. */
    public boolean endsBefore(int statement) {
        return statement >= size()
                || statement > 0 && !queued.isEmpty() && queued.get(statement).dependency() == Dependency.ANSWER;
    }

    /** Whether the statement is the only one in its string. */
    boolean isString(int statement) {
        return strings.get(statement) && (statement == 0 || strings.get(statement - 1));
    }

    /** Whether the statement is the last of its string, so that its answer stands for the string. */
    public boolean answersString(int statement) {
        return strings.get(statement);
    }

    boolean endsLine(int statement) {
        return lines.get(statement);
    }

    /** The index after the last statement of the same string. */
    public int endOfString(int statement) {
        return strings.nextSetBit(statement) + 1;
    }

    /** The index after the last statement of the same line. */
    public int endOfLine(int statement) {
        return lines.nextSetBit(statement) + 1;
    }

    /**
     * Whether the strings after this statement's string were meant for the same transaction. If so, a failure must skip
     * them too.
     */
    public boolean isMeantForTransaction(int statement) {
        int begin = lines.previousSetBit(statement - 1) + 1;
        return endOfString(begin) < endOfLine(begin) || leavesTransactionOpen(endOfLine(begin));
    }

    /** Whether the statements before index {@code end} leave a transaction open. */
    private boolean leavesTransactionOpen(int end) {
        Savepoints<@Nullable Void> open = new Savepoints<>();
        statements.subList(0, end).forEach(statement -> open.follow(statement.control()));
        return !open.isEmpty();
    }

    public static ReplicaException.Rejected notOneWrite() {
        return new ReplicaException.Rejected(
                "with an Idempotency-Key, a request has to be one write: a statement, or a batch that is a transaction."
                        + " This statement was not run; send it without the key, or by itself.");
    }
}
