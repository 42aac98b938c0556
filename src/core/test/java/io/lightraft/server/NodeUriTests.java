package io.lightraft.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.ConnectException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.util.Map;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code LightraftProcessTests} runs a cluster with such names. */
class NodeUriTests {

    private static final Map<String, String> HOSTS =
            Map.of("db_1", "127.0.0.1", "_db.shop_default", "127.0.0.2", "db.1st", "127.0.0.3", "db_6", "::1");

    private static URI of(String url) throws Exception {
        return NodeUri.of(new URI(url), name -> {
            if (!HOSTS.containsKey(name)) {
                throw new UnknownHostException(name);
            }
            return InetAddress.getByName(HOSTS.get(name));
        });
    }

    @ParameterizedTest
    @CsvSource({
        "http://db_1:4001/a_b?db_1=%20@, http://127.0.0.1:4001/a_b?db_1=%20@",
        "http://db_1, http://127.0.0.1",
        "http://db_1:p%40ss@db_1:4001, http://db_1:p%40ss@127.0.0.1:4001",
        "http://_db.shop_default:4001, http://127.0.0.2:4001",
        "http://db.1st:4001, http://127.0.0.3:4001",
        "http://db_6:4001/, http://[0:0:0:0:0:0:0:1]:4001/"
    })
    void aNameThatJavasClientRefusesIsReplacedWithItsAddress(String given, String sent) throws Exception {
        assertThat(HttpRequest.newBuilder(of(given)).build().uri()).hasToString(sent);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://db-1:4001/a_b", "https://a_b@db1:4001", "http://[::1]:4001"})
    void otherHostsAreLeftToTheClient(String url) throws Exception {
        assertThat(of(url)).hasToString(url);
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://ann:p@ss@db_1:4001", "http://ann:pa/ss@db_1:4001", "http://db_1:port"})
    void aUrlThatIsWrongInAnotherWayStaysWrong(String url) {
        assertThatThrownBy(() -> of(url)).isInstanceOf(URISyntaxException.class);
    }

    @Test
    void aNameWithoutAnAddressIsANodeThatCannotBeReached() {
        assertThatThrownBy(() -> of("http://db_2:4001")).isInstanceOf(ConnectException.class);
    }

    @Test
    void aCertificateIsNeverCheckedForAnAddressInPlaceOfTheName() {
        assertThatThrownBy(() -> of("https://db_1:4001"))
                .isInstanceOf(SSLHandshakeException.class)
                .hasMessageContaining("db_1. Use a name without underscores");
    }
}
