package io.lightraft.jdbc.text;

import io.lightraft.jdbc.base.Unsupported;
import io.lightraft.jdbc.syntax.SqlScanner;
import io.lightraft.jdbc.text.Tokens.Range;
import io.lightraft.jdbc.value.DateTimes;
import io.lightraft.jdbc.value.TypeMode;
import java.sql.Date;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Translates JDBC's escape syntax, such as <code>{d '2026-12-22'}</code>, to SQLite's SQL. */
public final class Escapes {

    private Escapes() {}

    /** Returns the SQL without escapes. Dates and times are written as {@code moments} writes parameters. */
    public static String translate(String sql, DateTimes moments, TypeMode mode) throws SQLException {
        if (sql.indexOf('{') < 0) {
            return sql;
        }
        Tokens tokens = new Tokens(sql);
        boolean keepsTypes = mode == TypeMode.DECLARED && ParsedSql.of(sql).isDataStatement();
        Set<String> wholeSeconds = new HashSet<>();
        // Inner escapes close first. SQLite reports braces that don't match.
        for (int close = 0; close < tokens.size(); close++) {
            int open = tokens.partner(close);
            if (tokens.is(close, "}") && open >= 0) {
                if (tokens.is(open + 1, "D", "T", "TS")) {
                    literal(tokens, open, close, moments, keepsTypes).ifPresent(wholeSeconds::add);
                } else {
                    translate(tokens, open, close);
                }
            }
        }
        return wholeSeconds.isEmpty() ? tokens.output() : comparingTimes(tokens.output(), wholeSeconds);
    }

    private static String comparingTimes(String script, Set<String> times) throws SQLException {
        StringBuilder rewritten = new StringBuilder();
        int copied = 0;
        for (String statement : SqlScanner.statements(script)) {
            int start = script.indexOf(statement, copied);
            rewritten.append(script, copied, start).append(Comparisons.rewriteTimes(statement, times));
            copied = start + statement.length();
        }
        return rewritten.append(script, copied, script.length()).toString();
    }

    private static void translate(Tokens tokens, int open, int close) throws SQLException {
        switch (tokens.word(open + 1)) {
            case "FN" -> tokens.replace(open, close, function(tokens, open + 2, close));
            case "OJ" -> tokens.replace(open, close, tokens.output(new Range(open + 2, close - 1)));
            case "ESCAPE", "LIMIT" -> tokens.replace(open, close, tokens.output(new Range(open + 1, close - 1)));
            case "CALL", "?" -> throw Unsupported.because("Stored procedures are not supported.");
            default -> throw invalid(tokens, open, close);
        }
    }

    private static SQLException invalid(Tokens tokens, int open, int close) {
        return new SQLSyntaxErrorException("Invalid JDBC escape: " + tokens.output(new Range(open, close)), "42000");
    }

    /**
     * Replaces a date or time, and returns its text if that is a whole second.
     *
     * @param keepsTypes whether to mark a timestamp as one, because a mere text loses its time beside a date
     */
    private static Optional<String> literal(Tokens tokens, int open, int close, DateTimes moments, boolean keepsTypes)
            throws SQLException {
        if (close != open + 3 || !tokens.word(open + 2).startsWith("'")) {
            throw invalid(tokens, open, close);
        }
        Object given = parse(tokens.word(open + 1), tokens.name(open + 2));
        if (given instanceof Timestamp moment && !moments.hasOneZone()) {
            // Only the column can tell whether it is a wall time or an instant, and this text serves as either.
            ZonedDateTime local = moment.toLocalDateTime().atZone(ZoneId.systemDefault());
            tokens.replace(
                    open,
                    close,
                    "'" + moments.write(moment.toLocalDateTime(), null)
                            + local.withLaterOffsetAtOverlap().getOffset() + "'");
            return Optional.empty();
        }
        Object value = moments.write(given, null);
        if (!(value instanceof String text)) {
            tokens.replace(open, close, "(" + value + ")");
            return Optional.empty();
        } else if (keepsTypes && tokens.is(open + 1, "TS") && text.matches(".*\\.\\d{3}")) {
            tokens.replace(open, close, "datetime('" + text + "', 'subsec')");
            return Optional.empty();
        }
        String shortest = text.replaceFirst("\\.000$", "");
        tokens.replace(open, close, "'" + shortest + "'");
        return text.endsWith(".000") ? Optional.of(shortest) : Optional.empty();
    }

    private static Object parse(String kind, String text) throws SQLException {
        try {
            // java.sql's own parsers would turn February 30 into a day in March.
            String[] parts = text.strip().split(" ", 2);
            return switch (kind) {
                case "D" -> Date.valueOf(LocalDate.parse(text));
                case "T" -> Time.valueOf(LocalTime.parse(text));
                default ->
                    Timestamp.valueOf(
                            LocalDate.parse(parts[0]).atTime(LocalTime.parse(parts.length > 1 ? parts[1] : "")));
            };
        } catch (DateTimeException e) {
            throw new SQLDataException(
                    "Invalid date or time in a JDBC escape: '" + text + "'. Write yyyy-mm-dd and hh:mm:ss.",
                    "22007",
                    e);
        }
    }

    private static String function(Tokens tokens, int name, int close) throws SQLException {
        boolean hasArguments = tokens.is(name + 1, "(");
        if ((hasArguments ? tokens.skip(name + 1) : name + 1) != close) {
            throw invalid(tokens, name - 2, close);
        }
        String separator = tokens.is(name, "POSITION") ? "IN" : tokens.is(name, "EXTRACT") ? "FROM" : ",";
        List<String> arguments = hasArguments
                ? tokens.split(name + 1, separator).stream().map(tokens::output).toList()
                : List.of();
        String translated = EscapeFunctions.translate(tokens.word(name), arguments);
        return translated != null ? translated : tokens.output(new Range(name, close - 1));
    }
}
