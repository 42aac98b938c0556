package io.lightraft.common;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The host and port at which others can reach a listener.
 *
 * @param host a name, an IPv4 address, or an IPv6 address without brackets
 */
public record HostPort(String host, int port) {

    public static final int MAX_PORT = 65535;
    private static final int MAX_NAME_LENGTH = 253;

    /**
     * Parses {@code host:port}. An IPv6 address must be in brackets.
     *
     * @throws IllegalArgumentException if the text is invalid; the message is meant to follow the text, such as "has no
     *     port"
     */
    public static HostPort parse(String text) {
        int colon = text.lastIndexOf(':');
        String host = colon < 0 ? text : text.substring(0, colon);
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        String bare = bracketed ? host.substring(1, host.length() - 1) : host;
        if (colon < 0) {
            throw new IllegalArgumentException("has no port; expected host:port");
        }
        if (!isHost(bare) || bracketed != bare.indexOf(':') >= 0) {
            throw new IllegalArgumentException(
                    "does not begin with an IP address or a host name; expected host:port, with an IPv6 address in"
                            + " brackets");
        }
        if (bare.indexOf('%') >= 0) {
            throw new IllegalArgumentException("has an IPv6 zone, which other machines cannot use");
        }
        if (new HostPort(bare, 0).isWildcard()) {
            throw new IllegalArgumentException("is a wildcard address; use an address that others can connect to");
        }
        String port = text.substring(colon + 1);
        if (!port.matches("[0-9]{1,5}") || Integer.parseInt(port) < 1 || Integer.parseInt(port) > MAX_PORT) {
            throw new IllegalArgumentException(
                    "has the port \"" + port + "\", which must be between 1 and " + MAX_PORT);
        }
        return new HostPort(bare, Integer.parseInt(port));
    }

    /** Whether the text has the form of a host name or an IP address (IPv6 without brackets). Does no DNS lookup. */
    public static boolean isHost(String host) {
        if (host.matches("[0-9.]+")) {
            return host.matches("((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])(\\.(?!$)|$)){4}");
        } else if (host.indexOf(':') >= 0) {
            return isIpv6(host);
        }
        return host.length() <= MAX_NAME_LENGTH
                && host.matches("[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?(\\.[A-Za-z0-9_-]++)*+");
    }

    private static boolean isIpv6(String host) {
        return host.matches("[0-9A-Fa-f:.]+(%\\w+)?") && parseIpv6(host) != null;
    }

    private static @Nullable InetAddress parseIpv6(String host) {
        try {
            // Text in brackets is never looked up in DNS.
            return InetAddress.getByName("[" + host + "]");
        } catch (UnknownHostException e) {
            return null;
        }
    }

    /** Returns one spelling for all that mean the same host, as far as the text shows. */
    private static String canonicalHost(String host) {
        InetAddress address = host.indexOf(':') < 0 ? null : parseIpv6(host);
        if (address != null) {
            return address.getHostAddress();
        }
        return host.equalsIgnoreCase("localhost") ? "127.0.0.1" : host.toLowerCase(Locale.ROOT);
    }

    /** Whether the host stands for all addresses of the machine. Nobody can connect to such an address. */
    public boolean isWildcard() {
        String canonical = canonicalHost(host);
        return canonical.equals("0.0.0.0") || canonical.equals("0:0:0:0:0:0:0:0");
    }

    /** Whether the host is a loopback address, which only programs on the same machine can connect to. */
    public boolean isLoopback() {
        String canonical = canonicalHost(host);
        return canonical.equals("0:0:0:0:0:0:0:1") || canonical.matches("127(\\.\\d+){3}");
    }

    /** Whether both addresses name the same socket, judging by their text alone. */
    public boolean isSameAs(HostPort other) {
        return canonical(toString()).equals(canonical(other.toString()));
    }

    /**
     * Normalizes {@code host:port} for comparing: lower case, one spelling of an IPv6 address, and {@code 127.0.0.1}
     * for {@code localhost}. Does no DNS lookup.
     */
    public static String canonical(String address) {
        int colon = Math.max(0, address.lastIndexOf(':'));
        String host = address.substring(0, colon).replaceFirst("^\\[(.*)]$", "$1");
        return canonicalHost(host) + address.substring(colon).toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }
}
