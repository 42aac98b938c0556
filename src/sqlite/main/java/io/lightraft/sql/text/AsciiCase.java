package io.lightraft.sql.text;

/**
 * Ignores the case of ASCII letters only, as SQLite does. Use it on clients' texts: {@link String#toLowerCase} copies the
 * whole text for each letter that becomes two, so a long Turkish text would hold up every node.
 */
public final class AsciiCase {

    private AsciiCase() {}

    /** Whether a lower-case word appears anywhere in a text, in any case, even inside a string or another word. */
    public static boolean contains(String text, String word) {
        for (int start = text.length() - word.length(); start >= 0; start--) {
            int matched = 0;
            while (matched < word.length() && lower(text.charAt(start + matched)) == word.charAt(matched)) {
                matched++;
            }
            if (matched == word.length()) {
                return true;
            }
        }
        return false;
    }

    public static String lower(String text) {
        char[] letters = text.toCharArray();
        for (int i = 0; i < letters.length; i++) {
            letters[i] = lower(letters[i]);
        }
        return new String(letters);
    }

    private static char lower(char letter) {
        return letter >= 'A' && letter <= 'Z' ? (char) (letter | 0x20) : letter;
    }
}
