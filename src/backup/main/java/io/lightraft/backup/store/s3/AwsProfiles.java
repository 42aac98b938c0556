package io.lightraft.backup.store.s3;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;

/**
 * The content of {@code ~/.aws/credentials} and {@code ~/.aws/config} at one moment.
 *
 * @param selected the name of the profile to use
 * @param paths the two files, for messages
 * @param problems why a file was skipped. That only matters if there are no other credentials
 */
record AwsProfiles(ProfileFile content, String selected, String paths, List<String> problems) {

    static AwsProfiles read(Map<String, String> environment) {
        Path credentials = path(environment.get("AWS_SHARED_CREDENTIALS_FILE"), "credentials");
        Path config = path(environment.get("AWS_CONFIG_FILE"), "config");
        ProfileFile.Aggregator files = ProfileFile.aggregator();
        List<String> problems = new ArrayList<>();
        add(credentials, ProfileFile.Type.CREDENTIALS, files, problems);
        add(config, ProfileFile.Type.CONFIGURATION, files, problems);
        String selected =
                Objects.requireNonNullElse(S3Address.firstNonBlank(environment.get("AWS_PROFILE")), "default");
        return new AwsProfiles(files.build(), selected, credentials + " or " + config, problems);
    }

    private static Path path(@Nullable String variable, String name) {
        String named = S3Address.firstNonBlank(variable);
        return named == null ? Path.of(System.getProperty("user.home"), ".aws", name) : Path.of(named);
    }

    private static void add(Path path, ProfileFile.Type type, ProfileFile.Aggregator files, List<String> problems) {
        try {
            String text = new String(Files.readAllBytes(path), StandardCharsets.UTF_8);
            if (type == ProfileFile.Type.CREDENTIALS) { // the SDK would read indented lines as continuations
                text = text.replaceAll("(?m)^[ \t]+", "");
            }
            files.addFile(ProfileFile.builder().type(type).content(text).build());
        } catch (NoSuchFileException e) {
            // Both files are optional.
        } catch (IOException e) {
            problems.add("the user " + System.getProperty("user.name") + " can't read " + path);
        } catch (IllegalArgumentException | IllegalStateException e) {
            problems.add(path + " is invalid: " + e.getMessage());
        }
    }

    Map<String, String> properties(String profile) {
        return content.profile(profile).map(Profile::properties).orElse(Map.of());
    }

    /** Returns a property of the selected profile, or of its {@code services} section, as in {@code s3.endpoint_url}. */
    @Nullable
    String property(String name) {
        Map<String, String> properties = properties(selected);
        return Optional.ofNullable(properties.get("services"))
                .flatMap(section -> content.getSection("services", section))
                .flatMap(section -> section.property(name))
                .orElse(properties.get(name));
    }
}
