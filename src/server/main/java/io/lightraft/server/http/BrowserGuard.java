package io.lightraft.server.http;

import io.lightraft.common.HowTo;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.api.ReplicaStatus.MemberStatus;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.web.cors.CorsConfiguration;
import org.springframework.web.cors.CorsProcessor;
import org.springframework.web.cors.DefaultCorsProcessor;

/**
 * Refuses requests from web pages that are not allowed. Any page on the internet can make a browser send requests to a
 * database on localhost or behind a firewall. Such requests have headers that give them away:
 *
 * <ul>
 * <li>{@code Origin}, on every request that could write, or whose answer the page could read;
 * <li>{@code Sec-Fetch-Mode}, on requests for what a page embeds as an image or a script;
 * <li>{@code Host}, which has the page's own host name if that name was pointed at this node (DNS rebinding). The
 *     browser then treats both as one site. An IP address can't be abused that way.
 * </ul>
 *
 * The console's pages are allowed, as this port serves them. The host is checked first, as any page could claim to come
 * from here.
 */
public final class BrowserGuard {

    private static final Pattern ADDRESS = Pattern.compile("[0-9.]*|\\[.*");
    private static final Duration PREFLIGHT_LIFETIME = Duration.ofHours(1);

    private final Set<String> hosts;
    private final HowTo howTo;
    private final Supplier<ReplicaStatus> status;
    private final CorsConfiguration allowed = new CorsConfiguration();
    private final CorsProcessor cors = new DefaultCorsProcessor();

    /** Creates the guard of a server. */
    public BrowserGuard(List<String> origins, Collection<String> hosts, Supplier<ReplicaStatus> status) {
        this(origins, hosts, status, HowTo.SERVER);
    }

    /**
     * Creates a guard that allows the given origins and host names.
     *
     * @param origins the origins of the pages that are allowed
     * @param hosts the names by which clients know this node, besides localhost and the addresses of members
     */
    public BrowserGuard(List<String> origins, Collection<String> hosts, Supplier<ReplicaStatus> status, HowTo howTo) {
        this.howTo = howTo;
        this.hosts = hosts.stream().map(host -> host.toLowerCase(Locale.ROOT)).collect(Collectors.toUnmodifiableSet());
        this.status = status;
        allowed.setAllowedOrigins(origins);
        allowed.setAllowedMethods(List.of(CorsConfiguration.ALL));
        allowed.setAllowedHeaders(List.of(CorsConfiguration.ALL));
        allowed.setMaxAge(PREFLIGHT_LIFETIME);
    }

    /** Whether the request may go on. If not, it has already been answered. */
    boolean admits(HttpServletRequest request, HttpServletResponse response) throws IOException {
        String host = request.getServerName();
        String origin = request.getHeader("Origin");
        if (!isKnown(host)) {
            refuse(
                    response,
                    "the host name \"" + host + "\" is not allowed. Add it to " + howTo.hostsSetting()
                            + ", or use an IP address.");
            return false;
        }
        if (origin == null && isEmbeddedElsewhere(request)) {
            refuse(response, "web pages are not allowed to embed this node's responses.");
            return false;
        }
        if (origin == null || isOwn(origin, request)) {
            return true;
        }
        if (allowed.checkOrigin(origin) == null) {
            refuse(
                    response,
                    "requests from the origin " + origin + " are not allowed. To allow them, add \"" + origin + "\" to "
                            + howTo.originsSetting() + ".");
            return false;
        }
        return cors.processRequest(allowed, request, response);
    }

    private static boolean isEmbeddedElsewhere(HttpServletRequest request) {
        return "no-cors".equals(request.getHeader("Sec-Fetch-Mode"))
                && !"same-origin".equals(request.getHeader("Sec-Fetch-Site"));
    }

    /**
     * Whether the origin is this port itself. An https page may come over plain HTTP, as a proxy may have terminated
     * TLS. An http page on an https port is refused, as a man in the middle could have made it.
     */
    private static boolean isOwn(String origin, HttpServletRequest request) {
        String host = request.getHeader("Host");
        return origin.equalsIgnoreCase("https://" + host)
                || origin.equalsIgnoreCase(request.getScheme() + "://" + host);
    }

    /**
     * @param host null or empty if the client names no host; browsers always name one
     */
    private boolean isKnown(@Nullable String host) {
        if (host == null || ADDRESS.matcher(host).matches()) {
            return true;
        }
        // A final dot only turns off the resolver's search list.
        String name =
                host.substring(0, host.length() - (host.endsWith(".") ? 1 : 0)).toLowerCase(Locale.ROOT);
        return name.equals("localhost")
                || hosts.contains(name)
                || status.get().members().stream()
                        .map(MemberStatus::member)
                        .anyMatch(member ->
                                member.httpAddress().toLowerCase(Locale.ROOT).startsWith(name + ":"));
    }

    private static void refuse(HttpServletResponse response, String message) throws IOException {
        Refusal.send(response, HttpServletResponse.SC_FORBIDDEN, "BLOCKED", message);
    }
}
