package io.lightraft.server;

import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamReadException;

/** Explains to a client why its JSON can't be parsed. */
public final class JsonErrors {

    /** The parts of Jackson's messages that name its own classes and settings. */
    private static final Pattern INTERNALS = Pattern.compile(
            " \\((?:start marker at|for \\w+ starting at|bound as|not recognized as one since) .*"
                    + "|, from `[^`]*`|: enable `.*|: not allowed as per `.*| \\(`JsonToken[^()]*\\)",
            Pattern.DOTALL);

    private JsonErrors() {}

    /** Whether the text is not JSON at all, rather than JSON of the wrong shape. */
    public static boolean isSyntaxError(JacksonException failure) {
        String message = String.valueOf(failure.getOriginalMessage());
        return failure instanceof StreamReadException
                || failure instanceof JacksonIOException
                || failure.getCause() instanceof StreamReadException
                || message.startsWith("No content")
                || message.startsWith("Trailing token");
    }

    /** Returns the end of a message, such as {@code at line 1, column 9: Unexpected end-of-input}. */
    public static String positionAndCause(JacksonException failure) {
        // Data binding wraps the parser's exception.
        JacksonException cause = failure.getCause() instanceof StreamReadException syntax ? syntax : failure;
        TokenStreamLocation at = cause.getLocation();
        String position = at == null || at.getLineNr() < 1
                ? ""
                : " at line " + at.getLineNr() + ", column " + Math.max(1, at.getColumnNr());
        return position + ": "
                + INTERNALS.matcher(String.valueOf(cause.getOriginalMessage())).replaceAll("");
    }
}
