package io.lightraft.load.imports;

/** A file or an option that can't be imported. The message says why, and what to do. */
final class ImportException extends RuntimeException {

    private static final int MAX_SHOWN_CHARS = 40;

    ImportException(String message) {
        super(message, null, false, false);
    }

    ImportException(long line, String message) {
        this("line " + line + ": " + message);
    }

    /** Quotes text from the file for a message. */
    static String shown(String text) {
        String start = text.codePoints()
                .limit(MAX_SHOWN_CHARS)
                .map(c -> Character.isISOControl(c) ? ' ' : c)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        return '"' + start + (start.length() < text.length() ? "...\"" : "\"");
    }
}
