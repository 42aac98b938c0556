package io.lightraft.sql.function;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * SQLite's date functions, with a given clock and in UTC. Otherwise each node would use the time zone of its machine.
 * {@link DateFunction} computes the common calls. The rest go to the built-in functions, with 'now' replaced and time
 * zone modifiers removed. Used by the thread that uses the connection.
 */
public final class DateFunctions implements AutoCloseable {

    private static final Set<String> ZONES = Set.of("localtime", "utc");
    private static final Set<String> SUBSECONDS = Set.of("subsec", "subsecond");

    private static final int ANY_COUNT = -1;
    private static final int MAX_MODIFIERS = 12;

    /**
     * The maximum length of a format; other texts are cut to this length. The longest result then fits in a small heap.
     */
    private static final int MAX_TEXT = 1 << 16;

    private static final DateTimeFormatter TO_MILLIS = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS");

    private final BuiltInFunctions builtIn = new BuiltInFunctions();
    private final Rules rules;
    private long clockMillis;
    private long clockReads;
    private @Nullable String now;

    private DateFunctions(Rules rules) {
        this.rules = rules;
    }

    /**
     * Installs the date functions on a reader. If the process's time zone is UTC, the faster built-in ones stay.
     * Otherwise only calls with modifiers are replaced.
     */
    public static DateFunctions ofReader(SQLiteConnection reader) throws SQLException {
        DateFunctions dates = new DateFunctions(Rules.NEWEST);
        if (!ProcessZone.isUtc()) {
            for (int modifiers = 1; modifiers <= MAX_MODIFIERS; modifiers++) {
                dates.define(reader, modifiers);
            }
        }
        return dates;
    }

    /** Replaces all date functions on a writer. */
    static DateFunctions ofWriter(SQLiteConnection writer, Rules rules) throws SQLException {
        DateFunctions dates = new DateFunctions(rules);
        dates.define(writer, ANY_COUNT);
        OverridingFunction.define(
                writer, "timediff", 2, OverridingFunction.DETERMINISTIC, times -> dates.timediff(times.all()));
        return dates;
    }

    private void define(SQLiteConnection connection, int modifiers) throws SQLException {
        for (DateFunction.Kind kind : DateFunction.Kind.values()) {
            int arguments = modifiers == ANY_COUNT ? ANY_COUNT : kind.timeAt() + 1 + modifiers;
            new DateFunction(kind, this::clockMillis, given -> uncommon(kind, given.all()))
                    .define(connection, arguments, OverridingFunction.DETERMINISTIC);
        }
    }

    /** Sets the time that the functions use as 'now', until the next call. */
    public void use(long millis) {
        clockMillis = millis;
        now = null;
    }

    private long clockMillis() {
        clockReads++;
        return clockMillis;
    }

    /** How often a function has asked for the current time. */
    long clockReads() {
        return clockReads;
    }

    /** Returns the current time as {@code YYYY-MM-DD HH:MM:SS.SSS}. */
    String now() {
        clockReads++;
        if (now == null) {
            now = TO_MILLIS.format(Instant.ofEpochMilli(clockMillis).atOffset(ZoneOffset.UTC));
        }
        return now;
    }

    private @Nullable Object uncommon(DateFunction.Kind kind, List<? extends @Nullable Object> given)
            throws SQLException {
        int at = kind.timeAt();
        List<@Nullable Object> arguments = new ArrayList<>(given);
        if (arguments.size() < at) {
            return null;
        }
        if (at > 0 && isLong(arguments.get(0)) && rules.limitsDateFormats()) {
            throw org.sqlite.core.DB.newSQLException(SqlErrors.TOO_BIG, "string or blob too big");
        }
        if (arguments.size() == at) {
            arguments.add("now");
        }
        Object time = arguments.get(at);
        if (isOneOf(SUBSECONDS, time)) {
            arguments.add(time); // goes last, because 'auto' must be the first modifier
        }
        arguments.set(at, orNow(time));
        List<@Nullable Object> modifiers = arguments.subList(at + 1, arguments.size());
        modifiers.removeIf(modifier -> isOneOf(ZONES, modifier));
        modifiers.replaceAll(DateFunctions::cut);
        return builtIn.call(kind.sqlName(), arguments);
    }

    /** The difference of two times. */
    private @Nullable Object timediff(List<? extends @Nullable Object> times) throws SQLException {
        return builtIn.call("timediff", times.stream().map(this::orNow).toList());
    }

    private @Nullable Object orNow(@Nullable Object value) {
        return isOneOf(Set.of("now"), value) || isOneOf(SUBSECONDS, value) ? now() : cut(value);
    }

    /** Whether SQLite would read a value as one of these words. */
    private static boolean isOneOf(Set<String> words, @Nullable Object value) {
        Object cut = cut(value);
        return cut instanceof String text && words.contains(text.toLowerCase(Locale.ROOT));
    }

    /** Returns a time or modifier as SQLite sees it: a blob is read as text, and text ends at the first NUL. */
    private static @Nullable Object cut(@Nullable Object value) {
        if (value instanceof byte[] blob) {
            return cut(new String(blob, 0, Math.min(blob.length, MAX_TEXT), StandardCharsets.UTF_8));
        }
        if (!(value instanceof String text)) {
            return value;
        }
        int end = text.indexOf('\0');
        return end >= 0 ? text.substring(0, end) : text.length() > MAX_TEXT ? text.substring(0, MAX_TEXT) : text;
    }

    private static boolean isLong(@Nullable Object value) {
        return value instanceof String text && text.length() > MAX_TEXT
                || value instanceof byte[] blob && blob.length > MAX_TEXT;
    }

    @Override
    public void close() throws SQLException {
        builtIn.close();
    }
}
