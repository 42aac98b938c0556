package io.lightraft.sql.function;

import io.lightraft.sql.function.text.LikePattern;
import io.lightraft.sql.function.text.TextSearch;
import io.lightraft.sql.function.text.Utf8;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.sqlite.Function;
import org.sqlite.SQLiteConnection;
import org.sqlite.core.Codes;
import org.sqlite.core.DB;

/**
 * Text functions that return the same results as SQLite's, but in linear rather than quadratic time. SQLite's own can't
 * be interrupted and take hours on long texts. On short texts they are ten times faster, so these are installed only on
 * a connection that has met long texts.
 *
 * <p>No function that returns JSON can be among them. SQLite marks such a result with a subtype, which the driver can't
 * set, and without which json_array() and the like take it for a string.
 */
public final class LongTextFunctions extends Function {

    /** The maximum length of a LIKE or GLOB pattern, the same as SQLite's. */
    public static final int MAX_PATTERN = 50_000;

    /** SQLite's message for a pattern that is too long. It is the only way to tell this error from others. */
    public static final String TOO_COMPLEX = "LIKE or GLOB pattern too complex";

    private static final int DETERMINISTIC_INNOCUOUS_UTF8 = 0x800 | 0x200000 | 1;
    private static final byte[] NO_BYTES = {};

    private interface Body {
        void answer(LongTextFunctions call) throws SQLException;
    }

    private final DB database;
    private final Body body;
    private final int maxBytes;
    private byte @Nullable [] lastPattern;
    private int lastEscape;
    private @Nullable LikePattern parsed;

    private LongTextFunctions(DB database, Body body, int maxBytes) {
        this.database = database;
        this.body = body;
        this.maxBytes = maxBytes;
    }

    /** Replaces the functions that SQLite's query plans don't depend on: all but LIKE. */
    public static void replaceAllButLike(SQLiteConnection connection, int maxBytes) throws SQLException {
        define(connection, "trim", 2, maxBytes, call -> call.trim(true, true));
        define(connection, "ltrim", 2, maxBytes, call -> call.trim(true, false));
        define(connection, "rtrim", 2, maxBytes, call -> call.trim(false, true));
        define(connection, "instr", 2, maxBytes, LongTextFunctions::instr);
        define(connection, "replace", 3, maxBytes, LongTextFunctions::replace);
        define(connection, "charindex", 2, maxBytes, LongTextFunctions::charindex);
        define(connection, "charindex", 3, maxBytes, LongTextFunctions::charindex);
        define(connection, "strfilter", 2, maxBytes, LongTextFunctions::strfilter);
        define(connection, "unhex", 2, maxBytes, LongTextFunctions::unhex);
    }

    /** Replaces LIKE and GLOB. After that, SQLite no longer uses an index to search for a prefix. */
    public static void replaceLike(SQLiteConnection connection) throws SQLException {
        define(connection, "like", 2, 0, call -> call.like(false));
        define(connection, "like", 3, 0, call -> call.like(false));
        define(connection, "glob", 2, 0, call -> call.like(true));
    }

    private static void define(SQLiteConnection connection, String name, int arguments, int maxBytes, Body body)
            throws SQLException {
        Function.create(
                connection,
                name,
                new LongTextFunctions(connection.getDatabase(), body, maxBytes),
                arguments,
                DETERMINISTIC_INNOCUOUS_UTF8);
    }

    @Override
    protected void xFunc() throws SQLException {
        try {
            body.answer(this);
        } catch (Throwable e) {
            error(OverridingFunction.fault(e));
        }
    }

    /** Returns an argument converted to text as SQLite does it, or null for NULL. */
    private byte @Nullable [] text(int i) throws SQLException {
        return switch (value_type(i)) {
            case Codes.SQLITE_INTEGER, Codes.SQLITE_FLOAT -> value_text(i).getBytes(StandardCharsets.UTF_8);
            case Codes.SQLITE_TEXT, Codes.SQLITE_BLOB -> bytes(i);
            default -> null;
        };
    }

    private void answer(byte[] text, int from, int to) throws SQLException {
        try {
            result(StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(text, from, to - from))
                    .toString());
        } catch (CharacterCodingException e) {
            RawText.answer(this, database, Arrays.copyOfRange(text, from, to));
        }
    }

    private void trim(boolean before, boolean behind) throws SQLException {
        byte[] text = text(0);
        byte[] letters = text(1);
        if (text == null || letters == null) {
            result();
            return;
        }
        Set<Integer> known = characters(letters);
        int from = 0;
        int to = text.length;
        while (before && from < to && known.contains(Utf8.at(text, from, to))) {
            from = Utf8.next(text, from, to);
        }
        while (behind && from < to && known.contains(Utf8.at(text, Utf8.before(text, to), to))) {
            to = Utf8.before(text, to);
        }
        answer(text, from, to);
    }

    /** Returns the distinct characters of a text, up to the first NUL. */
    private static Set<Integer> characters(byte[] text) {
        Set<Integer> characters = new HashSet<>();
        for (int at = 0; at < text.length && text[at] != 0; at = Utf8.next(text, at, text.length)) {
            characters.add(Utf8.at(text, at, text.length));
        }
        return characters;
    }

    private void instr() throws SQLException {
        byte[] text = text(0);
        byte[] needle = text(1);
        if (text == null || needle == null) {
            result();
            return;
        }
        boolean bytes = value_type(0) == Codes.SQLITE_BLOB && value_type(1) == Codes.SQLITE_BLOB;
        int found = new TextSearch(needle, false).find(text, 0, text.length);
        int place = found < 0 ? 0 : 1;
        for (int i = 0; i < found; i++) {
            place += bytes || !Utf8.isContinuationByte(text[i]) ? 1 : 0;
        }
        result(place);
    }

    private void replace() throws SQLException {
        byte[] text = text(0);
        byte[] needle = text == null ? null : text(1);
        if (text == null || needle == null) {
            result();
            return;
        }
        if (needle.length == 0 || needle[0] == 0) {
            answer(text, 0, text.length);
            return;
        }
        byte[] other = text(2);
        if (other == null) {
            result();
            return;
        }
        TextSearch search = new TextSearch(needle, false);
        ByteArrayOutputStream all = new ByteArrayOutputStream(text.length);
        int done = 0;
        for (int at = search.find(text, 0, text.length); at >= 0; at = search.find(text, done, text.length)) {
            all.write(text, done, at - done);
            all.write(other, 0, other.length);
            done = at + needle.length;
            if (all.size() > maxBytes) {
                result(new byte[maxBytes + 1]); // makes SQLite itself fail with "string or blob too big"
                return;
            }
        }
        all.write(text, done, text.length - done);
        answer(all.toByteArray(), 0, all.size());
    }

    /** Returns the position of the first argument in the second, searching from an optional start position. */
    private void charindex() throws SQLException {
        byte[] needle = text(0);
        byte[] text = text(1);
        if (needle == null || text == null) {
            result();
            return;
        }
        needle = untilNul(needle);
        text = untilNul(text);
        int skipped = args() == 3 ? Math.max(0, value_int(2) - 1) : 0;
        int from = 0;
        for (int i = 0; i < skipped && from < text.length; i++) {
            from = Utf8.next(text, from, text.length);
        }
        int found = needle.length == 0 ? -1 : new TextSearch(needle, false).find(text, from, text.length);
        int place = found < 0 ? 0 : skipped + 1;
        for (int i = from; i < found; i++) {
            place += Utf8.isContinuationByte(text[i]) ? 0 : 1;
        }
        result(place);
    }

    /** Returns those characters of the first argument that also occur in the second. */
    private void strfilter() throws SQLException {
        byte[] text = text(0);
        byte[] letters = text(1);
        if (text == null || letters == null) {
            result();
            return;
        }
        Set<Integer> known = characters(letters);
        ByteArrayOutputStream kept = new ByteArrayOutputStream();
        for (int at = 0; at < text.length && text[at] != 0; ) {
            int next = Utf8.next(text, at, text.length);
            if (known.contains(Utf8.at(text, at, text.length))) {
                kept.write(text, at, next - at);
            }
            at = next;
        }
        answer(kept.toByteArray(), 0, kept.size());
    }

    /** Decodes pairs of hexadecimal digits. Characters of the second argument may appear between pairs. */
    private void unhex() throws SQLException {
        byte[] text = text(0);
        byte[] letters = text(1);
        if (text == null || letters == null) {
            result();
            return;
        }
        Set<Integer> known = characters(letters);
        text = untilNul(text);
        ByteArrayOutputStream blob = new ByteArrayOutputStream();
        for (int at = 0; at < text.length; ) {
            int high = Character.digit((char) text[at], 16);
            if (high < 0 && known.contains(Utf8.at(text, at, text.length))) {
                at = Utf8.next(text, at, text.length);
                continue;
            }
            int low = at + 1 < text.length ? Character.digit((char) text[at + 1], 16) : -1;
            if (high < 0 || low < 0) {
                result();
                return;
            }
            blob.write(high << 4 | low);
            at += 2;
        }
        result(blob.toByteArray());
    }

    private byte[] bytes(int i) throws SQLException {
        return Objects.requireNonNullElse(value_blob(i), NO_BYTES);
    }

    private static byte[] untilNul(byte[] text) {
        for (int i = 0; i < text.length; i++) {
            if (text[i] == 0) {
                return Arrays.copyOf(text, i);
            }
        }
        return text;
    }

    /** Implements like() and glob(), whose first argument is the pattern. */
    private void like(boolean glob) throws SQLException {
        byte[] pattern = text(0);
        if (pattern != null && pattern.length > MAX_PATTERN) {
            error(TOO_COMPLEX);
            return;
        }
        int escape = 0;
        if (args() == 3) {
            byte[] given = text(2);
            if (given == null) {
                result();
                return;
            }
            given = untilNul(given);
            if (given.length == 0 || Utf8.next(given, 0, given.length) != given.length) {
                error("ESCAPE expression must be a single character");
                return;
            }
            escape = Utf8.at(given, 0, given.length);
        }
        byte[] text = text(1);
        if (pattern == null || text == null) {
            result();
            return;
        }
        LikePattern known = parsed;
        if (known == null || escape != lastEscape || !Arrays.equals(pattern, lastPattern)) {
            known = glob ? LikePattern.glob(pattern) : LikePattern.like(pattern, escape);
            parsed = known;
            lastPattern = pattern;
            lastEscape = escape;
        }
        result(known.matches(text) ? 1 : 0);
    }
}
