package io.lightraft.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BrowserGuardTests extends HttpApiTestBase {

    private static final String ALLOWED = "Origin: https://app.example\r\n";

    @ParameterizedTest
    @ValueSource(
            strings = {"/db/execute", "/db/query", "/admin/members", "/actuator/health", "/v2/pipeline", "/", "/nothing"
            })
    void aPageThatNobodyAllowedGetsNothingOnAnyPath(String path) throws IOException {
        for (String origin : new String[] {"https://evil.example", "http://localhost:4001", "null", "nonsense"}) {
            for (String method : new String[] {"GET", "POST", "DELETE", "OPTIONS"}) {
                RawHttp.Reply reply = http.send(method + " " + path + " HTTP/1.1", "Origin: " + origin + "\r\n", "");
                assertThat(reply.status()).isEqualTo(403);
                assertThat(reply.body()).contains("add \\\"" + origin + "\\\" to allowedOrigins");
                assertThat(reply.headers()).doesNotContainKey("access-control-allow-origin");
            }
        }
    }

    @Test
    void aRefusedPageWritesNothing() throws IOException {
        execute("[\"CREATE TABLE t(a)\"]");
        http.send("POST /db/execute HTTP/1.1", "Origin: https://evil.example\r\n", "[\"DROP TABLE t\"]");
        assertThat(query("[\"SELECT * FROM t\"]")).contains("columns");
    }

    @Test
    void anAllowedPageIsToldThatItMayReadTheAnswer() throws IOException {
        RawHttp.Reply reply = http.send("GET /db/query?q=SELECT%201 HTTP/1.1", ALLOWED, "");
        assertThat(reply.status()).isEqualTo(200);
        assertThat(reply.header("Access-Control-Allow-Origin")).isEqualTo("https://app.example");
    }

    @ParameterizedTest
    @CsvSource({"/v2/pipeline, POST", "/admin/members/2, DELETE"})
    void anAllowedPageMayAskBeforehand(String path, String method) throws IOException {
        RawHttp.Reply reply = http.send(
                "OPTIONS " + path + " HTTP/1.1",
                ALLOWED
                        + "Access-Control-Request-Method: " + method + "\r\n"
                        + "Access-Control-Request-Headers: authorization, idempotency-key\r\n",
                "");
        assertThat(reply.status()).isEqualTo(200);
        assertThat(reply.header("Access-Control-Allow-Origin")).isEqualTo("https://app.example");
        assertThat(reply.header("Access-Control-Allow-Methods")).isEqualTo(method);
        assertThat(reply.header("Access-Control-Allow-Headers")).isEqualTo("authorization, idempotency-key");
    }

    @Test
    void aPageCantEmbedAnAnswer() throws IOException {
        String image = "Sec-Fetch-Site: cross-site\r\nSec-Fetch-Mode: no-cors\r\nSec-Fetch-Dest: image\r\n";
        assertThat(http.send("GET /db/backup HTTP/1.1", image, "").status()).isEqualTo(403);
        // The user typed the URL into the address bar, or followed a link.
        String link = "Sec-Fetch-Site: cross-site\r\nSec-Fetch-Mode: navigate\r\n";
        assertThat(http.send("GET /readyz HTTP/1.1", link, "").status()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({
        "n:4001, http://n:4001, 200",
        "127.0.0.1:4001, http://127.0.0.1:4001, 200",
        "[::1]:4001, http://[::1]:4001, 200",
        "n:4001, http://n:8080, 403",
        "n:4001, http://n, 403",
        "n:4001, https://n:4001, 200",
        "n, https://n, 200",
        "n, https://n:4001, 403",
        "evil.example:4001, http://evil.example:4001, 403",
        "evil.example, https://evil.example, 403"
    })
    void aPageOfThisNodeMayAskItWhereItsHostIsKnown(String host, String origin, int status) throws IOException {
        String headers = "Host: " + host + "\r\nOrigin: " + origin + "\r\nSec-Fetch-Site: same-origin\r\n";
        assertThat(statusFor("HTTP/1.1", headers)).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"n, same-origin, 200", "n, same-site, 403", "n, none, 403", "evil.example, same-origin, 403"})
    void aPageOfThisNodeMayEmbedItsScripts(String host, String site, int status) throws IOException {
        String script = "Sec-Fetch-Site: " + site + "\r\nSec-Fetch-Mode: no-cors\r\nSec-Fetch-Dest: script\r\n";
        assertThat(statusFor("HTTP/1.1", "Host: " + host + "\r\n" + script)).isEqualTo(status);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1",
                "127.0.0.1:4001",
                "[::1]:4001",
                "10.1.2.3",
                "localhost:80",
                "LocalHost",
                "localhost.:80",
                "N:4001",
                ""
            })
    void aNodeIsKnownByItsAddressesAndConfiguredNames(String host) throws IOException {
        assertThat(statusFor("HTTP/1.1", "Host: " + host + "\r\n")).isEqualTo(200);
    }

    @Test
    void anOldClientNeedsNoHost() throws IOException {
        assertThat(statusFor("HTTP/1.0", "")).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "evil.example",
                "evil.example:4001",
                "localhost.evil.example",
                "127.0.0.1.evil.example",
                "evil.example."
            })
    void aPageWhoseNameLeadsHereIsRefused(String host) throws IOException {
        assertThat(statusFor("HTTP/1.1", "Host: " + host + "\r\n")).isEqualTo(403);
    }

    @Test
    void aNodeIsKnownAsTheMembersKnowIt() throws IOException {
        assertThat(statusFor("HTTP/1.1", "Host: db7.example:4001\r\n")).isEqualTo(403);
        status.set(TestStatus.reachedAt("db7.example:4001"));
        assertThat(statusFor("HTTP/1.1", "Host: db7.example:4001\r\n")).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            403 | Sec-Fetch-Site: cross-site, Sec-Fetch-Mode: navigate, Sec-Fetch-Dest: iframe
            403 | Sec-Fetch-Site: same-site, Sec-Fetch-Mode: navigate, Sec-Fetch-Dest: object
            403 | Sec-Fetch-Site: cross-site, Sec-Fetch-Mode: navigate, Sec-Fetch-Dest: document
            403 | Sec-Fetch-Site: none, Sec-Fetch-Mode: navigate, Sec-Fetch-Dest: document, Sec-Purpose: prefetch
            403 | Referer: http://evil.example/
            403 | Referer: https://app.example.evil.example/
            403 | User-Agent: Mozilla/5.0, Accept-Language: en
            403 | User-Agent: Mozilla/5.0, Accept-Language: en, X-Requested-With: com.example.android
            200 | Sec-Fetch-Site: none, Sec-Fetch-Mode: navigate, Sec-Fetch-Dest: document
            200 | Sec-Fetch-Site: same-origin, Sec-Fetch-Mode: cors, Sec-Fetch-Dest: empty
            200 | Sec-Fetch-Site: cross-site, Sec-Fetch-Dest: document, Referer: https://app.example/reports
            200 | User-Agent: Mozilla/5.0, Accept-Language: en, Referer: http://n/app
            200 | User-Agent: Mozilla/5.0, Accept-Language: en, X-Requested-With: XMLHttpRequest
            200 | User-Agent: Mozilla/5.0 WindowsPowerShell/5.1
            200 | User-Agent: node, Accept-Language: *, Sec-Fetch-Mode: cors
            """)
    void noFrameLinkOrFormOfAnotherSiteRunsAQuery(int status, String headers) throws IOException {
        RawHttp.Reply reply =
                http.send("GET /db/query?q=SELECT%201 HTTP/1.1", headers.replace(", ", "\r\n") + "\r\n", "");

        assertThat(reply.status()).as(reply.body()).isEqualTo(status);
    }

    private int statusFor(String version, String host) throws IOException {
        return http.exchange("GET /readyz " + version + "\r\n" + host + "\r\n").status();
    }
}
