package io.lightraft.backup.store.s3;

import static io.lightraft.backup.store.s3.FaultyStore.cut;
import static io.lightraft.backup.store.s3.FaultyStore.status;
import static io.lightraft.backup.store.s3.FaultyStore.xml;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.format.DateTimeFormatter.RFC_1123_DATE_TIME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.lightraft.backup.store.Places;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.Place.FileInfo;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.backup.store.s3.FaultyStore.Answer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class S3FaultsTests {

    private static final String EMPTY_LIST = "<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>";
    private static final Answer FINE = xml(200, EMPTY_LIST);
    private static final Answer HANG_UP = exchange -> {};
    private static final int LARGE = S3Upload.MIN_PART + 1;

    @ParameterizedTest
    @CsvSource({
        "409, OperationAborted",
        "429, TooManyRequests",
        "500, InternalError",
        "503, SlowDown",
        "503, ''",
        "400, RequestTimeout"
    })
    void areTriedAgainWhereTheyPass(int status, String code) throws IOException {
        try (FaultyStore store = new FaultyStore(status(status, code), HANG_UP, status(status, code), FINE);
                S3Place place = store.open()) {
            assertThat(place.list("")).isEmpty();
            assertThat(store.requests()).hasSize(4);
        }
    }

    @Test
    void areTemporaryWhereTheyStay() throws IOException {
        try (FaultyStore store = new FaultyStore(status(503, "SlowDown", "Reduce your rate.")); // for hours
                S3Place place = store.open()) {
            assertThatThrownBy(() -> place.list(""))
                    .isInstanceOfSatisfying(
                            PlaceException.class,
                            e -> assertThat(e.isTemporary()).isTrue())
                    .hasMessage("s3://shop/a can't be read: the store answered 503 SlowDown: Reduce your rate.");
            assertThat(store.requests()).hasSize(8);
        }
    }

    @Test
    void areTemporaryWhereNobodyAnswers() throws IOException {
        FaultyStore store = new FaultyStore(FINE);
        try (S3Place place = store.open()) {
            store.close();
            assertThatThrownBy(() -> place.write("log/1", out -> out.write(1)))
                    .isInstanceOfSatisfying(
                            PlaceException.class,
                            e -> assertThat(e.isTemporary()).isTrue())
                    .hasMessageContaining("s3://shop/a can't be written: 127.0.0.1 can't be reached");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "403 | AccessDenied | key the-id of AWS_ACCESS_KEY_ID has no permission",
                "403 | InvalidAccessKeyId | key the-id of AWS_ACCESS_KEY_ID is unknown",
                "403 | SignatureDoesNotMatch | secret for access key the-id of AWS_ACCESS_KEY_ID is wrong",
                "403 | RequestTimeTooSkewed | this machine's clock differs from that of 127.0.0.1",
                "400 | ExpiredToken | renew it",
                "404 | NoSuchBucket | 127.0.0.1 has no bucket 'shop': create it, or correct the name",
                "301 | PermanentRedirect | the bucket 'shop' is not at 127.0.0.1 in region eu-north-1",
                "404 | '' | did not return a valid S3 response",
                "501 | NotImplemented | the store answered 501 NotImplemented: Words of the store.",
            })
    void sayWhatToDoWhereTheyStay(int status, String code, String advice) throws IOException {
        try (FaultyStore store = new FaultyStore(status(status, code));
                S3Place place = store.open()) {
            assertThatThrownBy(() -> place.read("log/1"))
                    .isInstanceOfSatisfying(
                            PlaceException.class,
                            e -> assertThat(e.isTemporary()).isFalse())
                    .hasMessageContaining(advice)
                    .hasMessageNotContaining("the-secret");
            assertThat(store.requests()).hasSize(1);
        }
    }

    @Test
    void nameTheRegionOfTheBucket() throws IOException {
        String inBody = "<Error><Code>AuthorizationHeaderMalformed</Code><Region>eu-west-1</Region></Error>";
        Answer inHeader = exchange -> {
            exchange.getResponseHeaders().add("x-amz-bucket-region", "eu-west-1");
            exchange.sendResponseHeaders(301, -1);
        };
        for (Answer answer : List.of(xml(400, inBody), inHeader)) {
            try (FaultyStore store = new FaultyStore(answer);
                    S3Place place = store.open()) {
                assertThatThrownBy(() -> place.list(""))
                        .hasMessageContaining("the bucket 'shop' is in region eu-west-1, not in eu-north-1");
            }
        }
    }

    @Test
    void nameAClockThatIsWrong() throws IOException {
        S3Address address = S3Address.of(new PlaceSettings("s3://shop", "http://127.0.0.1:1", null, null), Map.of());
        Response response = new Response.Builder()
                .request(new Request.Builder().url(address.url()).build())
                .protocol(Protocol.HTTP_1_1)
                .code(403)
                .message("Forbidden")
                .header(
                        "Date",
                        RFC_1123_DATE_TIME.format(
                                OffsetDateTime.now(ZoneOffset.UTC).minusHours(1)))
                .build();

        assertThat(S3Exception.of(response).explain(address, new AwsKeys.Key("id", "secret", null, "a file"), "read"))
                .hasMessageContaining("clock is 60 minutes ahead of that of 127.0.0.1");
    }

    @Test
    void areOverWhenAnotherProgramRenewsTheKeys(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("credentials");
        String keys = "[default]\naws_access_key_id=%s\naws_secret_access_key=x\naws_session_token=%1$s-token\n";
        Files.writeString(file, keys.formatted("old"));
        Answer expired = exchange -> {
            Files.writeString(file, keys.formatted("new"));
            status(400, "ExpiredToken").give(exchange);
        };
        try (FaultyStore store = new FaultyStore(expired, FINE);
                S3Place place = store.open(Map.of("AWS_SHARED_CREDENTIALS_FILE", file.toString()))) {
            assertThat(place.list("")).isEmpty();
            assertThat(store.received())
                    .extracting(received -> received.headers().get("x-amz-security-token"))
                    .containsExactly("old-token", "new-token");
        }
    }

    @Test
    void letAReadGoOnWhereItWas() throws IOException {
        byte[] body = new byte[3_000_000];
        new Random(1).nextBytes(body);
        try (FaultyStore store = new FaultyStore(
                        cut(body, 1_500_000), HANG_UP, cut(body, 0), cut(body, 700_000), cut(body, 900_000));
                S3Place place = store.open();
                InputStream in = place.read("log/1")) {
            assertThat(in.readAllBytes()).isEqualTo(body);
            assertThat(store.received().get(1).headers()).containsEntry("If-Match", "\"tag\"");
        }
    }

    @Test
    void neverEndAReadAsIfItWereWhole() throws IOException {
        byte[] body = new byte[100];
        try (FaultyStore store = new FaultyStore(cut(body, 50), cut(body, 0));
                S3Place place = store.open();
                InputStream in = place.read("log/1")) {
            assertThat(in.readNBytes(50)).hasSize(50);
            assertThatThrownBy(in::read)
                    .isInstanceOf(PlaceException.class)
                    .hasMessageContaining("closed the connection");
        }
    }

    @Test
    void endAReadWhenThePieceIsReplacedMeanwhile() throws IOException {
        try (FaultyStore store = new FaultyStore(cut(new byte[100], 50), status(412, "PreconditionFailed"));
                S3Place place = store.open();
                InputStream in = place.read("log/1")) {
            assertThatThrownBy(in::readAllBytes).isInstanceOf(PlaceException.class);
        }
    }

    @Test
    void tellAMissingPieceFromAMissingBucket() throws IOException {
        try (FaultyStore store = new FaultyStore(status(404, "NoSuchKey"), status(404, "NoSuchBucket"));
                S3Place place = store.open()) {
            assertThatThrownBy(() -> place.read("log/1")).isInstanceOf(NoSuchFileException.class);
            assertThatThrownBy(() -> place.read("log/1")).isInstanceOf(PlaceException.class);
        }
    }

    @Test
    void leaveNoPartsBehind() throws IOException {
        String begun = "<InitiateMultipartUploadResult><UploadId>7</UploadId></InitiateMultipartUploadResult>";
        Answer failsBehindAGoodStatus = status(200, "AccessDenied");
        try (FaultyStore store = new FaultyStore(
                        xml(200, "<ListMultipartUploadsResult/>"),
                        xml(200, begun),
                        FINE,
                        FINE,
                        failsBehindAGoodStatus);
                S3Place place = store.open()) {
            assertThatThrownBy(() -> place.write("copy", out -> out.write(new byte[LARGE])))
                    .isInstanceOf(PlaceException.class);
            assertThat(store.requests())
                    .containsExactly(
                            "GET /shop?prefix=a%2F&uploads=",
                            "POST /shop/a/copy?uploads=",
                            "PUT /shop/a/copy?partNumber=1&uploadId=7",
                            "PUT /shop/a/copy?partNumber=2&uploadId=7",
                            "POST /shop/a/copy?uploadId=7",
                            "DELETE /shop/a/copy?uploadId=7");
        }
    }

    @Test
    void leaveNoPartsOfAKilledWriterForEver() throws IOException {
        String upload = "<Upload><Key>a/copy</Key><UploadId>%s</UploadId><Initiated>%s</Initiated></Upload>";
        String uploads = "<ListMultipartUploadsResult>"
                + upload.formatted("old", Instant.now().minus(Duration.ofDays(8)))
                + upload.formatted("new", Instant.now().minus(Duration.ofDays(6)))
                + "</ListMultipartUploadsResult>";
        try (FaultyStore store = new FaultyStore(xml(200, uploads), xml(204, ""), status(403, "AccessDenied"));
                S3Place place = store.open()) {
            assertThatThrownBy(() -> place.write("copy", out -> out.write(new byte[LARGE])))
                    .isInstanceOf(PlaceException.class);
            assertThat(store.requests())
                    .containsExactly(
                            "GET /shop?prefix=a%2F&uploads=",
                            "DELETE /shop/a/copy?uploadId=old", "POST /shop/a/copy?uploads=");
        }
    }

    @Test
    void areNoticedWhereAWebServerAnswers() throws IOException {
        Answer page = exchange -> {
            byte[] html = "<!DOCTYPE html><html><p>Welcome<br></html>".getBytes(UTF_8);
            exchange.sendResponseHeaders(200, html.length);
            exchange.getResponseBody().write(html);
        };
        try (FaultyStore store = new FaultyStore(page);
                S3Place place = store.open()) {
            for (ThrowingCallable use : List.<ThrowingCallable>of(
                    () -> place.list(""),
                    () -> place.write("log/1", out -> out.write(1)),
                    () -> place.write("log/1", out -> out.write(new byte[LARGE])))) {
                assertThatThrownBy(use)
                        .isInstanceOf(PlaceException.class)
                        .hasMessageContaining("did not return a valid S3 response");
            }
        }
    }

    @Test
    void areLastingWhereTheCertificateIsNotTrusted() throws IOException {
        HeldCertificate own = new HeldCertificate.Builder()
                .addSubjectAlternativeName("localhost")
                .build();
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(
                new HandshakeCertificates.Builder().heldCertificate(own).build().sslContext()));
        server.start();
        String endpoint = "https://localhost:" + server.getAddress().getPort();
        Map<String, String> environment = Map.of("AWS_ACCESS_KEY_ID", "x", "AWS_SECRET_ACCESS_KEY", "x");
        try (Place place = Places.open(new PlaceSettings("s3://shop", endpoint, null, null), environment)) {
            assertThatThrownBy(() -> place.list(""))
                    .isInstanceOfSatisfying(
                            PlaceException.class,
                            e -> assertThat(e.isTemporary()).isFalse())
                    .hasMessageContaining("Java doesn't trust the certificate of localhost");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void letAListGoOnFromPageToPage() throws IOException {
        String page = "<ListBucketResult><EncodingType>url</EncodingType><IsTruncated>%s</IsTruncated>%s"
                + "<Contents><Key>a/%s</Key><Size>5</Size></Contents></ListBucketResult>";
        String next = "<NextContinuationToken>x/+=</NextContinuationToken>";
        try (FaultyStore store = new FaultyStore(
                        xml(200, page.formatted(true, next, "1%2B+%C3%BC")), xml(200, page.formatted(false, "", "2")));
                S3Place place = store.open()) {
            assertThat(place.list("")).containsExactly(new FileInfo("1+ ü", 5), new FileInfo("2", 5));
            assertThat(store.requests().get(1)).contains("continuation-token=x%2F%2B%3D");
        }
        for (String way : List.of("", next)) {
            try (FaultyStore store = new FaultyStore(xml(200, page.formatted(true, way, "1")));
                    S3Place place = store.open()) {
                assertThatThrownBy(() -> place.list("")).hasMessageContaining("truncated object listing");
            }
        }
    }

    @Test
    void endSoonWhenTheirThreadIsInterruptedOrThePlaceIsClosed() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            for (boolean interrupts : new boolean[] {true, false}) {
                Map<String, String> environment = Map.of("AWS_ACCESS_KEY_ID", "x", "AWS_SECRET_ACCESS_KEY", "x");
                String endpoint = "http://127.0.0.1:" + silent.getLocalPort();
                Place place = Places.open(new PlaceSettings("s3://shop", endpoint, null, null), environment);
                CountDownLatch ended = new CountDownLatch(1);
                Future<?> call = threads.submit(() -> {
                    try {
                        assertThatThrownBy(() -> place.list(""))
                                .isInstanceOf(interrupts ? ClosedByInterruptException.class : PlaceException.class);
                    } finally {
                        ended.countDown();
                    }
                });
                silent.accept().getInputStream().read(); // now the client waits for the answer

                if (interrupts) {
                    call.cancel(true);
                } else {
                    place.close();
                }

                assertThat(ended.await(5, TimeUnit.SECONDS)).isTrue();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** Stores accept at most 10,000 parts, of up to 5 GiB each. */
    @Test
    void areNotMadeByTheSizeOfAPiece() {
        long sent = 0;
        for (int part = 0; part < 10_000; part++) {
            sent += S3Upload.partSize(sent);
        }
        assertThat(sent).isGreaterThan(3L << 40);
        assertThat(S3Upload.partSize(100L << 30)).isLessThan(100 << 20);
    }
}
