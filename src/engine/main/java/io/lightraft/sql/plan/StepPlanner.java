package io.lightraft.sql.plan;

import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.text.TransactionControl;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
 */
public final class StepPlanner {

    private static final int MAX_TOGETHER = 1_000;

    private final StatementPlan plan;
    private final List<ParsedStatement> statements;

    /** How many separate writes the request's settings have split it into so far. Each write has its own key. */
    private int writes;

    public StepPlanner(StatementPlan plan) {
        this.plan = plan;
        statements = plan.statements();
    }

    /**
     * Whether no more should be added to this many statements, with this many characters in all. It limits what is
     * gathered for speed, not what must run as one: a whole transaction, or a request that is one write.
     */
    public static boolean isFull(int count, int length) {
        return count >= MAX_TOGETHER || length >= Command.PART_BYTES;
    }

    /**
     * Returns the next step. Each depends on how the earlier ones ended.
     *
     * @param at how many statements have been answered
     */
    public Step next(int at, Situation now) throws IOException {
        if (plan.isQuery()) {
            List<ParsedStatement> checked = StatementPlan.checked(statements, now);
            // PRAGMA changes may wait, so it must not hold a snapshot.
            boolean waits = checked.size() == 1 && checked.get(0).kind() == Kind.CHANGES;
            return new Step(waits ? StepKind.ALONE : StepKind.SNAPSHOT, plan.mode, checked);
        }
        if (now.isInTransaction()) {
            return neighbours(at, now);
        }
        if (plan.singleStep == StepKind.ENTRY && now.mayWrite() && !isSetting(at)) {
            return entryOfRequest(at);
        }
        List<ParsedStatement> line = statements.subList(at, plan.endOfLine(at));
        boolean needsOneEntry = now.mayWrite() && !plan.answersString(at) && hasTemporary(line);
        if (needsOneEntry && fitOneEntry(line, now)) {
            // Its temporary objects last as long as the entry.
            return new Step(StepKind.ENTRY, Mode.UNTIL_FAILURE, line);
        }
        Optional<Step> together = Optional.empty();
        if (statements.get(at).kind() == Kind.TEMPORARY) {
            together = withTemporary(at, now);
        } else if (line.get(0).control().isBegin()) {
            together = wholeTransaction(line, now);
        }
        return together.isPresent() ? together.get() : neighbours(at, now);
    }

    /** Returns the rest of a request that is one write. Unless it is atomic, the entry ends before the next setting. */
    private Step entryOfRequest(int at) {
        boolean atomic = plan.mode == Mode.ATOMIC;
        int end = at + 1;
        while (end < plan.size() && (atomic || !isSetting(end))) {
            end++;
        }
        return new Step(
                StepKind.ENTRY,
                plan.mode,
                statements.subList(at, end),
                plan.key == null ? null : plan.key.numbered(writes++));
    }

    private static boolean hasTemporary(List<ParsedStatement> statements) {
        return statements.stream().anyMatch(statement -> statement.kind() == Kind.TEMPORARY);
    }

    /**
     * Returns one entry from the creation of a temporary object to the last statement that names it, if that is
     * possible. The object lasts only as long as its entry. A string may have settings before and after this range,
     * as migrations do that keep rows in a temporary table.
     */
    private Optional<Step> withTemporary(int at, Situation now) throws IOException {
        boolean spansStrings = plan.isString(at); // then the statements that use it are in later strings
        int limit = spansStrings ? endOfSingles(at) : plan.endOfLine(at);
        List<ParsedStatement> together = statements.subList(at, endOfTemporaryUse(at, limit));
        boolean hasEnough = spansStrings ? together.size() > 1 : !together.isEmpty();
        if (!now.mayWrite() || !hasEnough || !fitOneEntry(together, now)) {
            return Optional.empty();
        }
        return Optional.of(new Step(StepKind.ENTRY, spansStrings ? Mode.EACH : Mode.UNTIL_FAILURE, together));
    }

    /** The index after the last statement before {@code limit} that may use a temporary object created in this range. */
    private int endOfTemporaryUse(int at, int limit) {
        Set<String> temporary = new HashSet<>();
        int end = at;
        for (int i = at; i < limit; i++) {
            SqlText text = statements.get(i).text();
            if (text.kind() == Kind.TEMPORARY) {
                if (text.head().word().equals("TRIGGER")) {
                    return limit; // a trigger fires without being named
                }
                temporary.add(AsciiCase.lower(String.valueOf(text.head().table())));
            }
            if (SqlLexer.tokens(text.sql()).stream()
                    .anyMatch(token -> temporary.contains(AsciiCase.lower(token.text())))) {
                end = i + 1;
            }
        }
        return end;
    }

    private static boolean fitOneEntry(List<ParsedStatement> statements, Situation now) throws IOException {
        return StatementPlan.checked(statements, now).stream().allMatch(ParsedStatement::fitsEntry);
    }

    /**
     * The index after the run of single-statement strings that starts here. The run is empty unless the request arrived
     * at once, because a session can't rely on which lines arrive together.
     */
    private int endOfSingles(int at) {
        int end = at;
        while (plan.completeRequest && end < plan.size() && plan.isString(end)) {
            end++;
        }
        return end;
    }

    /** Returns one step from the line's BEGIN to its COMMIT, if the statements between fit a snapshot or an entry. */
    private static Optional<Step> wholeTransaction(List<ParsedStatement> line, Situation now) throws IOException {
        boolean fitsSnapshot = true;
        boolean fitsEntry = now.mayWrite() && line.get(0).control().kind() != TransactionControl.Kind.BEGIN_READONLY;
        for (int i = 1; i < line.size(); i++) {
            ParsedStatement statement = now.checked(line.get(i));
            boolean hasBody = i > 1;
            if (statement.control().kind() == TransactionControl.Kind.COMMIT && hasBody) {
                StepKind kind = fitsSnapshot ? StepKind.SNAPSHOT : StepKind.ENTRY;
                return Optional.of(new Step(kind, Mode.ATOMIC, line.subList(0, i + 1)));
            }
            fitsSnapshot &= statement.onlyReads() && !(statement.locks() && fitsEntry);
            fitsEntry &= statement.fitsEntry();
            if (!fitsSnapshot && !fitsEntry) {
                break;
            }
        }
        return Optional.empty();
    }

    /**
     * Returns a step with the next statement and those that can run with it: the rest of its line, or further lines of
     * one statement each.
     */
    private Step neighbours(int at, Situation now) throws IOException {
        ParsedStatement first = now.checked(statements.get(at));
        Step alone = Step.of(first);
        if (!goesWithOthers(first, now)) {
            return alone;
        }
        boolean sameLine = !plan.endsLine(at);
        int end = at + 1;
        int length = first.text().sql().length();
        while (end < plan.size() && !isFull(end - at, length) && isNeighbour(end, sameLine) && mayJoin(end, now)) {
            length += statements.get(end).text().sql().length();
            end++;
        }
        if (end == at + 1 && first.kind() == Kind.NOTHING) {
            return alone;
        }
        StepKind kind = now.isInTransaction() ? StepKind.TRANSACTION : StepKind.ENTRY;
        Mode mode = sameLine && end > at + 1 ? Mode.UNTIL_FAILURE : Mode.EACH;
        return new Step(kind, mode, statements.subList(at, end));
    }

    /** Whether a statement continues the previous one's line if {@code sameLine}, or else has a line to itself. */
    private boolean isNeighbour(int index, boolean sameLine) {
        boolean beginsLine = plan.endsLine(index - 1);
        return sameLine ? !beginsLine : beginsLine && plan.endsLine(index);
    }

    /** Whether a statement can run in one step with the previous one. */
    private boolean mayJoin(int index, Situation now) throws IOException {
        return !runsAlone(statements.get(index - 1), now)
                && !runsAlone(statements.get(index), now)
                && goesWithOthers(now.checked(statements.get(index)), now);
    }

    private static boolean runsAlone(ParsedStatement statement, Situation now) {
        boolean takesLock = now.isInTransaction() && statement.locks();
        return takesLock || now.needsOwnStep(statement);
    }

    private static boolean goesWithOthers(ParsedStatement statement, Situation now) {
        if (!now.isInTransaction()) {
            return statement.kind() == Kind.WRITE && now.mayWrite();
        }
        if (statement.onlyReads() && !statement.locks()) {
            return true;
        }
        boolean readsOrWrites = statement.onlyReads() || statement.fitsEntry();
        return readsOrWrites && now.mayWrite();
    }

    private boolean isSetting(int statement) {
        return statements.get(statement).kind() == Kind.SETTING;
    }
}
