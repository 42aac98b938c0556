package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.text.Tokens;
import io.lightraft.jdbc.text.Tokens.Range;
import java.sql.SQLFeatureNotSupportedException;

/** Says that a construct can't have PostgreSQL's effect, where it is, and what to write instead. */
public final class Refusal extends SQLFeatureNotSupportedException {

    private static final long serialVersionUID = 1;
    private static final int MAX_SHOWN_CHARS = 80;

    private final String construct;
    private final String advice;

    /** The SQL in which lines were counted, and the construct's position in it. */
    private final String text;

    private final int position;

    Refusal(String construct, String advice) {
        this(construct, advice, construct, 0);
    }

    private Refusal(String construct, String advice, String text, int position) {
        super(
                "Line " + line(text, position) + ": " + shortened(construct) + " is not supported. " + advice,
                "HYC00"); // the usual 0A000 makes pools discard the connection
        this.construct = construct;
        this.advice = advice;
        this.text = text;
        this.position = position;
    }

    /** Refuses some tokens of a text. The parenthesis of a call is not shown. */
    static Refusal at(Tokens tokens, Range range, String advice, String sql) {
        String construct = tokens.source(range);
        int position = tokens.end(range.last()) - construct.length();
        return new Refusal(construct.replaceFirst("(?<!\\s)\\s*+\\($", ""), advice, sql, position);
    }

    /** Counts the line in a longer text: the statement, or the script that has the statement. */
    public Refusal within(String sql) {
        int start = sql.indexOf(text);
        return new Refusal(construct, advice, sql, start < 0 ? 0 : start + position);
    }

    private static long line(String text, int position) {
        return 1 + text.chars().limit(position).filter(c -> c == '\n').count();
    }

    static String shortened(String construct) {
        String line = construct.replaceAll("\\s+", " ");
        return line.length() > MAX_SHOWN_CHARS ? line.substring(0, MAX_SHOWN_CHARS) + "…" : line;
    }
}
