package io.lightraft.sql.apply;

import io.lightraft.node.api.state.CommittedEntry;
import io.lightraft.node.api.state.EntryHeader;
import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.IdempotencyKey;
import io.lightraft.sql.command.ImportStep;
import io.lightraft.sql.command.RecordedStatement;
import io.lightraft.sql.command.Settings;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Runs the next entry of a {@link DetachedState} statement by statement, to show what each one did. */
public final class EntryStatements {

    /** What an entry as a whole did. */
    public enum Outcome {
        APPLIED,
        /** It loaded a whole database. */
        LOADED,
        /** It changed nothing; the leader then ran its statements as a transaction, which is a later entry. */
        TOO_HEAVY,
        /** It changed nothing, because an earlier entry had the same idempotency key. */
        REPEATED,
        ROLLED_BACK
    }

    /** Receives an entry's statements in order, before its outcome is known. */
    public interface Listener {
        /** The result is null if the statement didn't run, or if its command has no result per statement. */
        void accept(Statement statement, @Nullable StatementResult result);
    }

    /** The part of an import's INSERT that follows the quoted names of its table and columns. */
    private final SqliteStateMachine machine;

    private final OpenDatabase database;

    EntryStatements(SqliteStateMachine machine) {
        this.machine = machine;
        database = machine.database();
    }

    /** Lists a command's statements without running them. An import has one for each table that it fills. */
    public static void list(Command command, Listener listener) {
        if (!(command instanceof Command.Import rows)) {
            command.forEachStatement(statement -> listener.accept(statement, null));
            return;
        }
        for (ImportStep step : rows.steps()) {
            if (step.kind() == ImportStep.Kind.INSERT) {
                int select = step.sql().indexOf(" SELECT ", step.sql().lastIndexOf('"') + 1);
                String into = select < 0 ? step.sql() : step.sql().substring(0, select);
                listener.accept(
                        Statement.of("/* import */ " + into),
                        new StatementResult.Changed(step.last() - step.first() + 1, 0));
            }
        }
    }

    Outcome apply(CommittedEntry entry, Listener listener) throws SQLException {
        Command command = decode(entry).command();
        boolean repeated = command != null && isRepeated(command.key(), Objects.requireNonNull(entry.header()));
        if (!repeated && command instanceof Command.Transaction transaction && isCurrent(transaction)) {
            // Applying a transaction yields only its last result, so the others come from a trial run.
            runUncommitted(transaction, transaction.count(), listener);
            database.writer().rollback();
            database.reopen();
        } else if (command != null && !(command instanceof Command.Write)) {
            list(command, listener);
        }
        List<StatementResult> results =
                Objects.requireNonNullElse(machine.apply(List.of(entry)).get(0), List.of());
        machine.afterResults();
        if (command instanceof Command.Write write) {
            for (int i = 0; i < write.statements().size(); i++) {
                listener.accept(write.statements().get(i), i < results.size() ? results.get(i) : null);
            }
        }
        return repeated ? Outcome.REPEATED : outcome(command, results);
    }

    private static Outcome outcome(@Nullable Command command, List<StatementResult> results) {
        if (results.contains(StatementRunner.TOO_HEAVY)) {
            return Outcome.TOO_HEAVY;
        }
        if (isRolledBack(command, results)) {
            return Outcome.ROLLED_BACK;
        }
        return command instanceof Command.Load ? Outcome.LOADED : Outcome.APPLIED;
    }

    private static boolean isRolledBack(@Nullable Command command, List<StatementResult> results) {
        if (command instanceof Command.Transaction) {
            return Replay.isConflict(results) || results.stream().allMatch(StatementResult.Failed.class::isInstance);
        }
        boolean keepsOtherStatements = command instanceof Command.Write write && write.mode() != Command.Mode.ATOMIC;
        return !keepsOtherStatements && results.stream().anyMatch(StatementResult.Failed.class::isInstance);
    }

    /** Commits only the first statements of an entry. */
    void applyFirst(CommittedEntry entry, int count) throws SQLException {
        DecodedEntry work = decode(entry);
        if (work.command() instanceof Command.Transaction transaction) {
            runUncommitted(transaction, count, (statement, result) -> {});
        } else if (work.command() instanceof Command.Write write) {
            List<Statement> first = write.statements().subList(0, count);
            runUncommitted(new Command.Write(first, write.mode(), write.session(), null, write.seed()), work);
        } else {
            throw new SQLException("an import can't be undone by statement. Use --except to leave tables out");
        }
        database.writer().commit();
    }

    private DecodedEntry decode(CommittedEntry entry) throws SQLException {
        EntryRunner entries = new EntryRunner(database);
        return entries.assemble(entries.decode(entry));
    }

    private boolean isRepeated(@Nullable IdempotencyKey key, EntryHeader header) throws SQLException {
        long clockMillis = database.keys().advance(database.state().logClockMillis(), header.clockMillis());
        return key != null && database.keys().find(key, clockMillis) != null;
    }

    private boolean isCurrent(Command.Transaction transaction) {
        return transaction.fits(database.state().lastSqlIndex());
    }

    /**
     * Runs the first statements of a transaction, and reports each of them once. If one rolls the SQLite transaction
     * back, they start again, and that one then fails without being run.
     */
    private void runUncommitted(Command.Transaction transaction, int count, Listener listener) throws SQLException {
        Map<Integer, StatementResult.Failed> failing = new HashMap<>();
        int reported = 0;
        while (true) {
            begin(transaction);
            database.executor().start(transaction, database.state().lastInsertRowid());
            Iterator<RecordedStatement> statements = transaction.statements().iterator();
            try {
                for (int i = 0; i < count; i++) {
                    RecordedStatement recorded = statements.next();
                    StatementResult result = database.executor().repeat(recorded, failing.get(i));
                    if (i == reported) {
                        listener.accept(recorded.statement(), result);
                        reported++;
                    }
                }
                return;
            } catch (TransactionLost e) {
                if (!database.executor().failsAlone(e) || failing.putIfAbsent(reported, e.failure) != null) {
                    return; // applying the entry finds the same, and reports a conflict
                }
                database.writer().rollback();
            }
        }
    }

    /** Runs a write, and starts again after each statement that rolls the SQLite transaction back. */
    private void runUncommitted(Command.Write write, DecodedEntry work) throws SQLException {
        EntryHeader header = Objects.requireNonNull(work.entry().header());
        Map<Integer, StatementResult.Failed> lost = new HashMap<>();
        while (true) {
            begin(write);
            try {
                CommandOutcome outcome = database.executor()
                        .execute(write, false, header, database.state(), lost, (number, nanos) -> {});
                if (!outcome.ran()) {
                    throw new SQLException("the statement can't be replayed separately from the rest of its log entry");
                }
                return;
            } catch (TransactionLost e) {
                database.writer().rollback();
                lost.put(e.statement, e.failure);
            }
        }
    }

    private void begin(Command command) throws SQLException {
        Settings own = command.session().settings();
        database.writer().settings().use(own != null ? own : database.limits().settings());
        database.writer().begin();
    }
}
