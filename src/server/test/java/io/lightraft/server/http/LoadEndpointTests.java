package io.lightraft.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadEndpointTests extends HttpApiTestBase {

    @Test
    void answersWithWhatTheLastStatementGave() throws Exception {
        RawHttp.Reply loaded = http.post("/db/load?replace", "CREATE TABLE t(a); INSERT INTO t VALUES(1), (2);");
        assertThat(loaded.body()).isEqualTo("{\"results\":[{\"last_insert_id\":2,\"rows_affected\":2}]}");
        assertThat(http.post("/db/load", "INSERT INTO t VALUES(3)").body())
                .isEqualTo("{\"results\":[{\"last_insert_id\":3,\"rows_affected\":1}]}");
        assertThat(http.get("/db/backup?fmt=sql&tables=t").body()).contains("VALUES(2);\nINSERT INTO \"t\" VALUES(3);");
    }

    @Test
    void aMistakeInATextStandsInItsResult() throws Exception {
        assertThat(http.post("/db/load?replace", "CREATE TABLE t(a);\nnonsense").body())
                .isEqualTo("{\"results\":[{\"error\":\"near \\\"nonsense\\\": syntax error (line 2). Nothing was"
                        + " changed.\"}]}");
    }

    @Test
    void aBackupOfATableThatIsNotThereIsRefused() throws Exception {
        http.post("/db/load?replace", "CREATE TABLE orders(a); CREATE TABLE people(a);");
        assertThat(http.get("/db/backup?fmt=sql&tables=people,%20Orders").body())
                .contains("CREATE TABLE orders", "CREATE TABLE people");
        RawHttp.Reply refused = http.get("/db/backup?fmt=sql&tables=people,order");
        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.body()).isEqualTo("no such table: order\n");
    }

    @Test
    void halfADumpIsNotLoaded() throws Exception {
        http.post("/db/load?replace", "CREATE TABLE t(a);");
        for (String way : new String[] {"/db/load", "/db/load?replace"}) {
            assertThat(http.post(way, "BEGIN; CREATE TABLE half(a); INSERT INTO half VALUES(1);\n")
                            .body())
                    .contains("the last transaction has no COMMIT", "Nothing was changed");
        }
        assertThat(http.get("/db/backup?fmt=sql").body()).contains("t(a)").doesNotContain("half");
    }

    @Test
    void whatTheSchemaKeepsDoesNotKeepADumpFromBeingLoaded() throws Exception {
        http.post(
                "/db/load?replace",
                "CREATE TABLE gone(id INTEGER PRIMARY KEY AUTOINCREMENT); DROP TABLE gone; CREATE TABLE t(a);"
                        + "CREATE INDEX t_a ON t(a) -- speed\n; INSERT INTO t VALUES('x\r\ny');");
        String dump = http.get("/db/backup?fmt=sql").body();
        assertThat(dump).contains("-- speed\n;").doesNotContain("\r");
        assertThat(http.post("/db/load?replace", dump).body()).doesNotContain("error");
        assertThat(http.get("/db/backup?fmt=sql").body()).isEqualTo(dump);
    }

    @Test
    void aBackupOfAFullTextTableHasItsContent() throws Exception {
        http.post("/db/load?replace", "CREATE VIRTUAL TABLE docs USING fts5(x); INSERT INTO docs VALUES('hello');");
        String dump = http.get("/db/backup?fmt=sql&tables=docs").body();
        assertThat(http.post("/db/load?replace", dump).body()).doesNotContain("error");
        assertThat(http.get("/db/backup?fmt=sql").body()).contains("docs_idx", "'hello'");
    }

    @Test
    void whereNothingComesNothingIsReplaced() throws Exception {
        http.post("/db/load?replace", "CREATE TABLE t(a);");
        // curl sends an empty body for a file that does not exist.
        RawHttp.Reply refused = http.post("/db/load?replace", "");
        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.body()).contains("there is nothing to load", "Nothing was changed");
        assertThat(http.get("/db/backup?fmt=sql").body()).contains("CREATE TABLE t(a);");
    }

    @Test
    void aBodyThatIsCutShortIsTheClientsFault() throws Exception {
        String head = "POST /db/load?replace HTTP/1.1\r\nHost: n\r\n";
        assertThat(http.exchange(head + "Content-Length: 90\r\n\r\nCREATE TABLE t(a);", true)
                        .status())
                .isEqualTo(400);
    }

    @Test
    void aFileThatIsNoneIsABadRequest() throws Exception {
        RawHttp.Reply refused = http.post("/db/load?replace", "SQLite format 3\0 or something like it");
        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.body())
                .startsWith("the SQLite file can't be loaded: ")
                .endsWith("Nothing was changed.\n");
    }

    @ParameterizedTest
    @CsvSource({
        "replace=false, 200",
        "replace=no, 400",
        "replace=, 400",
        "replace&dry-run, 400",
        "replace=false&replace, 400"
    })
    void keepsTheTablesUnlessTheRequestPlainlyAsksToReplaceThem(String parameters, int status) throws IOException {
        execute("[\"CREATE TABLE kept(a)\"]");

        assertThat(http.post("/db/load?" + parameters, "CREATE TABLE added(a);").status())
                .isEqualTo(status);

        assertThat(query("[\"SELECT * FROM kept\"]")).contains("columns");
    }
}
