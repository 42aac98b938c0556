package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.ServerError;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.jdbc.hrana.Step.When;
import io.lightraft.jdbc.resend.Risk;
import io.lightraft.jdbc.text.ParsedSql;
import io.lightraft.jdbc.transaction.AutoBeginPolicy;
import io.lightraft.jdbc.transaction.AutoBeginPolicy.Choice;
import io.lightraft.jdbc.transaction.BeginMode;
import io.lightraft.jdbc.transaction.DeadlockResolver;
import io.lightraft.jdbc.transaction.ThreadTransactions;
import io.lightraft.jdbc.transaction.Transaction;
import io.lightraft.jdbc.url.ConnectionUrl;
import io.lightraft.jdbc.url.Property;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Chooses how a connection's transactions begin, and sends their BEGIN. */
final class TransactionStarter {

    private static final long ROLLBACK_TIMEOUT_MILLIS = 1_000;

    /** The mode that {@link Property#BEGIN} prescribes, or null if {@link AutoBeginPolicy} chooses it. */
    private final @Nullable BeginMode fixed;

    private final boolean concurrent;
    private final AutoBeginPolicy policy;
    private final DeadlockResolver deadlocks;
    private final Sender sender;
    private final Transaction transaction;

    TransactionStarter(ConnectionUrl url, DeadlockResolver deadlocks, Sender sender, Transaction transaction) {
        String how = url.get(Property.BEGIN);
        fixed = switch (how) {
            case "immediate" -> BeginMode.IMMEDIATE;
            case "deferred" -> BeginMode.DEFERRED;
            default -> null;
        };
        concurrent = how.equals("concurrent") || url.isReadCommitted() || url.isPostgresql();
        policy = AutoBeginPolicy.of(url.cluster().hosts());
        this.deadlocks = deadlocks;
        this.sender = sender;
        this.transaction = transaction;
    }

    boolean choosesConcurrent() {
        return concurrent && fixed == null;
    }

    /** See {@link DriverSession#begin}. */
    ReplyReader begin(List<Step> steps, ParsedSql firstSql, boolean readOnly, Call call) throws SQLException {
        BeginMode ofWriter = sender.isolation() == Isolation.READ_COMMITTED ? BeginMode.READ_COMMITTED : fixed;
        BeginMode prescribed = readOnly ? BeginMode.READONLY : ofWriter;
        if (prescribed != null) {
            return begin(prescribed, null, steps, firstSql, call);
        }
        Choice choice = concurrent ? policy.chooseConcurrent(firstSql.text()) : policy.chooseAuto(firstSql.text());
        return begin(choice.mode, choice, steps, firstSql, call);
    }

    private ReplyReader begin(BeginMode mode, @Nullable Choice choice, List<Step> steps, ParsedSql firstSql, Call call)
            throws SQLException {
        List<Step> all = new ArrayList<>(steps.size() + 1);
        all.add(new Step(
                When.ALWAYS, ThreadTransactions.isAnyOpen() ? mode.sql + " " + ThreadTransactions.NESTED : mode.sql));
        all.addAll(steps);
        if (mode == BeginMode.IMMEDIATE) {
            deadlocks.mayWait();
        }
        boolean mayStayLocal =
                mode == BeginMode.READ_COMMITTED && !firstSql.kind().isWriteOrLock();
        if (!mayStayLocal && mode != BeginMode.READONLY) {
            sender.stream().preferLeader();
        }
        try {
            if (choice != null) {
                choice.awaitTurn(call.deadline());
            }
            ReplyReader reply = sender.send(all, Risk.NONE, call);
            ServerError error = reply.error();
            if (error != null) {
                while (reply.nextStep()) {
                    // The steps after a failed BEGIN didn't run.
                }
                rollBackFailedBegin();
                throw Errors.of(error, call);
            }
            transaction.begin(firstSql.kind(), mode, choice);
            reply.nextStep(); // from BEGIN to the caller's first step
            return reply;
        } catch (IOException e) {
            throw Errors.lost(e);
        } finally {
            if (choice != null && !transaction.isOpen()) {
                choice.finish();
            }
        }
    }

    /** After a failed BEGIN the node refuses all statements until ROLLBACK, but the program has no transaction to end. */
    private void rollBackFailedBegin() {
        try {
            Call call = new Call(Deadline.in(ROLLBACK_TIMEOUT_MILLIS));
            ReplyReader reply = sender.send(List.of(new Step(When.ALWAYS, "ROLLBACK")), Risk.IN_TRANSACTION, call);
            while (reply.nextStep()) {
                // An error means that there was nothing to roll back.
            }
        } catch (SQLException | IOException e) {
            sender.stream().close();
        }
    }
}
