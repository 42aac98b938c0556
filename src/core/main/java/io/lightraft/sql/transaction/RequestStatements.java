package io.lightraft.sql.transaction;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.FeedPragma;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.text.SqlTexts;
import io.lightraft.sql.transaction.rowid.TransactionRowids;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The statements of one request, their results so far, and how they run on the {@link SharedWriter}. */
final class RequestStatements implements SharedWriter.Work {

    /** How long a request may keep the shared writer, and with it the apply worker. After that it takes the lock. */
    static final Duration MAX_SHARED_WORK = Duration.ofMillis(200);

    private final Command.Write command;
    private final List<StatementResult> results = new ArrayList<>();
    private boolean stopped;
    private boolean needsLock;

    RequestStatements(Command.Write command) {
        this.command = command;
    }

    boolean hasNext() {
        return !stopped && results.size() < command.statements().size();
    }

    /** Returns the first statement that has no result yet. */
    Statement next() {
        return command.statements().get(results.size());
    }

    SqlText nextText() {
        return SqlTexts.one(next().sql());
    }

    List<StatementResult> results() {
        return results;
    }

    /** Adds the result of the next statement. A failure stops the rest where it would in a log entry. */
    void answer(StatementResult result) {
        results.add(result);
        if (result instanceof StatementResult.Failed failed) {
            stopped = command.mode() != Command.Mode.EACH || SqlErrors.isOfLightraft(failed.code());
        }
    }

    /** Adds the result of a setting or a savepoint statement, which reports nothing but a failure. */
    void answerWithoutCounts(StatementResult result) {
        answer(result instanceof StatementResult.Failed ? result : StatementResult.NOTHING);
    }

    /** Whether the next statement has turned out to need the write lock. */
    boolean needsLock() {
        return needsLock;
    }

    void requireLock() {
        needsLock = true;
    }

    @Override
    public @Nullable SqlText onlyStatement() {
        return results.size() + 1 == command.statements().size() ? nextText() : null;
    }

    /** Runs statements during the transaction's turn on the shared writer, until one needs the write lock. */
    @Override
    public void run(TransactionConnection connection, Transcript transcript) throws SQLException, TransactionLost {
        WorkLimit limit = new WorkLimit(MAX_SHARED_WORK);
        connection.stopWhen(limit);
        while (hasNext()) {
            Statement statement = next();
            SqlText text = nextText();
            needsLock = !canShare(statement, text, transcript)
                    || limit.isExceeded()
                    || TransactionRowids.needLock(Objects.requireNonNull(connection.inserts()), statement, text.head());
            if (needsLock) {
                return;
            }
            if (text.kind() == Kind.NOTHING) {
                answer(StatementResult.NOTHING);
            } else if (isControl(text)) {
                answerWithoutCounts(transcript.write(connection, statement, text, /* hasLock= */ false));
            } else if (text.kind() == Kind.WRITE) {
                answer(transcript.write(connection, statement, text, /* hasLock= */ false));
            } else {
                answer(transcript.read(connection, statement, text));
            }
        }
    }

    static boolean isControl(SqlText text) {
        return text.kind() == Kind.CONTROL || text.kind() == Kind.SETTING;
    }

    /** Whether a statement, and all before it, are cheap to repeat. */
    static boolean canShare(Statement statement, SqlText text, Transcript transcript) {
        return isRepeatable(text)
                && transcript.isRepeatable()
                && !transcript.isExpensive()
                && !Transcript.isLarge(statement);
    }

    private static boolean isRepeatable(SqlText text) {
        if (text.kind() != Kind.WRITE) {
            return text.kind() != Kind.TEMPORARY && !text.control().isBegin();
        }
        boolean changesOnlyRows = text.head().countsRows() && !text.head().changesSchema();
        return changesOnlyRows || FeedPragma.of(text.head()) == FeedPragma.CONSUMED;
    }
}
