package io.lightraft.server.admin;

import static java.util.Objects.requireNonNull;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Collectors;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.server.PathContainer;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.util.pattern.PathPattern;
import org.springframework.web.util.pattern.PathPatternParser;
import tools.jackson.databind.json.JsonMapper;

/** Answers the calls below {@code /admin}. It doesn't use Spring MVC, which an application with the starter may lack. */
public final class AdminApi implements HttpRequestHandler {

    private record Mapping(PathPattern pattern, AdminCall call) {}

    private final List<Mapping> mappings = AdminCalls.ALL.stream()
            .map(call -> new Mapping(PathPatternParser.defaultInstance.parse("/admin/" + call.path()), call))
            .toList();
    private final AdminNode node;

    public AdminApi(AdminNode node) {
        this.node = node;
    }

    @Override
    public void handleRequest(HttpServletRequest request, HttpServletResponse response) throws IOException {
        try {
            dispatch(request, response);
        } catch (IOException | RuntimeException e) {
            if (response.isCommitted()) {
                throw e; // the client has gone
            }
            Problem.reply(e, request, response);
        }
    }

    private void dispatch(HttpServletRequest request, HttpServletResponse response) throws IOException {
        PathContainer path = PathContainer.parsePath(request.getRequestURI());
        for (Mapping mapping : mappings) {
            PathPattern.PathMatchInfo match = mapping.pattern.matchAndExtract(path);
            if (match != null && mapping.call.method().matches(request.getMethod())) {
                answer(
                        mapping.call,
                        new AdminRequest(mapping.call.route(), match.getUriVariables(), new Origin.Http(request)),
                        response);
                return;
            }
        }
        String calls = mappings.stream().map(mapping -> mapping.call.route()).collect(Collectors.joining(", "));
        throw new ResponseStatusException(
                HttpStatus.NOT_FOUND,
                "there is no " + request.getMethod() + " " + path.value() + ". Available calls: " + calls + ".");
    }

    private void answer(AdminCall call, AdminRequest request, HttpServletResponse response) throws IOException {
        byte[] json;
        try {
            if (!call.takesBody()) {
                request.refuseBody();
            }
            json = JsonMapper.shared().writeValueAsBytes(call.action().answer(node, request));
        } catch (UncheckedIOException e) {
            throw requireNonNull(e.getCause()); // Tomcat recognizes a malformed body by its own exception
        }
        response.setContentType(MediaType.APPLICATION_JSON_VALUE);
        response.getOutputStream().write(json);
    }
}
