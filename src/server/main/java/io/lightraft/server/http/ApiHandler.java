package io.lightraft.server.http;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Set;
import org.springframework.web.HttpRequestHandler;

/** Handles requests to one endpoint: checks the query string and the method, then calls the endpoint. */
record ApiHandler(Set<String> methods, Endpoint endpoint) implements HttpRequestHandler {

    /** Answers the requests to one path. An exception before the reply is sent becomes a status. */
    interface Endpoint {
        void handle(HttpServletRequest request, QueryString query, HttpServletResponse response) throws IOException;
    }

    @Override
    public void handleRequest(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            QueryString query = QueryString.parse(request.getQueryString());
            if (methods.contains(request.getMethod())) {
                endpoint.handle(request, query, response);
            } else {
                response.setStatus(HttpServletResponse.SC_METHOD_NOT_ALLOWED);
            }
        } catch (RuntimeException e) {
            if (response.isCommitted()) {
                throw e;
            }
            Replies.failure(response, e);
        }
    }
}
