package io.lightraft.sql;

import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.Step;
import io.lightraft.sql.plan.StepPlanner;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.TransactionControl;
import io.lightraft.sql.transaction.TransactionLimits;
import io.lightraft.sql.transaction.outcome.EndReason;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Runs READ COMMITTED transactions on their session's own node, until they write or lock. Such
 * a transaction holds nothing: its queries are ordinary linearizable reads, and its savepoints and settings are only
 * noted, to be sent to the leader with its first statement there. Thread-safe.
 */
final class LocalTransactions {

    private final Reads reads;
    private final TransactionLimits limits;

    private final BooleanSupplier followersGetLeases;

    LocalTransactions(Reads reads, TransactionLimits limits, BooleanSupplier followersGetLeases) {
        this.reads = reads;
        this.limits = limits;
        this.followersGetLeases = followersGetLeases;
    }

    /** Whether the transaction is still on this node, and can stay for this step. */
    static boolean canRun(OpenTransaction open, Step step) {
        if (!open.isLocal()) {
            return false;
        }
        ParsedStatement first = step.statements().get(0);
        if (first.control().kind() == TransactionControl.Kind.SAVEPOINT) {
            return hasRoomForSavepoint(open, first.control().text());
        }
        return first.kind() == SqlText.Kind.CONTROL
                || first.kind() == SqlText.Kind.SETTING
                || step.statements().stream().allMatch(statement -> statement.onlyReads() && !statement.locks());
    }

    /** The savepoints must fit into one request. The leader also limits the memory that they take. */
    private static boolean hasRoomForSavepoint(OpenTransaction open, String name) {
        List<String> names = open.savepoints.names();
        int length = name.length() + names.stream().mapToInt(String::length).sum();
        return !StepPlanner.isFull(names.size(), length);
    }

    /** Runs a step for which {@link #canRun} holds. Only queries share a step. */
    void run(RequestContext call, OpenTransaction open, Step step, AnswerCounter answers) throws IOException {
        ParsedStatement first = step.statements().get(0);
        Setting setting = first.text().setting();
        try {
            if (setting != null) {
                open.settings.put(setting, first.statement());
                answers.nothing();
            } else if (first.control().isSavepoint()) {
                savepoint(call, open, first, answers);
            } else if (first.control().kind() == TransactionControl.Kind.RENEW_LEASE) {
                answers.nothing();
            } else {
                open.readsAskLeader |= !followersGetLeases.getAsBoolean();
                reads.readEachLinearizably(call, step, answers);
                open.client.markReadLocally();
            }
        } finally {
            open.markUsed(System.nanoTime());
        }
    }

    private void savepoint(RequestContext call, OpenTransaction open, ParsedStatement statement, AnswerCounter answers)
            throws IOException {
        TransactionControl control = statement.control();
        Optional<Failed> failure = Optional.empty();
        if (control.kind() == TransactionControl.Kind.SAVEPOINT) {
            failure = reads.syntaxError(call, statement);
        } else if (!open.savepoints.names().contains(control.savepoint())) {
            failure = Optional.of(new Failed(SqlErrors.ERROR, "no such savepoint: " + control.text()));
        }
        if (failure.isPresent()) {
            answers.failed(failure.get().code(), failure.get().message());
        } else {
            open.savepoints.follow(control);
            answers.nothing();
        }
    }

    /** Returns the statements that give the transaction its settings and savepoints on the leader. */
    static List<Statement> preamble(OpenTransaction open) {
        List<Statement> statements = new ArrayList<>(open.settings.values());
        for (String name : open.savepoints.names()) {
            statements.add(Statement.of("SAVEPOINT " + Token.quoted(name)));
        }
        return statements;
    }

    /**
     * Returns the message of a time limit that the transaction has exceeded on this node. It holds nothing, so it need not
     * end before its next statement.
     */
    Optional<String> exceededLimit(OpenTransaction open, long nowNanos) {
        if (!open.isLocal()) {
            return Optional.empty();
        } else if (open.idleNanos(nowNanos) > TimeUnit.MILLISECONDS.toNanos(limits.idleMillis())) {
            return Optional.of(EndReason.IDLE.ending(limits.idleMillis()).message());
        } else if (open.ageNanos(nowNanos) > TimeUnit.MILLISECONDS.toNanos(limits.totalMillis())) {
            return Optional.of(EndReason.TOO_OLD.ending(limits.totalMillis()).message());
        }
        return Optional.empty();
    }
}
