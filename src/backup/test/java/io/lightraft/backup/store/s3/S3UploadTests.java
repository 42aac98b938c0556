package io.lightraft.backup.store.s3;

import static io.lightraft.backup.store.s3.FaultyStore.FINE;
import static io.lightraft.backup.store.s3.FaultyStore.HANG_UP;
import static io.lightraft.backup.store.s3.FaultyStore.status;
import static io.lightraft.backup.store.s3.FaultyStore.xml;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.backup.store.s3.FaultyStore.Answer;
import io.lightraft.backup.store.s3.FaultyStore.ReceivedRequest;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.http.SdkHttpClient;

class S3UploadTests {

    private static final String MARK = "x-amz-meta-lightraft-upload";
    private static final Answer BEGUN =
            xml(200, "<InitiateMultipartUploadResult><UploadId>7</UploadId></InitiateMultipartUploadResult>");
    private static final String RESULT =
            "<CompleteMultipartUploadResult><ETag>x</ETag></CompleteMultipartUploadResult>";
    private static final Answer COMPLETED = xml(200, RESULT);
    private static final Answer UPLOAD_GONE = status(404, "NoSuchUpload");

    @ParameterizedTest
    @ValueSource(longs = {0, 24L << 30, 156L << 30, 157L << 30, 1L << 40, 5L << 40})
    void choosesAPartSizeThatFitsTheFile(long bytes) {
        long part = S3Upload.partSize(bytes);

        assertThat(part * S3Upload.MAX_PARTS).isGreaterThan(bytes + bytes / 100);
        assertThat(part).isBetween((long) S3Upload.MIN_PART, S3Upload.MIN_PART + bytes / 9_000);
    }

    @Test
    void sendsEqualPartsOfTheSizeThatTheWholeFileNeeds() throws IOException {
        int part = S3Upload.partSize(160L << 30);
        try (FaultyStore store = new FaultyStore(BEGUN, FINE, FINE, FINE, COMPLETED);
                S3BackupStore place = store.open()) {
            place.write("copy", Place.Body.expecting(160L << 30, out -> {
                out.write(1);
                out.write(new byte[2 * part]);
            }));

            assertThat(part).isGreaterThan(S3Upload.MIN_PART);
            assertThat(store.received().subList(1, 4))
                    .extracting(ReceivedRequest::length)
                    .containsExactly(part, part, 1);
        }
    }

    @Test
    void abortsItsOwnFailedUploadAndNoOther() throws IOException {
        try (FaultyStore store = new FaultyStore(BEGUN, FINE, FINE, status(200, "AccessDenied"), xml(404, ""), FINE)) {
            assertThatThrownBy(() -> uploadTwoParts(store)).isInstanceOf(PlaceException.class);

            assertThat(store.requests())
                    .containsExactly(
                            "POST /shop/copy?uploads",
                            "PUT /shop/copy?partNumber=1&uploadId=7",
                            "PUT /shop/copy?partNumber=2&uploadId=7",
                            "POST /shop/copy?uploadId=7",
                            "HEAD /shop/copy",
                            "DELETE /shop/copy?uploadId=7");
        }
    }

    @Test
    void retriesResponsesThatAreTruncatedOrFailAfterStatus200() throws IOException {
        try (FaultyStore store = new FaultyStore(
                xml(200, "<InitiateMultipartUploadResult><Upl"),
                xml(200, ""),
                BEGUN,
                FINE,
                FINE,
                xml(200, ""),
                xml(200, "  "),
                xml(200, RESULT.substring(0, 40)),
                status(200, "InternalError"),
                COMPLETED)) {
            uploadTwoParts(store);

            assertThat(store.requests()).hasSize(10).last().isEqualTo("POST /shop/copy?uploadId=7");
        }
    }

    @Test
    void recognizesItsObjectByMetadataWhenTheLastReplyIsLost() throws IOException {
        AtomicReference<String> mark = new AtomicReference<>();
        Answer begun = exchange -> {
            mark.set(exchange.getRequestHeaders().getFirst(MARK));
            BEGUN.give(exchange);
        };
        Answer head = exchange -> head(MARK, mark.get()).give(exchange);
        try (FaultyStore store = new FaultyStore(begun, FINE, FINE, HANG_UP, UPLOAD_GONE, head)) {
            uploadTwoParts(store);

            assertThat(store.requests()).last().isEqualTo("HEAD /shop/copy");
        }
    }

    @Test
    void recognizesItsObjectByETagWhenTheLastReplyIsLost() throws IOException {
        Answer head = head("ETag", "\"d833159094d1d7ad96ffcc78414e3682-2\""); // the MD5 of the MD5s of "ab" and "c"
        try (FaultyStore store = new FaultyStore(BEGUN, FINE, FINE, HANG_UP, UPLOAD_GONE, head)) {
            uploadTwoParts(store);

            assertThat(store.requests()).last().isEqualTo("HEAD /shop/copy");
        }
    }

    @Test
    void doesNotMistakeAnOlderObjectForItsOwn() {
        try (FaultyStore store = new FaultyStore(BEGUN, FINE, FINE, HANG_UP, UPLOAD_GONE, head(MARK, "older"))) {
            assertThatThrownBy(() -> uploadTwoParts(store)).hasMessageContaining("NoSuchUpload");
        }
    }

    @Test
    void sendsNoChecksumButContentMd5() throws IOException {
        try (FaultyStore store = new FaultyStore(BEGUN, FINE, FINE, COMPLETED, FINE);
                S3BackupStore place = store.open()) {
            uploadTwoParts(store);
            place.write("log/1", out -> out.write(1));
            place.read("log/1").close();
            place.delete("log/1");

            assertThat(store.received()).hasSize(7).allSatisfy(received -> {
                assertThat(received.headers().toString().toLowerCase(Locale.ROOT))
                        .doesNotContain("checksum", "trailer", "chunked", "streaming", "x-amz-te", "expect");
                assertThat(received.headers().containsKey("Content-MD5"))
                        .isEqualTo(received.request().startsWith("PUT"));
            });
        }
    }

    private static Answer head(String header, String value) {
        return exchange -> {
            exchange.getResponseHeaders().add(header, value);
            exchange.sendResponseHeaders(200, -1);
        };
    }

    private static void uploadTwoParts(FaultyStore store) throws IOException {
        PlaceSettings settings = new PlaceSettings("s3://shop", store.endpoint(), null, null);
        S3Address address = S3Address.of(settings, Map.of(), name -> null);
        SdkHttpClient http = AwsClients.http(FaultyStore.QUICK);
        S3Credentials credentials = new S3Credentials(FaultyStore.KEYS, false, address.region(), http);
        try (S3Connection connection = new S3Connection(address, credentials, http, FaultyStore.QUICK)) {
            S3Upload upload = new S3Upload(connection, "copy", 2);
            try {
                upload.write(new byte[] {'a', 'b', 'c'});
                upload.finish();
            } finally {
                upload.abort();
            }
        }
    }
}
