package io.lightraft.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupEndpointTests extends HttpApiTestBase {

    private HttpResponse<byte[]> backup(String parameters) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + port + "/db/backup" + parameters);
        return HttpClient.newHttpClient().send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofByteArray());
    }

    @Test
    void isAFileOfSqlitesUnlessTextIsAskedFor() throws Exception {
        assertThat(new String(backup("").body(), 0, 15, UTF_8)).isEqualTo("SQLite format 3");
        assertThat(new String(backup("?fmt=delete&vacuum").body(), 0, 15, UTF_8))
                .isEqualTo("SQLite format 3");
        HttpResponse<byte[]> text = backup("?fmt=sql");
        assertThat(new String(text.body(), UTF_8)).startsWith("PRAGMA foreign_keys=OFF;\nBEGIN TRANSACTION;\n");
        assertThat(text.headers().firstValue("Content-Type")).hasValue("application/sql");
        for (String wrong : List.of("fmt=xml", "tables=t", "fmt=sql&tables=", "format=sql")) {
            assertThat(http.get("/db/backup?" + wrong).status()).as(wrong).isEqualTo(400);
        }
    }

    @Test
    void isPackedWhenItShallBe() throws Exception {
        byte[] packed = backup("?compress").body();
        assertThat(new GZIPInputStream(new ByteArrayInputStream(packed)).readAllBytes())
                .isEqualTo(backup("").body());
    }

    @Test
    void holdsWhatWasWrittenBeforeUnlessALeaderIsNotNeeded() throws Exception {
        node.quorum = false;
        try {
            RawHttp.Reply refused = http.get("/db/backup");
            assertThat(refused.status()).isEqualTo(503);
            assertThat(refused.body()).startsWith("no quorum");
            assertThat(backup("?noleader").statusCode()).isEqualTo(200);
        } finally {
            node.quorum = true;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?compress", "?fmt=sql", "?fmt=sql&compress"})
    void hasItsLengthInEveryForm(String parameters) throws Exception {
        execute("[\"CREATE TABLE t AS SELECT randomblob(80000) AS a\"]");

        HttpResponse<byte[]> backup = backup(parameters);

        assertThat(backup.headers().firstValueAsLong("Content-Length")).hasValue(backup.body().length);
    }
}
