package io.lightraft.backup.store.s3;

import static io.lightraft.backup.store.s3.S3Address.firstNonBlank;

import io.lightraft.backup.store.api.PlaceException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProcessCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.HttpStatusFamily;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.services.sts.model.StsException;

/**
 * Selects one of the SDK's credential providers. The SDK's default chain won't do, for two reasons. When a source fails
 * it tries the next, which would write the backup under another identity. And for a role it builds an STS client that
 * asks the instance metadata service for the region, which can be turned off only for the whole JVM. Thread-safe.
 */
final class S3Credentials implements AwsCredentialsProvider {

    private static final String ID = "AWS_ACCESS_KEY_ID";
    private static final String SECRET = "AWS_SECRET_ACCESS_KEY";
    private static final String SESSION = "lightraft";

    /**
     * @param source where the credentials came from, for messages
     */
    record Key(AwsCredentials credentials, String source) {

        /** Shows the id, which is no secret: it appears in the store's logs. */
        @Override
        public String toString() {
            return credentials.accessKeyId() + " of " + source;
        }
    }

    /** The provider caches temporary credentials, and renews them before they expire. */
    private record Source(AwsCredentialsProvider provider, String name) {}

    private final Map<String, String> environment;
    private final boolean instanceRole;
    private final String region;
    private final SdkHttpClient http;
    private AwsProfiles profiles;
    private volatile Source source;

    /**
     * Chooses the source, without asking it yet.
     *
     * @param region the region of STS, unless the environment names one
     * @throws PlaceException if no source is configured, or one is incomplete
     */
    S3Credentials(Map<String, String> environment, boolean instanceRole, String region, SdkHttpClient http)
            throws PlaceException {
        this.environment = environment;
        this.instanceRole = instanceRole;
        this.region = Objects.requireNonNullElse(firstNonBlank(environment.get("AWS_REGION")), region);
        this.http = http;
        this.profiles = AwsProfiles.read(environment);
        this.source = choose(profiles);
    }

    @Override
    public AwsCredentials resolveCredentials() {
        return source.provider().resolveCredentials();
    }

    /** Returns the current credentials. May ask a server for them. */
    Key current() throws PlaceException {
        Source current = source();
        try {
            return new Key(current.provider().resolveCredentials(), current.name());
        } catch (RuntimeException e) {
            String message = "can't get S3 credentials from " + current.name() + ": " + S3Errors.reason(e);
            boolean refused = e instanceof StsException sts
                    && HttpStatusFamily.of(sts.statusCode()) == HttpStatusFamily.CLIENT_ERROR
                    && !sts.isThrottlingException();
            throw refused ? PlaceException.permanent(message, e) : PlaceException.temporary(message, e);
        }
    }

    /** Rereads the files, as another program may renew the keys in them. That is cheap compared to a request. */
    private synchronized Source source() throws PlaceException {
        AwsProfiles now = AwsProfiles.read(environment);
        if (!now.equals(profiles)) {
            source = choose(now);
            profiles = now;
        }
        return source;
    }

    /** Returns the first source that is configured. */
    private Source choose(AwsProfiles files) throws PlaceException {
        Source found = fromEnvironment();
        if (found == null) {
            found = fromSelectedProfile(files);
        }
        if (found == null) {
            found = fromWebIdentityVariables(files);
        }
        if (found == null) {
            found = container();
        }
        if (found == null && instanceRole) {
            found = instance(files);
        }
        if (found == null) {
            throw invalid("no S3 credentials found: set " + ID + " and " + SECRET + ", write them into the profile ["
                    + files.selected() + "] in " + files.paths() + ", give the pod a role, or set instanceRole = true"
                    + " (--instance-role) to use the machine's role" + notes(files));
        }
        return found;
    }

    private static String notes(AwsProfiles files) {
        return files.problems().isEmpty() ? "" : ". Note that " + String.join("; ", files.problems());
    }

    private @Nullable Source fromSelectedProfile(AwsProfiles files) throws PlaceException {
        String name = files.selected();
        if (!name.equals("default") && files.content().profile(name).isEmpty()) {
            throw invalid(
                    "there is no profile [" + name + "] in " + files.paths() + ": correct AWS_PROFILE" + notes(files));
        }
        return fromProfile(files, name, new HashSet<>());
    }

    private @Nullable Source fromWebIdentityVariables(AwsProfiles files) throws PlaceException {
        String tokenFile = variable("AWS_WEB_IDENTITY_TOKEN_FILE");
        if (tokenFile == null) {
            return null;
        }
        String role = variable("AWS_ROLE_ARN");
        if (role == null) {
            throw invalid("AWS_WEB_IDENTITY_TOKEN_FILE is set, but AWS_ROLE_ARN is not");
        }
        return webIdentity(files, role, tokenFile, variable("AWS_ROLE_SESSION_NAME"));
    }

    private @Nullable Source fromEnvironment() throws PlaceException {
        String id = variable(ID);
        String secret = variable(SECRET);
        if (id != null && secret != null) {
            return keys(id, secret, variable("AWS_SESSION_TOKEN"), ID);
        }
        if (id != null || secret != null) {
            throw invalid(
                    id == null ? SECRET + " is set, but " + ID + " is not" : ID + " is set, but " + SECRET + " is not");
        }
        return null;
    }

    /**
     * @param visited the profiles whose roles are being resolved. A role's source may be its own profile's keys
     */
    private @Nullable Source fromProfile(AwsProfiles files, String name, Set<String> visited) throws PlaceException {
        Map<String, String> profile = files.properties(name);
        String described = "the profile [" + name + "] in " + files.paths();
        String role = firstNonBlank(profile.get("role_arn"));
        if (role != null && visited.add(name)) {
            String session = firstNonBlank(profile.get("role_session_name"));
            String tokenFile = firstNonBlank(profile.get("web_identity_token_file"));
            if (tokenFile != null) {
                return webIdentity(files, role, tokenFile, session);
            }
            Source caller = sourceOfRole(files, profile, described, visited);
            return new Source(
                    StsAssumeRoleCredentialsProvider.builder()
                            .stsClient(sts(files, caller.provider()))
                            .refreshRequest(request -> request.roleArn(role)
                                    .roleSessionName(Objects.requireNonNullElse(session, SESSION))
                                    .externalId(profile.get("external_id")))
                            .build(),
                    "the role " + role);
        }
        return fromProfileWithoutRole(profile, name, described);
    }

    private static @Nullable Source fromProfileWithoutRole(Map<String, String> profile, String name, String described)
            throws PlaceException {
        String id = firstNonBlank(profile.get("aws_access_key_id"));
        String secret = firstNonBlank(profile.get("aws_secret_access_key"));
        if (id != null && secret != null) {
            return keys(id, secret, firstNonBlank(profile.get("aws_session_token")), described);
        }
        if (id != null || secret != null) {
            throw invalid(described + " needs aws_access_key_id and aws_secret_access_key");
        }
        String command = firstNonBlank(profile.get("credential_process"));
        if (command != null) {
            return new Source(process(command), "the credential_process of " + described);
        }
        if (profile.containsKey("sso_session") || profile.containsKey("sso_start_url")) {
            throw invalid(described + " uses single sign-on, which is not supported. Use a profile with"
                    + " credential_process = aws configure export-credentials --profile " + name);
        }
        return null;
    }

    private Source sourceOfRole(AwsProfiles files, Map<String, String> profile, String described, Set<String> visited)
            throws PlaceException {
        String other = firstNonBlank(profile.get("source_profile"));
        Source found = switch (profile.getOrDefault("credential_source", "")) {
            case "Environment" -> fromEnvironment();
            case "EcsContainer" -> container();
            case "Ec2InstanceMetadata" -> {
                if (!instanceRole) {
                    throw invalid(described + " needs the instance metadata service: set instanceRole = true"
                            + " (--instance-role) to allow it");
                }
                yield instance(files);
            }
            default -> other == null ? null : fromProfile(files, other, visited);
        };
        if (found == null) {
            throw invalid(described + " has a role_arn, but no source_profile or credential_source with credentials");
        }
        return found;
    }

    private static Source keys(String id, String secret, @Nullable String token, String name) {
        AwsCredentials keys = token == null
                ? AwsBasicCredentials.create(id, secret)
                : AwsSessionCredentials.create(id, secret, token);
        return new Source(StaticCredentialsProvider.create(keys), name);
    }

    @SuppressWarnings("deprecation") // a profile has one command line, for the shell to split
    private static AwsCredentialsProvider process(String command) {
        return ProcessCredentialsProvider.builder().command(command).build();
    }

    private Source webIdentity(AwsProfiles files, String role, String tokenFile, @Nullable String session)
            throws PlaceException {
        return new Source(
                StsWebIdentityTokenFileCredentialsProvider.builder()
                        .stsClient(sts(files, AnonymousCredentialsProvider.create()))
                        .roleArn(role)
                        .roleSessionName(Objects.requireNonNullElse(session, SESSION))
                        .webIdentityTokenFile(Path.of(tokenFile))
                        .build(),
                "the role " + role + " (web identity)");
    }

    /** EKS Pod Identity, or an ECS task's role. The SDK reads the address and the token from the environment itself. */
    private @Nullable Source container() {
        boolean configured = variable("AWS_CONTAINER_CREDENTIALS_FULL_URI") != null
                || variable("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI") != null;
        return configured ? new Source(ContainerCredentialsProvider.builder().build(), "the container's role") : null;
    }

    private Source instance(AwsProfiles files) {
        return new Source(
                InstanceProfileCredentialsProvider.builder()
                        .profileFile(files.content())
                        .profileName(files.selected())
                        .endpoint(variable("AWS_EC2_METADATA_SERVICE_ENDPOINT"))
                        .build(),
                "the instance's role");
    }

    private StsClient sts(AwsProfiles files, AwsCredentialsProvider caller) throws PlaceException {
        String endpoint = firstNonBlank(
                variable("AWS_ENDPOINT_URL_STS"),
                variable("AWS_ENDPOINT_URL"),
                files.property("sts.endpoint_url"),
                files.property("endpoint_url"));
        return AwsClients.sts(endpoint == null ? null : S3Address.url(endpoint), region, caller, http);
    }

    private @Nullable String variable(String name) {
        return firstNonBlank(environment.get(name));
    }

    private static PlaceException invalid(String message) {
        return PlaceException.permanent(message, null);
    }
}
