package io.lightraft.jdbc.flyway;

import java.io.IOException;
import java.util.List;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.sqlite.SQLiteParser;
import org.flywaydb.core.internal.parser.ParserContext;
import org.flywaydb.core.internal.parser.ParsingContext;
import org.flywaydb.core.internal.parser.PeekingReader;
import org.flywaydb.core.internal.parser.Token;

/**
 * Splits a migration into statements. Flyway's parser pairs every BEGIN with an END, and so can't read a script that has
 * {@code BEGIN; … COMMIT;}, or the {@code END IF} of a function that the driver should refuse.
 */
final class ScriptParser extends SQLiteParser {

    /** As in CREATE TEMP TRIGGER. */
    private static final int WORDS_UP_TO_TRIGGER = 3;

    ScriptParser(Configuration configuration, ParsingContext context) {
        super(configuration, context);
    }

    /** Only a trigger has semicolons within it. */
    @Override
    protected void adjustBlockDepth(ParserContext context, List<Token> tokens, Token keyword, PeekingReader reader)
            throws IOException {
        boolean isInTrigger = tokens.stream()
                .filter(token -> token.getType() == keyword.getType())
                .limit(WORDS_UP_TO_TRIGGER)
                .anyMatch(token -> "TRIGGER".equalsIgnoreCase(token.getText()));
        if (isInTrigger) {
            super.adjustBlockDepth(context, tokens, keyword, reader);
        }
    }
}
