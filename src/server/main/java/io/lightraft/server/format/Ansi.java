package io.lightraft.server.format;

/** Colours errors red, for terminals. */
public final class Ansi {

    private static final String RED = "\u001B[31m";
    private static final String RESET = "\u001B[0m";

    private Ansi() {}

    /** Formats an error as one red line, with its line break. Escape sequences in the message are made harmless. */
    public static String error(String message) {
        return error(message, true);
    }

    public static String error(String message, boolean coloured) {
        String line = "Error: " + CellText.onOneLine(message).strip();
        return coloured ? RED + line + RESET + "\n" : line + "\n";
    }
}
