package io.lightraft.backup.store.s3;

import static io.lightraft.backup.store.s3.FaultyStore.EMPTY_LIST;
import static io.lightraft.backup.store.s3.FaultyStore.FINE;
import static io.lightraft.backup.store.s3.FaultyStore.HANG_UP;
import static io.lightraft.backup.store.s3.FaultyStore.KEYS;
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
import java.util.concurrent.locks.LockSupport;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.http.SdkHttpResponse;

@Tag("thorough")
class S3FaultsTests {

    private static final int LARGE = S3Upload.MIN_PART + 1;

    @ParameterizedTest
    @CsvSource({
        "409, OperationAborted",
        "429, TooManyRequests",
        "500, InternalError",
        "503, SlowDown",
        "503, ''",
        "520, ''",
        "522, ''",
        "400, ThrottlingException",
        "400, RequestLimitExceeded",
        "400, RequestTimeout"
    })
    void areTriedAgainWhereTheyPass(int status, String code) throws IOException {
        try (FaultyStore store = new FaultyStore(status(status, code), HANG_UP, status(status, code), FINE);
                S3BackupStore place = store.open()) {
            assertThat(place.list("")).isEmpty();
            assertThat(store.requests()).hasSize(4);
        }
    }

    @Test
    void areTemporaryWhereTheyStay() throws IOException {
        try (FaultyStore store = new FaultyStore(status(503, "SlowDown", "Reduce your rate.")); // for hours
                S3BackupStore place = store.open()) {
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
        try (S3BackupStore place = store.open()) {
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
                "403 | VirtualHostDomainRequired | set virtualHosted = true",
                "400 | ExpiredToken | renew it",
                "404 | NoSuchBucket | 127.0.0.1 has no bucket 'shop': create it, or correct the name",
                "301 | PermanentRedirect | the bucket 'shop' is not at 127.0.0.1 in region eu-north-1",
                "404 | '' | did not return a valid S3 response",
                "501 | NotImplemented | the store answered 501 NotImplemented: Words of the store.",
            })
    void sayWhatToDoWhereTheyStay(int status, String code, String advice) throws IOException {
        try (FaultyStore store = new FaultyStore(status(status, code));
                S3BackupStore place = store.open()) {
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
        String inBody = "the region 'eu-north-1' is wrong; expecting 'eu-west-1'";
        Answer inHeader = exchange -> {
            exchange.getResponseHeaders().add("x-amz-bucket-region", "eu-west-1");
            exchange.sendResponseHeaders(301, -1);
        };
        for (Answer answer : List.of(status(400, "AuthorizationHeaderMalformed", inBody), inHeader)) {
            try (FaultyStore store = new FaultyStore(answer);
                    S3BackupStore place = store.open()) {
                assertThatThrownBy(() -> place.list(""))
                        .hasMessageContaining("the bucket 'shop' is in region eu-west-1, not in eu-north-1");
            }
        }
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
                S3BackupStore place = store.open(Map.of("AWS_SHARED_CREDENTIALS_FILE", file.toString()))) {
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
                S3BackupStore place = store.open();
                InputStream in = place.read("log/1")) {
            assertThat(in.readAllBytes()).isEqualTo(body);
            assertThat(store.received().get(1).headers()).containsEntry("If-Match", "\"tag\"");
        }
    }

    @Test
    void neverEndAReadAsIfItWereWhole() throws IOException {
        byte[] body = new byte[100];
        try (FaultyStore store = new FaultyStore(cut(body, 50), cut(body, 0));
                S3BackupStore place = store.open();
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
                S3BackupStore place = store.open();
                InputStream in = place.read("log/1")) {
            assertThatThrownBy(in::readAllBytes).isInstanceOf(PlaceException.class);
        }
    }

    @Test
    void tellAMissingPieceFromAMissingBucket() throws IOException {
        try (FaultyStore store = new FaultyStore(status(404, "NoSuchKey"), status(404, "NoSuchBucket"));
                S3BackupStore place = store.open()) {
            assertThatThrownBy(() -> place.read("log/1")).isInstanceOf(NoSuchFileException.class);
            assertThatThrownBy(() -> place.read("log/1")).isInstanceOf(PlaceException.class);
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
                S3BackupStore place = store.open()) {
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
                S3BackupStore place = store.open()) {
            assertThat(place.list("")).containsExactly(new FileInfo("1+ ü", 5), new FileInfo("2", 5));
            assertThat(store.requests().get(1)).contains("continuation-token=x%2F%2B%3D");
        }
        for (String way : List.of("", next)) {
            try (FaultyStore store = new FaultyStore(xml(200, page.formatted(true, way, "1")));
                    S3BackupStore place = store.open()) {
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

    @Test
    void aClosedDownloadDoesNotLookComplete() throws IOException {
        try (FaultyStore store = new FaultyStore(FINE);
                S3BackupStore place = store.open()) {
            InputStream download = place.read("log/1");
            download.close();

            assertThatThrownBy(download::read).isInstanceOf(IOException.class).hasMessageContaining("closed");
        }
    }

    @Test
    void explainsARefusalWithoutDetails() throws IOException {
        AwsServiceException refusal =
                AwsServiceException.builder().message("refused").statusCode(403).build();
        S3Address address =
                S3Address.of(new PlaceSettings("s3://shop", "http://127.0.0.1:1", null, null), Map.of(), name -> null);

        assertThat(new S3Errors(address).explain(refusal, S3Access.READ, null))
                .hasMessageContaining("has no permission");
    }

    @Test
    void explainsAWrongClock() throws IOException {
        String date =
                RFC_1123_DATE_TIME.format(OffsetDateTime.now(ZoneOffset.UTC).minusHours(1));
        AwsServiceException refusal = AwsServiceException.builder()
                .statusCode(403)
                .awsErrorDetails(AwsErrorDetails.builder()
                        .sdkHttpResponse(SdkHttpResponse.builder()
                                .putHeader("Date", date)
                                .build())
                        .build())
                .build();
        S3Address address =
                S3Address.of(new PlaceSettings("s3://shop", "http://127.0.0.1:1", null, null), Map.of(), name -> null);

        assertThat(new S3Errors(address).explain(refusal, S3Access.READ, null))
                .hasMessageContaining("clock is 60 minutes ahead of that of 127.0.0.1");
    }

    @Test
    void retriesAListingThatIsCutShortAnywhere() throws IOException {
        String whole = EMPTY_LIST.replace("</L", "<Contents><Key>a/1</Key><Size>5</Size></Contents></L");
        for (int length : new int[] {0, 10, whole.indexOf("<Contents>"), whole.length() - 1}) {
            Answer shorterThanAnnounced = cut(whole.getBytes(UTF_8), length);
            Answer announcedAsShort = xml(200, whole.substring(0, length));
            try (FaultyStore store = new FaultyStore(shorterThanAnnounced, announcedAsShort, xml(200, whole));
                    S3BackupStore place = store.open()) {
                assertThat(place.list("")).containsExactly(new FileInfo("1", 5));
            }
        }
    }

    @Test
    void givesUpOnAStoreThatNeitherReadsNorAnswers() throws IOException {
        Duration moment = Duration.ofMillis(100);
        var timeouts = new AwsClients.Timeouts(Duration.ofMillis(1), moment, Duration.ofSeconds(2));
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                Place place = open("http://127.0.0.1:" + silent.getLocalPort(), timeouts)) {
            assertTimesOut(() -> place.list(""));
            assertTimesOut(() -> place.write("copy", out -> out.write(new byte[S3Upload.MIN_PART])));
        }
    }

    @Test
    @Timeout(60)
    void givesUpOnAStalledUploadLongBeforeTheLimitOfItsRequest() throws IOException {
        var timeouts = new AwsClients.Timeouts(Duration.ofMillis(1), Duration.ofMillis(100), Duration.ofHours(1));
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                Place place = open("http://127.0.0.1:" + silent.getLocalPort(), timeouts)) {
            assertTimesOut(() -> place.write("copy", out -> out.write(new byte[S3Upload.MIN_PART])));
        }
    }

    @Test
    void givesUpOnAResponseThatNeverEnds() throws IOException {
        Answer trickle = exchange -> {
            exchange.sendResponseHeaders(200, 0);
            while (!Thread.currentThread().isInterrupted()) {
                exchange.getResponseBody().write(' ');
                exchange.getResponseBody().flush();
                LockSupport.parkNanos(10_000_000);
            }
        };
        var timeouts = new AwsClients.Timeouts(Duration.ofMillis(1), Duration.ofMinutes(1), Duration.ofMillis(300));
        try (FaultyStore store = new FaultyStore(trickle);
                Place place = open(store.endpoint(), timeouts)) {
            assertTimesOut(() -> place.list(""));
            assertTimesOut(() -> place.read("log/1").read());
        }
    }

    private static Place open(String endpoint, AwsClients.Timeouts timeouts) throws IOException {
        return new S3BackupStore(
                new PlaceSettings("s3://shop", endpoint, null, null), KEYS, AwsClients.http(timeouts), timeouts);
    }

    private static void assertTimesOut(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        PlaceException.class, e -> assertThat(e.isTemporary()).isTrue())
                .hasMessageMatching(".*time(d )?out.*");
    }
}
