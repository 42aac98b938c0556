package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The clauses of a CREATE TRIGGER that SQLite accepts. */
public final class TriggerText {

    /** An INSERT, UPDATE or DELETE in its body, which begins at an offset of its text. */
    public record Write(WriteText text, int offset) {}

    private final String sql;
    private final Tokens tokens;

    /** The position of INSERT, UPDATE or DELETE. */
    private final int event;

    /** The position of BEGIN. */
    private final int begin;

    public TriggerText(String sql) {
        this.sql = sql;
        tokens = new Tokens(sql);
        event = tokens.find(0, tokens.size(), "INSERT", "UPDATE", "DELETE");
        begin = tokens.find(tokens.find(event, tokens.size(), "ON"), tokens.size(), this::beginsBody);
    }

    private boolean beginsBody(int at) {
        return tokens.areAt(at, "BEGIN")
                && tokens.isAnyAt(at + 1, "INSERT", "REPLACE", "UPDATE", "DELETE", "SELECT", "VALUES", "WITH");
    }

    boolean runsBeforeInsert() {
        boolean isAfter = tokens.areAt(event - 1, "AFTER") && !tokens.areAt(event - 2, "TRIGGER");
        return tokens.areAt(event, "INSERT") && !isAfter;
    }

    /** Returns the columns of NEW that it names, in lower case. */
    Set<String> newColumns() {
        return IntStream.range(event, tokens.size())
                .filter(at ->
                        tokens.name(at).equals("new") && tokens.get(at + 1).isOther('.'))
                .mapToObj(at -> tokens.name(at + 2))
                .collect(Collectors.toSet());
    }

    /** Returns the offset after BEGIN. */
    public int bodyOffset() {
        return tokens.get(begin).end();
    }

    public List<Write> writes() {
        List<Write> writes = new ArrayList<>();
        int at = begin + 1;
        while (at < tokens.size() - 1) { // the last token is END
            int semicolon = tokens.find(at, tokens.size(), i -> tokens.get(i).kind() == Token.Kind.SEMICOLON);
            int offset = tokens.get(at).start();
            String step = sql.substring(offset, tokens.get(semicolon).start());
            if (SqlHead.of(step).countsRows()) {
                writes.add(new Write(new WriteText(step), offset));
            }
            at = semicolon + 1;
        }
        return writes;
    }
}
