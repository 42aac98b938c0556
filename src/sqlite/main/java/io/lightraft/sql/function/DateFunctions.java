package io.lightraft.sql.function;

import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.SqlErrors;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.text.SessionTime;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * SQLite's date functions, with a given clock and in UTC. Otherwise each node would use the time zone of its machine.
 * {@link DateFunction} computes the common calls. The rest go to the built-in functions, with 'now' replaced and time
 * zone modifiers removed. For a statement with a {@link SessionTime}, 'now' is the start of its transaction, and the time
 * 'subsec' is still its own. Used by the thread that uses the connection.
 */
public final class DateFunctions implements AutoCloseable {

    private static final Set<String> ZONES = Set.of("localtime", "utc");
    private static final Set<String> SUBSECONDS = Set.of("subsec", "subsecond");

    /**
     * Behind the current time, these modifiers give the session's local time. Unlike a function, they work in any release
     * and in plain SQLite, so defaults and triggers use them.
     */
    private static final List<String> IN_SESSION_ZONE = List.of("utc", "localtime");

    private static final Statement NO_STATEMENT = Statement.of("");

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
    private Statement statement = NO_STATEMENT;
    private @Nullable SessionZone zone;
    private long clockReads;
    private @Nullable String now;

    private DateFunctions(Rules rules) {
        this.rules = rules;
    }

    /**
     * Installs the date functions on a reader. If the process's time zone is UTC, the faster built-in ones stay.
     * Otherwise only calls with modifiers are replaced. So only {@code strftime} without a time is sure to give the start
     * of the transaction.
     */
    public static DateFunctions ofReader(SQLiteConnection reader) throws SQLException {
        DateFunctions dates = new DateFunctions(Rules.NEWEST);
        dates.define(reader, DateFunction.Kind.STRFTIME, 1);
        ZoneFunctions.define(reader, dates::zone);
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
        if (rules.hasSessionTimes()) {
            ZoneFunctions.define(writer, dates::zone);
        }
        return dates;
    }

    private void define(SQLiteConnection connection, int modifiers) throws SQLException {
        for (DateFunction.Kind kind : DateFunction.Kind.values()) {
            define(connection, kind, modifiers == ANY_COUNT ? ANY_COUNT : kind.timeAt() + 1 + modifiers);
        }
    }

    private void define(SQLiteConnection connection, DateFunction.Kind kind, int arguments) throws SQLException {
        new DateFunction(kind, this::nowMillis, given -> uncommon(kind, given.all()))
                .define(connection, arguments, OverridingFunction.DETERMINISTIC);
    }

    /** Sets the time that the functions use as 'now', until the next call. */
    public void use(long millis) {
        clockMillis = millis;
        useSessionOf(NO_STATEMENT);
    }

    /** Makes the functions follow a statement's {@link SessionTime}, until the next {@link #use}. */
    public void useSessionOf(Statement next) {
        statement = rules.hasSessionTimes() ? next : NO_STATEMENT;
        zone = null;
        now = null;
    }

    private long nowMillis() {
        clockReads++;
        return SessionTime.startOf(statement).orElse(clockMillis);
    }

    private SessionZone zone() throws SQLException {
        clockReads++; // a plan that depends on the zone must not be kept either
        if (zone == null) {
            Optional<String> description = SessionTime.zoneOf(statement);
            zone = description.isPresent() ? SessionZone.parse(description.get()) : SessionZone.UTC;
        }
        return zone;
    }

    /** How often a function has asked for the current time. */
    long clockReads() {
        return clockReads;
    }

    /** Returns the current time as {@code YYYY-MM-DD HH:MM:SS.SSS}. */
    String now() {
        long millis = nowMillis();
        if (now == null) {
            now = text(millis);
        }
        return now;
    }

    private static String text(long millis) {
        return TO_MILLIS.format(Instant.ofEpochMilli(millis).atOffset(ZoneOffset.UTC));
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
        OptionalLong clock = clockNamed(time);
        if (clock.isPresent() && arguments.subList(at + 1, arguments.size()).equals(IN_SESSION_ZONE)) {
            arguments.add(zone().offsetAt(Math.floorDiv(clock.getAsLong(), 1000)) + " seconds");
        }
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
        OptionalLong clock = clockNamed(value);
        return clock.isPresent() ? text(clock.getAsLong()) : cut(value);
    }

    /** Returns the time for which a word stands. */
    private OptionalLong clockNamed(@Nullable Object value) {
        if (isOneOf(SUBSECONDS, value)) {
            clockReads++;
            return OptionalLong.of(clockMillis);
        }
        return isOneOf(Set.of("now"), value) ? OptionalLong.of(nowMillis()) : OptionalLong.empty();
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
