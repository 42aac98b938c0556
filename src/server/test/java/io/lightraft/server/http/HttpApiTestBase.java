package io.lightraft.server.http;

import io.lightraft.backup.dump.Backups;
import io.lightraft.common.NodeId;
import io.lightraft.load.DiskSpaceOnNodes;
import io.lightraft.load.Loads;
import io.lightraft.server.BodyReader;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.RequestMemory;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.Route;
import io.lightraft.server.access.TestUsers;
import io.lightraft.server.changes.ChangesApi;
import io.lightraft.server.http.actuator.ActuatorConfiguration;
import io.lightraft.sql.HookedEngine;
import io.lightraft.sql.SingleNode;
import io.lightraft.sql.SqlSession;
import io.lightraft.sql.api.ReadOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;

/** A real server on its own port, backed by the real SQL engine of one node. The subclasses share it. */
@ResourceLock("the static fields of HttpApiTestBase")
abstract class HttpApiTestBase {

    static final TestStatus status = new TestStatus();
    static SingleNode node;
    static HookedEngine engine;

    static List<Route> routes = List.of();
    static int port;

    RawHttp http;

    /** The parts of a node that the actuator needs. */
    @Configuration(proxyBeanMethods = false)
    static class Node {

        @Bean
        TestStatus status() {
            return status;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration(
            excludeName = {
                "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration",
                "io.lightraft.embedded.LightraftAutoConfiguration"
            })
    @Import(ActuatorConfiguration.class)
    static class Management {}

    @BeforeAll
    static synchronized void startOnce() throws IOException {
        if (port > 0) {
            return;
        }
        node = new SingleNode(Files.createTempDirectory(Path.of("target"), "http-"), 2);
        engine = new HookedEngine(node.database);
        Path scratch = node.machine.file().getParent();
        ClientWatch clients = new ClientWatch();
        routes = HttpApi.routes(
                engine,
                status,
                new BodyReader(100_000, new RequestMemory(150_000)),
                clients,
                new Backups(node.database, node.machine, scratch),
                new Loads(node.database, node.machine, scratch, new DiskSpaceOnNodes(List::of)));
        Login nobody = new Login(TestUsers.of(null));
        routes = new ArrayList<>(routes);
        routes.add(new ChangesApi(node.database.changes(), nobody, clients).route());
        HttpListener listener = new HttpListener(
                new HttpListener.Binding("127.0.0.1", 0, null),
                NodeId.of(0),
                new BrowserGuard(List.of("https://app.example"), List.of("n"), status),
                nobody,
                clients,
                routes);
        listener.start();
        port = listener.port();
        AnnotationConfigWebApplicationContext management = new AnnotationConfigWebApplicationContext();
        management.setParent(new SpringApplicationBuilder(Node.class)
                .web(WebApplicationType.NONE)
                .run());
        management.register(Management.class);
        listener.startManagement(management);
    }

    @BeforeEach
    void startFromAnEmptyDatabase() {
        emptyDatabase();
        engine.reset();
        status.set(TestStatus.leading());
        http = new RawHttp(port);
    }

    /** Drops what earlier tests have made, which is quicker than a new node. Their idempotency keys stay known. */
    private static void emptyDatabase() {
        if (node.committed.isEmpty()) {
            return;
        }
        try (SqlSession session = new SqlSession(node.database, ReadOptions.DEFAULT)) {
            // Views and virtual tables have no root page, and go first. The latter take their own tables with them.
            String drops = "SELECT format('DROP %s IF EXISTS \"%w\"', type, name) FROM sqlite_schema"
                    + " WHERE type IN ('table', 'view') AND name NOT GLOB 'sqlite_*' AND name NOT GLOB '_lightraft_*'"
                    + " ORDER BY rootpage";
            session.rows(drops).forEach(drop -> session.run(String.valueOf(drop.get(0))));
            // A request inherits the rowid that was inserted last, by whomever.
            session.run("CREATE TABLE t(a); INSERT INTO t(rowid) VALUES(0); DROP TABLE t");
        }
        node.committed.clear();
    }

    String execute(String body) throws IOException {
        return http.post("/db/execute", body).body();
    }

    String query(String body) throws IOException {
        return http.post("/db/query", body).body();
    }
}
