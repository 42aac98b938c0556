package io.lightraft.server.access;

import jakarta.servlet.http.HttpServletRequest;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * What a client calls itself. Nothing checks that, so it is only ever shown beside the client's user and address.
 *
 * @param text empty if the client has given no name
 */
public record ApplicationName(String text) {

    /** Has the name, percent-encoded. */
    public static final String HEADER = "Lightraft-Application";

    public static final ApplicationName NONE = new ApplicationName("");

    private static final int MAX_CHARS = 64;
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");

    static ApplicationName of(HttpServletRequest request) {
        String header = request.getHeader(HEADER);
        if (header == null) {
            return NONE;
        }
        try {
            return new ApplicationName(URLDecoder.decode(header, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            return new ApplicationName(header); // a percent sign that was meant as one
        }
    }

    /** Adds the name to the description of a client, as one short line. */
    public String after(String client) {
        if (text.isEmpty()) {
            return client;
        }
        String start = text.substring(0, Math.min(text.length(), MAX_CHARS));
        return client + " (" + UNPRINTABLE.matcher(start).replaceAll("?") + ")";
    }
}
