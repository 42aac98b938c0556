package io.lightraft.backup.undo;

import io.lightraft.sql.command.Statement;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.text.SessionTime;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlText;
import io.lightraft.sql.text.WrittenSql;
import java.util.HexFormat;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Formats logged statements for people. */
final class StatementText {

    static final String LOAD = "(a database load)";

    static final String SCHEMA = "schema";

    private static final int MAX_CHARS = 200;
    private static final Pattern SPACES = Pattern.compile("[\\s\\p{Cc}]+");

    private StatementText() {}

    /** Returns the SQL as the application wrote it, followed by the values that were sent. */
    static String whole(Statement statement) {
        return withValues(WrittenSql.of(statement.sql()).shown(), statement);
    }

    /** Like {@link #whole}. If the driver has passed on only the start of the SQL, its translation comes too. */
    static String searched(WrittenSql written, Statement statement) {
        return withValues(written.isCut() ? written.text() + " " + written.sent() : written.shown(), statement);
    }

    private static String withValues(String sql, Statement statement) {
        StringJoiner values = new StringJoiner(", ", " [", "]").setEmptyValue("");
        statement.positional().forEach(value -> values.add(text(value)));
        SessionTime.givenValues(statement).forEach((name, value) -> values.add(name + "=" + text(value)));
        return oneLine(sql + values);
    }

    /** Whether it only changes a setting of its session, as the driver does between its steps. The log has no note of those. */
    static boolean isSetting(Statement statement) {
        return statement.sql().startsWith("PRAGMA ")
                && SqlText.parse(statement.sql()).kind() == SqlText.Kind.SETTING;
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
            return head.changesSchema() ? SCHEMA : "-";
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
