package io.lightraft.sql;

import io.lightraft.node.api.Replicator;
import io.lightraft.sql.api.KeyReusedException;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.Command.Mode;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.StatementPlan;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.table.IdempotencyStore;
import io.lightraft.sql.text.SqlText.Kind;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Runs writes as one log entry. A write that is too heavy for that runs first as a transaction on the leader, where it
 * can be interrupted. So does a write that can't be one entry for another reason. Thread-safe.
 */
record Writes(
        ClusterCommands commands,
        Replicator<List<StatementResult>> replicator,
        ReaderPool readers,
        SessionTransactions transactions,
        TableDrops drops,
        SchemaChecks checks) {

    /**
     * @throws KeyReusedException if the key was used before with other statements; nothing was done
     */
    void write(RequestContext call, Step step, AnswerCounter answers) throws IOException {
        if (call.session().key != null && step.key() == null) {
            throw StatementPlan.notOneWrite(); // as in COMMIT; INSERT …, where the key is not for the INSERT
        }
        List<StatementResult> results = results(call, step);
        boolean again = undidAll(results)
                && step.mode() != Mode.ATOMIC
                && step.key() == null
                && step.statements().stream().noneMatch(statement -> statement.kind() == Kind.TEMPORARY);
        int begin = answers.next();
        int next = 0;
        boolean ended;
        do {
            if (again) { // One failure undid all, a deferred foreign key say. But each must stand alone.
                write(call, step.part(next, next + 1), answers);
            } else {
                ParsedStatement statement = step.statements().get(next);
                call.session().deliver(statement, results.get(next), answers);
                if (!answers.lastFailed()) {
                    call.session().set(statement, readers.limits().settings(), true);
                }
            }
            next = answers.next() - begin;
            // A failure of Lightraft's own would have ended the entry, too: what follows may rely on the missing write.
            ended = answers.lastFailed() && (step.mode() == Mode.UNTIL_FAILURE || again && answers.hasOwnFailure());
        } while (next < results.size() && !ended);
        call.session().transactionEnded();
    }

    /** Returns one result per statement that ran. If one failure undid them all, each result is that same object. */
    private List<StatementResult> results(RequestContext call, Step step) throws IOException {
        List<StatementResult> results = entryOrTransaction(call, step);
        int code = results.size() == 1 && results.get(0) instanceof Failed failed ? failed.code() : 0;
        if (code == IdempotencyStore.REUSED) {
            throw new KeyReusedException(((Failed) results.get(0)).message());
        }
        return code == IdempotencyStore.NOT_KEPT
                ? Collections.nCopies(step.statements().size(), results.get(0))
                : results;
    }

    private List<StatementResult> entryOrTransaction(RequestContext call, Step step) throws IOException {
        boolean fits = true;
        boolean heavy = false;
        for (ParsedStatement statement : step.statements()) {
            fits &= statement.fitsEntry() || statement.kind() == Kind.SETTING;
            heavy |= step.key() == null && checks.isHeavy(call.session(), statement);
        }
        if (!fits || heavy) {
            return transaction(call, step);
        }
        TableDrops.OutgoingStatements outgoing = drops.toLog(call.session(), step.statements());
        List<StatementResult> results = commands.propose(
                new Command.Write(outgoing.statements(), step.mode(), outgoing.values(), step.key()), call.deadline());
        return results.size() == 1 && results.get(0) instanceof Failed failed && failed.code() == SqlErrors.TOO_HEAVY
                ? transaction(call, step)
                : outgoing.answers(results);
    }

    /** Runs the statements on the leader first, unless a request with the same key came before. */
    private List<StatementResult> transaction(RequestContext call, Step step) throws IOException {
        IdempotencyKey key = step.key();
        List<StatementResult> known = key == null ? null : known(call, step, key);
        return known == null ? transactions.runWhole(call, step) : known;
    }

    /** The results of an earlier write with that key, null if there was none. */
    private @Nullable List<StatementResult> known(RequestContext call, Step step, IdempotencyKey key)
            throws IOException {
        Reads.await(replicator.readIndex(call.deadline().remaining()), call.deadline());
        return readers.read(call, reader -> Optional.ofNullable(IdempotencyStore.find(reader.connection, key)))
                .map(drops.toTransaction(call.session(), step.statements())::answersOfLog)
                .orElse(null);
    }

    /**
     * Whether one failure undid all statements: each result is the same object, not just an equal one. Timeouts don't
     * count, as running the statements again would only take longer.
     */
    private static boolean undidAll(List<StatementResult> results) {
        return results.size() > 1
                && results.get(0) instanceof Failed failure
                && failure.code() != SqlErrors.TIMED_OUT
                && results.stream().allMatch(result -> result == failure);
    }
}
