package io.lightraft.sql.schema;

import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.ArrayList;
import java.util.List;

/**
 * The parts of a CREATE TABLE that SQLite's pragmas don't report.
 *
 * @param clauses for each column in order, its COLLATE and AS clauses, which decide what it holds and how it compares
 * @param collations for each column in order
 * @param checks the conditions of all CHECK constraints, in parentheses
 * @param hasConflictClause whether a constraint has ON CONFLICT
 */
public record TableText(List<String> clauses, List<String> collations, List<String> checks, boolean hasConflictClause) {

    /** For a virtual table. */
    public static final TableText NONE = new TableText(List.of(), List.of(), List.of(), false);

    public static TableText of(String sql) {
        List<Token> tokens = SqlLexer.tokens(sql);
        List<String> clauses = new ArrayList<>();
        List<String> collations = new ArrayList<>(List.of("BINARY"));
        List<String> checks = new ArrayList<>();
        StringBuilder clause = new StringBuilder();
        boolean hasConflictClause = false;
        int at = 0;
        while (!tokens.get(at).isOther('(')) {
            at++;
        }
        for (at++; !tokens.get(at).isOther(')'); at++) {
            Token token = tokens.get(at);
            Token previous = tokens.get(at - 1);
            if (token.isOther('(')) {
                at = closingParenthesis(tokens, at);
                String group = sql.substring(token.start(), tokens.get(at).end());
                if (previous.isWord("CHECK")) {
                    checks.add(group);
                } else if (previous.isWord("AS")) {
                    clause.append(" AS ").append(group);
                }
            } else if (token.isOther(',')) {
                clauses.add(clause.toString());
                clause.setLength(0);
                collations.add("BINARY");
            } else if (previous.isWord("COLLATE")) {
                clause.append(" COLLATE ").append(Token.quoted(token.text()));
                collations.set(clauses.size(), token.text());
            } else if (previous.isWord("ON") && token.isWord("CONFLICT")) {
                hasConflictClause = true;
            }
        }
        clauses.add(clause.toString());
        return new TableText(clauses, collations, checks, hasConflictClause);
    }

    private static int closingParenthesis(List<Token> tokens, int opening) {
        int at = opening + 1;
        for (int depth = 1; ; at++) {
            if (tokens.get(at).isOther('(')) {
                depth++;
            } else if (tokens.get(at).isOther(')') && --depth == 0) {
                return at;
            }
        }
    }

    public String clausesOf(int column) {
        return column < clauses.size() ? clauses.get(column) : "";
    }
}
