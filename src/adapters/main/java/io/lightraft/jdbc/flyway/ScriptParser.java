package io.lightraft.jdbc.flyway;

import io.lightraft.jdbc.postgres.Scripts;
import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.StringWriter;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.internal.database.sqlite.SQLiteParser;
import org.flywaydb.core.internal.parser.ParserContext;
import org.flywaydb.core.internal.parser.ParsingContext;
import org.flywaydb.core.internal.parser.PeekingReader;
import org.flywaydb.core.internal.parser.Token;
import org.flywaydb.core.internal.sqlscript.SqlScriptMetadata;
import org.jspecify.annotations.Nullable;

/**
 * Splits a migration into statements. Flyway's parser pairs every BEGIN with an END, and so can't read a script that has
 * {@code BEGIN; … COMMIT;}, or the {@code END IF} of a function that the driver should refuse.
 */
final class ScriptParser extends SQLiteParser {

    /** As in CREATE TEMP TRIGGER. */
    private static final int WORDS_UP_TO_TRIGGER = 3;

    /** PostgreSQL's migrations may have a DROP in the same file, and Flyway wants all its statements alike. */
    private static final Pattern CONCURRENTLY = Pattern.compile("(CREATE( UNIQUE)?|DROP) INDEX CONCURRENTLY");

    /** What follows if the word is the name of the index. */
    private static final Pattern AFTER_NAME = Pattern.compile("(?i)\\s*+(ON\\b|;|\\z)");

    private static final int MAX_PEEKED_CHARS = 256;

    /** Whether the last CONCURRENTLY is an index's name. Keywords alone don't tell, as a quoted name may follow it. */
    private boolean isName;

    ScriptParser(Configuration configuration, ParsingContext context) {
        super(configuration, context);
    }

    /** Respells PostgreSQL's quotes as the driver does, before Flyway looks for semicolons. */
    @Override
    protected Reader replacePlaceholders(Reader script, SqlScriptMetadata metadata) {
        Reader replaced = super.replacePlaceholders(script, metadata);
        if (!(parsingContext.getDatabase() instanceof LightraftDatabase database && database.isPostgresql())) {
            return replaced;
        }
        try (replaced) {
            StringWriter text = new StringWriter();
            for (int next = replaced.read(); next >= 0; next = replaced.read()) {
                text.write(next);
            }
            return new StringReader(Scripts.standardize(text.toString()));
        } catch (IOException | SQLException e) {
            throw new FlywayException("Could not read a migration: " + e.getMessage(), e);
        }
    }

    /** Only a trigger has semicolons within it. */
    @Override
    protected void adjustBlockDepth(ParserContext context, List<Token> tokens, Token keyword, PeekingReader reader)
            throws IOException {
        if ("CONCURRENTLY".equalsIgnoreCase(keyword.getText())) {
            isName = AFTER_NAME
                    .matcher(Objects.requireNonNullElse(reader.peek(MAX_PEEKED_CHARS), ""))
                    .lookingAt();
        }
        boolean isInTrigger = tokens.stream()
                .filter(token -> token.getType() == keyword.getType())
                .limit(WORDS_UP_TO_TRIGGER)
                .anyMatch(token -> "TRIGGER".equalsIgnoreCase(token.getText()));
        if (isInTrigger) {
            super.adjustBlockDepth(context, tokens, keyword, reader);
        }
    }

    /** CREATE INDEX CONCURRENTLY runs outside a transaction, as with PostgreSQL. */
    @Override
    protected @Nullable Boolean detectCanExecuteInTransaction(String keywordsSoFar, List<Token> keywords) {
        if (CONCURRENTLY.matcher(keywordsSoFar).matches()) {
            return isName;
        }
        return super.detectCanExecuteInTransaction(keywordsSoFar, keywords);
    }
}
