package io.lightraft.jdbc;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.jdbc.hrana.Step.When;
import io.lightraft.jdbc.resend.Risk;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs the statements of one SQL string in one request, up to the first that fails. */
final class MultiStatement {

    private final DriverSession session;
    private final Transaction transaction;
    private final List<String> statements;
    private final List<SqlKind> kinds;
    private final Call call;

    MultiStatement(DriverSession session, List<String> statements, Call call) {
        this.session = session;
        this.statements = statements;
        this.call = call;
        transaction = session.transaction;
        kinds = statements.stream().map(SqlKind::of).toList();
    }

    List<Outcome> run() throws SQLException {
        session.enter();
        try {
            return runLocked();
        } finally {
            session.leave();
        }
    }

    private List<Outcome> runLocked() throws SQLException {
        boolean reads = kinds.stream().allMatch(kind -> kind == SqlKind.READ);
        SqlKind change = Stream.of(SqlKind.CONTROL, SqlKind.SAVEPOINT)
                .filter(kind -> kinds.contains(kind) && transaction.isChangedBy(kind))
                .findFirst()
                .orElse(null);
        boolean begins = !session.isAutoCommit() && !transaction.isOpen() && change != SqlKind.CONTROL;
        if (session.isReadOnly() && session.isAutoCommit() && !reads) {
            throw new SQLException(
                    "A read-only connection runs several statements in one string only if all are queries.", "25006");
        }
        SqlKind access = reads ? SqlKind.READ : SqlKind.WRITE;
        session.beforeStatement(access);
        statements.stream()
                .filter(statement -> SqlKind.firstWord(statement).matches("BEGIN|SAVEPOINT"))
                .findFirst()
                .ifPresent(transaction::willControl);
        boolean wasOpen = transaction.isOpen();
        Risk risk = !wasOpen
                ? reads ? Risk.NONE : Risk.SEPARATE_WRITES
                : change != null ? Risk.COMMITS : Risk.IN_TRANSACTION;
        CollectedResults answers = send(begins, access, risk);
        transaction.updateFromNode(!answers.noTransaction, change, answers.failure);
        session.sender.settings.remember(statements.subList(0, answers.outcomes.size()), begins || wasOpen);
        if (answers.failure != null) {
            throw Errors.of(answers.failure);
        }
        return answers.outcomes;
    }

    private CollectedResults send(boolean begins, SqlKind access, Risk risk) throws SQLException {
        List<Step> steps = new ArrayList<>();
        for (String statement : statements) {
            steps.add(new Step(begins || !steps.isEmpty() ? When.AFTER_SUCCESS : When.ALWAYS, statement));
        }
        steps.add(Step.AUTOCOMMIT_PROBE);
        CollectedResults answers = new CollectedResults();
        try {
            ReplyReader reply =
                    begins ? session.begin(steps, statements.get(0), call) : session.sender.send(steps, risk, call);
            transaction.willRun(kinds.contains(SqlKind.LOCKING_READ) ? SqlKind.LOCKING_READ : access);
            answers.read(reply, begins ? 1 : 0, statements.size());
            return answers;
        } catch (SQLException e) {
            session.endTransactionIfStreamBroke(risk, e);
            throw e;
        } catch (IOException e) { // in a transaction or for reads; the answer to writes is received in full
            SQLException failure =
                    transaction.isOpen() ? Errors.lost(String.valueOf(e.getMessage()), e) : Errors.notDone(e);
            session.endTransactionIfStreamBroke(risk, failure);
            throw failure;
        }
    }
}
