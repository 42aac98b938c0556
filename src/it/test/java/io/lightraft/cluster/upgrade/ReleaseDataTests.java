package io.lightraft.cluster.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.cluster.fixture.ClusterFiles;
import io.lightraft.cluster.fixture.LocalCluster;
import io.lightraft.cluster.fixture.OfflineCommand;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.connection.Queries;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Opens a data directory and restores a backup of each release, and expects the answers that the release itself gave.
 * {@code .ci/record-release} has recorded them, and they are never renewed.
 */
@Tag("thorough")
class ReleaseDataTests {

    private static final Path RECORDINGS = Path.of("src/testing/test/resources/formats/releases");
    private static final String ADMIN_PASSWORD = "password-of-admin";
    private static final String ADMIN = "admin:" + ADMIN_PASSWORD;
    private static final int FIRST_RULES_WITH_BACKUPS = 4;
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    record Release(int rules, String commit) {}

    @TempDir
    Path directory;

    private LocalCluster cluster;
    private Path toml;

    static Stream<Release> releases() {
        return Stream.of(
                new Release(1, "6c61385"),
                new Release(3, "6510438"),
                new Release(4, "c614df6c"),
                new Release(5, "cedc0194"),
                new Release(6, "5e3e90af"),
                new Release(7, "631df082"),
                new Release(8, "efb3f3b6"),
                new Release(9, "0c51c8cd"),
                new Release(10, "770c1ad6"));
    }

    static Stream<Release> releasesWithBackups() {
        return releases().filter(release -> release.rules >= FIRST_RULES_WITH_BACKUPS);
    }

    @BeforeEach
    void configureOneNode() throws IOException {
        ClusterFiles files = new ClusterFiles(directory, 30_000);
        cluster = new LocalCluster(files);
        Path password = Files.writeString(directory.resolve("admin.password"), ADMIN_PASSWORD);
        Path backup = Files.createDirectory(directory.resolve("backup"));
        toml = Files.writeString(directory.resolve("one.toml"), """
                [cluster]
                name = "recorded"
                adminPasswordFile = '%s'
                [[nodes]]
                clientBindPort = %d
                rpcBindPort = %d
                httpBindPort = %d
                [driver]
                name = "sqlite"
                pathPrefix = '%s'
                [backup]
                to = '%s'
                """.formatted(
                password, files.nc(0), files.rpc(0), files.http(0), directory.resolve("data/lightraft"), backup));
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @ParameterizedTest
    @MethodSource("releases")
    void aDataDirectoryOpensWithAllThatItsLogHadCommitted(Release release) throws Exception {
        JsonNode answers = unpack(release, "data", "backup");
        assertTailIsUnapplied(release);

        assertServes(answers);
    }

    @ParameterizedTest
    @MethodSource("releasesWithBackups")
    void aBackupRestoresTheCluster(Release release) throws Exception {
        JsonNode answers = unpack(release, "backup");

        OfflineCommand restore =
                OfflineCommand.run(cluster.files, "restore", "--node", "0", "--lightraft.config=" + toml);

        assertThat(restore.exitCode()).as(restore.errors()).isZero();
        assertServes(answers);
    }

    /** Unpacks those of the folders that the release had, and returns its answers. */
    private JsonNode unpack(Release release, String... folders) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(RECORDINGS.resolve(release.commit + ".zip"));
                Stream<Path> entries = Files.walk(zip.getPath(""))) {
            for (Path entry : entries.filter(Files::isRegularFile).toList()) {
                if (Stream.of(folders).anyMatch(entry::startsWith)) {
                    Path file = directory.resolve(entry.toString());
                    Files.createDirectories(file.getParent());
                    Files.copy(entry, file);
                }
            }
            return JSON.readTree(Files.readString(zip.getPath("answers.json")));
        }
    }

    /** Looks at a copy, because SQLite would tidy up the files. */
    private void assertTailIsUnapplied(Release release) throws IOException, SQLException {
        Path copy = directory.resolve("copy");
        FileSystemUtils.copyRecursively(directory.resolve("data"), copy);
        assertThat(number(copy, "SELECT format_version FROM _lightraft_state")).isEqualTo(release.rules);
        assertThat(number(copy, "SELECT count(*) FROM sample")).isZero();
    }

    private void assertServes(JsonNode answers) throws Exception {
        cluster.start(0, toml);
        LocalCluster.soon()
                .until(() -> send("/readyz", ADMIN).statusCode() == 200
                        && number(directory.resolve("data"), "SELECT format_version FROM _lightraft_state")
                                == Rules.NEWEST.version());

        // First, so that the rows show it if a key was forgotten.
        for (JsonNode write : answers.get("keyed")) {
            HttpRequest.Builder again = request("/db/execute", ADMIN)
                    .header("Idempotency-Key", write.get("key").asString())
                    .POST(BodyPublishers.ofString(write.get("statements").toString()));
            assertThat(json(send(again)).get("results")).isEqualTo(write.get("results"));
        }
        assertSameRows(answers.get("rows"));
        assertSameChanges(answers.get("changes"));
        for (Map.Entry<String, JsonNode> login : answers.get("logins").properties()) {
            assertThat(send("/db/query?q=SELECT+1", login.getKey()).statusCode())
                    .as(login.getKey())
                    .isEqualTo(login.getValue().asInt());
        }
        for (Map.Entry<String, JsonNode> setting : answers.get("settings").properties()) {
            assertThat(json(send("/admin/settings", ADMIN)).findValue(setting.getKey()))
                    .isEqualTo(setting.getValue());
        }
    }

    private void assertSameRows(JsonNode rowsByQuery) throws Exception {
        assertThat(rowsByQuery).isNotEmpty();
        for (Map.Entry<String, JsonNode> query : rowsByQuery.properties()) {
            String body = JSON.writeValueAsString(List.of(query.getKey()));
            JsonNode reply = json(send(request("/db/query", ADMIN).POST(BodyPublishers.ofString(body))));
            assertThat(reply.at("/results/0/values"))
                    .as("%s: %s", query.getKey(), reply.at("/results/0/error"))
                    .containsExactlyElementsOf(query.getValue());
        }
    }

    private void assertSameChanges(JsonNode expected) throws Exception {
        if (!expected.isEmpty()) {
            assertThat(send("/db/changes?after=oldest&wait=0", ADMIN)
                            .body()
                            .lines()
                            .map(JSON::readTree))
                    .filteredOn(event -> event.path("op").asString().matches("[cud]"))
                    .containsExactlyElementsOf(expected);
        }
    }

    private static int number(Path data, String query) throws SQLException {
        try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + data.resolve("lightraft-0.sqlite"))) {
            return Queries.list(file, query, row -> row.getInt(1)).get(0);
        }
    }

    private HttpRequest.Builder request(String path, String user) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + cluster.files.http(0) + path))
                .timeout(LocalCluster.TIMEOUT)
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString(user.getBytes(UTF_8)));
    }

    private HttpResponse<String> send(String path, String user) throws IOException, InterruptedException {
        return send(request(path, user));
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return CLIENT.send(request.build(), BodyHandlers.ofString());
    }

    private static JsonNode json(HttpResponse<String> reply) {
        assertThat(reply.statusCode()).as(reply.body()).isEqualTo(200);
        return JSON.readTree(reply.body());
    }
}
