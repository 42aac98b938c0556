package io.lightraft.node.transport;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import org.apache.catalina.connector.Request;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;

/**
 * Refuses what browsers send to the rpc port. Without a secret, a web page whose host name was pointed at this machine
 * could pass for a node. Every request that the port answers is a POST or an upgrade, to which a browser adds
 * {@code Origin} whatever the page does.
 */
final class NoBrowsersValve extends ValveBase {

    private static final List<String> BROWSER_HEADERS =
            List.of("Origin", "Referer", "Sec-Fetch-Mode", "Sec-Fetch-Site");

    NoBrowsersValve() {
        super(true);
    }

    @Override
    public void invoke(Request request, Response response) throws IOException, ServletException {
        for (String header : BROWSER_HEADERS) {
            if (request.getHeader(header) != null) {
                response.setStatus(HttpServletResponse.SC_FORBIDDEN);
                response.setContentType("text/plain");
                response.getWriter().println("This is the rpc port, which is only for other nodes. Use the http port.");
                return;
            }
        }
        getNext().invoke(request, response);
    }
}
