package io.lightraft.jdbc.postgres;

import io.lightraft.jdbc.text.Tokens;
import io.lightraft.jdbc.text.Tokens.Range;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Reads the words of a statement, or of a part of one, from left to right. */
final class Cursor {

    /** @param schema empty if none is written */
    record Name(String schema, String name) {}

    private final Tokens tokens;
    private final int end;
    private int at;

    Cursor(String sql) {
        tokens = new Tokens(sql);
        int semicolon = tokens.find(0, tokens.size(), ";");
        end = semicolon < 0 ? tokens.size() : semicolon;
    }

    private Cursor(Tokens tokens, int first, int end) {
        this.tokens = tokens;
        this.end = end;
        at = first;
    }

    /** Returns a cursor that reads on from here without moving this one. */
    Cursor ahead() {
        return new Cursor(tokens, at, end);
    }

    boolean isAtEnd() {
        return at >= end;
    }

    /** Whether one of these phrases follows. Each has its words in upper case, with one space between them. */
    boolean sees(String... phrases) {
        return lengthOf(phrases) > 0;
    }

    /** Moves past the first of these phrases that follows, and returns whether there was one. */
    boolean accept(String... phrases) {
        int length = lengthOf(phrases);
        at += length;
        return length > 0;
    }

    private int lengthOf(String... phrases) {
        for (String phrase : phrases) {
            String[] words = phrase.split(" ");
            if (IntStream.range(0, words.length).allMatch(i -> at + i < end && tokens.is(at + i, words[i]))) {
                return words.length;
            }
        }
        return 0;
    }

    void expect(String phrase) throws SQLException {
        if (!accept(phrase)) {
            throw refusal("Write " + phrase + " here.");
        }
    }

    void expectEnd() throws SQLException {
        if (!isAtEnd()) {
            throw refusal("Remove it.");
        }
    }

    /** Refuses what follows. */
    Refusal refusal(String advice) {
        return new Refusal(isAtEnd() ? "ending after " + tokens.word(end - 1) : source(at, end), advice);
    }

    /** Reads one name or text, without its quotes. */
    String word() throws SQLException {
        if (isAtEnd() || sees("(")) {
            throw refusal("Write a name here.");
        }
        return tokens.name(at++);
    }

    Name qualifiedName() throws SQLException {
        String schema = "";
        String name = word();
        while (accept(".")) {
            schema = name;
            name = word();
        }
        return new Name(schema.matches("(?i)main|temp") ? "" : schema, name);
    }

    /** Reads a name, and drops its schema. */
    String name() throws SQLException {
        return qualifiedName().name();
    }

    long number() throws SQLException {
        String sign = accept("-") ? "-" : "";
        try {
            long number = Long.parseLong(sign + tokens.word(at));
            at++;
            return number;
        } catch (NumberFormatException e) {
            throw refusal("Write an integer of up to 64 bits here.");
        }
    }

    /** Reads a parenthesis, and returns its inside. */
    Cursor group() throws SQLException {
        if (!sees("(") || tokens.partner(at) < 0) {
            throw refusal("Write a list in parentheses here.");
        }
        Cursor inside = new Cursor(tokens, at + 1, tokens.partner(at));
        at = tokens.skip(at);
        return inside;
    }

    /** Reads the rest, split at its commas. */
    List<Cursor> items() {
        List<Cursor> items = new ArrayList<>();
        while (!isAtEnd()) {
            int first = at;
            until(",");
            items.add(new Cursor(tokens, first, at));
            accept(",");
        }
        return items;
    }

    /** Reads the rest as a list of names or texts. */
    List<String> words() throws SQLException {
        List<String> words = new ArrayList<>();
        for (Cursor item : items()) {
            words.add(item.word());
        }
        return words;
    }

    /** Reads up to one of these phrases outside parentheses, or else to the end, and returns the SQL as written. */
    String until(String... phrases) {
        int first = at;
        while (!isAtEnd() && !sees(phrases)) {
            at = tokens.skip(at);
        }
        return source(first, Math.min(at, end));
    }

    String rest() {
        return until();
    }

    private String source(int first, int after) {
        return tokens.source(new Range(first, after - 1));
    }
}
