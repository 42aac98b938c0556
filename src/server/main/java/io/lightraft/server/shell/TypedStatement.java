package io.lightraft.server.shell;

import io.lightraft.server.dialect.PostgresText;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.plan.ParsedStatement;
import io.lightraft.sql.text.SqlText;
import java.util.List;

/**
 * A statement of a shell session, and the line where it was typed.
 *
 * @param line the line where it begins in the session's input, counted from 1
 * @param lineEnds a {@link Prompt} character for each line that ended after the statement; each shows a prompt
 */
record TypedStatement(Statement given, ParsedStatement parsed, int line, StringBuilder lineEnds) {

    /**
     * @param given one statement, or text that could not be run as one
     */
    static TypedStatement of(Statement given, int line) {
        List<ParsedStatement> parsed = ParsedStatement.parse(given);
        return new TypedStatement(
                given,
                parsed.size() == 1 ? parsed.get(0) : ParsedStatement.of(SqlText.parse(given.sql())),
                line,
                new StringBuilder(1));
    }

    static TypedStatement ofPostgresql(Statement given, int line) {
        return new TypedStatement(given, PostgresText.outline(given.sql()), line, new StringBuilder(1));
    }

    /** Whether this is the last statement on its line. False until the end of that line has arrived. */
    boolean endsLine() {
        return lineEnds.indexOf(String.valueOf(Prompt.BETWEEN_STATEMENTS)) >= 0;
    }
}
