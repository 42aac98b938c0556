package io.lightraft.app.config;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The {@code [http]} block: who may use the http port from a browser.
 *
 * @param allowedOrigins the origins of web pages, as browsers send them: {@code https://app.example}
 * @param allowedHosts host names that clients use for the nodes, besides those in the {@code [[nodes]]} blocks
 */
public record HttpConfig(List<String> allowedOrigins, List<String> allowedHosts) {

    public static final HttpConfig DEFAULT = new HttpConfig(List.of(), List.of());

    private static final Pattern ORIGIN = Pattern.compile("[a-z][a-z0-9+.-]*://[^/?#\\s\\p{Lu}]+");

    public HttpConfig {
        allowedOrigins = List.copyOf(allowedOrigins);
        allowedHosts = List.copyOf(allowedHosts);
    }

    /** Whether browsers could send this origin: it is in lower case, and has no path. */
    public static boolean isOrigin(String text) {
        return ORIGIN.matcher(text).matches();
    }
}
