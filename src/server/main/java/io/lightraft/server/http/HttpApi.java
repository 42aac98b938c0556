package io.lightraft.server.http;

import io.lightraft.backup.dump.Backups;
import io.lightraft.load.Loads;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.BodyReader;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.access.Route;
import io.lightraft.server.access.UserRole;
import io.lightraft.sql.SqlEngine;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.core.io.ClassPathResource;
import org.springframework.web.HttpRequestHandler;

/** The paths of the http port, each with the role that it needs. Hrana and the console list their own. */
public final class HttpApi {

    private HttpApi() {}

    public static List<Route> routes(
            SqlEngine engine,
            Supplier<ReplicaStatus> status,
            BodyReader bodies,
            ClientWatch clients,
            Backups backups,
            Loads loads) {
        SqlEndpoints sql = new SqlEndpoints(engine, new RequestBody(bodies), clients);
        NodeEndpoints nodes = new NodeEndpoints(status, engine);
        ReadyEndpoints ready = new ReadyEndpoints(status, engine);
        return List.of(
                post("/db/execute*", UserRole.WRITE, sql::execute),
                new Route("/db/query*", UserRole.READ, new ApiHandler(Set.of("GET", "POST"), sql::query)),
                post("/db/request*", UserRole.WRITE, sql::request),
                get("/db/backup*", UserRole.READ, new BackupEndpoint(backups, "binary")),
                get("/dump", UserRole.READ, new BackupEndpoint(backups, "sql")), // for Turso's shell
                post("/db/load*", UserRole.WRITE, new LoadEndpoint(loads, clients)),
                post("/db/import*", UserRole.WRITE, new ImportEndpoint(loads, clients, false)),
                // An older node answers 404 here, whereas it would ignore dry-run and import the file.
                post("/db/preview-import", UserRole.WRITE, new ImportEndpoint(loads, clients, true)),
                get("/status*", UserRole.METRICS, nodes::status),
                get("/nodes*", UserRole.METRICS, nodes::nodes),
                get("/leader*", UserRole.METRICS, nodes::leader),
                get("/readyz*", UserRole.ANYBODY, ready::ready),
                get("/livez*", UserRole.ANYBODY, ready::live),
                get("/openapi.yaml", UserRole.ANYBODY, (request, parameters, response) -> describe(response)));
    }

    /** Returns the paths that Spring MVC serves, with their roles. */
    static List<Route> managementRoutes(HttpRequestHandler management) {
        return List.of(
                new Route("/actuator*", UserRole.METRICS, management),
                // Probes usually can't log in.
                new Route("/actuator/health/liveness", UserRole.ANYBODY, management),
                new Route("/actuator/health/readiness", UserRole.ANYBODY, management),
                new Route("/admin*", UserRole.ADMIN, management),
                // The console needs these for every user.
                new Route("/admin/cluster", UserRole.METRICS, management),
                new Route("/admin/login", UserRole.METRICS, management),
                new Route("/admin/changes", UserRole.READ, management),
                new Route("/admin/slow", UserRole.READ, management),
                new Route("/admin/statements", UserRole.READ, management),
                new Route("/admin/transactions", UserRole.READ, management));
    }

    private static Route get(String path, UserRole role, ApiHandler.Endpoint endpoint) {
        // Health checks use HEAD; Tomcat leaves the body out.
        return new Route(path, role, new ApiHandler(Set.of("GET", "HEAD"), endpoint));
    }

    private static Route post(String path, UserRole role, ApiHandler.Endpoint endpoint) {
        return new Route(path, role, new ApiHandler(Set.of("POST"), endpoint));
    }

    private static void describe(HttpServletResponse response) throws IOException {
        response.setContentType("application/yaml");
        try (InputStream document = new ClassPathResource("openapi.yaml").getInputStream()) {
            document.transferTo(response.getOutputStream());
        }
    }
}
