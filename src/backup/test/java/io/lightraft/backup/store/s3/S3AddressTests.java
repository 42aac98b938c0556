package io.lightraft.backup.store.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.backup.store.api.PlaceSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;

/** Tests only how addresses are built. Nothing here sends a request. */
class S3AddressTests {

    @ParameterizedTest
    @CsvSource({
        "s3://shop, , us-east-1, https://shop.s3.amazonaws.com/log/1",
        "s3://shop/, , eu-central-1, https://shop.s3.eu-central-1.amazonaws.com/log/1",
        "S3://shop/a, , cn-north-1, https://shop.s3.cn-north-1.amazonaws.com.cn/a/log/1",
        "s3://my.shop/a/b/, , eu-west-1, https://s3.eu-west-1.amazonaws.com/my.shop/a/b/log/1",
        "s3://shop/a, https://s3.example.com, , https://s3.example.com/shop/a/log/1",
        "s3://s3/a, https://s3.example.com:9000/, , https://s3.example.com:9000/s3/a/log/1",
        "s3://shop/a, http://[::1]:9000/storage/v1/s3, , http://[::1]:9000/storage/v1/s3/shop/a/log/1",
        "s3://shop/a, https://oss-cn-beijing.aliyuncs.com, , https://shop.oss-cn-beijing.aliyuncs.com/a/log/1",
        "s3://shop/ü+ %41?#&, http://localhost:9000, , http://localhost:9000/shop/%C3%BC%2B%20%2541%3F%23%26/log/1",
        "s3://shop/a, http://my_store:9000, , http://my_store:9000/shop/a/log/1",
        "s3://Old_Shop/a, http://localhost:9000, auto, http://localhost:9000/Old_Shop/a/log/1",
        "s3://shop/a//b, http://localhost:9000, , http://localhost:9000/shop/a//b/log/1",
    })
    void callsAnObject(String to, String endpoint, String region, String url) throws IOException {
        assertThat(urlsOfARead(new PlaceSettings(to, endpoint, region, null), FaultyStore.KEYS))
                .containsExactly(url);
    }

    @ParameterizedTest
    @CsvSource({
        "https://s3.example.com, https://shop.s3.example.com/a/log/1",
        "http://my_store:9000, http://my_store:9000/shop/a/log/1",
        "http://127.0.0.1:9000, http://127.0.0.1:9000/shop/a/log/1"
    })
    void putsTheBucketIntoTheHostNameIfTheSettingsOrTheProfileAskForIt(
            String endpoint, String url, @TempDir Path directory) throws IOException {
        assertThat(urlsOfARead(new PlaceSettings("s3://shop/a", endpoint, null, null, false, true), FaultyStore.KEYS))
                .containsExactly(url);

        Path config = Files.writeString(directory.resolve("config"), "[default]\ns3 =\n  addressing_style = virtual\n");
        Map<String, String> environment = new HashMap<>(FaultyStore.KEYS);
        environment.put("AWS_CONFIG_FILE", config.toString());
        assertThat(urlsOfARead(new PlaceSettings("s3://shop/a", endpoint, null, null), environment))
                .containsExactly(url);
    }

    private static Set<String> urlsOfARead(PlaceSettings settings, Map<String, String> environment) throws IOException {
        Set<String> urls = ConcurrentHashMap.newKeySet();
        SdkHttpClient offline = new SdkHttpClient() {
            @Override
            public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
                urls.add(request.httpRequest().getUri().toString());
                throw new IllegalStateException("not sent");
            }

            @Override
            public void close() {}
        };
        try (S3BackupStore place = new S3BackupStore(settings, environment, offline, FaultyStore.QUICK)) {
            assertThatThrownBy(() -> place.read("log/1")).hasMessageContaining("not sent");
        }
        return urls;
    }

    @Test
    void takesFromTheEnvironmentWhatTheSettingsLeaveOpen() throws PlaceException {
        Map<String, String> environment = Map.of(
                "AWS_ENDPOINT_URL_S3", "http://127.0.0.1:1",
                "AWS_ENDPOINT_URL", "http://127.0.0.1:2",
                "AWS_REGION", " ",
                "AWS_DEFAULT_REGION", "garage");

        S3Address open =
                S3Address.of(new PlaceSettings("s3://shop", null, "", null), environment, name -> "of-profile");
        S3Address set = S3Address.of(
                new PlaceSettings("s3://shop", "http://127.0.0.1:3", "auto", null), environment, name -> "of-profile");

        assertThat(open.endpoint()).hasToString("http://127.0.0.1:1");
        assertThat(open.region()).isEqualTo("garage");
        assertThat(set.endpoint()).hasToString("http://127.0.0.1:3");
        assertThat(set.region()).isEqualTo("auto");
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3://", "s3:///a", "s3://a b/c", "s3://shop:80/a", "s3://shop/a/../b", "s3://shop/."})
    void tellsWhatIsNoBucketOrPrefix(String to) {
        assertThatThrownBy(() -> S3Address.of(new PlaceSettings(to, null, null, null), Map.of(), name -> null))
                .isInstanceOf(PlaceException.class);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "s3.example.com",
                "localhost:9000",
                "ftp://s3.example.com",
                "https://key:secret@s3.example.com",
                "key:secret@s3.example.com",
                "https://s3.example.com?key=secret"
            })
    void tellsHowAnEndpointIsWrittenWithoutRepeatingASecret(String endpoint) {
        assertThatThrownBy(() ->
                        S3Address.of(new PlaceSettings("s3://shop", endpoint, null, null), Map.of(), name -> null))
                .isInstanceOf(PlaceException.class)
                .hasMessageContaining("endpoint")
                .hasMessageNotContaining("secret@")
                .hasMessageNotContaining("=secret");
    }
}
