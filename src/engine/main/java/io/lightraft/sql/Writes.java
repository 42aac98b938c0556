package io.lightraft.sql;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.api.KeyReusedException;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.memory.HeapBudget;
import io.lightraft.sql.memory.HeapCost;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.StatementPlan;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.UnfinishedIndex;
import io.lightraft.sql.text.SchemaText;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.transaction.protocol.TransactionRequest.TimeoutScope;
import io.lightraft.sql.transaction.protocol.WriteOutcome;
import io.lightraft.sql.transaction.statement.Rehearsal;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Runs writes outside of transactions: as one log entry, or through {@link TransactionWrites} if they can't be one. Both ways
 * end in a {@link WriteOutcome}, from which the answers are made. Thread-safe.
 */
final class Writes {

    private final ClusterCommands commands;
    private final TransactionWrites transactions;
    private final ReaderPool readers;
    private final TableDrops drops;
    private final SchemaChecks checks;
    private final UnfinishedWork unfinished;
    private final RecentlyHeavy recentlyHeavy = new RecentlyHeavy();

    Writes(
            ClusterCommands commands,
            TransactionWrites transactions,
            ReaderPool readers,
            TableDrops drops,
            SchemaChecks checks,
            UnfinishedWork unfinished) {
        this.commands = commands;
        this.transactions = transactions;
        this.readers = readers;
        this.drops = drops;
        this.checks = checks;
        this.unfinished = unfinished;
    }

    /**
     * @throws KeyReusedException if the key was used before with other statements; nothing was done
     */
    void write(RequestContext call, Step step, AnswerCounter answers) throws IOException {
        if (call.session().hasKey() && step.key() == null) {
            throw StatementPlan.notOneWrite(); // as in COMMIT; INSERT …, where the key is not for the INSERT
        }
        HeapBudget.OF_PROCESS.checkFits(HeapCost.ofOneWrite(step.statements().size()));
        TableDrops.OutgoingStatements outgoing = drops.toLog(call.session(), step.statements());
        Command.Write write = new Command.Write(outgoing.statements(), step.mode(), outgoing.values(), step.key());
        WriteOutcome outcome = run(call, step, write);
        if (outcome instanceof WriteOutcome.RolledBack && mayRunSeparately(step)) {
            runSeparately(call, step, answers);
        } else {
            List<StatementResult> results = results(outcome, write);
            if (results.stream().anyMatch(StatementResult.Rows.class::isInstance)) {
                call.session().checkLoginAfterWrite(); // a query among the writes must not fail as if nothing was done
            }
            deliver(call.session(), step, outgoing.answers(results), answers);
        }
        call.session().transactionEnded();
    }

    private WriteOutcome run(RequestContext call, Step step, Command.Write write) throws IOException {
        Runnable onEnd = unfinished.begin();
        try {
            return transactions.needsRowLocks(call.session(), step)
                    ? transactions.runWithRowLocks(call, step, write)
                    : transactions.withTablesLocked(call, step, write, () -> runWithoutRowLocks(call, step, write));
        } finally {
            onEnd.run();
        }
    }

    private WriteOutcome runWithoutRowLocks(RequestContext call, Step step, Command.Write write) throws IOException {
        if (needsLock(call.session(), step)) {
            return transactions.runHeavy(call, write, false);
        }
        // Only an entry expires old keys, so a write with a key always tries one.
        boolean maySkipEntry = step.key() == null && step.statements().size() == 1;
        String sql = step.statements().get(0).text().sql();
        boolean wasJustTooHeavy = maySkipEntry && recentlyHeavy.contains(sql);
        boolean needsTrial = step.statements().stream().anyMatch(this::mayMeetIndexBuild);
        if (!wasJustTooHeavy && !needsTrial) {
            List<StatementResult> results;
            try {
                results = commands.propose(write, call.deadline(), applyTime(call, step));
            } catch (ReplicaException.DiskFull e) {
                if (!commands.isLeaderOnlyLowOnDisk()) {
                    throw e;
                }
                // Only running it shows whether it needs space: a start may send CREATE TABLE IF NOT EXISTS.
                return transactions.runHeavy(call, write, false);
            }
            WriteOutcome outcome = WriteOutcome.of(call.session().meter().ran(results));
            if (!(outcome instanceof WriteOutcome.TooHeavy)) {
                return outcome;
            }
            if (maySkipEntry) {
                recentlyHeavy.add(sql);
            }
        }
        // Inserts keep the lock, and with it SQLite's order of rowids.
        boolean concurrent = step.key() == null && step.statements().stream().allMatch(Writes::updatesOrDeletes);
        boolean isRehearsed =
                maySkipEntry && Rehearsal.isPossibleFor(step.statements().get(0).text());
        return transactions.runHeavy(call, write, concurrent || isRehearsed);
    }

    /** An entry would take an index whose build has just begun for one that exists. The leader's trial doesn't. */
    private boolean mayMeetIndexBuild(ParsedStatement statement) {
        return SchemaText.indexUnlessItExists(statement.text())
                .filter(name -> {
                    SchemaObject index = readers.analyzer().schema().catalog().find(name);
                    return index == null || UnfinishedIndex.of(index).isPresent();
                })
                .isPresent();
    }

    /** Whether a statement can't be part of an entry, or takes so long to prepare that one node should try it first. */
    private boolean needsLock(Session session, Step step) throws IOException {
        for (ParsedStatement statement : step.statements()) {
            boolean fits = statement.fitsEntry() || statement.kind() == Kind.SETTING;
            if (!fits) {
                return true;
            }
            if (step.key() == null && checks.isHeavy(session, statement)) {
                return true;
            }
        }
        return false;
    }

    /** Other entries are short, so a node that takes long for one is stuck, and its client should try another. */
    private static Duration applyTime(RequestContext call, Step step) {
        boolean hasOwnLimit = call.timeoutScope() == TimeoutScope.WAITS_AND_WORK;
        return !hasOwnLimit && step.statements().stream().anyMatch(Writes::mayFreeTable)
                ? call.commitTime()
                : Duration.ZERO;
    }

    /** SQLite frees a whole table or index in one instruction, so that is never too heavy for an entry. */
    private static boolean mayFreeTable(ParsedStatement statement) {
        String verb = statement.text().head().verb();
        return verb.equals("DROP")
                || (verb.equals("DELETE")
                        && SqlLexer.tokens(statement.text().sql()).stream().noneMatch(token -> token.isWord("WHERE")));
    }

    private static boolean updatesOrDeletes(ParsedStatement statement) {
        SqlHead head = statement.text().head();
        return head.countsRows() && !head.inserts();
    }

    /** Returns one result for each statement that ran. */
    private static List<StatementResult> results(WriteOutcome outcome, Command.Write write) {
        return switch (outcome) {
            case WriteOutcome.Answered answered -> answered.results();
            case WriteOutcome.RolledBack rolledBack -> Collections.nCopies(rolledBack.statements(), rolledBack.cause());
            case WriteOutcome.NotKept notKept ->
                Collections.nCopies(write.statements().size(), notKept.summary());
            case WriteOutcome.TooHeavy _ -> throw new IllegalStateException("a heavy write was not run again");
            case WriteOutcome.KeyReused reused -> throw new KeyReusedException(reused.message());
            case WriteOutcome.Conflict _ ->
                throw new ReplicaException.Busy(
                        "nothing was done: the database changed before the write was committed. Try again.");
        };
    }

    private void deliver(Session session, Step step, List<StatementResult> results, AnswerCounter answers)
            throws IOException {
        int begin = answers.next();
        int next = 0;
        do {
            ParsedStatement statement = step.statements().get(next);
            session.deliver(statement, results.get(next), answers);
            if (!answers.lastFailed()) {
                session.set(statement, readers.limits().settings(), true);
            } else if (step.mode() == Mode.UNTIL_FAILURE) {
                return;
            }
            next = answers.next() - begin;
        } while (next < results.size());
    }

    /** Whether the statements were sent together only for speed, so that one's failure must not undo the others. */
    private static boolean mayRunSeparately(Step step) {
        return step.statements().size() > 1
                && step.mode() != Mode.ATOMIC
                && step.key() == null
                && step.statements().stream().noneMatch(statement -> statement.kind() == Kind.TEMPORARY);
    }

    private void runSeparately(RequestContext call, Step step, AnswerCounter answers) throws IOException {
        int begin = answers.next();
        for (int next = 0; next < step.statements().size(); next = answers.next() - begin) {
            write(call, step.part(next, next + 1), answers);
            // One of Lightraft's own failures ends an entry too: what follows may rely on the missing write.
            boolean stopsAtFailure = step.mode() == Mode.UNTIL_FAILURE || answers.hasOwnFailure();
            if (answers.lastFailed() && stopsAtFailure) {
                return;
            }
        }
    }
}
