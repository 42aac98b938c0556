package io.lightraft.server.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.node.api.ReplicaException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExecuteEndpointTests extends HttpApiTestBase {

    @Test
    void leavesOutWhatIsZero() throws IOException {
        assertThat(execute("[\"CREATE TABLE first(a)\"]")).isEqualTo("{\"results\":[{}]}");
        assertThat(execute("[\"CREATE TABLE t(a)\", [\"INSERT INTO t VALUES(?)\", 5], \"UPDATE t SET a=1 WHERE 0\"]"))
                .endsWith("{\"last_insert_id\":1,\"rows_affected\":1},{\"last_insert_id\":1}]}");
    }

    @Test
    void storesEveryKindOfParameter() throws IOException {
        execute("[\"CREATE TABLE t(v)\"]");
        execute("[[\"INSERT INTO t VALUES(?),(?),(?),(?),(?),(?),(?),(?),(?),(?)\", "
                + "9223372036854775807, -9223372036854775808, 9223372036854775808, 1.5, \"text\", true, false, null, "
                + "[104,105,255], \" x'6869' \"]]");
        assertThat(query("[\"SELECT typeof(v) || ' ' || quote(v) FROM t\"]"))
                .isEqualTo(
                        "{\"results\":[{\"columns\":[\"typeof(v) || ' ' || quote(v)\"],\"types\":[\"text\"],\"values\":["
                                + "[\"integer 9223372036854775807\"],[\"integer -9223372036854775808\"],"
                                + "[\"real 9.2233720368547758e+18\"],[\"real 1.5\"],[\"text 'text'\"],[\"integer 1\"],"
                                + "[\"integer 0\"],[\"null NULL\"],[\"blob X'6869FF'\"],[\"blob X'6869'\"]]}]}");
    }

    @Test
    void skipsEmptyStatements() throws IOException {
        assertThat(execute("[\"\", \"CREATE TABLE t(a)\", [\"\", 1]]")).isEqualTo("{\"results\":[{}]}");
        assertThat(execute("[\"\"]")).isEqualTo("{\"results\":[]}");
    }

    @Test
    void goesOnAfterAFailureOutsideATransaction() throws IOException {
        assertThat(execute("[\"CREATE TABLE t(a)\", \"NONSENSE\", \"INSERT INTO t VALUES(1)\"]"))
                .contains("\"error\":\"")
                .endsWith("}," + "{\"last_insert_id\":1,\"rows_affected\":1}]}");
    }

    @Test
    void keepsTheResultsBeforeTheFailureThatEndsATransaction() throws IOException {
        execute("[\"CREATE TABLE t(a)\"]");
        String reply = http.post(
                        "/db/execute?transaction",
                        "[\"INSERT INTO t VALUES(1)\", \"INSERT INTO zz VALUES(1)\", \"INSERT INTO t VALUES(2)\"]")
                .body();
        assertThat(reply)
                .startsWith("{\"results\":[{\"last_insert_id\":1,\"rows_affected\":1},{\"error\":\"")
                .contains("no such table: zz")
                .endsWith("}]}");
        assertThat(query("[\"SELECT count(*) AS n FROM t\"]")).contains("\"values\":[[0]]");
    }

    @Test
    void handsTheIdempotencyKeyOn() throws IOException {
        http.send("POST /db/execute HTTP/1.1", "Idempotency-Key: order 17\r\n", "[\"CREATE TABLE t(a)\"]");
        assertThat(engine.lastWriteOptions().idempotencyKey()).isEqualTo("order 17");
        http.send("POST /db/execute HTTP/1.1", "Idempotency-Key: größe 😀\r\n", "[\"SELECT 1\"]");
        assertThat(engine.lastWriteOptions().idempotencyKey()).isEqualTo("größe 😀");
        execute("[\"DROP TABLE t\"]");
        assertThat(engine.lastWriteOptions().idempotencyKey()).isNull();
        RawHttp.Reply two = http.send(
                "POST /db/execute HTTP/1.1", "Idempotency-Key: a\r\nIdempotency-Key: b\r\n", "[\"SELECT 1\"]");
        assertThat(two.status()).isEqualTo(400);
    }

    @Test
    void asksForAnUnknownOutcomeToBeSentAgainOnlyWithAKey() throws IOException {
        String body = "[\"CREATE TABLE t(a)\"]";
        node.failNextProposal(new ReplicaException.OutcomeUnknown("outcome unknown: x"));
        assertThat(http.send("POST /db/execute HTTP/1.1", "Idempotency-Key: k\r\n", body))
                .satisfies(reply -> {
                    assertThat(reply.status()).isEqualTo(503);
                    assertThat(reply.body()).startsWith("outcome unknown").contains("same key");
                });
        node.failNextProposal(new ReplicaException.OutcomeUnknown("outcome unknown: x"));
        assertThat(http.post("/db/execute", body).status()).isEqualTo(200);
    }

    @Test
    void asksForAWriteWithAKeyToBeSentAgainAfterAnUnexpectedFailure() throws IOException {
        node.failNextProposal(new IllegalStateException("a bug"));

        RawHttp.Reply reply =
                http.send("POST /db/execute HTTP/1.1", "Idempotency-Key: k\r\n", "[\"CREATE TABLE t(a)\"]");

        assertThat(reply.status()).isEqualTo(503);
        assertThat(reply.body()).startsWith("outcome unknown").contains("same key");
    }

    @Test
    void returnsRowsOfReturning() throws IOException {
        assertThat(execute("[\"CREATE TABLE t(a INTEGER)\", \"INSERT INTO t VALUES(3) RETURNING a\"]"))
                .endsWith("{\"columns\":[\"a\"],\"types\":[\"integer\"],\"values\":[[3]]}]}");
    }

    @Test
    void takesPlainTextAsOneStatement() throws IOException {
        RawHttp.Reply reply = http.send(
                "POST /db/execute HTTP/1.1", "Content-Type: text/plain; charset=utf-8\r\n", "CREATE TABLE t(a)");
        assertThat(reply.body()).isEqualTo("{\"results\":[{}]}");
    }

    @Test
    void takesAnArrayForJsonWhateverItsTypeSays() throws IOException {
        RawHttp.Reply reply = http.send(
                "POST /db/execute HTTP/1.1",
                "Content-Type: text/plain;charset=UTF-8\r\n",
                " [[\"CREATE TABLE t(a)\"]]");
        assertThat(reply.body()).isEqualTo("{\"results\":[{}]}");
    }

    /** Text that isn't UTF-8 would be stored with a question mark for each character that Java can't decode. */
    @Test
    void takesTextAsItsClientSaysThatItIsWritten() throws IOException {
        execute("[\"CREATE TABLE t(a)\"]");
        String insert = "INSERT INTO t VALUES('Zoë')";
        String done = "{\"results\":[{\"last_insert_id\":%d,\"rows_affected\":1}]}";
        assertThat(http.postText("/db/execute", insert, UTF_8, false).body()).isEqualTo(done.formatted(1));
        assertThat(http.postText("/db/execute", insert, ISO_8859_1, true).body())
                .isEqualTo(done.formatted(2));
        RawHttp.Reply unknown = http.postText("/db/execute", insert, ISO_8859_1, false);
        assertThat(unknown.status()).isEqualTo(400);
        assertThat(unknown.body()).isEqualTo("the SQL is not UTF-8. Nothing was done.\n");
        assertThat(http.get("/db/query?q=SELECT%20'Zo%EB'").body())
                .isEqualTo("the query string is not UTF-8. Nothing was done.\n");
        assertThat(http.get("/db/query?q=SELECT%20DISTINCT%20a%20FROM%20t").body())
                .contains("[[\"Zoë\"]]");
    }

    /** rqlite-js repeats a request whenever its connection is cut. */
    @Test
    void aWriteWhoseAnswerTakesTooMuchMemoryIsNoInvitationToRepeatIt() throws IOException {
        engine.hook(call -> {
            call.run();
            throw new OutOfMemoryError("Java heap space");
        });
        RawHttp.Reply reply = http.post("/db/execute", "[\"CREATE TABLE t(a)\"]");
        assertThat(reply.status()).isEqualTo(200);
        assertThat(reply.body()).contains("\"error\":\"outcome unknown: Java heap space\"");
    }

    @Test
    void readsTheBodyOfAForm() throws IOException {
        // curl -d sends this content type. A servlet's getParameter would consume the body.
        RawHttp.Reply reply = http.send(
                "POST /db/execute?timings= HTTP/1.1",
                "Content-Type: application/x-www-form-urlencoded\r\n",
                "[\"CREATE TABLE t(a)\"]");
        assertThat(reply.status()).isEqualTo(200);
        assertThat(reply.body()).matches("\\{\"results\":\\[\\{\"time\":[0-9.e-]+}],\"time\":[0-9.e-]+}");
    }

    @Test
    void readsABodyThatClaimsToBeMultipart() throws IOException {
        RawHttp.Reply reply = http.send(
                "POST /db/execute HTTP/1.1",
                "Content-Type: multipart/form-data; boundary=x\r\n",
                "[\"CREATE TABLE t(a)\"]");
        assertThat(reply.body()).isEqualTo("{\"results\":[{}]}");
    }

    @Test
    void readsAChunkedBody() throws IOException {
        RawHttp.Reply reply = http.exchange("POST /db/execute HTTP/1.1\r\nHost: n\r\nTransfer-Encoding: chunked\r\n\r\n"
                + "a\r\n[\"CREATE T\r\nb\r\nABLE t(a)\"]\r\n0\r\n\r\n");
        assertThat(reply.body()).isEqualTo("{\"results\":[{}]}");
    }

    @Test
    void writesAssociativeResultsWithRows() throws IOException {
        execute("[\"CREATE TABLE t(a)\"]");
        assertThat(http.post("/db/execute?associative", "[\"INSERT INTO t VALUES(1)\"]")
                        .body())
                .isEqualTo("{\"results\":[{\"last_insert_id\":1,\"rows_affected\":1,\"rows\":null}]}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"a\":1}|invalid request: send an array of statements, such as [\"SELECT 1\"]",
                "null|invalid request: send an array of statements, such as [\"SELECT 1\"]",
                "[[]]|invalid request: send an array of statements, such as [\"SELECT 1\"]",
                "[5]|invalid request: send an array of statements, such as [\"SELECT 1\"]",
                "[[5]]|invalid request: send an array of statements, such as [\"SELECT 1\"]",
                "[[null]]|invalid request: send an array of statements, such as [\"SELECT 1\"]",
                "[]|no statements",
                "[[\"SELECT ?\",[1,256]]]|unsupported type: a blob array has an element that is not a byte (0 to 255)",
                "[[\"SELECT ?\",[1.5]]]|unsupported type: a blob array has an element that is not a byte (0 to 255)",
                "[[\"SELECT :a\",{\"a\":{}}]]|unsupported type: a named parameter has an object as its value",
            })
    void saysWhatIsWrongWithABody(String body, String message) throws IOException {
        RawHttp.Reply reply = http.post("/db/execute", body);
        assertThat(reply.status()).isEqualTo(400);
        assertThat(reply.body()).isEqualTo(message + "\n");
        assertThat(reply.header("Content-Type")).isEqualTo("text/plain;charset=utf-8");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ["SELECT 1"           | line 1, column 12 | end-of-input
            [~"SELECT 1" "x"]     | line 2, column 12 | comma
            [] []                 | line 1, column 4  | Trailing token
            [NaN]                 | line 1, column    | NaN
            [/* why */]           | line 1, column 2  | comment
            ["a\\q"]            | line 1, column    | escape
            """)
    void saysWhereAndWhyJsonIsInvalid(String body, String position, String cause) throws IOException {
        for (String path : List.of("/db/execute", "/db/query", "/db/request")) {
            RawHttp.Reply reply = http.post(path, body.replace('~', '\n'));
            assertThat(reply.status()).isEqualTo(400);
            assertThat(reply.body())
                    .startsWith("invalid JSON body at " + position)
                    .contains(cause)
                    .doesNotContain("Feature", "Source", "`");
        }
    }

    @Test
    void refusesALongBodyBeforeAndWhileReadingIt() throws IOException {
        String message = "the request body is longer than requestBytes = 100000; send fewer statements at once\n";
        RawHttp.Reply announced =
                http.exchange("POST /db/execute HTTP/1.1\r\nHost: n\r\nContent-Length: 100001\r\n\r\n");
        assertThat(announced.status()).isEqualTo(413);
        assertThat(announced.body()).isEqualTo(message);
        RawHttp.Reply chunked =
                http.exchange("POST /db/execute HTTP/1.1\r\nHost: n\r\nTransfer-Encoding: chunked\r\n\r\n" + "186a1\r\n"
                        + " ".repeat(100_001) + "\r\n0\r\n\r\n");
        assertThat(chunked.status()).isEqualTo(413);
        assertThat(chunked.body()).isEqualTo(message);
        assertThat(http.post("/db/execute", " ".repeat(100_000)).body()).startsWith("invalid JSON body");
    }

    /** The node holds 150,000 bytes of long requests at once. */
    @Test
    void aLongRequestIsToldBusyWhileAnotherHoldsTheMemory() throws IOException {
        String longBody = "[\"SELECT '" + "x".repeat(90_000) + "'\"]";
        String head = "POST /db/execute HTTP/1.1\r\nHost: n\r\nContent-Length: " + longBody.length() + "\r\n\r\n";
        try (Socket slow = new Socket(InetAddress.getLoopbackAddress(), port)) {
            slow.getOutputStream().write(head.getBytes(StandardCharsets.UTF_8));
            RawHttp.Reply busy = await().until(
                            () -> http.post("/db/execute?timeout=50ms", longBody), reply -> reply.status() == 503);
            assertThat(busy.header("Retry-After")).isEqualTo("1");
            assertThat(busy.body()).contains("no memory left", "Nothing was done");
            assertThat(http.post("/db/execute", "[\"CREATE TABLE t(a)\"]").status())
                    .isEqualTo(200);
        }
        assertThat(http.post("/db/execute", longBody).status()).isEqualTo(200);
    }

    @Test
    void aRequestThatNeverFitsTheMemoryIsRefusedAlsoForTheNumberOfItsStatements() throws IOException {
        String refusal = "more memory than the node allows";
        RawHttp.Reply reply = http.post("/db/execute", "[" + "\"SELECT 1\",".repeat(5_000) + "\"SELECT 1\"]");
        assertThat(reply.status()).isEqualTo(400);
        assertThat(reply.body()).contains(refusal);
    }

    @Test
    void passesTheTimeoutOn() throws IOException {
        http.post("/db/execute?timeout=1m1.5s", "[\"CREATE TABLE t(a)\"]");
        assertThat(engine.lastWriteOptions().timeout())
                .as("a tenth is left for the answer")
                .isEqualTo(Duration.ofMillis(55_350));
        http.post("/db/execute?timeout=-1s", "[\"CREATE TABLE u(a)\"]");
        assertThat(engine.lastWriteOptions().timeout()).isEqualTo(Duration.ofSeconds(30));
    }

    @Test
    void answersWhatWasNotDoneWithAStatus() throws IOException {
        assertFailure(new ReplicaException.NoLeader("no quorum: 1 of 3 voters reachable"), 503, "");
        assertFailure(new ReplicaException.Busy("too many writes are waiting. Try again."), 503, "1");
        assertFailure(new ReplicaException.Stopped("the disk is full"), 503, "");
        assertFailure(new ReplicaException.Rejected("the statement is too long"), 400, "");
    }

    @Test
    void answersAWriteOfUnknownOutcomeWithAnErrorThatNoClientRetries() throws IOException {
        node.failNextProposal(new ReplicaException.OutcomeUnknown("outcome unknown: the deadline passed"));
        RawHttp.Reply reply = http.post("/db/execute", "[\"INSERT INTO t VALUES(1)\",\"INSERT INTO t VALUES(2)\"]");
        assertThat(reply.status()).isEqualTo(200);
        String error = "\"error\":\"outcome unknown: the deadline passed\"";
        assertThat(reply.body()).isEqualTo("{\"results\":[{" + error + "},{" + error + "}]," + error + "}");

        engine.hook(call -> {
            throw new IllegalStateException("a bug");
        });
        reply = http.post("/db/execute?transaction", "[\"INSERT INTO t VALUES(1)\",\"INSERT INTO t VALUES(2)\"]");
        assertThat(reply.status()).isEqualTo(200);
        assertThat(reply.body())
                .isEqualTo(
                        "{\"results\":[{\"error\":\"outcome unknown: a bug\"}],\"error\":\"outcome unknown: a bug\"}");
    }

    private void assertFailure(ReplicaException failure, int expectedStatus, String retryAfter) throws IOException {
        node.failNextProposal(failure);
        RawHttp.Reply reply = http.post("/db/execute", "[\"CREATE TABLE t(a)\"]");
        assertThat(reply.status()).isEqualTo(expectedStatus);
        assertThat(reply.body()).isEqualTo(failure.getMessage() + "\n");
        assertThat(reply.header("Retry-After")).isEqualTo(retryAfter);
    }

    /** Clients of the queue send an empty list to wait for all earlier writes. */
    @Test
    void anEmptyListMayBeWaitedFor() throws Exception {
        assertThat(http.post("/db/execute?queue&wait", "[]").body())
                .matches("\\{\"results\":\\[],\"sequence_number\":\\d{19}}");
        assertThat(http.post("/db/execute?queue", "[]").body()).isEqualTo("no statements\n");
        assertThat(http.post("/db/execute?wait", "[]").body()).isEqualTo("no statements\n");
    }

    @Test
    void whatIsQueuedIsDoneAndHasANumber() throws Exception {
        String[] numbers = new String[2];
        for (int i = 0; i < 2; i++) {
            String reply = http.post("/db/execute?queue&wait", "[\"CREATE TABLE q" + i + "(a)\"]")
                    .body();
            assertThat(reply).matches("\\{\"results\":\\[\\{}],\"sequence_number\":\\d{19}}");
            numbers[i] = reply;
        }
        assertThat(numbers[0]).isLessThan(numbers[1]);
        assertThat(query("[\"SELECT * FROM q1\"]")).doesNotContain("error");
    }

    @ParameterizedTest
    @CsvSource({"transaction, 0", "transaction=True, 0", "atomic=true, 0", "transaction=false, 1", "transaction=0, 1"})
    void isATransactionOnlyIfTheFlagIsTrue(String flag, int rows) throws IOException {
        execute("[\"CREATE TABLE t(a)\"]");

        http.post("/db/execute?" + flag, "[\"INSERT INTO t VALUES(1)\", \"INSERT INTO nowhere VALUES(1)\"]");

        assertThat(query("[\"SELECT count(*) FROM t\"]")).contains("[[" + rows + "]]");
    }
}
