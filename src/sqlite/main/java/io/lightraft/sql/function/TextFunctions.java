package io.lightraft.sql.function;

import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConnection;

/**
 * Replaces the driver's functions that depend on the process's locale for what a letter is: {@code ë} is one in some
 * locales. Here only A to Z are letters, as in every UTF-8 locale.
 */
final class TextFunctions {

    private static final int SOUNDEX_LENGTH = 4;

    /** The Soundex codes of A to Z: letters with the same digit sound alike, and 0 is silent. */
    private static final String SOUNDS = "01230120022455012623010202";

    private TextFunctions() {}

    static void define(SQLiteConnection connection) throws SQLException {
        OverridingFunction.define(connection, "proper", 1, 0, arguments -> proper(arguments.text(0)));
        OverridingFunction.define(
                connection, "difference", 2, 0, arguments -> difference(arguments.text(0), arguments.text(1)));
    }

    /** Capitalizes the first letter of each word, and lowercases the rest. */
    private static @Nullable String proper(byte @Nullable [] text) {
        if (text == null) {
            return null;
        }
        int end = 0;
        boolean begins = true;
        for (; end < text.length && text[end] != 0; end++) {
            byte letter = text[end];
            if (begins && letter >= 'a' && letter <= 'z') {
                text[end] = (byte) (letter - ('a' - 'A'));
            } else if (!begins && letter >= 'A' && letter <= 'Z') {
                text[end] = (byte) (letter + ('a' - 'A'));
            }
            begins = letter == ' ' || letter == '\t';
        }
        return new String(text, 0, end, StandardCharsets.UTF_8);
    }

    /** Counts the positions at which the Soundex codes of two texts agree, 0 to 4. */
    private static @Nullable Integer difference(byte @Nullable [] one, byte @Nullable [] other) {
        if (one == null || other == null) {
            return null;
        }
        String sounds = soundex(one);
        String others = soundex(other);
        int same = 0;
        for (int i = 0; i < SOUNDEX_LENGTH; i++) {
            same += sounds.charAt(i) == others.charAt(i) ? 1 : 0;
        }
        return same;
    }

    private static String soundex(byte[] text) {
        int at = 0;
        while (at < text.length && text[at] != 0 && !isLetter(text[at])) {
            at++;
        }
        if (at == text.length || text[at] == 0) {
            return "?000";
        }
        StringBuilder soundex = new StringBuilder().append((char) (text[at] & ~0x20));
        for (; at < text.length && text[at] != 0 && soundex.length() < SOUNDEX_LENGTH; at++) {
            byte letter = (byte) (text[at] & 0x7F); // the original masks UTF-8 bytes like this
            char sound = isLetter(letter) ? SOUNDS.charAt((letter | 0x20) - 'a') : '0';
            if (sound != '0') {
                soundex.append(sound);
            }
        }
        return soundex.append("000").substring(0, SOUNDEX_LENGTH);
    }

    private static boolean isLetter(byte letter) {
        return letter >= 'a' && letter <= 'z' || letter >= 'A' && letter <= 'Z';
    }
}
