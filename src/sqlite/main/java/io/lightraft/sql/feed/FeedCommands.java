package io.lightraft.sql.feed;

import io.lightraft.sql.command.ErrorCode;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.command.StatementResult.Failed;
import io.lightraft.sql.connection.WriteConnection;
import io.lightraft.sql.schema.SchemaObject;
import io.lightraft.sql.schema.SchemaReader;
import io.lightraft.sql.table.InternalTables;
import io.lightraft.sql.text.AsciiCase;
import io.lightraft.sql.text.FeedPragma;
import io.lightraft.sql.text.SqlText;
import java.sql.SQLException;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs the pragmas that write. Each returns a failure, or {@link StatementResult#NOTHING} on success. */
final class FeedCommands {

    private static final int MAX_NAME_CHARS = 1_000;
    private static final String NO_POSITION = "-";
    private static final Pattern CONSUMED = Pattern.compile("(?<name>\\S++)\\s++(?<from>\\S++)\\s++(?<to>\\S++)");

    private final WriteConnection writer;
    private final WatchedSchema schema;
    private final StoredChanges stored;
    private final Rules rules;

    FeedCommands(WriteConnection writer, WatchedSchema schema, Rules rules) {
        this.rules = rules;
        this.writer = writer;
        this.schema = schema;
        stored = new StoredChanges(writer.connection());
    }

    StatementResult watch(String table) throws SQLException {
        if (isWatched(table)) {
            return checkTriggers();
        }
        SchemaObject found = findTableOrView(table);
        if (found == null) {
            return noSuchTable(table);
        }
        String name = found.name();
        if (name.length() > MAX_NAME_CHARS) {
            return refused("can't watch a table whose name has more than " + MAX_NAME_CHARS + " characters; rename it");
        }
        boolean isInternal = AsciiCase.lower(name).startsWith(SqlText.RESERVED_PREFIX);
        if (isInternal || !WatchedTable.isOrdinary(writer.connection(), found)) {
            return refused("can't watch " + name + ": only ordinary tables can be watched, not views, virtual tables"
                    + " or internal tables; watch the table that has the rows");
        }
        writer.execute("INSERT INTO main._lightraft_watched VALUES(?)", name);
        schema.invalidate();
        return checkTriggers();
    }

    StatementResult unwatch(String table) throws SQLException {
        if (!isWatched(table)) {
            return findTableOrView(table) == null ? noSuchTable(table) : StatementResult.NOTHING;
        }
        writer.execute("DELETE FROM main._lightraft_watched WHERE name = ?", table);
        schema.invalidate();
        return StatementResult.NOTHING;
    }

    private boolean isWatched(String table) throws SQLException {
        return writer.number("SELECT count(*) FROM main._lightraft_watched WHERE name = ?", table) > 0;
    }

    private @Nullable SchemaObject findTableOrView(String table) throws SQLException {
        SchemaObject found = SchemaReader.of(writer.connection()).find(table);
        return found != null && found.isTableOrView() ? found : null;
    }

    private static Failed noSuchTable(String table) {
        return new Failed(SqlErrors.ERROR, "no such table: " + table);
    }

    /** Refuses a user's TEMP trigger on a watched table. It might change a row before ours has saved it. */
    StatementResult checkTriggers() throws SQLException {
        for (String table : CaptureTriggers.tablesWithOtherTriggers(writer.connection())) {
            if (isWatched(table)) {
                return refused("a watched table can't have a TEMP trigger: " + table + "; use an ordinary trigger");
            }
        }
        return StatementResult.NOTHING;
    }

    /** Moves a consumer from one position to another, or removes it. */
    StatementResult consumed(String argument, long timeMillis) throws SQLException {
        Matcher words = CONSUMED.matcher(argument.strip());
        if (!words.matches() || !FeedPragma.isConsumerName(words.group("name"))) {
            return refused("invalid PRAGMA consumed; use PRAGMA consumed='NAME FROM TO', with - as FROM for a new name."
                    + " A name has 1 to 100 letters, digits and _.:-");
        }
        try {
            return move(words.group("name"), position(words.group("from")), position(words.group("to")), timeMillis);
        } catch (IllegalArgumentException invalidPosition) {
            return refused(String.valueOf(invalidPosition.getMessage()));
        }
    }

    private static @Nullable Position position(String word) {
        return word.equals(NO_POSITION) ? null : Position.parse(word);
    }

    /**
     * Stores a consumer's position, if it still has the expected one.
     *
     * @param from null for a new consumer
     * @param to null removes the consumer
     */
    private StatementResult move(String name, @Nullable Position from, @Nullable Position to, long timeMillis)
            throws SQLException {
        StoredChanges.Consumer consumer = stored.consumer(name);
        Position present = consumer == null ? null : consumer.position();
        if (!Objects.equals(present, from)) {
            return refused(
                    ErrorCode.POSITION_MOVED,
                    "consumer position has moved: " + name + " is at " + Objects.toString(present, NO_POSITION)
                            + ", not at " + Objects.toString(from, NO_POSITION)
                            + ". Roll back, and continue from the stored position.");
        }
        if (to == null) {
            writer.execute("DELETE FROM main._lightraft_consumers WHERE name = ?", name);
            if (rules.tracksTrimmedTables()) {
                InternalTables.register(writer, ConsumerTables.registryName(name), null);
            }
        } else if (stored.isAvailable(to) || isAheadButTrimmed(from, to)) {
            writer.execute(
                    "REPLACE INTO main._lightraft_consumers VALUES(?, ?, ?, ?)",
                    name,
                    to.number(),
                    to.check(),
                    timeMillis);
        } else {
            return refused(ErrorCode.POSITION_UNAVAILABLE, StoredChanges.PositionUnavailable.message(to));
        }
        return StatementResult.NOTHING;
    }

    /** Other tables may have turned the feed over while the consumer was at work. Its next read tells what it missed. */
    private boolean isAheadButTrimmed(@Nullable Position from, Position to) throws SQLException {
        return rules.tracksTrimmedTables()
                && from != null
                && from.number() < to.number()
                && to.number() < stored.oldest().number();
    }

    private Failed refused(ErrorCode cause, String message) {
        return rules.codesConsumerFailures() ? new Failed(cause.refine(SqlErrors.REFUSED), message) : refused(message);
    }

    private static Failed refused(String message) {
        return new Failed(SqlErrors.REFUSED, message);
    }
}
