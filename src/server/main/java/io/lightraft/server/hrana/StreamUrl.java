package io.lightraft.server.hrana;

import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.ServletServerHttpRequest;
import org.springframework.web.util.ForwardedHeaderUtils;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * Puts a stream's baton into the URL that the client uses next, so that it stays on its stream. Clients in Rust need that:
 * they drop the baton after each statement that was prepared outside a transaction.
 */
final class StreamUrl {

    private StreamUrl() {}

    static @Nullable String baton(HttpServletRequest request) {
        return RequestOptions.arguments(request).get(RequestOptions.BATON);
    }

    /**
     * Returns the URL that the client should use from now on, or null to keep the current one.
     *
     * @param baton the baton to put into the URL; null for none
     */
    static @Nullable String next(HttpServletRequest request, @Nullable String baton) {
        if (baton == null) {
            return baton(request) == null ? null : ofServer(request).toUriString();
        }
        return ofServer(request).queryParam(RequestOptions.BATON.name(), baton).toUriString();
    }

    /** This server's URL without a path, as the client sees it, from behind a proxy too. */
    @SuppressWarnings("removal") // its successor is not in all versions that the starter runs on
    static UriComponentsBuilder ofServer(HttpServletRequest request) {
        ServletServerHttpRequest seen = new ServletServerHttpRequest(request);
        UriComponentsBuilder url = ForwardedHeaderUtils.adaptFromForwardedHeaders(seen.getURI(), seen.getHeaders());
        if (url.build().getHost() == null) { // URI finds no host in a name with underscores
            url.host(request.getServerName()).port(request.getServerPort());
        }
        return url.replacePath(null).replaceQuery(null);
    }
}
