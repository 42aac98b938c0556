package io.lightraft.server.http;

import io.lightraft.backup.dump.Backups;
import io.lightraft.load.Loads;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.server.BodyReader;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.access.Route;
import io.lightraft.server.access.UserRole;
import io.lightraft.server.parameter.Parameter;
import io.lightraft.server.parameter.Parameters;
import io.lightraft.sql.SqlEngine;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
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
        SqlEndpoints sql = new SqlEndpoints(engine, new RequestBody(bodies), clients, backups.directory());
        NodeEndpoints nodes = new NodeEndpoints(status, engine);
        ReadyEndpoints ready = new ReadyEndpoints(status, engine);
        RunningImports imports = new RunningImports();
        return List.of(
                post("/db/execute*", UserRole.WRITE, SqlEndpoints.EXECUTE, sql::execute),
                new Route(
                        "/db/query*",
                        UserRole.READ,
                        new ApiHandler(
                                Map.of("GET", SqlEndpoints.QUERY_IN_URL, "POST", SqlEndpoints.QUERY), sql::query)),
                post("/db/request*", UserRole.WRITE, SqlEndpoints.REQUEST, sql::request),
                get("/db/backup*", UserRole.READ, BackupEndpoint.PARAMETERS, new BackupEndpoint(backups, "binary")),
                // For Turso's shell.
                get("/dump", UserRole.READ, BackupEndpoint.PARAMETERS, new BackupEndpoint(backups, "sql")),
                post("/db/load*", UserRole.WRITE, LoadEndpoint.PARAMETERS, new LoadEndpoint(loads, clients)),
                post(
                        "/db/import*",
                        UserRole.WRITE,
                        ImportEndpoint.PARAMETERS,
                        new ImportEndpoint(loads, clients, imports, false)),
                post(
                        "/db/preview-import",
                        UserRole.WRITE,
                        ImportEndpoint.PARAMETERS,
                        new ImportEndpoint(loads, clients, imports, true)),
                post("/db/cancel-import", UserRole.WRITE, RunningImports.PARAMETERS, imports),
                get("/status*", UserRole.METRICS, NodeEndpoints.STATUS, nodes::status),
                get("/nodes*", UserRole.METRICS, NodeEndpoints.NODES, nodes::nodes),
                get("/leader*", UserRole.METRICS, NodeEndpoints.LEADER, nodes::leader),
                get("/readyz*", UserRole.ANYBODY, ReadyEndpoints.READY, ready::ready),
                get("/livez*", UserRole.ANYBODY, Parameters.NONE, ready::live),
                get(
                        "/openapi.yaml",
                        UserRole.ANYBODY,
                        Parameters.NONE,
                        (request, query, response) -> describe(response)));
    }

    /** Returns the paths that Spring MVC serves, with their roles. */
    static List<Route> managementRoutes(HttpRequestHandler management) {
        HttpRequestHandler actuator = Parameters.NONE.checkedBefore(management);
        Parameters meter = Parameters.of(Parameter.texts("tag", Parameter.Type.ARRAY));
        Parameters scrape = Parameters.of(Parameter.texts("includedNames", Parameter.Type.ARRAY));
        return List.of(
                new Route("/actuator*", UserRole.METRICS, actuator),
                new Route("/actuator/metrics/*", UserRole.METRICS, meter.checkedBefore(management)),
                new Route("/actuator/prometheus", UserRole.METRICS, scrape.checkedBefore(management)),
                // Probes usually can't log in.
                new Route("/actuator/health/liveness", UserRole.ANYBODY, actuator),
                new Route("/actuator/health/readiness", UserRole.ANYBODY, actuator),
                new Route("/admin*", UserRole.ADMIN, management),
                // The console needs these for every user.
                new Route("/admin/cluster", UserRole.METRICS, management),
                new Route("/admin/login", UserRole.METRICS, management),
                new Route("/admin/changes", UserRole.READ, management),
                new Route("/admin/slow", UserRole.READ, management),
                new Route("/admin/statements", UserRole.READ, management),
                new Route("/admin/transactions", UserRole.READ, management));
    }

    private static Route get(String path, UserRole role, Parameters parameters, ApiHandler.Endpoint endpoint) {
        // Health checks use HEAD; Tomcat leaves the body out.
        return new Route(path, role, new ApiHandler(Map.of("GET", parameters, "HEAD", parameters), endpoint));
    }

    private static Route post(String path, UserRole role, Parameters parameters, ApiHandler.Endpoint endpoint) {
        return new Route(path, role, new ApiHandler(Map.of("POST", parameters), endpoint));
    }

    private static void describe(HttpServletResponse response) throws IOException {
        response.setContentType("application/yaml");
        try (InputStream document = new ClassPathResource("openapi.yaml").getInputStream()) {
            document.transferTo(response.getOutputStream());
        }
    }
}
