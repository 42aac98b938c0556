package io.lightraft.backup.store.s3;

import io.lightraft.backup.store.api.PlaceException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The access keys for an S3 store. As with AWS's own tools, they come from environment variables or from the
 * credentials file, which another program may renew. They are never fetched over the network. Thread-safe.
 */
final class AwsKeys {

    private static final String ID = "AWS_ACCESS_KEY_ID";
    private static final String SECRET = "AWS_SECRET_ACCESS_KEY";
    private static final String TOKEN = "AWS_SESSION_TOKEN";

    /**
     * @param source the environment variable or file that the key came from
     */
    record Key(String id, String secret, @Nullable String sessionToken, String source) {

        /** Shows the id, which is no secret: it appears in the store's logs. */
        @Override
        public String toString() {
            return id + " of " + source;
        }
    }

    private final Map<String, String> environment;
    private final Path file;
    private final String profile;

    AwsKeys(Map<String, String> environment) {
        this.environment = environment;
        String named =
                environment.getOrDefault("AWS_SHARED_CREDENTIALS_FILE", "").strip();
        this.file = named.isEmpty() ? Path.of(System.getProperty("user.home"), ".aws", "credentials") : Path.of(named);
        String chosen = environment.getOrDefault("AWS_PROFILE", "").strip();
        this.profile = chosen.isEmpty() ? "default" : chosen;
    }

    /** Returns the current key. Rereads the file each time, which is cheap compared to the request to be signed. */
    Key current() throws PlaceException {
        String id = environment.getOrDefault(ID, "").strip();
        String secret = environment.getOrDefault(SECRET, "").strip();
        if (id.isEmpty() != secret.isEmpty()) {
            throw PlaceException.permanent(
                    id.isEmpty()
                            ? SECRET + " is set, but " + ID + " is not"
                            : ID + " is set, but " + SECRET + " is not",
                    null);
        }
        if (!id.isEmpty()) {
            return new Key(id, secret, token(environment.get(TOKEN)), ID);
        }
        Map<String, String> values = readProfile();
        String idOfProfile = values.getOrDefault("aws_access_key_id", "");
        String secretOfProfile = values.getOrDefault("aws_secret_access_key", "");
        if (idOfProfile.isEmpty() || secretOfProfile.isEmpty()) {
            throw PlaceException.permanent(
                    "the profile [" + profile + "] in " + file + " needs aws_access_key_id and aws_secret_access_key",
                    null);
        }
        return new Key(idOfProfile, secretOfProfile, token(values.get("aws_session_token")), file.toString());
    }

    private static @Nullable String token(@Nullable String value) {
        return value == null || value.isBlank() ? null : value.strip();
    }

    private Map<String, String> readProfile() throws PlaceException {
        String content;
        try {
            content = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException e) {
            throw PlaceException.permanent(
                    "no S3 credentials found: set " + ID + " and " + SECRET + ", or write them into " + file, e);
        } catch (IOException e) {
            throw PlaceException.permanent(
                    "the user " + System.getProperty("user.name") + " can't read " + file + " for the S3 credentials: "
                            + e.getMessage(),
                    e);
        }
        Map<String, String> values = new HashMap<>();
        boolean inProfile = false;
        for (String line : content.lines().map(String::strip).toList()) {
            if (line.startsWith("[")) {
                inProfile = line.replaceFirst("].*", "").substring(1).strip().equals(profile);
            } else if (inProfile && !line.startsWith("#") && !line.startsWith(";") && line.contains("=")) {
                String[] parts = line.split("=", 2);
                values.put(
                        parts[0].strip(), parts[1].replaceFirst("\\s[#;].*", "").strip());
            }
        }
        return values;
    }
}
