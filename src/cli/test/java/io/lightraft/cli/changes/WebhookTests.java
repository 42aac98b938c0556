package io.lightraft.cli.changes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import okhttp3.Headers;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The signatures of a webhook's messages, and the pauses that its receiver asks for. */
class WebhookTests {

    @TempDir
    Path directory;

    private WebhookSigner signer(String secrets) throws IOException {
        return new WebhookSigner(Files.writeString(directory.resolve("secret"), secrets));
    }

    @Test
    void signsIdTimeAndBodyWithEachSecret() throws IOException {
        WebhookSigner signer = signer("whsec_" + "YWFh".repeat(8) + "\r\n\n" + "YmJi".repeat(10) + "YmI=\n");

        assertThat(signer.sign("msg_1", 1_800_000_000, "[\"é\"]".getBytes(UTF_8)))
                .isEqualTo(
                        "v1,KJhgRKYIv8u9SDIma7i03huqVtGEY2FvdZs478RDreY= v1,dPVZZRmprGicj381DCFTewxew2C1TRfaLqLHuNx4oFY=");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "whsec_c2hvcnQ=", "a secret that is long enough, but not in Base64"})
    void refusesAnInvalidSecret(String secret) {
        assertThatThrownBy(() -> signer(secret)).hasMessageContaining("invalid secret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            20                            | 20
            Sat, 02 Jan 2027 00:01:30 GMT | 90
            Fri, 01 Jan 2027 00:00:00 GMT | 0
            999999999999                  | 86400
            -5                            | 0
            soon                          | 0
            """)
    void readsRetryAfterAsSecondsOrADate(String value, long seconds) {
        assertThat(Webhook.retryAfter(Headers.of("Retry-After", value), Instant.parse("2027-01-02T00:00:00Z")))
                .hasSeconds(seconds);
    }

    @ParameterizedTest
    @CsvSource({"503, 2147483648", "503, 99999999999999999999999", "408, 1800000000000", "429, 1800000000000"})
    void aHugeRetryAfterPausesForADay(int status, String seconds) throws IOException {
        assertThat(post(status, seconds, /* retriesAll= */ false))
                .isInstanceOfSatisfying(
                        Sink.Failed.class, failed -> assertThat(failed.pause()).hasDays(1));
    }

    @Tag("thorough")
    @Test
    void goneEndsTheDeliveryAndTooLargeShrinksTheBatch() throws IOException {
        assertThatThrownBy(() -> post(410, "3", /* retriesAll= */ false)).isInstanceOf(Refusal.class);
        assertThat(post(413, "3", /* retriesAll= */ false)).isInstanceOf(Sink.TooLarge.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {410, 413, 500})
    void withRetryAllEveryErrorIsRetried(int status) throws IOException {
        assertThat(post(status, "3", /* retriesAll= */ true))
                .isInstanceOfSatisfying(
                        Sink.Failed.class, failed -> assertThat(failed.pause()).hasSeconds(3));
    }

    private static Sink.Outcome post(int status, String retryAfter, boolean retriesAll) throws IOException {
        HttpServer receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        receiver.createContext("/", exchange -> {
            exchange.getResponseHeaders().set("Retry-After", retryAfter);
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        receiver.start();
        try {
            String url = "http://127.0.0.1:" + receiver.getAddress().getPort();
            return new Webhook(url, List.of(), null, retriesAll).offer("series", List.of("{}"));
        } finally {
            receiver.stop(0);
        }
    }
}
