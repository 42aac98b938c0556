package io.lightraft.backup.store.s3;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import okhttp3.HttpUrl;

/** Signs requests to an S3 store, with AWS's signature version 4. */
final class Signature {

    private static final String ALGORITHM = "AWS4-HMAC-SHA256";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final int DAY = 8;

    private Signature() {}

    /**
     * Signs a request.
     *
     * @param headers the request's other headers, which are signed too
     * @return all headers to send
     */
    static SortedMap<String, String> sign(
            String method,
            HttpUrl url,
            Map<String, String> headers,
            byte[] bodyHash,
            AwsKeys.Key key,
            String region,
            Instant now) {
        String time = TIME.format(now);
        String hash = HexFormat.of().formatHex(bodyHash);
        SortedMap<String, String> signed = new TreeMap<>(headers);
        boolean usualPort = url.port() == HttpUrl.defaultPort(url.scheme());
        String host = url.host().contains(":") ? "[" + url.host() + "]" : url.host();
        signed.put("host", usualPort ? host : host + ":" + url.port());
        signed.put("x-amz-content-sha256", hash);
        signed.put("x-amz-date", time);
        if (key.sessionToken() != null) {
            signed.put("x-amz-security-token", key.sessionToken());
        }

        String names = String.join(";", signed.keySet());
        String request = String.join(
                "\n",
                method,
                url.encodedPath(),
                url.encodedQuery() == null ? "" : url.encodedQuery(),
                signed.entrySet().stream()
                        .map(header -> header.getKey() + ":" + header.getValue() + "\n")
                        .collect(Collectors.joining()),
                names,
                hash);
        String scope = String.join("/", time.substring(0, DAY), region, "s3", "aws4_request");
        String text = String.join("\n", ALGORITHM, time, scope, HexFormat.of().formatHex(sha256(utf8(request))));
        byte[] secret = utf8("AWS4" + key.secret());
        for (String part : scope.split("/")) {
            secret = hmac(secret, part);
        }
        signed.put(
                "authorization",
                ALGORITHM + " Credential=" + key.id() + "/" + scope + ",SignedHeaders=" + names + ",Signature="
                        + HexFormat.of().formatHex(hmac(secret, text)));
        return signed;
    }

    static byte[] sha256(byte[] bytes) {
        return digest("SHA-256", bytes, bytes.length);
    }

    /** The digest of the first {@code length} bytes. */
    static byte[] digest(String algorithm, byte[] bytes, int length) {
        try {
            MessageDigest digest = MessageDigest.getInstance(algorithm);
            digest.update(bytes, 0, length);
            return digest.digest();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e); // every JDK has it
        }
    }

    private static byte[] hmac(byte[] key, String text) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(key, "HmacSHA256"));
            return mac.doFinal(utf8(text));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
