package io.lightraft.server.http;

import io.lightraft.server.parameter.Arguments;
import io.lightraft.server.parameter.Parameters;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import org.springframework.web.HttpRequestHandler;

/**
 * Handles requests to one endpoint: checks the method and the parameters, then calls the endpoint.
 *
 * @param methods the methods that it takes, each with its parameters
 */
record ApiHandler(Map<String, Parameters> methods, Endpoint endpoint) implements HttpRequestHandler {

    /** Answers the requests to one path. An exception before the reply is sent becomes a status. */
    interface Endpoint {
        void handle(HttpServletRequest request, Arguments query, HttpServletResponse response) throws IOException;

        /** Answers a failure. Nothing has been sent yet. */
        default void refuse(HttpServletResponse response, RuntimeException failure) throws IOException {
            Replies.failure(response, failure);
        }
    }

    @Override
    public void handleRequest(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            Parameters parameters = methods.get(request.getMethod());
            if (parameters != null) {
                endpoint.handle(request, parameters.read(request), response);
            } else {
                response.setStatus(HttpServletResponse.SC_METHOD_NOT_ALLOWED);
            }
        } catch (RuntimeException e) {
            if (response.isCommitted()) {
                throw e;
            }
            endpoint.refuse(response, e);
        }
    }
}
