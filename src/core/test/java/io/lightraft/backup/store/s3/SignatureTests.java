package io.lightraft.backup.store.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import okhttp3.HttpUrl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the examples in Amazon's S3 reference, "Authenticating Requests (AWS Signature Version 4)". */
class SignatureTests {

    private static final AwsKeys.Key KEY =
            new AwsKeys.Key("AKIAIOSFODNN7EXAMPLE", "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY", null, "the reference");

    @ParameterizedTest
    @CsvSource({
        "GET, /test.txt, range, bytes=0-9, '', f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41",
        "GET, /?lifecycle=, '', '', '', fea454ca298b7da1c68078a5d1bdbfbbe0d65c699e0f91ac7a200a0136783543",
        "GET, /?max-keys=2&prefix=J, '', '', '', 34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7",
    })
    void isThatOfTheReference(String method, String path, String header, String value, String body, String signature) {
        Map<String, String> headers = header.isEmpty() ? Map.of() : Map.of(header, value);

        assertThat(sign(method, path, headers, body, KEY)).endsWith("Signature=" + signature);
    }

    @Test
    void coversTheBodyAndAllHeaders() {
        Map<String, String> headers =
                Map.of("date", "Fri, 24 May 2013 00:00:00 GMT", "x-amz-storage-class", "REDUCED_REDUNDANCY");

        assertThat(sign("PUT", "/test%24file.text", headers, "Welcome to Amazon S3.", KEY))
                .isEqualTo("AWS4-HMAC-SHA256 Credential=AKIAIOSFODNN7EXAMPLE/20130524/us-east-1/s3/aws4_request,"
                        + "SignedHeaders=date;host;x-amz-content-sha256;x-amz-date;x-amz-storage-class,"
                        + "Signature=98ad721746da40c64f1a55b78f14c238d841ea1380cd77a1b5971af0ece108bd");
    }

    private static String sign(String method, String path, Map<String, String> headers, String body, AwsKeys.Key key) {
        byte[] bytes = body.getBytes(UTF_8);
        return Signature.sign(
                        method,
                        HttpUrl.get("https://examplebucket.s3.amazonaws.com" + path),
                        headers,
                        Signature.digest("SHA-256", bytes, bytes.length),
                        key,
                        "us-east-1",
                        Instant.parse("2013-05-24T00:00:00Z"))
                .get("authorization");
    }
}
