package io.lightraft.backup.store.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.backup.store.api.PlaceException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AwsKeysTests {

    @TempDir
    Path directory;

    private final Map<String, String> environment = new HashMap<>();
    private Path file;

    @BeforeEach
    void nameFile() {
        file = directory.resolve("credentials");
        environment.put("AWS_SHARED_CREDENTIALS_FILE", file.toString());
    }

    @Test
    void comeFromTheEnvironmentFirst() throws IOException {
        Files.writeString(file, "[default]\naws_access_key_id=x\naws_secret_access_key=y\n");
        environment.putAll(Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "secret"));

        assertThat(new AwsKeys(environment).current())
                .isEqualTo(new AwsKeys.Key("id", "secret", null, "AWS_ACCESS_KEY_ID"));

        environment.put("AWS_SESSION_TOKEN", "token");
        assertThat(new AwsKeys(environment).current().sessionToken()).isEqualTo("token");
    }

    @Test
    void comeFromTheProfileOfAFileThatMayChange() throws IOException {
        Files.writeString(file, """
                # made by hand
                [default]
                aws_access_key_id = default-id
                aws_secret_access_key = a/b+c=   # of May
                region = x

                [ other ]\r
                aws_access_key_id=other-id\r
                aws_secret_access_key=other-secret\r
                aws_session_token=other-token\r
                """);
        AwsKeys keys = new AwsKeys(environment);
        assertThat(keys.current()).isEqualTo(new AwsKeys.Key("default-id", "a/b+c=", null, file.toString()));
        environment.put("AWS_PROFILE", "other");
        assertThat(new AwsKeys(environment).current())
                .isEqualTo(new AwsKeys.Key("other-id", "other-secret", "other-token", file.toString()));

        Files.writeString(file, "[default]\naws_access_key_id=new-id\naws_secret_access_key=new\n");
        assertThat(keys.current().id()).isEqualTo("new-id");
    }

    @Test
    void areAskedForWhereTheyAreMissing() throws IOException {
        assertThatThrownBy(() -> new AwsKeys(environment).current())
                .isInstanceOf(PlaceException.class)
                .hasMessageContainingAll("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", file.toString());

        Files.writeString(
                file, "[other]\naws_access_key_id=x\naws_secret_access_key=y\n[default]\naws_access_key_id=x\n");
        assertThatThrownBy(() -> new AwsKeys(environment).current())
                .isInstanceOf(PlaceException.class)
                .hasMessageContaining("[default] in " + file + " needs aws_access_key_id and aws_secret_access_key");

        environment.put("AWS_ACCESS_KEY_ID", "id");
        assertThatThrownBy(() -> new AwsKeys(environment).current())
                .isInstanceOf(PlaceException.class)
                .hasMessageContaining("AWS_SECRET_ACCESS_KEY is not");
    }

    @Test
    void neverShowTheirSecrets() {
        assertThat(new AwsKeys.Key("id", "secret", "token", "a file")).hasToString("id of a file");
    }
}
