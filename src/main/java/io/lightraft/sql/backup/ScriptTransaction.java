package io.lightraft.sql.backup;

import io.lightraft.sql.ParsedStatement;
import io.lightraft.sql.Session;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.ResultSink;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.text.TransactionControl;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs a script in the live database as one transaction, ignoring the script's own BEGIN and COMMIT. A script may be of
 * any length, so its statements are sent in batches. Confined to the request.
 */
final class ScriptTransaction implements ResultSink {

    private static final int MAX_TOGETHER = 1_000;
    private static final int MAX_CHARS_TOGETHER = 1 << 20;
    private static final ParsedStatement BEGIN = ParsedStatement.of(SqlText.parse("BEGIN IMMEDIATE"));
    private static final ParsedStatement COMMIT = ParsedStatement.of(SqlText.parse("COMMIT"));

    private final SqlEngine engine;
    private final Session session;
    private final ReadOptions options;
    /** The statements of the next batch. {@link #lines} has the line on which each began. */
    private final List<ParsedStatement> statements = new ArrayList<>();

    private final List<Integer> lines = new ArrayList<>();
    private int characters;
    private int answered;
    private @Nullable SqlFailure failure;
    private StatementResult.Changed last = new StatementResult.Changed(0, 0);

    ScriptTransaction(SqlEngine engine, Session session, ReadOptions options) {
        this.engine = engine;
        this.session = session;
        this.options = options;
    }

    /**
     * Runs the whole script.
     *
     * @return the result of the last statement that wrote
     * @throws SqlFailure at the first statement that fails
     */
    StatementResult.Changed run(Script script) throws IOException {
        boolean begun = false;
        boolean unfinished = false;
        try {
            for (String sql = script.next(); sql != null; sql = script.next()) {
                ParsedStatement statement = ParsedStatement.of(script.parse(sql));
                TransactionControl control = statement.control();
                if (control.isBegin() || control.kind() == TransactionControl.Kind.COMMIT) {
                    unfinished = control.isBegin();
                    continue;
                }
                boolean isSetting = statement.kind() == Kind.SETTING; // some have no effect in a transaction
                if (!begun && !isSetting && !statement.onlyReads()) {
                    begun = true;
                    add(BEGIN, script.line());
                }
                add(statement, script.line());
            }
            if (unfinished) {
                throw script.unfinished();
            }
            if (begun) {
                add(COMMIT, script.line());
            }
            send();
            return last;
        } finally {
            engine.close(session);
        }
    }

    private void add(ParsedStatement statement, int line) throws IOException {
        statements.add(statement);
        lines.add(line);
        characters += statement.text().sql().length();
        if (statements.size() == MAX_TOGETHER || characters > MAX_CHARS_TOGETHER) {
            send();
        }
    }

    private void send() throws IOException {
        if (statements.isEmpty()) {
            return;
        }
        answered = 0;
        engine.runLines(session, List.of(statements), options, this);
        if (failure != null) {
            throw failure;
        }
        statements.clear();
        lines.clear();
        characters = 0;
    }

    @Override
    public void endOfRows() {
        answered++;
    }

    @Override
    public void changed(long rowsAffected, long lastInsertRowid) {
        answered++;
        last = new StatementResult.Changed(rowsAffected, lastInsertRowid);
    }

    @Override
    public void failed(int code, String message) {
        failure = code == SqlErrors.OUTCOME_UNKNOWN
                ? new SqlFailure(code, message)
                : Script.failure(code, message, lines.get(answered));
    }
}
