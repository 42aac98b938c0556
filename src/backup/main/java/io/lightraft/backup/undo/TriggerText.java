package io.lightraft.backup.undo;

import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.SqlLexer;
import io.lightraft.sql.text.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A CREATE TRIGGER, divided into its statements.
 *
 * @param header everything up to and including BEGIN
 */
record TriggerText(SchemaObject definition, String header, List<Step> steps) {

    /**
     * A statement of the trigger.
     *
     * @param target the table that it writes, in lower case; empty for a SELECT
     */
    record Step(String sql, String verb, String target) {

        static Step of(String sql) {
            SqlHead head = SqlHead.of(sql);
            return new Step(sql, head.verb(), AsciiCase.lower(Objects.requireNonNullElse(head.table(), "")));
        }

        boolean mayRemoveRows() {
            return verb.equals("DELETE") || hasWord(sql, "REPLACE");
        }

        boolean insertsConditionally() {
            return hasWord(sql, "CASE") || hasWord(sql, "IIF") || (verb.equals("INSERT") && hasWord(sql, "WHERE"));
        }

        /** Returns the statement, with OR REPLACE if it is a plain INSERT. */
        String replacing() {
            List<Token> tokens = SqlLexer.tokens(sql);
            boolean isPlainInsert = verb.equals("INSERT") && tokens.get(1).isWord("INTO");
            return isPlainInsert
                    ? "INSERT OR REPLACE " + sql.substring(tokens.get(1).start())
                    : sql;
        }
    }

    static TriggerText of(SchemaObject trigger) {
        String sql = trigger.sql();
        List<Token> tokens = SqlLexer.tokens(sql);
        int begin = 0;
        // Skip the event, or "CREATE TRIGGER begin INSERT ON t" would look like the start of the body.
        while (!tokens.get(begin).isWord("ON")) {
            begin++;
        }
        while (!beginsBody(tokens.get(begin), tokens.get(begin + 1))) {
            begin++;
        }
        List<Step> steps = new ArrayList<>();
        int first = begin + 1;
        for (int at = first; at < tokens.size() - 1; at++) {
            if (tokens.get(at).kind() == Token.Kind.SEMICOLON) {
                steps.add(Step.of(sql.substring(
                        tokens.get(first).start(), tokens.get(at - 1).end())));
                first = at + 1;
            }
        }
        return new TriggerText(trigger, sql.substring(0, tokens.get(begin).end()), steps);
    }

    /** BEGIN is also a valid name for a trigger, a table or a column. */
    private static boolean beginsBody(Token token, Token next) {
        return token.isWord("BEGIN")
                && Stream.of("INSERT", "REPLACE", "UPDATE", "DELETE", "SELECT", "VALUES", "WITH")
                        .anyMatch(next::isWord);
    }

    /** Returns the table or view that it is on, in lower case. */
    String table() {
        return Schema.tableOf(definition);
    }

    /** Returns the statements that write a table, which is given in lower case. */
    List<Step> writesTo(String table) {
        return steps.stream().filter(step -> step.target().equals(table)).toList();
    }

    /** Whether it adds only some of its table's rows to another table. */
    boolean selectsRowsFor(String table) {
        List<Step> writes = writesTo(table);
        return !writes.isEmpty() && (hasWord(header, "WHEN") || writes.stream().anyMatch(Step::insertsConditionally));
    }

    private static boolean hasWord(String sql, String word) {
        return SqlLexer.tokens(sql).stream().anyMatch(token -> token.isWord(word));
    }
}
