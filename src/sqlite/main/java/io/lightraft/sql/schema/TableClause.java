package io.lightraft.sql.schema;

import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.ArrayList;
import java.util.List;

/**
 * A clause of a CREATE TABLE that has an expression.
 *
 * @param start the offset of its first word, which may be CONSTRAINT
 * @param expression with its parentheses
 */
public record TableClause(Kind kind, int start, int end, String expression) {

    /** Each is named after the word before its expression. */
    public enum Kind {
        CHECK,
        DEFAULT,
        AS
    }

    /** Returns the clauses in their order. */
    public static List<TableClause> allIn(String createTable) {
        List<Token> tokens = SqlLexer.tokens(createTable);
        List<TableClause> clauses = new ArrayList<>();
        int depth = 0;
        int open = 0;
        for (int i = 0; i < tokens.size(); i++) {
            if (tokens.get(i).isOther('(') && ++depth == 2) {
                open = i;
            } else if (tokens.get(i).isOther(')') && --depth == 1) {
                for (Kind kind : Kind.values()) {
                    if (tokens.get(open - 1).isWord(kind.name())) {
                        clauses.add(around(kind, tokens, open, i));
                    }
                }
            }
        }
        return clauses;
    }

    private static TableClause around(Kind kind, List<Token> tokens, int open, int close) {
        int first = open - 1;
        if (tokens.get(first - 1).isWord("ALWAYS") && tokens.get(first - 2).isWord("GENERATED")) {
            first -= 2;
        }
        if (tokens.get(first - 2).isWord("CONSTRAINT")) {
            first -= 2;
        }
        Token next = tokens.get(close + 1);
        Token last = next.isWord("STORED") || next.isWord("VIRTUAL") ? next : tokens.get(close);
        String expression = next.source()
                .substring(tokens.get(open).start(), tokens.get(close).end());
        return new TableClause(kind, tokens.get(first).start(), last.end(), expression);
    }

    /** Returns the definition without this clause. The offsets of earlier clauses stay valid. */
    public String removeFrom(String createTable) {
        List<Token> before = SqlLexer.tokens(createTable.substring(0, start));
        Token previous = before.get(before.size() - 1);
        String rest = createTable.substring(end);
        boolean standsAlone =
                previous.isOther(',') && !SqlLexer.tokens(rest).get(0).isName();
        return createTable.substring(0, standsAlone ? previous.start() : start) + rest;
    }
}
