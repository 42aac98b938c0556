package io.lightraft.server.admin;

import io.lightraft.backup.save.ContinuousBackup;
import io.lightraft.server.access.Users;
import io.lightraft.server.console.ClusterView;
import io.lightraft.sql.Database;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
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

    /**
     * The parts of a node that the calls use.
     *
     * @param backup null if there is no continuous backup
     */
    public record Parts(
            ClusterAdmin admin,
            Database database,
            Users users,
            ClusterView view,
            @Nullable ContinuousBackup backup) {}

    /** Decides whether this node answers a call that needs the leader. */
    interface Forwarding {
        /** Returns true if it has passed the request on, and has copied the answer to the response. */
        boolean forwards(AdminRequest request, HttpServletResponse response) throws IOException;
    }

    private record Mapping(PathPattern pattern, AdminRoute route) {}

    private final List<Mapping> mappings;
    private final Forwarding forwarding;

    /** Creates the API of a node whose operations find the leader by themselves. */
    public AdminApi(Parts node, LeaderOperations leader) {
        this(node, leader, (request, response) -> false);
    }

    AdminApi(Parts node, LeaderOperations leader, Forwarding forwarding) {
        this.forwarding = forwarding;
        mappings = Stream.of(
                        new ClusterRoutes(node.view, node.users.sessionTokens()).all(),
                        new OperationRoutes(node.admin, leader).all(),
                        new SettingsRoutes(node.database.commands()::settings, node.database.commands()::changeSettings)
                                .all(),
                        new UserRoutes(node.users).all(),
                        new BackupRoutes(node.backup, leader).all())
                .flatMap(List::stream)
                .map(route -> new Mapping(PathPatternParser.defaultInstance.parse("/admin/" + route.path()), route))
                .toList();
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
            if (match != null && mapping.route.method().matches(request.getMethod())) {
                answer(mapping.route, new AdminRequest(request, match.getUriVariables()), response);
                return;
            }
        }
        String calls =
                mappings.stream().map(mapping -> mapping.route.toString()).collect(Collectors.joining(", "));
        throw new ResponseStatusException(
                HttpStatus.NOT_FOUND,
                "there is no " + request.getMethod() + " " + path.value() + ". Available calls: " + calls + ".");
    }

    private void answer(AdminRoute route, AdminRequest request, HttpServletResponse response) throws IOException {
        if (route.onLeader() && forwarding.forwards(request, response)) {
            return;
        }
        byte[] json = JsonMapper.shared().writeValueAsBytes(route.action().answer(request));
        response.setContentType(MediaType.APPLICATION_JSON_VALUE);
        response.getOutputStream().write(json);
    }
}
