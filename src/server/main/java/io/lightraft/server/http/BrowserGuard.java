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
import java.util.regex.Matcher;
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
 * <li>{@code Sec-Fetch-Site} or {@code Referer}, on what a page embeds or links to. The page can't read that answer, but
 *     can time a query. Over plain HTTP to another machine, it can make a browser send neither;
 * <li>{@code Host}, which has the page's own host name if that name was pointed at this node (DNS rebinding). The
 *     browser then treats both as one site. An IP address can't be abused that way.
 * </ul>
 *
 * The console's pages are allowed, as this port serves them. The host is checked first, as any page could claim to come
 * from here.
 */
public final class BrowserGuard {

    private static final Pattern ADDRESS = Pattern.compile("[0-9.]*|\\[.*");
    private static final Pattern ORIGIN_OF_URL = Pattern.compile("[a-z]+://[^/?#]+");
    private static final String FETCH_SITE = "Sec-Fetch-Site";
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
        String site = request.getHeader(FETCH_SITE);
        String destination = request.getHeader("Sec-Fetch-Dest");
        boolean isFramed = site != null && destination != null && !destination.equals("document");
        return (isFramed || "no-cors".equals(request.getHeader("Sec-Fetch-Mode"))) && !"same-origin".equals(site);
    }

    /**
     * Whether a request that was {@linkplain #admits admitted} may also reach data, which a link from another site may not.
     * If not, it has already been answered.
     */
    boolean admitsToData(HttpServletRequest request, HttpServletResponse response) throws IOException {
        if (request.getHeader("Origin") != null || !mayComeFromAnotherSite(request)) {
            return true;
        }
        refuse(
                response,
                "another site may have made the browser send this request. Use the console or a program such as curl, or"
                        + " add the site to " + howTo.originsSetting() + ".");
        return false;
    }

    private boolean mayComeFromAnotherSite(HttpServletRequest request) {
        String site = request.getHeader(FETCH_SITE);
        // Another site's script can send this header only after asking, and then has an Origin.
        if ("same-origin".equals(site) || LoginGuard.isFromScript(request)) {
            return false;
        }
        if ("none".equals(site)) { // the user has typed the address, or a page has asked to load it in advance
            return request.getHeader("Sec-Purpose") != null;
        }
        String referer = request.getHeader("Referer");
        if (referer != null) {
            Matcher origin = ORIGIN_OF_URL.matcher(referer);
            return !origin.lookingAt()
                    || !(isOwn(origin.group(), request) || allowed.checkOrigin(origin.group()) != null);
        }
        return site != null || isBrowser(request);
    }

    /** Some programs, such as PowerShell, call themselves Mozilla too, but they have no language. */
    private static boolean isBrowser(HttpServletRequest request) {
        String agent = request.getHeader("User-Agent");
        return agent != null && agent.startsWith("Mozilla/") && request.getHeader("Accept-Language") != null;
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
