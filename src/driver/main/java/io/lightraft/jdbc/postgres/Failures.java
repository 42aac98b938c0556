package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.syntax.Expression;
import io.lightraft.jdbc.syntax.Expression.Call;
import io.lightraft.jdbc.syntax.Expression.Literal;
import io.lightraft.jdbc.text.SqlNames;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lets SQL fail for a row. Outside triggers SQLite can't raise an error, but it quotes a JSON path that is not valid. */
public final class Failures {
    private static final Pattern RAISED = Pattern.compile("(?s)\\A(?>.*?JSON path)(?>.*?'SQLSTATE (\\w{5}): )(.*)'");

    /** Stored views and indexes have this text of {@link Casts}, so it can't name its state. */
    private static final Pattern FAILED_CAST = Pattern.compile(
            "(?s)\\A(?>.*?JSON path)(?>.*?'(?=Cannot cast ))(.* to ([^.]{1,200})\\. Correct that value)'");

    private Failures() {}

    /** Returns an expression that fails when it is evaluated. */
    static String raise(String state, String message) {
        return "json_extract('{}', " + SqlNames.literal("SQLSTATE " + state + ": " + message) + ")";
    }

    /** Whether an expression of a stored view is one that {@link #raise} has written. */
    static boolean isRaise(Expression value) {
        return value instanceof Call call
                && call.arguments().size() == 2
                && call.arguments().get(1) instanceof Literal path
                && call.function().equals("JSON_EXTRACT")
                && path.value().startsWith("SQLSTATE ");
    }

    /** Returns the exception for a node's message, if such an expression has caused it. */
    public static Optional<SQLException> raisedIn(String message, int code) {
        Matcher cast = FAILED_CAST.matcher(message);
        if (cast.find()) {
            String state = DataType.of(cast.group(2)).isTemporal() ? "22007" : "22P02";
            return Optional.of(new SQLDataException(cast.group(1).replace("''", "'"), state, code));
        }
        Matcher raised = RAISED.matcher(message);
        return raised.find()
                ? Optional.of(new SQLDataException(raised.group(2), raised.group(1), code))
                : Optional.empty();
    }
}
