package io.lightraft.sql.transaction.rewrite;

import io.lightraft.sql.text.SqlHead;
import io.lightraft.sql.text.Token;
import io.lightraft.sql.text.Tokens;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The clauses of a CREATE TRIGGER that SQLite accepts, as positions of tokens. */
final class TriggerText {

    /** One of its statements, without the semicolon. */
    record Step(int start, int end) {}

    final SourceText source;
    final Tokens tokens;

    /** INSERT, UPDATE or DELETE. */
    final int event;

    final int on;

    /** After BEGIN. */
    final int body;

    TriggerText(String sql) {
        source = new SourceText(sql);
        tokens = source.tokens;
        event = tokens.find(0, tokens.size(), "INSERT", "UPDATE", "DELETE");
        on = tokens.find(event, tokens.size(), "ON");
        body = 1 + tokens.find(on, tokens.size(), this::beginsBody);
    }

    private boolean beginsBody(int at) {
        return tokens.areAt(at, "BEGIN")
                && tokens.isAnyAt(at + 1, "INSERT", "REPLACE", "UPDATE", "DELETE", "SELECT", "VALUES", "WITH");
    }

    boolean isAfter() {
        return tokens.areAt(event - 1, "AFTER") && !tokens.areAt(event - 2, "TRIGGER");
    }

    List<Step> steps() {
        List<Step> steps = new ArrayList<>();
        int at = body;
        while (at < tokens.size() - 1) { // the last token is END
            int semicolon = tokens.find(at, tokens.size(), i -> tokens.get(i).kind() == Token.Kind.SEMICOLON);
            steps.add(new Step(at, semicolon));
            at = semicolon + 1;
        }
        return steps;
    }

    /** Empty if the step is a query. */
    Optional<WriteText> write(Step step) {
        String sql = source.cut(step.start, step.end).sql();
        return SqlHead.of(sql).countsRows() ? Optional.of(new WriteText(sql)) : Optional.empty();
    }
}
