package io.lightraft.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.TestOutput;
import io.lightraft.common.NodeId;
import io.lightraft.jdbc.Driver;
import io.lightraft.node.api.Leadership;
import io.lightraft.server.BodyReader;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.NodeClient;
import io.lightraft.server.OpenApiDocument;
import io.lightraft.server.RequestMemory;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.Route;
import io.lightraft.server.access.TestUsers;
import io.lightraft.server.access.UserRole;
import io.lightraft.server.access.Users;
import io.lightraft.server.access.Users.Limits;
import io.lightraft.server.hrana.HranaApi;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;

/** Tries each path of the http port with each kind of user. New paths are picked up automatically. */
@ExtendWith(TestOutput.class)
class LoginGuardTests extends HttpApiTestBase {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final String PASSWORD = "correct horse";

    private static final Users users = TestUsers.of(PASSWORD);
    private static final ClientWatch clients = new ClientWatch();
    private static final List<Route> guarded = new ArrayList<>();
    private static HranaApi hrana;
    private static HttpListener listener;

    @BeforeAll
    static void start() throws IOException {
        for (UserRole role : List.of(UserRole.METRICS, UserRole.READ, UserRole.WRITE)) {
            users.save(role.toString(), role, PASSWORD, TIMEOUT);
        }
        BrowserGuard guard = new BrowserGuard(List.of(), List.of("n"), status);
        hrana = new HranaApi(
                new HranaApi.Node(
                        NodeId.of(0), status, () -> Leadership.UNKNOWN, Duration.ofSeconds(5), client -> false),
                node.database,
                new BodyReader(100_000, new RequestMemory(150_000)),
                clients,
                new NodeClient(null),
                new Login(users));
        List<Route> all = new ArrayList<>(routes);
        all.addAll(hrana.routes());
        listener = new HttpListener(
                new HttpListener.Binding("127.0.0.1", 0, null), NodeId.of(0), guard, new Login(users), clients, all);
        guarded.addAll(listener.routes());
        listener.start();
        GenericApplicationContext node = new GenericApplicationContext();
        node.refresh();
        AnnotationConfigWebApplicationContext management = new AnnotationConfigWebApplicationContext();
        management.setParent(node);
        HttpRequestHandler noContent = (request, response) -> response.setStatus(204);
        management.addBeanFactoryPostProcessor(factory -> {
            factory.registerSingleton("/actuator/**", noContent);
            factory.registerSingleton("/admin/**", noContent);
        });
        listener.startManagement(management);
    }

    @AfterAll
    static void stop() {
        listener.close();
        hrana.close();
        clients.close();
    }

    private static int status(String path, String headers) throws IOException {
        return new RawHttp(listener.port())
                .send("GET " + path + " HTTP/1.1", headers, "")
                .status();
    }

    private static String basic(String name, String password) {
        byte[] both = (name + ":" + password).getBytes(StandardCharsets.UTF_8);
        return "Authorization: Basic " + Base64.getEncoder().encodeToString(both) + "\r\n";
    }

    @Test
    void letsInWhoMayDoWhatAPathIsForAndNobodyElse() throws IOException {
        assertThat(guarded).extracting(Route::role).contains(UserRole.values());
        for (Route route : guarded) {
            String path = route.path().replace("*", "") + "?wait=0"; // or the change feed would never end
            if (route.role() == UserRole.ANYBODY) {
                assertThat(status(path, "")).as(path).isNotIn(401, 403);
                continue;
            }
            assertThat(status(path, "")).as("%s without a login", path).isEqualTo(401);
            for (UserRole role : List.of(UserRole.METRICS, UserRole.READ, UserRole.WRITE, UserRole.ADMIN)) {
                int status = status(path, basic(role.toString(), PASSWORD));
                if (role.includes(route.role())) {
                    assertThat(status).as("%s as %s", path, role).isNotIn(401, 403);
                } else {
                    assertThat(status).as("%s as %s", path, role).isEqualTo(403);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /db/query?level=strong | 401 | ["SELECT text FROM note"]
            /db/request            | 200 | ["UPDATE note SET text = text RETURNING text"]
            /db/request            | 200 | ["INSERT INTO note VALUES('')", "SELECT text FROM note"]
            /v2/pipeline           | 200 | {"requests":[{"type":"execute","stmt":{"sql":"DELETE FROM note RETURNING text"}}]}
            """)
    void showsNoRowsToAUserWhoIsRemovedWhileTheRequestWaits(String target, int status, String body) throws IOException {
        execute("[\"CREATE TABLE note(text)\", \"INSERT INTO note VALUES('secret')\"]");
        users.save("ann", UserRole.WRITE, PASSWORD, TIMEOUT);
        node.onProposal = () -> {
            node.onProposal = () -> {};
            users.remove("ann", TIMEOUT);
        };

        RawHttp.Reply reply =
                new RawHttp(listener.port()).send("POST " + target + " HTTP/1.1", basic("ann", PASSWORD), body);

        assertThat(reply.status()).isEqualTo(status);
        assertThat(reply.body()).contains("the login is no longer valid").doesNotContain("secret");
    }

    @Test
    void sendsNoBackupToAUserWhoIsRemovedWhileTheRequestWaits() throws IOException {
        users.save("ann", UserRole.ADMIN, PASSWORD, TIMEOUT);
        removeWhileAReadWaits("ann");

        RawHttp.Reply reply =
                new RawHttp(listener.port()).send("GET /db/backup?fmt=sql HTTP/1.1", basic("ann", PASSWORD), "");

        assertThat(reply.status()).isEqualTo(401);
        assertThat(reply.body()).contains("the login is no longer valid");
    }

    @Test
    void sendsNoFrameWithRowsToAUserWhoIsRemovedWhileTheQueryWaits() throws Exception {
        execute("[\"CREATE TABLE note(text)\"]");
        users.save("ann", UserRole.READ, PASSWORD, TIMEOUT);
        Properties login = new Properties();
        login.putAll(Map.of("user", "ann", "password", PASSWORD));
        try (Connection connection = new Driver().connect("jdbc:lightraft://127.0.0.1:" + listener.port(), login);
                Statement query = connection.createStatement()) {
            query.execute("SELECT 1"); // opens the stream
            removeWhileAReadWaits("ann");

            assertThatThrownBy(() -> query.executeQuery("SELECT text FROM note"))
                    .hasMessageContaining("the login is no longer valid");
        }
    }

    private static void removeWhileAReadWaits(String user) {
        node.onReadIndex = () -> {
            node.onReadIndex = () -> {};
            users.remove(user, TIMEOUT);
        };
    }

    @Test
    void theDocumentTellsWhoMayMakeEachCall() throws IOException {
        OpenApiDocument document = new OpenApiDocument(http.get("/openapi.yaml").body());
        for (OpenApiDocument.Operation operation : document.operations("/")) {
            for (UserRole role : List.of(UserRole.METRICS, UserRole.READ, UserRole.WRITE, UserRole.ADMIN)) {
                boolean may = role.includes(UserRole.valueOf(operation.role().toUpperCase(Locale.ROOT)));
                assertThat(status(operation.target(), basic(role.toString(), PASSWORD)) != 403)
                        .as("%s as %s", operation, role)
                        .isEqualTo(may);
            }
        }
    }

    @Test
    void letsNoBrowserAskForThePasswordThatAScriptWillAskFor() throws IOException {
        RawHttp http = new RawHttp(listener.port());
        assertThat(http.get("/admin/cluster").header("WWW-Authenticate")).startsWith("Basic ");
        RawHttp.Reply ofScript = http.send("GET /admin/cluster HTTP/1.1", "X-Requested-With: XMLHttpRequest\r\n", "");
        assertThat(ofScript.status()).isEqualTo(401);
        assertThat(ofScript.headers()).doesNotContainKey("www-authenticate");
    }

    @Test
    void findsNoWayAroundByThePath() throws IOException {
        String reader = basic("read", PASSWORD);
        for (String path : List.of(
                "/readyz/..;/admin/members",
                "/readyz/../admin/members",
                "/readyz/%2e%2e/admin/members",
                "/readyz;/../admin/members",
                "//admin/members",
                "/./admin/members",
                "/admin;x=1/members",
                "/%61dmin/members",
                "/actuator/health/liveness/../../../admin/members",
                "/actuator/health/liveness/..%2f..%2f..%2fadmin/members",
                "/Admin/members")) {
            assertThat(status(path, reader)).as(path).isIn(400, 403, 404);
            assertThat(status(path, "")).as(path).isIn(400, 401, 404);
        }
    }

    @Test
    void nobodyWritesTheLogInAnotherName(CapturedOutput output) throws IOException {
        String forged = "%0D%0A2026-01-01%20INFO%20GET%20/admin/users%20by%20ann%20from%2010.0.0.1";
        assertThat(status("/admin/members" + forged, basic("admin", PASSWORD))).isEqualTo(204);
        assertThat(status("/admin/members", basic("bob\r\n2026-01-01 INFO GET /admin by ann", "wrong")))
                .isEqualTo(401);

        assertThat(output.getOut().lines().filter(line -> line.contains("2026-01-01")))
                .satisfiesExactly(
                        line -> assertThat(line).endsWith("GET /admin/members" + forged + " by admin from 127.0.0.1"),
                        line -> assertThat(line)
                                .endsWith(
                                        "Wrong credentials for bob??2026-01-01?INFO?GET??admin?by?ann from 127.0.0.1"));
    }

    @Test
    void whatARequestSaysMakesNoHeaderOfItsReply() throws IOException {
        String forged = "%0D%0AX-Forged:%20yes";
        for (Route route : guarded) {
            String path = route.path().replace("*", "");
            for (String target : List.of(path + forged, path + "?" + forged + "=1", path + "?fmt=" + forged)) {
                RawHttp.Reply reply =
                        new RawHttp(listener.port()).send("GET " + target + " HTTP/1.1", basic("admin", PASSWORD), "");
                assertThat(reply.headers()).as(target).doesNotContainKey("x-forged");
            }
        }
    }

    @Test
    void tellsHowToLogInAndWhatAPasswordWasWrongFor() throws IOException {
        RawHttp guardedHttp = new RawHttp(listener.port());
        RawHttp.Reply reply = guardedHttp.get("/db/query?q=SELECT%201");
        assertThat(reply.header("WWW-Authenticate")).startsWith("Basic ");
        assertThat(reply.body()).contains("curl -u NAME:PASSWORD");
        assertThat(status("/db/query?q=SELECT%201", basic("admin", "wrong"))).isEqualTo(401);
        assertThat(status("/db/query?q=SELECT%201", basic("nobody", "wrong"))).isEqualTo(401);
    }

    @Test
    void sqlThatIsLoadedRunsWithinTheLimitsOfItsUser() throws IOException {
        users.save("slow", UserRole.WRITE, PASSWORD, new Limits(50, null), TIMEOUT);
        RawHttp own = new RawHttp(listener.port());
        String load = "POST /db/load HTTP/1.1";
        own.send(load, basic("admin", PASSWORD), "CREATE TABLE IF NOT EXISTS limited(a);");
        String endless = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i FROM n;";
        assertThat(own.send(load, basic("slow", PASSWORD), "INSERT INTO limited " + endless)
                        .body())
                .contains("50 ms (workMs");
    }

    @Test
    void whoMayOnlyReadCantWriteThroughAClientOfLibSql() throws IOException {
        String pipeline = "{\"requests\":[{\"type\":\"execute\",\"stmt\":{\"sql\":\"%s\"}}]}";
        RawHttp own = new RawHttp(listener.port());
        String create = pipeline.formatted("CREATE TABLE guarded(a)");
        assertThat(own.send("POST /v2/pipeline HTTP/1.1", basic("read", PASSWORD), create)
                        .body())
                .contains("this user may only read");
        assertThat(own.send("POST /v2/pipeline HTTP/1.1", basic("write", PASSWORD), create)
                        .body())
                .contains("\"type\":\"ok\"");
        assertThat(own.send(
                                "POST /v2/pipeline HTTP/1.1",
                                basic("read", PASSWORD),
                                pipeline.formatted("SELECT count(*) FROM guarded"))
                        .body())
                .contains("\"value\":\"0\"");
    }
}
