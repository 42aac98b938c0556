package io.lightraft.jdbc.postgres;

import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Says what to write when SQLite refuses a statement that PostgreSQL may take. The node has the last word on names,
 * because the driver's copy of the schema may be out of date, and lacks the hidden columns of virtual tables.
 */
public final class NodeRefusals {

    /** @param message SQLite has no codes for these errors */
    private record Advice(Pattern message, String text) {

        Advice(String message, String text) {
            this(Pattern.compile(message, Pattern.CASE_INSENSITIVE), text);
        }
    }

    private static final String NO_COLUMN = "no such column: (\\w+\\.)?";

    private static final List<Advice> ADVICE = List.of(
            new Advice(
                    NO_COLUMN + "(ctid|tableoid|[xc]m(in|ax))",
                    "There are no system columns. Use the primary key, or a column with a version."),
            new Advice(
                    NO_COLUMN + "((current_|session_)?user|current_(role|schema|catalog))",
                    "The session's user and schema can't be read. Pass the value as a parameter."),
            new Advice(NO_COLUMN + "unknown", "Write IS NULL for IS UNKNOWN."),
            new Advice(NO_COLUMN + "(last_value|is_called)", "Write currval('name') for the last value of a sequence."),
            new Advice(
                    "cannot modify .+ because it is a view", "Write to its table, or give it an INSTEAD OF trigger."),
            new Advice(
                    "circular reference: .+",
                    "Name a recursive query only in the FROM of its own last arms, outside any subquery."),
            new Advice("row value misused", "A row can only be compared with another. Use its values one by one."),
            new Advice(".+ may not be used as a window function", "Compute it in a subquery with GROUP BY."),
            new Advice(
                    "ON CONFLICT clause does not match any PRIMARY KEY or UNIQUE constraint",
                    "Give it exactly the columns and the condition of a unique index."),
            new Advice("cannot (UPDATE|INSERT into) generated column .+", "Leave that column out."),
            new Advice("generated columns cannot be part of the PRIMARY KEY", "Make it UNIQUE and NOT NULL."));

    private NodeRefusals() {}

    /** Returns the error itself if there is no advice for it. */
    public static SQLException explain(SQLSyntaxErrorException error) {
        String message = String.valueOf(error.getMessage());
        for (Advice advice : ADVICE) {
            if (advice.message.matcher(message).matches()) {
                return new SQLSyntaxErrorException(
                        message + ". " + advice.text, error.getSQLState(), error.getErrorCode(), error);
            }
        }
        return error;
    }
}
