package io.lightraft.load;

import io.lightraft.backup.dump.SqlDump;
import io.lightraft.sql.Session;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.StatementQueue;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.api.SqlFailure;
import io.lightraft.sql.command.Column;
import io.lightraft.sql.command.Settings.Setting;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.plan.QueuedStatement;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.SqlText.Kind;
import io.lightraft.sql.text.TransactionControl;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs a script of any length in the live database as one transaction, ignoring the script's own BEGIN and COMMIT.
 * Confined to the request.
 */
final class ScriptTransaction {

    private static final ParsedStatement BEGIN = ParsedStatement.of(SqlText.parse("BEGIN IMMEDIATE"));
    private static final ParsedStatement COMMIT = ParsedStatement.of(SqlText.parse("COMMIT"));

    private final SqlEngine engine;
    private final Session session;
    private final StatementQueue queue;
    private final List<String> report;
    private StatementResult.Changed last = new StatementResult.Changed(0, 0);

    /** Prepares to run a script, which adds its {@linkplain SqlDump#REPORT_COLUMN report} to the given list. */
    ScriptTransaction(SqlEngine engine, Session session, ReadOptions options, List<String> report) {
        this.report = report;
        this.engine = engine;
        this.session = session;
        queue = new StatementQueue(engine, session, () -> options);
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
        ScriptForeignKeys foreignKeys = new ScriptForeignKeys(
                (sql, parameters) -> rows(new Statement(sql, List.of(parameters), Map.of()), script.line()));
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
                    queue.add(new ScriptStatement(BEGIN, script.line()));
                }
                if (begun && statement.text().setting() == Setting.FOREIGN_KEYS) {
                    foreignKeys.set(statement.text().on(), unfinished, script.line());
                }
                foreignKeys.before(statement.text(), script.line());
                queue.add(new ScriptStatement(statement, script.line()));
            }
            if (unfinished) {
                throw script.unfinished();
            }
            if (begun) {
                foreignKeys.checkViolations();
                queue.add(new ScriptStatement(COMMIT, script.line()));
            }
            queue.flush();
            return last;
        } finally {
            engine.close(session);
        }
    }

    private List<List<@Nullable Object>> rows(Statement query, int line) throws IOException {
        List<List<@Nullable Object>> rows = new ArrayList<>();
        queue.add(new ScriptStatement(ParsedStatement.parse(query).get(0), line) {
            @Override
            public void row(@Nullable Object[] values) {
                rows.add(Arrays.asList(values.clone()));
            }
        });
        queue.flush();
        return rows;
    }

    /** A statement whose failure ends the script. */
    private class ScriptStatement implements QueuedStatement {

        private final ParsedStatement parsed;
        private final int line;
        private boolean reports;

        ScriptStatement(ParsedStatement parsed, int line) {
            this.parsed = parsed;
            this.line = line;
        }

        @Override
        public ParsedStatement parsed() {
            return parsed;
        }

        @Override
        public void columns(List<Column> columns) {
            reports = columns.size() == 1 && columns.get(0).name().equals(SqlDump.REPORT_COLUMN);
        }

        @Override
        public void row(@Nullable Object[] values) {
            if (reports) {
                report.add(String.valueOf(values[0]));
            }
        }

        @Override
        public void changed(long rowsAffected, long lastInsertRowid) {
            last = new StatementResult.Changed(rowsAffected, lastInsertRowid);
        }

        @Override
        public void failed(int code, String message) {
            throw code == SqlErrors.OUTCOME_UNKNOWN
                    ? new SqlFailure(code, message)
                    : Script.failure(code, message, line);
        }
    }
}
