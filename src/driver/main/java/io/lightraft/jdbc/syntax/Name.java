package io.lightraft.jdbc.syntax;

/**
 * The name of a table, column or function.
 *
 * @param text without its quotes
 * @param qualifier the table or schema before it, or ""
 * @param span its own place, without the qualifiers
 * @param whole its place with all qualifiers
 */
public record Name(String text, String qualifier, Span span, Span whole) {

    /** Returns the name in the form in which names are compared. */
    public String key() {
        return key(text);
    }

    /** SQLite ignores the case of ASCII letters only. */
    public static String key(String name) {
        char[] letters = name.toCharArray();
        for (int i = 0; i < letters.length; i++) {
            if (letters[i] >= 'a' && letters[i] <= 'z') {
                letters[i] = (char) (letters[i] - 'a' + 'A');
            }
        }
        return new String(letters);
    }

    public boolean is(String name) {
        return text.length() == name.length() && key().equals(key(name));
    }
}
