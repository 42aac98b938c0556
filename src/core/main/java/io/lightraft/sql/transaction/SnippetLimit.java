package io.lightraft.sql.transaction;

import io.lightraft.sql.apply.CommandExecutor.TransactionLost;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteLimits;

/**
 * Limits the length of values while a write that calls snippet() runs on the leader. That call takes time quadratic in
 * a document's matches and can't be interrupted, so it would keep the node from applying entries for minutes.
 */
final class SnippetLimit implements AutoCloseable {

    private static final int ID = SQLiteLimits.SQLITE_LIMIT_LENGTH.getId();
    private static final int MAX_BYTES = 100_000;

    private static final StatementResult.Failed TOO_LONG = new StatementResult.Failed(
            SqlErrors.TOO_BIG,
            "string or blob too big: a write that calls snippet() can't handle values of more than " + MAX_BYTES
                    + " bytes. Select the snippet first, and pass it as a parameter");

    private final SQLiteConnection connection;
    private final int usual;

    SnippetLimit(SQLiteConnection connection) throws SQLException {
        this.connection = connection;
        usual = connection.getDatabase().limit(ID, -1);
        connection.getDatabase().limit(ID, Math.min(usual, MAX_BYTES));
    }

    /** Whether a write calls snippet() in its own text. A table or a column may have that name too. */
    static boolean appliesTo(String sql) {
        if (!AsciiCase.contains(sql, "snippet")) {
            return false;
        }
        List<Token> tokens = SqlLexer.tokens(sql);
        for (int i = 1; i + 1 < tokens.size(); i++) {
            Token before = tokens.get(i - 1);
            boolean isCall =
                    tokens.get(i).isWord("SNIPPET") && tokens.get(i + 1).isOther('(');
            boolean isTable = before.isOther('.')
                    || Stream.of("INTO", "TABLE", "EXISTS", "ON", "REFERENCES", "WITH")
                            .anyMatch(before::isWord);
            if (isCall && !isTable) {
                return true;
            }
        }
        return false;
    }

    /** Ends the transaction if the limit was hit. The statement must stay out of the log, where it has no such limit. */
    StatementResult check(StatementResult result) throws TransactionLost {
        if (usual > MAX_BYTES
                && result instanceof StatementResult.Failed failed
                && failed.code() == SqlErrors.TOO_BIG) {
            throw new TransactionLost(TOO_LONG);
        }
        return result;
    }

    @Override
    public void close() throws SQLException {
        connection.getDatabase().limit(ID, usual);
    }
}
