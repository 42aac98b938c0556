package io.lightraft.cli.remote;

import io.lightraft.common.HostPort;
import java.net.IDN;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The URL of a node's http port.
 *
 * @param path without a final slash, so empty if the URL has none
 * @param user empty if the URL has none
 * @param password empty if the URL has none
 */
record NodeUrl(boolean https, HostPort address, String path, String user, String password) {

    /** A login must escape the characters that delimit a URL. A lenient parser might take a part of it for the host. */
    private static final Pattern URL = Pattern.compile("""
            (?:(?<scheme>https?)://)?
            (?:(?<login>(?:[^\\s@/\\\\?\\#%]|%\\p{XDigit}{2})*+)@)?
            (?:\\[(?<ipv6>[\\p{XDigit}:.]+)]|(?<name>[^\\s@/\\\\?\\#%:\\[\\]]+))
            (?::(?<port>\\d{1,5}))?
            (?<path>/(?:[\\w/.~!$&'()*+,;=:-]|%\\p{XDigit}{2})*+)?
            """, Pattern.COMMENTS | Pattern.CASE_INSENSITIVE);

    /**
     * Parses a URL, or returns null if it is invalid, or has a query or a fragment, which nothing would follow.
     *
     * @param httpsByDefault whether a URL without a scheme means https
     */
    static @Nullable NodeUrl parse(String text, boolean httpsByDefault) {
        Matcher url = URL.matcher(text.strip());
        if (!url.matches()) {
            return null;
        }
        String scheme = url.group("scheme");
        boolean https = scheme == null ? httpsByDefault : scheme.equalsIgnoreCase("https");
        int defaultPort = https ? 443 : 80;
        int port = url.group("port") == null ? defaultPort : Integer.parseInt(url.group("port"));
        String host = url.group("ipv6") == null ? toAscii(url.group("name")) : url.group("ipv6");
        if (host == null || port < 1 || port > HostPort.MAX_PORT) {
            return null;
        }
        String[] login = Objects.requireNonNullElse(url.group("login"), "").split(":", 2);
        return new NodeUrl(
                https,
                new HostPort(host.toLowerCase(Locale.ROOT), port),
                Objects.requireNonNullElse(url.group("path"), "").replaceFirst("/+$", ""),
                decode(login[0]),
                login.length == 2 ? decode(login[1]) : "");
    }

    private static @Nullable String toAscii(String host) {
        if (HostPort.isHost(host)) {
            return host; // IDN takes long to load
        }
        try {
            return IDN.toASCII(host);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static String decode(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    boolean hasLogin() {
        return !user.isEmpty() || !password.isEmpty();
    }

    /** Leaves out the login. */
    @Override
    public String toString() {
        return (https ? "https://" : "http://") + address + path;
    }
}
