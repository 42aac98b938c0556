package io.lightraft.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ImportEndpointTests extends HttpApiTestBase {

    @Test
    void answersWithTheTableOrAnError() throws IOException {
        RawHttp.Reply created = http.post("/db/import?name=My%20people.csv", "id\n7\n");
        RawHttp.Reply refused = http.post("/db/import?table=My_people", "id\n8\n9,10\n");

        assertThat(created.body().strip())
                .isEqualTo("{\"tables\":[{\"name\":\"My_people\",\"created\":true,\"rows\":1,"
                        + "\"columns\":[{\"name\":\"id\",\"type\":\"INTEGER\"}],\"firstRows\":[]}],\"notes\":[],"
                        + "\"readAs\":\"CSV in UTF-8, delimiter ',', header on line 1\",\"dryRun\":false}");
        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.body()).startsWith("{\"error\":\"line 3:");
    }

    @Test
    void aPreviewCreatesNoTable() throws IOException {
        for (String path : List.of("/db/import?dry-run&table=p", "/db/preview-import?table=p&dry-run=false")) {
            assertThat(http.post(path, "id\n7\n").body()).contains("\"firstRows\":[[\"7\"]]", "\"dryRun\":true");
        }

        assertThat(http.post("/db/import?table=p", "id\n7\n").body()).contains("\"created\":true");
    }

    @Test
    void loadSaysWhatToDoWithOtherFormats() throws IOException {
        Map<String, String> files = Map.of(
                "id,name\n1,Ann\n",
                "CSV",
                "name\nAnn\n",
                "CSV",
                "id,name\n",
                "CSV",
                "Report\n\nid;name\r\n1;Ann\r\n",
                "CSV",
                "[{\"id\": 1}]",
                "JSON",
                "PK\3\4....[Content_Types].xml",
                "Excel",
                "--\n-- PostgreSQL database dump\n--\nSET client_encoding = 'UTF8';\n",
                "PostgreSQL",
                "SET statement_timeout = 0;\nCOPY a (x, y) FROM stdin;\n1,2\n3,4\n",
                "PostgreSQL",
                "/*!40101 SET NAMES utf8 */;\nLOCK TABLES `a` WRITE;\n",
                "MySQL",
                "CREATE TABLE `a` (\n`x` int,\n`y` int\n) ENGINE=InnoDB;\n",
                "MySQL");

        for (Map.Entry<String, String> file : files.entrySet()) {
            assertThat(http.post("/db/load", file.getKey()).body()).contains(file.getValue(), "lightraft import");
        }
        assertThat(http.post("/db/load", "CRATE TABLE a(x, y);\nINSERT INTO a VALUES(1, 2);")
                        .body())
                .doesNotContain("CSV");
        assertThat(http.post("/db/load", "-- MySQL dump, converted\nCREATE TABLE a(x);")
                        .body())
                .doesNotContain("error");
    }

    @ParameterizedTest
    @CsvSource({"no-header, 2", "header=false, 2", "header, 1", "no-header=false, 1"})
    void takesTheOptionsOfTheCommandForTheHeader(String option, int rows) throws IOException {
        http.post("/db/import?table=city&" + option, "Rome,Italy\nOslo,Norway\n");

        assertThat(query("[\"SELECT count(*) FROM city\"]")).contains("[[" + rows + "]]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dryrun", "dry-run=please", "header&no-header", "skip=-1"})
    void importsNothingIfAnOptionIsNotUnderstood(String option) throws IOException {
        RawHttp.Reply reply = http.post("/db/import?table=city&" + option, "name\nRome\n");

        assertThat(reply.status()).isEqualTo(400);
        assertThat(reply.body()).startsWith("{\"error\":");
        assertThat(query("[\"SELECT * FROM city\"]")).contains("no such table");
    }
}
