package io.lightraft.server.http;

import io.lightraft.id.NodeId;
import io.lightraft.server.BodyReader;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.RequestMemory;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.Route;
import io.lightraft.server.access.TestUsers;
import io.lightraft.server.http.actuator.ActuatorConfiguration;
import io.lightraft.sql.SingleNode;
import io.lightraft.sql.backup.Backups;
import io.lightraft.sql.backup.DiskSpaceOnNodes;
import io.lightraft.sql.backup.Loads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;

/** A real server on its own port, backed by SQLite. The subclasses share it. */
abstract class HttpApiTestBase {

    static final SqliteEngine engine = new SqliteEngine();
    static final TestStatus status = new TestStatus();
    /** The node whose database is backed up and loaded. */
    static SingleNode node;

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
    @EnableAutoConfiguration(excludeName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
    @Import(ActuatorConfiguration.class)
    static class Management {}

    @BeforeAll
    static synchronized void startOnce() throws IOException {
        if (port > 0) {
            return;
        }
        node = new SingleNode(Files.createTempDirectory(Path.of("target"), "http-"), 2);
        Path scratch = node.machine.file().getParent();
        ClientWatch clients = new ClientWatch();
        routes = HttpApi.routes(
                engine,
                status,
                new BodyReader(100_000, new RequestMemory(150_000)),
                clients,
                new Backups(node.database, node.machine, scratch),
                new Loads(node.database, node.machine, scratch, new DiskSpaceOnNodes(List::of)));
        HttpListener listener = new HttpListener(
                "127.0.0.1",
                0,
                NodeId.of(0),
                new BrowserGuard(List.of("https://app.example"), List.of("n"), status),
                new Login(TestUsers.of(null)),
                clients,
                routes,
                null);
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
    void startFromAnEmptyDatabase() throws SQLException {
        engine.reset();
        status.set(TestStatus.leading());
        http = new RawHttp(port);
    }

    String execute(String body) throws IOException {
        return http.post("/db/execute", body).body();
    }

    String query(String body) throws IOException {
        return http.post("/db/query", body).body();
    }
}
