package io.lightraft.sql;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.QueuedStatement.Dependency;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.text.Savepoints;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.text.TransactionControl;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Decides which statements of a client run together, and how. It yields one step at a time, as each step depends on
 * how the earlier ones ended:
 *
 * <pre>
 * ENTRY        INSERT, UPDATE, …                  an entry of the log
 *              BEGIN, INSERT, SELECT, …, COMMIT   an entry too, which the first failure undoes
 * SNAPSHOT     BEGIN, SELECT, …, COMMIT           read on this node, in one snapshot
 * TRANSACTION  INSERT, SELECT, … after a BEGIN    a request to the leader, where the transaction runs
 * ALONE        anything else
 * </pre>
 *
 * Each statement is answered as if it was sent alone, after the previous one was answered. A <em>line</em> is a run of
 * statements in which each needs the success of the one before: a line typed into nc, the chained steps of a Hrana
 * batch, the statements of one SQL string.
 */
final class StatementPlan {

    private static final int MAX_TOGETHER = 1_000;

    enum StepKind {
        ENTRY,
        SNAPSHOT,
        TRANSACTION,
        ALONE
    }

    /**
     * Statements that run together.
     *
     * @param mode what the failure of one statement means for the others
     * @param key identifies the write if it is sent again; null for none
     */
    record Step(
            StepKind kind,
            Mode mode,
            List<ParsedStatement> statements,
            @Nullable IdempotencyKey key) {

        Step(StepKind kind, Mode mode, List<ParsedStatement> statements) {
            this(kind, mode, statements, null);
        }

        /** Whether the step is a whole transaction, from BEGIN to COMMIT. */
        boolean isWholeTransaction() {
            return mode == Mode.ATOMIC && statements.get(0).control().isBegin();
        }

        /** Returns a step for a range of these statements, to be run the same way. */
        Step part(int begin, int end) {
            return new Step(kind, mode, statements.subList(begin, end), key);
        }
    }

    /** The state of the session and the schema before a step. */
    interface Situation {

        boolean isInTransaction();

        boolean mayWrite();

        /** Checks a statement against the schema. Returns it unchanged, or a refused copy with the reason. */
        ParsedStatement checked(ParsedStatement statement) throws IOException;

        /** Whether a write needs a log entry to itself. Never true within a transaction. */
        boolean isEntryOfItsOwn(ParsedStatement statement);
    }

    private final List<ParsedStatement> statements = new ArrayList<>();
    /** The same statements as their queue has them; empty if they came another way. */
    private final List<QueuedStatement> queued = new ArrayList<>();

    /** Marks the last statement of each line. A failure skips the rest of its line. */
    private final BitSet lines = new BitSet();

    /** Marks the last statement of each SQL string that the client sent. */
    private final BitSet strings;

    /** How all statements run, if that is known from the start. Settings before a write still run alone. */
    private @Nullable StepKind singleStep;

    /** Whether the plan has the client's whole request, so that no related statements can follow. */
    private boolean completeRequest;

    private Mode mode = Mode.EACH;
    private @Nullable IdempotencyKey key;
    /** How many separate writes the request's settings have split it into so far. Each write has its own key. */
    private int writes;

    private StatementPlan(List<List<ParsedStatement>> given) {
        for (List<ParsedStatement> line : given) {
            statements.addAll(line);
            lines.set(statements.size() - 1);
        }
        strings = (BitSet) lines.clone();
    }

    /** Plans the head of a session's queue, up to the first statement that has to wait for an answer. */
    static StatementPlan ofQueue(Collection<QueuedStatement> queue, ClusterLimits limits) {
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
            plan.statements.add(queued.parsed().within(limits));
            plan.queued.add(queued);
        }
        return plan;
    }

    /** Plans the statements of one SQL string. */
    static StatementPlan ofString(List<ParsedStatement> string) {
        return new StatementPlan(List.of(string));
    }

    /** Plans statements that are all read in one snapshot. */
    static StatementPlan ofQuery(List<List<ParsedStatement>> strings) {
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
    static StatementPlan ofRequest(
            List<List<ParsedStatement>> strings, boolean atomic, @Nullable IdempotencyKey key, Situation now)
            throws IOException {
        StatementPlan plan = new StatementPlan(strings);
        boolean script = plan.size() > strings.size();
        ParsedStatement refused = null;
        if (!atomic && plan.leavesTransactionOpen(plan.size())) {
            refused = plan.statements
                    .get(0)
                    .refused(
                            "a transaction begins in this request and does not end. Nothing was done; add its COMMIT.");
        } else if (atomic || key != null) {
            if (!atomic && script && strings.size() > 1) {
                throw new ReplicaException.Rejected("with an idempotency key, a string of several statements has to be"
                        + " the only one. Nothing was done; send it with ?transaction, or by itself.");
            }
            plan.singleStep = StepKind.ENTRY;
            plan.mode = atomic ? Mode.ATOMIC : script ? Mode.UNTIL_FAILURE : Mode.EACH;
            plan.key = key;
            List<ParsedStatement> checked = checked(plan.statements, now);
            if (key != null && checked.stream().anyMatch(statement -> statement.kind() == Kind.LOCAL_READ)) {
                throw new ReplicaException.Rejected(
                        "with an idempotency key, a request can't have EXPLAIN, nor what else"
                                + " each node answers in its own way. Nothing was done; send that by itself.");
            }
            refused = firstRefused(checked, atomic);
            if (!atomic && refused != null) {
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

    private static List<ParsedStatement> checked(List<ParsedStatement> statements, Situation now) throws IOException {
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
            } else if (atomic && queryOnly && (kind == Kind.WRITE || kind == Kind.TEMPORARY)) {
                return statement.refused(
                        SqlErrors.READONLY, "attempt to write a readonly database: PRAGMA query_only is on");
            } else if (atomic && kind == Kind.CONTROL && !statement.control().isSavepoint()) {
                return statement.refused(
                        SqlErrors.ERROR, "cannot start a transaction within a transaction: the request is one already");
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
     * Whether no more should be added to this many statements, with this many characters in all. It limits what is
     * gathered for speed, not what must run as one: a whole transaction, or a request that is one write.
     */
    static boolean isFull(int count, int length) {
        return count >= MAX_TOGETHER || length >= Command.PART_BYTES;
    }

    /**
     * Returns what an idempotency key stands for, in the plan of a queue: the only statement, or those
     * between BEGIN and COMMIT.
     *
     * @throws ReplicaException.Rejected if the plan is neither
     */
    ParsedRequest oneWrite() {
        boolean transaction = size() > 2
                && statements.get(0).control().isBegin()
                && statements.get(size() - 1).control().kind() == TransactionControl.Kind.COMMIT;
        if (size() > 1 && !transaction) {
            throw RequestKey.notOneWrite();
        }
        int begin = transaction ? 1 : 0;
        int end = size() - begin;
        return new ParsedRequest(
                queued.subList(begin, end).stream().map(QueuedStatement::given).toList(),
                statements.subList(begin, end));
    }

    int size() {
        return statements.size();
    }

    List<ParsedStatement> statements() {
        return statements;
    }

    /** Whether the whole plan is meant to run as one write or in one snapshot, rather than string by string. */
    boolean isSingleStep() {
        return singleStep != null;
    }

    /** Whether no step may begin here: at the end, or where a queued statement must now wait, as during a shutdown. */
    boolean endsBefore(int statement) {
        return statement >= size()
                || statement > 0 && !queued.isEmpty() && queued.get(statement).dependency() == Dependency.ANSWER;
    }

    /** Whether the statement is the only one in its string. */
    private boolean isString(int statement) {
        return strings.get(statement) && (statement == 0 || strings.get(statement - 1));
    }

    private boolean isSetting(int statement) {
        return statements.get(statement).kind() == Kind.SETTING;
    }

    /** Whether the statement is the last of its string, so that its answer stands for the string. */
    boolean answersString(int statement) {
        return strings.get(statement);
    }

    /** The index after the last statement of the same string. */
    int endOfString(int statement) {
        return strings.nextSetBit(statement) + 1;
    }

    /** The index after the last statement of the same line. */
    int endOfLine(int statement) {
        return lines.nextSetBit(statement) + 1;
    }

    /**
     * Whether the strings after this statement's string were meant for the same transaction. If so, a failure must skip
     * them too.
     */
    boolean isMeantForTransaction(int statement) {
        int begin = lines.previousSetBit(statement - 1) + 1;
        return endOfString(begin) < endOfLine(begin) || leavesTransactionOpen(endOfLine(begin));
    }

    /** Whether the statements before index {@code end} leave a transaction open. */
    private boolean leavesTransactionOpen(int end) {
        Savepoints<@Nullable Void> open = new Savepoints<>();
        statements.subList(0, end).forEach(statement -> open.follow(statement.control()));
        return !open.isEmpty();
    }

    /**
     * Returns the next step. Each depends on how the earlier ones ended.
     *
     * @param at how many statements have been answered
     */
    Step next(int at, Situation now) throws IOException {
        if (singleStep == StepKind.SNAPSHOT) {
            return new Step(singleStep, mode, checked(statements, now));
        }
        if (now.isInTransaction()) {
            return neighbours(at, now);
        }
        if (singleStep == StepKind.ENTRY && now.mayWrite() && !isSetting(at)) {
            int end = at + 1;
            while (end < size() && (mode == Mode.ATOMIC || !isSetting(end))) {
                end++;
            }
            return new Step(singleStep, mode, statements.subList(at, end), key == null ? null : key.numbered(writes++));
        }
        List<ParsedStatement> line = statements.subList(at, endOfLine(at));
        if (now.mayWrite()
                && !strings.get(at)
                && line.stream().anyMatch(statement -> statement.kind() == Kind.TEMPORARY)
                && checked(line, now).stream().allMatch(ParsedStatement::fitsEntry)) {
            return new Step(
                    StepKind.ENTRY, Mode.UNTIL_FAILURE, line); // its temporary objects last as long as the entry
        }
        Step together = statements.get(at).kind() == Kind.TEMPORARY
                ? withTemporary(at, now)
                : line.get(0).control().isBegin() ? wholeTransaction(line, now) : null;
        return together != null ? together : neighbours(at, now);
    }

    /**
     * Returns one entry from the creation of a temporary object to the last statement that names it, or null if that is
     * not possible. The object lasts only as long as its entry. A string may have settings before and after this range,
     * as migrations do that keep rows in a temporary table.
     */
    private @Nullable Step withTemporary(int at, Situation now) throws IOException {
        boolean single = isString(at);
        int limit = single ? endOfSingles(at) : endOfLine(at);
        Set<String> temporary = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        int end = at;
        for (int i = at; i < limit; i++) {
            SqlText text = statements.get(i).text();
            if (text.kind() == Kind.TEMPORARY) {
                temporary.add(String.valueOf(text.head().table()));
                end = text.head().word().equals("TRIGGER") ? limit : end; // a trigger fires without being named
            }
            boolean names = SqlLexer.tokens(text.sql()).stream().anyMatch(token -> temporary.contains(token.text()));
            end = names ? Math.max(end, i + 1) : end;
        }
        List<ParsedStatement> together = statements.subList(at, end);
        return now.mayWrite()
                        && end > (single ? at + 1 : at)
                        && checked(together, now).stream().allMatch(ParsedStatement::fitsEntry)
                ? new Step(StepKind.ENTRY, single ? Mode.EACH : Mode.UNTIL_FAILURE, together)
                : null;
    }

    /**
     * The index after the run of single-statement strings that starts here. The run is empty unless the request arrived
     * at once, because a session can't rely on which lines arrive together.
     */
    private int endOfSingles(int at) {
        int end = at;
        while (completeRequest && end < size() && isString(end)) {
            end++;
        }
        return end;
    }

    private static @Nullable Step wholeTransaction(List<ParsedStatement> line, Situation now) throws IOException {
        boolean reads = true;
        boolean fits = now.mayWrite() && line.get(0).control().kind() != TransactionControl.Kind.BEGIN_READONLY;
        for (int i = 1; i < line.size() && (reads || fits); i++) {
            ParsedStatement statement = now.checked(line.get(i));
            if (statement.control().kind() == TransactionControl.Kind.COMMIT && i > 1) {
                return new Step(reads ? StepKind.SNAPSHOT : StepKind.ENTRY, Mode.ATOMIC, line.subList(0, i + 1));
            }
            reads &= statement.onlyReads();
            fits &= statement.fitsEntry();
        }
        return null;
    }

    /**
     * Returns a step with the next statement and those that can run with it: the rest of its line, or further lines of
     * one statement each.
     */
    private Step neighbours(int at, Situation now) throws IOException {
        ParsedStatement first = now.checked(statements.get(at));
        Step alone = new Step(StepKind.ALONE, Mode.EACH, List.of(first));
        if (!goesWithOthers(first, now)) {
            return alone;
        }
        boolean sameLine = !lines.get(at);
        int end = at + 1;
        int length = first.text().sql().length();
        while (end < size()
                && !isFull(end - at, length)
                && lines.get(end - 1) != sameLine
                && (sameLine || lines.get(end))
                && !runsAlone(statements.get(end - 1), now)
                && !runsAlone(statements.get(end), now)
                && goesWithOthers(now.checked(statements.get(end)), now)) {
            length += statements.get(end++).text().sql().length();
        }
        if (end == at + 1 && first.kind() == Kind.NOTHING) {
            return alone;
        }
        return new Step(
                now.isInTransaction() ? StepKind.TRANSACTION : StepKind.ENTRY,
                sameLine && end > at + 1 ? Mode.UNTIL_FAILURE : Mode.EACH,
                statements.subList(at, end));
    }

    private static boolean runsAlone(ParsedStatement statement, Situation now) {
        return now.isInTransaction() ? statement.locks() : now.isEntryOfItsOwn(statement);
    }

    private static boolean goesWithOthers(ParsedStatement statement, Situation now) {
        return now.isInTransaction()
                ? statement.onlyReads() && (!statement.locks() || now.mayWrite())
                        || statement.fitsEntry() && now.mayWrite()
                : statement.kind() == Kind.WRITE && now.mayWrite();
    }
}
