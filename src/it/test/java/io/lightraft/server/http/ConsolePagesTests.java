package io.lightraft.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.NodeId;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.Route;
import io.lightraft.server.access.TestUsers;
import io.lightraft.server.access.UserRole;
import io.lightraft.server.console.ConsolePages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the console's files, which the port serves to anybody even if it requires a login. */
class ConsolePagesTests {

    private static final String BROWSER = "Accept: text/html,application/xhtml+xml,*/*;q=0.8\r\n";

    private static final ClientWatch clients = new ClientWatch();
    private static HttpListener listener;

    @BeforeAll
    static void start() throws IOException {
        List<Route> routes = new ArrayList<>(new ConsolePages().routes());
        routes.add(new Route("/", UserRole.READ, (request, response) -> response.setStatus(204)));
        TestStatus status = new TestStatus();
        BrowserGuard guard = new BrowserGuard(List.of(), List.of("n"), status);
        Login login = new Login(TestUsers.of("first password"));
        listener = new HttpListener(
                new HttpListener.Binding("127.0.0.1", 0, null), NodeId.of(0), guard, login, clients, routes);
        listener.start();
    }

    @AfterAll
    static void stop() {
        listener.close();
        clients.close();
    }

    private static RawHttp.Reply send(String requestLine, String headers) throws IOException {
        return new RawHttp(listener.port()).send(requestLine + " HTTP/1.1", headers, "");
    }

    @Test
    void aBrowserIsLedThereAndAProgramGetsWhatItGot() throws IOException {
        RawHttp.Reply led = send("GET /", BROWSER);
        assertThat(led.status()).isEqualTo(302);
        assertThat(led.header("Location")).isEqualTo("console/");
        assertThat(send("GET /console", BROWSER).header("Location")).isEqualTo("console/");
        for (String program : List.of("", "Accept: */*\r\n", "Accept: application/json\r\n")) {
            assertThat(send("GET /", program).status()).as(program).isEqualTo(401);
        }
        assertThat(send("POST /", BROWSER).status()).isEqualTo(401);
    }

    @ParameterizedTest
    @CsvSource({
        "/console/, text/html",
        "/console/index.html, text/html",
        "/console/console.css, text/css",
        "/console/icon.svg, image/svg+xml",
        "/console/lib/codemirror.js, text/javascript",
        "/console/lib/codemirror.css, text/css",
        "/console/lib/sql.js, text/javascript",
        "/console/lib/show-hint.js, text/javascript",
        "/console/lib/show-hint.css, text/css",
        "/console/lib/sql-hint.js, text/javascript",
        "/console/lib/uplot.js, text/javascript",
        "/console/lib/uplot.css, text/css"
    })
    void eachFileComesWithThePolicy(String path, String type) throws IOException {
        RawHttp.Reply reply = send("GET " + path, "");
        assertThat(reply.status()).isEqualTo(200);
        assertThat(reply.header("Content-Type")).startsWith(type);
        assertThat(reply.header("X-Content-Type-Options")).isEqualTo("nosniff");
        assertThat(reply.header("Content-Security-Policy"))
                .isEqualTo("default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src 'self'"
                        + " data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
                        + " require-trusted-types-for 'script'");
        assertThat(reply.body()).isNotEmpty();
        String tag = reply.header("ETag");
        assertThat(send("GET " + path, "If-None-Match: " + tag + "\r\n").status())
                .isEqualTo(304);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/console/nothing.js",
                "/console/lib/",
                "/console/lib/nothing.js",
                "/console/..%2fopenapi.js",
                "/console/application.properties",
                "/console/lib"
            })
    void nothingElseOfTheProgramCanBeHad(String path) throws IOException {
        assertThat(send("GET " + path, "").status()).isIn(400, 404);
    }

    @Test
    void theFilesAreOnlyRead() throws IOException {
        assertThat(send("POST /console/", "").status()).isEqualTo(405);
    }

    @Test
    void allThatAPageNeedsIsWithin220KilobytesPacked() throws IOException {
        int bytes = 0;
        for (String path : ConsolePages.all()) {
            String length =
                    send("GET /console/" + path, "Accept-Encoding: gzip\r\n").header("Content-Length");
            bytes += Integer.parseInt(length);
        }
        assertThat(bytes).isLessThan(220_000);
    }
}
