package io.lightraft.cli.changes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.StringJoiner;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs messages as <a href="https://www.standardwebhooks.com">Standard Webhooks</a> specifies. */
final class WebhookSigner {

    private static final String ALGORITHM = "HmacSHA256";
    private static final String PREFIX = "whsec_";
    private static final int MIN_SECRET_BYTES = 24;

    private final List<SecretKeySpec> secrets = new ArrayList<>();

    /** Reads a secret from each line of a file. There are two while one replaces the other. */
    WebhookSigner(Path file) throws IOException {
        for (String line : new String(Files.readAllBytes(file), UTF_8)
                .lines()
                .map(String::strip)
                .toList()) {
            if (!line.isEmpty()) {
                secrets.add(secret(line.startsWith(PREFIX) ? line.substring(PREFIX.length()) : line, file));
            }
        }
        if (secrets.isEmpty()) {
            throw invalid(file);
        }
    }

    private static SecretKeySpec secret(String base64, Path file) throws IOException {
        try {
            byte[] bytes = Base64.getDecoder().decode(base64);
            if (bytes.length < MIN_SECRET_BYTES) {
                throw invalid(file);
            }
            return new SecretKeySpec(bytes, ALGORITHM);
        } catch (IllegalArgumentException e) {
            throw invalid(file);
        }
    }

    private static IOException invalid(Path file) {
        return new IOException("invalid secret in " + file + ". It must be " + PREFIX + " and at least "
                + MIN_SECRET_BYTES + " random bytes in Base64: echo \"" + PREFIX + "$(openssl rand -base64 32)\"");
    }

    /** Returns the value of the header {@code webhook-signature}. */
    String sign(String id, long epochSeconds, byte[] body) {
        StringJoiner signatures = new StringJoiner(" ");
        for (SecretKeySpec secret : secrets) {
            try {
                Mac mac = Mac.getInstance(ALGORITHM);
                mac.init(secret);
                mac.update((id + "." + epochSeconds + ".").getBytes(UTF_8));
                signatures.add("v1," + Base64.getEncoder().encodeToString(mac.doFinal(body)));
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("every JDK has " + ALGORITHM, e);
            }
        }
        return signatures.toString();
    }
}
