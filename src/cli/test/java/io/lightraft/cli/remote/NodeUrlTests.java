package io.lightraft.cli.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.HostPort;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeUrlTests {

    @ParameterizedTest
    @CsvSource({
        "db:4001, false, http://db:4001",
        "db:4001, true, https://db:4001",
        "http://db:4001/, true, http://db:4001",
        "HTTPS://DB.example.com, false, https://db.example.com:443",
        "my_db, false, http://my_db:80",
        "[::1]:4001/db/Staging%201/, false, http://[::1]:4001/db/Staging%201",
        "bücher.example:1, false, http://xn--bcher-kva.example:1",
        "ann:secret@db:4001, false, http://db:4001"
    })
    void findsSchemeHostPortAndPath(String text, boolean httpsByDefault, String url) {
        assertThat(NodeUrl.parse(text, httpsByDefault)).hasToString(url);
    }

    @Test
    void decodesTheLogin() {
        assertThat(NodeUrl.parse("http://ann%40shop:a+b:c%20%C3%BC@db:1", false))
                .isEqualTo(new NodeUrl(false, new HostPort("db", 1), "", "ann@shop", "a+b:c ü"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "ftp://db",
                "db:0",
                "db:65536",
                "db:x",
                "[::1",
                "a b",
                "db/a b",
                "db/?level=none",
                "db/console/#sql",
                "ann:1/x@db",
                "ann:a@b@db",
                "ann:50%@db"
            })
    void refusesWhatIsInvalidOrAmbiguous(String text) {
        assertThat(NodeUrl.parse(text, false)).isNull();
    }
}
