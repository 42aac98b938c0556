package io.lightraft.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CsvReplyTests extends HttpApiTestBase {

    private static final String COUNTING = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)";

    private static final String QUERY = "SELECT -1.5 AS n, '=1+1' AS formula, '007' AS code, 'Zoë, Jr.' AS name";

    private RawHttp.Reply get(String accept, String sql, String parameters) throws IOException {
        String target = "/db/query?q=" + URLEncoder.encode(sql, StandardCharsets.UTF_8) + parameters;
        return http.send("GET " + target + " HTTP/1.1", "Accept: " + accept + "\r\n", "");
    }

    @Test
    void answersCsvForSpreadsheetsOrWithExactValues() throws IOException {
        RawHttp.Reply reply = get("text/csv", QUERY, "");
        assertThat(reply.header("Content-Type")).isEqualTo("text/csv;charset=utf-8");
        assertThat(reply.body()).isEqualTo("n,formula,code,name\r\n-1.5,=1+1,007,\"Zoë, Jr.\"\r\n");
        assertThat(get("text/csv", QUERY, "&exact&noheaders").body()).isEqualTo("-1.5,=1+1,\"007\",\"Zoë, Jr.\"\r\n");
        assertThat(get("text/csv", QUERY, "&excel&separator=%3B").body())
                .isEqualTo("\uFEFFn;formula;code;name\r\n-1,5;'=1+1;'007;\"Zoë, Jr.\"\r\n");
        assertThat(http.send("POST /db/query HTTP/1.1", "Accept: text/csv\r\n", "[[\"SELECT ? AS a WHERE 0\", 1]]")
                        .body())
                .isEqualTo("a\r\n");
    }

    @Test
    void answersJsonUnlessCsvIsPreferred() throws IOException {
        for (String accept : List.of("*/*", "text/*", "text/csv, application/json", "text/csv;q=0", "text/csv;q=x")) {
            assertThat(get(accept, QUERY, "").body()).as(accept).startsWith("{");
        }
        for (String accept : List.of("TEXT/CSV", "text/csv, */*", "application/json;q=0.5, text/csv;header=present")) {
            assertThat(get(accept, QUERY, "").body()).as(accept).startsWith("n,");
        }
    }

    @Test
    void aFailureIsAStatusAndNeverARow() throws IOException {
        for (String sql : List.of("SELECT nope", "SELECT 1\", \"SELECT 2", "CREATE TABLE t(a)")) {
            RawHttp.Reply reply =
                    http.send("POST /db/query?excel HTTP/1.1", "Accept: text/csv\r\n", "[\"" + sql + "\"]");
            assertThat(reply.status()).as(sql).isEqualTo(400);
            assertThat(reply.header("Lightraft-Error-Code")).isIn("SQLITE_ERROR", "HTTP_400", "SQLITE_READONLY");
            assertThat(reply.header("Content-Type")).startsWith("text/plain");
            assertThat(reply.body()).containsAnyOf("no such column", "one query", "attempt to change");
        }
        assertThat(get("text/csv", QUERY, "&separator=x").status()).isEqualTo(400);
    }

    @Test
    void aFailureAfterManyRowsIsAStatusToo() throws IOException {
        RawHttp.Reply reply = get("text/csv", COUNTING + " SELECT json(iif(i < 50000, i, '{')) FROM n", "");

        assertThat(reply.status()).isEqualTo(400);
        assertThat(reply.body()).contains("malformed JSON");
    }

    /** A proxy that speaks HTTP/1.0 has only the length to tell a cut reply by. */
    @ParameterizedTest
    @CsvSource({"text/csv, 3", "text/csv, 50000", "application/json, 3", "application/json, 50000"})
    void aResultComesWithItsLengthAndLeavesNoFileBehind(String type, int rows) throws IOException {
        String sql = COUNTING + " SELECT i FROM n LIMIT " + rows;

        RawHttp.Reply reply = http.send("POST /db/query HTTP/1.0", "Accept: " + type + "\r\n", "[\"" + sql + "\"]");

        assertThat(reply.header("Content-Length"))
                .isEqualTo(String.valueOf(reply.body().length()));
        assertThat(reply.body()).endsWith(rows + (type.equals("text/csv") ? "\r\n" : "]]}]}"));
        await().untilAsserted(
                        () -> assertThat(node.machine.file().getParent()).isDirectoryNotContaining("glob:**/reply-*"));
    }
}
