package io.lightraft.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpRulesTests extends HttpApiTestBase {

    @ParameterizedTest
    @ValueSource(strings = {"/", "/nothing", "/db", "/db/", "/db/nothing"})
    void answersAnUnknownPathWith404AndNothingElse(String path) throws IOException {
        assertEmpty(http.get(path), 404);
        assertEmpty(http.post(path, "[]"), 404);
    }

    @Test
    void refusesAWebSocketAndNamesTheUrlThatWorks() throws IOException {
        RawHttp.Reply reply = http.send("GET / HTTP/1.1", "Connection: Upgrade\r\nUpgrade: WebSocket\r\n", "");

        assertThat(reply.status()).isEqualTo(400);
        assertThat(reply.body()).contains("http://");
    }

    @Test
    void refusesRequestsThatNameADatabase() throws IOException {
        assertThat(http.post("/shop/v2/pipeline", "{}").body()).contains("only one database");
        assertThat(http.post("/v1/namespaces/shop/create", "{}").body()).contains("only one database");
        assertThat(http.send("GET /livez HTTP/1.1", "x-namespace: shop\r\n", "").body())
                .contains("only one database");
        assertThat(http.send("GET /livez HTTP/1.1", "x-namespace: default\r\n", "")
                        .status())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /db/execute",
        "HEAD, /db/execute",
        "PUT, /db/execute",
        "DELETE, /db/query",
        "PATCH, /db/query",
        "HEAD, /db/query",
        "POST, /readyz"
    })
    void answersAWrongMethodWith405AndNothingElse(String method, String path) throws IOException {
        assertEmpty(http.send(method + " " + path + " HTTP/1.1", "", ""), 405);
    }

    @Test
    void healthChecksMayAskByHead() throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/readyz"))
                .method("HEAD", HttpRequest.BodyPublishers.noBody())
                .build();
        assertThat(HttpClient.newHttpClient()
                        .send(request, HttpResponse.BodyHandlers.ofString())
                        .statusCode())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/db/execute", "/nothing", "/actuator/raft", "/db/query?timeout=nonsense"})
    void answersOptionsOnAnyPath(String path) throws IOException {
        assertEmpty(http.send("OPTIONS " + path + " HTTP/1.1", "", ""), 200);
    }

    @Test
    void hasTheCommonHeadersOnEveryReply() throws IOException {
        for (String path : new String[] {"/db/query?q=SELECT%201", "/db/query?q=", "/x", "/readyz", "/actuator/raft"}) {
            assertCommonHeaders(http.get(path));
        }
    }

    @Test
    void takesAPathThatBeginsWithThatOfAnEndpoint() throws IOException {
        for (String path : new String[] {"/db/query", "/db/query/", "/db/query/x/y", "/db/queryx"}) {
            assertThat(http.get(path).body()).as(path).isEqualTo("{\"results\":[]}");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "timeout=5|timeout must be a duration with a unit",
                "timeout|timeout must be a duration with a unit",
                "freshness=1x|freshness must be a duration with a unit",
                "db_timeout=a|db_timeout must be a duration with a unit",
                "linearizable_timeout=1|linearizable_timeout must be a duration with a unit",
                "retries=x|retries must be a whole number",
                "level=linearisable|level must be one of",
                "transaction=maybe|transaction must be true or false",
                "level=strong&level=none|level is given twice",
                "LEVEL=none|unknown parameter",
                "transacton|unknown parameter",
                "pretty[a]|unknown parameter",
                "excel|excel, exact, noheaders and separator apply only to CSV",
                "q=%FF|the query string is not UTF-8",
                "freshness_strict|freshness_strict requires freshness",
                "q|query parameter not set",
                "q=%2|invalid URL escape: write % itself as %25",
                "q=%zz1|invalid URL escape: write % itself as %25",
                "q=SELECT+5+%+2|invalid URL escape: write % itself as %25",
            })
    void saysWhatIsWrongWithAQueryString(String query, String message) throws IOException {
        RawHttp.Reply reply = http.get("/db/query?" + query);
        assertThat(reply.status()).isEqualTo(400);
        assertThat(reply.body()).startsWith(message);
        assertThat(reply.header("Content-Type")).isEqualTo("text/plain;charset=utf-8");
    }

    @Test
    void ignoresWhatTheClientsOfRqliteSend() throws IOException {
        assertThat(http.get("/db/query?q=SELECT%201%20AS%20a&redirect&&wait=false&retries=3&raft_index")
                        .body())
                .isEqualTo("{\"results\":[{\"columns\":[\"a\"],\"types\":[\"integer\"],\"values\":[[1]]}]}");
    }

    @Test
    void servesAClientThatAsksForHttp2() throws IOException, InterruptedException {
        HttpClient client = HttpClient.newHttpClient();
        for (int i = 0; i < 3; i++) {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port
                            + "/db/execute?timings=true&timeout=5s&wait=true&level=linearizable"
                            + "&linearizable_timeout=5s&freshness=5s&freshness_strict=false"))
                    .POST(HttpRequest.BodyPublishers.ofString("[[\"CREATE TABLE t" + i + "(a)\"]]"))
                    .build();
            HttpResponse<String> reply = client.send(request, HttpResponse.BodyHandlers.ofString());
            assertThat(reply.statusCode()).isEqualTo(200);
            assertThat(reply.version()).isEqualTo(HttpClient.Version.HTTP_1_1);
            assertThat(reply.body()).startsWith("{\"results\":[{\"time\":");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GET /db%2Fquery HTTP/1.1|400",
                "GET /admin/members%2F1 HTTP/1.1|400",
                "GET /admin/members/%zz HTTP/1.1|400",
                "GET /a b c HTTP/1.1|400",
                "GET /{ HTTP/1.1|400",
                "GET /db/query HTTP/9.9|505",
                "G(T /db/query HTTP/1.1|400",
                "TRACE /db/query HTTP/1.1|405",
                "POST /actuator/health HTTP/1.1|405",
                "GET /actuator/nothing HTTP/1.1|404",
                "GET /actuator/env HTTP/1.1|404",
            })
    void answersWhatNoHandlerTakesWithProblemDetails(String requestLine, int status) throws IOException {
        assertProblem(http.send(requestLine, "", ""), status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: -5", "Transfer-Encoding: nonsense", "no header at all", "Host: a/b"})
    void answersBrokenHeadersWithProblemDetails(String header) throws IOException {
        String host = header.startsWith("Host") ? "" : "Host: n\r\n";
        RawHttp.Reply reply = http.exchange("POST /db/execute HTTP/1.1\r\n" + host + header + "\r\n\r\n");
        assertProblem(reply, header.startsWith("Transfer") ? 501 : 400);
    }

    @Test
    void answersAHeadThatIsTooLongWithProblemDetails() throws IOException {
        assertProblem(http.send("GET /db/query HTTP/1.1", "X: " + "a".repeat(70_000) + "\r\n", ""), 400);
        assertProblem(http.get("/db/query?q=" + "a".repeat(70_000)), 414);
    }

    /**
     * Asserts that the reply is JSON with a title and a sentence. It is no HTML page, and hides the server and Java.
     */
    private static void assertProblem(RawHttp.Reply reply, int status) {
        assertThat(reply.status()).as(reply.body()).isEqualTo(status);
        assertThat(reply.header("Content-Type")).startsWith("application/problem+json");
        assertThat(reply.body())
                .startsWith("{\"type\":\"about:blank\",\"title\":\"")
                .contains("\"status\":" + status + ",\"detail\":\"")
                .doesNotContain("<", "Tomcat", "Exception");
        assertCommonHeaders(reply);
    }

    private static void assertEmpty(RawHttp.Reply reply, int status) {
        assertThat(reply.status()).isEqualTo(status);
        assertThat(reply.body()).isEmpty();
        assertCommonHeaders(reply);
    }

    private static void assertCommonHeaders(RawHttp.Reply reply) {
        assertThat(reply.header("X-RQLITE-VERSION")).isEqualTo("v10.3.0");
    }
}
