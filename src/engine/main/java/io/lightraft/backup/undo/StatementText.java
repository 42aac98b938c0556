package io.lightraft.backup.undo;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SqlHead;
import java.util.HexFormat;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Formats logged statements for people. */
final class StatementText {

    static final String LOAD = "(a database load)";

    private static final int MAX_CHARS = 200;
    private static final Pattern SPACES = Pattern.compile("[\\s\\p{Cc}]+");

    private StatementText() {}

    /** Returns the SQL followed by its parameters. */
    static String whole(Statement statement) {
        StringJoiner values = new StringJoiner(", ", " [", "]").setEmptyValue("");
        statement.positional().forEach(value -> values.add(text(value)));
        statement.named().forEach((name, value) -> values.add(name + "=" + text(value)));
        return oneLine(statement.sql() + values);
    }

    static String shortened(Statement statement) {
        String text = whole(statement);
        return text.length() > MAX_CHARS ? text.substring(0, MAX_CHARS) + "…" : text;
    }

    static String oneLine(String text) {
        return SPACES.matcher(text).replaceAll(" ").strip();
    }

    /** Returns how many rows a statement changed by itself, as SQLite counts them, or why there is no such number. */
    static String effect(Statement statement, @Nullable StatementResult result) {
        if (result instanceof StatementResult.Failed) {
            return "failed";
        }
        SqlHead head = SqlHead.of(statement.sql());
        if (!head.countsRows()) {
            return head.changesSchema() ? "schema" : "-";
        }
        if (result instanceof StatementResult.Changed changed) {
            return rows(changed.rowsAffected());
        }
        return result instanceof StatementResult.Rows returned ? rows(returned.rowsAffected()) : "?";
    }

    static String rows(long count) {
        return count + (count == 1 ? " row" : " rows");
    }

    private static String text(@Nullable Object value) {
        return value instanceof byte[] blob
                ? "x'" + HexFormat.of().formatHex(blob, 0, Math.min(blob.length, MAX_CHARS)) + "'"
                : String.valueOf(value);
    }
}
