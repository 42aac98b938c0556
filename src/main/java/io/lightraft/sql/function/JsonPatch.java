package io.lightraft.sql.function;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * json_patch() (RFC 7396) for large documents. SQLite scans all labels of one object for each label of the other; this
 * class uses a hash map. Unchanged parts are written as they were, without whitespace.
 */
final class JsonPatch {

    /** The maximum nesting depth. Deeper documents are left to SQLite. */
    private static final int MAX_DEPTH = 500;

    private static final String NULL = "null";

    /**
     * The members of a JSON object: labels as written, and values, each either JSON text or nested {@code Members}.
     * Both are null for a member that was removed.
     */
    private static final class Members {
        final List<@Nullable String> labels = new ArrayList<>();
        final List<@Nullable Object> values = new ArrayList<>();
        /** The positions of each label, in ascending order. */
        final Map<String, Deque<Integer>> places = new HashMap<>();

        void add(String label, Object value) {
            places.computeIfAbsent(plain(label), name -> new ArrayDeque<>(1)).add(labels.size());
            labels.add(label);
            values.add(value);
        }
    }

    private static final class UnsupportedPatchException extends Exception {
        UnsupportedPatchException() {
            super(null, null, false, false);
        }
    }

    private final String text;
    private int at;

    private JsonPatch(String text) {
        this.text = text;
    }

    /**
     * Returns the patched document, or null if an argument is not strict JSON. The caller then asks SQLite, which
     * accepts more, and reports the error for the rest.
     */
    static @Nullable String apply(String target, String patch) {
        try {
            Object merged = merge(parse(target), parse(patch));
            StringBuilder result = new StringBuilder(target.length() + patch.length());
            write(merged, result);
            return result.toString();
        } catch (UnsupportedPatchException e) {
            return null;
        }
    }

    private static Object merge(Object target, Object patch) {
        if (!(patch instanceof Members changes)) {
            return patch;
        }
        Members members = target instanceof Members known ? known : new Members();
        for (int i = 0; i < changes.labels.size(); i++) {
            String label = String.valueOf(changes.labels.get(i));
            Object value = changes.values.get(i);
            Deque<Integer> places = members.places.get(plain(label));
            if (places != null && !places.isEmpty()) {
                int place = NULL.equals(value) ? places.remove() : places.element();
                Object before = members.values.get(place);
                members.labels.set(place, NULL.equals(value) ? null : members.labels.get(place));
                members.values.set(
                        place, before == null || value == null || NULL.equals(value) ? null : merge(before, value));
            } else if (value != null && !NULL.equals(value)) {
                members.add(label, merge(NULL, value));
            }
        }
        return members;
    }

    private static void write(Object value, StringBuilder to) {
        if (!(value instanceof Members members)) {
            to.append(value);
            return;
        }
        to.append('{');
        for (int i = 0; i < members.labels.size(); i++) {
            String label = members.labels.get(i);
            Object member = members.values.get(i);
            if (label != null && member != null) {
                to.append(to.charAt(to.length() - 1) == '{' ? "" : ",")
                        .append(label)
                        .append(':');
                write(member, to);
            }
        }
        to.append('}');
    }

    private static Object parse(String text) throws UnsupportedPatchException {
        JsonPatch parser = new JsonPatch(text);
        Object value = parser.value(0);
        parser.skipSpace();
        if (parser.at < text.length()) {
            throw new UnsupportedPatchException();
        }
        return value;
    }

    private Object value(int depth) throws UnsupportedPatchException {
        skipSpace();
        if (depth > MAX_DEPTH) {
            throw new UnsupportedPatchException();
        }
        return switch (peek()) {
            case '{' -> members(depth);
            case '[' -> array(depth);
            case '"' -> string();
            default -> word();
        };
    }

    private Members members(int depth) throws UnsupportedPatchException {
        Members members = new Members();
        at++;
        skipSpace();
        while (peek() != '}') {
            skipSpace();
            String label = string();
            skipSpace();
            take(':');
            members.add(label, value(depth + 1));
            skipSpace();
            if (peek() != '}') {
                take(',');
                skipSpace();
                if (peek() == '}') {
                    throw new UnsupportedPatchException();
                }
            }
        }
        at++;
        return members;
    }

    private String array(int depth) throws UnsupportedPatchException {
        StringBuilder array = new StringBuilder("[");
        at++;
        skipSpace();
        while (peek() != ']') {
            write(value(depth + 1), array);
            skipSpace();
            if (peek() != ']') {
                take(',');
                array.append(',');
                skipSpace();
                if (peek() == ']') {
                    throw new UnsupportedPatchException();
                }
            }
        }
        at++;
        return array.append(']').toString();
    }

    private String string() throws UnsupportedPatchException {
        int start = at;
        take('"');
        while (peek() != '"') {
            if (peek() < ' ') {
                throw new UnsupportedPatchException();
            }
            if (peek() == '\\') {
                at++;
                int digits = peek() == 'u' ? 4 : 0;
                if ("\"\\/bfnrtu".indexOf(peek()) < 0 || !areHex(digits)) {
                    throw new UnsupportedPatchException();
                }
                at += digits;
            }
            at++;
        }
        at++;
        return text.substring(start, at);
    }

    private boolean areHex(int count) {
        for (int i = 1; i <= count; i++) {
            if (at + i >= text.length() || Character.digit(text.charAt(at + i), 16) < 0) {
                return false;
            }
        }
        return true;
    }

    /** Parses a number, {@code true}, {@code false} or {@code null}. */
    private String word() throws UnsupportedPatchException {
        int start = at;
        while (at < text.length() && "-+.eE0123456789truefalsn".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
        String word = text.substring(start, at);
        if (!word.matches("true|false|null|-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][-+]?[0-9]+)?")) {
            throw new UnsupportedPatchException();
        }
        return word;
    }

    private void take(char wanted) throws UnsupportedPatchException {
        if (peek() != wanted) {
            throw new UnsupportedPatchException();
        }
        at++;
    }

    private char peek() throws UnsupportedPatchException {
        if (at >= text.length()) {
            throw new UnsupportedPatchException();
        }
        return text.charAt(at);
    }

    private void skipSpace() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
    }

    /** Returns a label without its quotes, and with its escapes decoded. */
    private static String plain(String label) {
        if (label.indexOf('\\') < 0) {
            return label.substring(1, label.length() - 1);
        }
        StringBuilder plain = new StringBuilder();
        for (int i = 1; i < label.length() - 1; i++) {
            char c = label.charAt(i);
            if (c != '\\') {
                plain.append(c);
                continue;
            }
            c = label.charAt(++i);
            int known = "bfnrt".indexOf(c);
            if (c == 'u') {
                plain.append((char) Integer.parseInt(label.substring(i + 1, i + 5), 16));
                i += 4;
            } else {
                plain.append(known < 0 ? c : "\b\f\n\r\t".charAt(known));
            }
        }
        return plain.toString();
    }
}
