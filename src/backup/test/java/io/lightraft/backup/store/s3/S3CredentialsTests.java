package io.lightraft.backup.store.s3;

import static io.lightraft.backup.store.s3.FaultyStore.FINE;
import static io.lightraft.backup.store.s3.FaultyStore.xml;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.backup.store.api.PlaceException;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.backup.store.s3.FaultyStore.Answer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every service is a mock on loopback. The SDK's own address of the metadata service points at a mock, too. */
@Isolated("sets the SDK's system properties")
class S3CredentialsTests {

    private static final String ROLE = "arn:aws:iam::123456789012:role/backup";
    private static final String PROFILE_KEYS = "aws_access_key_id = profile-id\naws_secret_access_key = x\n";

    @TempDir
    Path directory;

    private final Map<String, String> environment = new HashMap<>();
    private final List<String> properties = new ArrayList<>();
    private final FaultyStore s3 = new FaultyStore(FINE);
    private final FaultyStore container = new FaultyStore(xml(200, json("container-id")));
    private final FaultyStore metadata = new FaultyStore(exchange -> {
        boolean ofRole = exchange.getRequestURI().getPath().endsWith("/backup");
        xml(200, ofRole ? json("instance-id") : "backup").give(exchange);
    });
    private Answer stsAnswer = session("role-id", Duration.ofHours(1));
    private final FaultyStore sts = new FaultyStore(exchange -> stsAnswer.give(exchange));
    private boolean instanceRole;

    @BeforeEach
    void pointEverythingAtMocks() {
        environment.put(
                "AWS_SHARED_CREDENTIALS_FILE", directory.resolve("credentials").toString());
        environment.put("AWS_CONFIG_FILE", directory.resolve("config").toString());
        environment.put("AWS_ENDPOINT_URL_S3", s3.endpoint());
        environment.put("AWS_ENDPOINT_URL_STS", sts.endpoint());
        set("AWS_EC2_METADATA_SERVICE_ENDPOINT", "aws.ec2MetadataServiceEndpoint", metadata.endpoint());
        set("AWS_DEFAULTS_MODE", "aws.defaultsMode", "auto"); // asks the metadata service for the region
    }

    @AfterEach
    void stop() {
        List.of(s3, sts, container, metadata).forEach(FaultyStore::close);
        properties.forEach(System::clearProperty);
        if (!instanceRole) {
            assertThat(metadata.requests())
                    .as("requests to the metadata service")
                    .isEmpty();
        }
    }

    @Test
    void triesTheSourcesInOrder() throws IOException {
        instanceRole = true;
        assertThat(signature()).contains("instance-id/");
        set("AWS_CONTAINER_CREDENTIALS_FULL_URI", "aws.containerCredentialsFullUri", container.endpoint());
        assertThat(signature()).contains("container-id/");
        useWebIdentity();
        assertThat(signature()).contains("role-id/");
        write("credentials", "[default]\n" + PROFILE_KEYS);
        assertThat(signature()).contains("profile-id/");
        environment.putAll(FaultyStore.KEYS);
        assertThat(signature()).contains("the-id/");
    }

    @Test
    void usesNoRoleInPlaceOfAMisspelledProfile() throws IOException {
        useWebIdentity();
        write("config", "[profile backup]\nregion = eu-south-2\n");
        environment.put("AWS_PROFILE", "bakup");
        assertThatThrownBy(this::signature).hasMessageContainingAll("AWS_PROFILE", "[bakup]");
        assertThat(sts.requests()).isEmpty();

        environment.put("AWS_PROFILE", "backup");
        assertThat(signature()).contains("role-id/");
    }

    @Test
    void doesNotAskTheMetadataServiceByDefault() {
        assertThatThrownBy(this::signature)
                .isInstanceOf(PlaceException.class)
                .hasMessageContainingAll("AWS_ACCESS_KEY_ID", directory.toString(), "instanceRole");
        assertThat(metadata.requests()).isEmpty();
    }

    @Test
    void aProfileCannotTurnOnTheMetadataService() throws IOException {
        write("config", "[default]\nrole_arn = " + ROLE + "\ncredential_source = Ec2InstanceMetadata\n");
        assertThatThrownBy(this::signature).hasMessageContaining("instanceRole = true");
        assertThat(metadata.requests()).isEmpty();

        instanceRole = true;
        assertThat(signature()).contains("role-id/");
        assertThat(sts.received().get(0).headers().get("Authorization")).contains("instance-id/");
    }

    @Test
    void renewsAWebIdentityWithTheCurrentTokenAndThenCachesIt() throws IOException {
        useWebIdentity();
        stsAnswer = session("expiring-id", Duration.ofSeconds(30));
        try (S3BackupStore place = open()) {
            place.list("");
            write("token", "second-token");
            stsAnswer = session("renewed-id", Duration.ofHours(1));
            place.list("");
            int calls = sts.received().size();
            place.list("");

            assertThat(sts.received()).hasSize(calls);
            assertThat(sts.received().get(0).body()).contains("WebIdentityToken=first-token");
            assertThat(sts.received().get(calls - 1).body()).contains("WebIdentityToken=second-token");
            assertThat(lastSignature()).contains("renewed-id/");
        }
    }

    @Test
    void reportsARefusedRoleInsteadOfFallingBack() throws IOException {
        instanceRole = true;
        useWebIdentity();
        stsAnswer = xml(403, "<ErrorResponse><Error><Code>AccessDenied</Code></Error></ErrorResponse>");

        assertThatThrownBy(this::signature).hasMessageContainingAll(ROLE, "AccessDenied");
        assertThat(metadata.requests()).isEmpty();
        assertThat(s3.requests()).isEmpty();
    }

    @Test
    void sendsThePodIdentityToken() throws IOException {
        set("AWS_CONTAINER_CREDENTIALS_FULL_URI", "aws.containerCredentialsFullUri", container.endpoint());
        set(
                "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
                "aws.containerAuthorizationTokenFile",
                write("token", "pod-token"));

        assertThat(signature()).contains("container-id/");
        assertThat(container.received().get(0).headers()).containsEntry("Authorization", "pod-token");
        assertThat(s3.received().get(0).headers()).containsEntry("X-Amz-Security-Token", "session");
    }

    @Test
    void takesRoleRegionAndEndpointFromTheConfigFile() throws IOException {
        environment.remove("AWS_ENDPOINT_URL_S3");
        environment.put("AWS_PROFILE", "backup");
        write("credentials", "[base]\n" + PROFILE_KEYS);
        write("config", """
                [profile backup]
                role_arn = %s
                source_profile = base
                external_id = shop
                region = eu-south-2
                defaults_mode = auto
                services = own
                [services own]
                s3 =
                  endpoint_url = %s
                """.formatted(ROLE, s3.endpoint()));
        // Checked first, so that no request can go elsewhere.
        assertThat(AwsProfiles.read(environment).property("s3.endpoint_url")).isEqualTo(s3.endpoint());

        assertThat(signature()).contains("role-id/", "/eu-south-2/s3/");
        assertThat(sts.received().get(0).headers().get("Authorization")).contains("profile-id/");
        assertThat(sts.received().get(0).body()).contains("ExternalId=shop");
    }

    @Test
    void findsABucketOutsideTheProfilesRegion() throws IOException {
        write("config", "[default]\nregion = eu-south-2\n" + PROFILE_KEYS);
        Answer elsewhere = exchange -> {
            exchange.getResponseHeaders().add("x-amz-bucket-region", "us-east-1");
            exchange.sendResponseHeaders(301, -1);
        };
        try (FaultyStore store = new FaultyStore(elsewhere, FINE);
                S3BackupStore place =
                        FaultyStore.open(new PlaceSettings("s3://shop", store.endpoint(), null, null), environment)) {
            assertThat(place.list("")).isEmpty();
            assertThat(store.received().get(1).headers().get("Authorization")).contains("/us-east-1/s3/");
        }
    }

    @Test
    void takesAWebIdentityOrACommandFromAProfile() throws IOException {
        write("config", "[default]\nrole_arn = " + ROLE + "\nweb_identity_token_file = " + write("token", "t"));
        assertThat(signature()).contains("role-id/", "/us-east-1/s3/");

        String keys = write("keys", "{\"Version\":1,\"AccessKeyId\":\"process-id\",\"SecretAccessKey\":\"x\"}");
        write("config", "[default]\ncredential_process = cat " + keys);
        assertThat(signature()).contains("process-id/");
    }

    @Test
    void readsAHandWrittenCredentialsFileBesideABrokenConfigFile() throws IOException {
        environment.put("AWS_PROFILE", "other");
        write("config", "[unclosed\n");
        assertThatThrownBy(this::signature).hasMessageContaining("config is invalid");

        write(
                "credentials",
                "# keys\n[ other ]\r\n  aws_access_key_id = other-id  # May\r\n  aws_secret_access_key=a/b+c=\r\n");
        assertThat(signature()).contains("other-id/");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "aws_access_key_id = x | needs aws_access_key_id and aws_secret_access_key",
                "role_arn = r | no source_profile",
                "role_arn = r;source_profile = b;[profile b];role_arn = r;source_profile = default | no source_profile",
                "role_arn = r;credential_source = EcsContainer | no source_profile or credential_source",
                "sso_session = s | credential_process",
            })
    void explainsAnIncompleteProfile(String lines, String advice) throws IOException {
        write("config", "[default]\n" + lines.replace(';', '\n'));

        assertThatThrownBy(this::open).isInstanceOf(PlaceException.class).hasMessageContaining(advice);
    }

    @ParameterizedTest
    @CsvSource({
        "AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY",
        "AWS_SECRET_ACCESS_KEY, AWS_ACCESS_KEY_ID",
        "AWS_WEB_IDENTITY_TOKEN_FILE, AWS_ROLE_ARN"
    })
    void namesAMissingVariable(String set, String missing) {
        environment.put(set, "x");

        assertThatThrownBy(this::open).hasMessageContaining(missing + " is not");
    }

    /** Sets a variable for us, and the system property that stands for it in the SDK. */
    private void set(String variable, String property, String value) {
        environment.put(variable, value);
        System.setProperty(property, value);
        properties.add(property);
    }

    private void useWebIdentity() throws IOException {
        environment.put("AWS_ROLE_ARN", ROLE);
        environment.put("AWS_WEB_IDENTITY_TOKEN_FILE", write("token", "first-token"));
    }

    private String write(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content).toString();
    }

    private S3BackupStore open() throws IOException {
        return FaultyStore.open(new PlaceSettings("s3://shop", null, null, null, instanceRole, false), environment);
    }

    /** Returns the Authorization header of a request by a newly opened place. */
    private String signature() throws IOException {
        try (S3BackupStore place = open()) {
            place.list("");
        }
        return lastSignature();
    }

    private String lastSignature() {
        return s3.received().get(s3.received().size() - 1).headers().get("Authorization");
    }

    private static String json(String id) {
        return """
                {"AccessKeyId":"%s","SecretAccessKey":"x","Token":"session","Expiration":"%s"}
                """.formatted(id, Instant.now().plus(Duration.ofHours(6)));
    }

    private static Answer session(String id, Duration lifetime) {
        String credentials = """
                <Credentials><AccessKeyId>%s</AccessKeyId><SecretAccessKey>x</SecretAccessKey>
                <SessionToken>session</SessionToken><Expiration>%s</Expiration></Credentials>
                """.formatted(id, Instant.now().plus(lifetime));
        return exchange -> {
            boolean signed = exchange.getRequestHeaders().containsKey("Authorization");
            String action = signed ? "AssumeRole" : "AssumeRoleWithWebIdentity";
            xml(200, "<%1$sResponse><%1$sResult>%2$s</%1$sResult></%1$sResponse>".formatted(action, credentials))
                    .give(exchange);
        };
    }
}
