package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.app.NodeOptions.Port;
import io.lightraft.app.config.BackupConfig;
import io.lightraft.app.config.Limits;
import io.lightraft.app.config.StartupException;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests an application's properties, and the messages about mistakes in them. */
class LightraftPropertiesTests {

    private static EmbeddedCluster cluster(Map<String, String> properties) {
        LightraftProperties bound = BoundProperties.of(properties);
        return EmbeddedCluster.of(bound);
    }

    private static void assertRefused(String words, Map<String, String> properties) {
        assertThatThrownBy(() -> cluster(properties))
                .isInstanceOf(StartupException.class)
                .hasMessageContaining(words);
    }

    @Test
    void withoutAPropertyThereIsOneNodeAndNoPort() {
        EmbeddedCluster alone = cluster(Map.of());

        assertThat(alone.ports()).isEmpty();
        assertThat(alone.config().driver().database(0)).isEqualTo(Path.of("data/lightraft-0.sqlite"));
        assertThat(alone.own().member().rpcAddress()).isEmpty();
    }

    @Test
    void aHostsNameSaysWhichNodeItIs() {
        String nodes = "shop-0.shop:7000,shop-1.shop:7000,shop-2.shop:7000";

        EmbeddedCluster pod =
                cluster(Map.of("lightraft.nodes", nodes, "lightraft.node", "shop-1", "lightraft.secret-file", "s"));

        assertThat(pod.own().index()).isOne();
        assertThat(pod.own().member().rpcAddress()).isEqualTo("shop-1.shop:7000");
        assertThat(pod.ports()).containsExactly(Port.RPC);
    }

    @Test
    void portsForPeopleAreOpenToThisMachineAloneWithoutAPassword() {
        assertThat(cluster(Map.of("lightraft.http-port", "4001")).own().http().isLoopback())
                .isTrue();
        assertThat(cluster(Map.of("lightraft.http-port", "4001", "lightraft.admin-password-file", "p"))
                        .own()
                        .http()
                        .isWildcard())
                .isTrue();
    }

    @Test
    void aMistakeIsToldWithTheNameOfItsProperty() {
        assertRefused("lightraft.nodes: \"app\" has no port", Map.of("lightraft.nodes", "app"));
        assertRefused("twice", Map.of("lightraft.nodes", "localhost:1,localhost:1", "lightraft.node", "0"));
        assertRefused(
                "lightraft.node is 2", Map.of("lightraft.nodes", "localhost:1,localhost:2", "lightraft.node", "2"));
        assertRefused("Set lightraft.node", Map.of("lightraft.nodes", "a:1,b:1", "lightraft.node", "c"));
        assertRefused("lightraft.secret-file", Map.of("lightraft.nodes", "a:1,b:1", "lightraft.node", "0"));
        assertRefused("lightraft.nodes is not set", Map.of("lightraft.node", "1"));
        assertRefused("lightraft.http-port is 99999", Map.of("lightraft.http-port", "99999"));
        assertRefused("lightraft.nc-port is -1", Map.of("lightraft.nc-port", "-1"));
        assertRefused("lightraft.http.allowed-hosts has", Map.of("lightraft.http.allowed-hosts", "https://db.example"));
        assertRefused("lightraft.http.allowed-origins has", Map.of("lightraft.http.allowed-origins", "db.example"));
    }

    @Test
    void toolsKnowEveryProperty() throws IOException {
        JsonNode metadata = new JsonMapper()
                .readTree(Files.readString(
                        Path.of("src/starter/main/resources/META-INF/spring-configuration-metadata.json")));
        List<String> described = new ArrayList<>();
        metadata.get("properties")
                .forEach(property -> described.add(property.get("name").asString()));

        List<String> known =
                new ArrayList<>(List.of("lightraft.enabled", "lightraft.jdbc.isolation", "lightraft.jdbc.begin"));
        known.add("lightraft.jdbc.compatibility");
        known.addAll(names("lightraft.", LightraftProperties.class));
        known.addAll(names("lightraft.backup.", LightraftProperties.Backup.class));
        known.addAll(names("lightraft.limits.", LightraftProperties.Limits.class));
        known.addAll(names("lightraft.http.", LightraftProperties.Http.class));
        known.removeAll(List.of("lightraft.backup", "lightraft.http", "lightraft.limits"));
        assertThat(described).containsExactlyInAnyOrderElementsOf(known);
    }

    private static List<String> names(String prefix, Class<?> record) {
        return Arrays.stream(record.getRecordComponents())
                .map(component -> prefix
                        + component.getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT))
                .toList();
    }

    @Test
    void theBackupHasTheServersKeysAndDefaults() {
        assertThat(names("", LightraftProperties.Backup.class))
                .containsExactlyInAnyOrderElementsOf(names("", BackupConfig.class));
        assertThat(cluster(Map.of("lightraft.backup.to", "b", "lightraft.backup.key-file", ""))
                        .config()
                        .backup())
                .isEqualTo(new BackupConfig("b", null, null, 10, 30, null, false, false));
        assertThat(cluster(Map.of("lightraft.backup.to", "", "lightraft.backup.key-file", "k"))
                        .config()
                        .backup())
                .isNull();
    }

    @Test
    void aLimitCanBeSetUnderTheNameThatItsErrorShows() {
        Map<String, String> properties =
                Map.of("lightraft.limits.transactionIdleMs", "7", "lightraft.limits.transaction-ms", "9");

        assertThat(cluster(properties).config().limits())
                .extracting(Limits::transactionIdleMs, Limits::transactionIdleContendedMs, Limits::transactionMs)
                .containsExactly(7, Limits.DEFAULT.transactionIdleContendedMs(), 9);
        assertRefused(
                "lightraft.limits.transaction-idle-contended-ms is 0",
                Map.of("lightraft.limits.transaction-idle-contended-ms", "0"));
    }

    @Test
    void everyLimitOfTheServerIsAProperty() throws ReflectiveOperationException {
        for (RecordComponent limit : Limits.class.getRecordComponents()) {
            Limits set = cluster(Map.of("lightraft.limits." + limit.getName(), "123456"))
                    .config()
                    .limits();
            for (RecordComponent other : Limits.class.getRecordComponents()) {
                assertThat(other.getAccessor().invoke(set))
                        .as("%s after setting %s", other.getName(), limit.getName())
                        .isEqualTo(
                                other.getName().equals(limit.getName())
                                        ? 123456
                                        : other.getAccessor().invoke(Limits.DEFAULT));
            }
        }
        assertThat(cluster(Map.of("lightraft.limits.transaction-bytes", "512MB"))
                        .config()
                        .limits()
                        .transactionBytes())
                .isEqualTo(512 << 20);
        assertRefused(
                "lightraft.limits.transaction-bytes is 8589934592",
                Map.of("lightraft.limits.transaction-bytes", "8GB"));
    }

    @Test
    void refusesAnInvalidBackup() {
        assertRefused("lightraft.backup.to is not set", Map.of("lightraft.backup.key-file", "k"));
        assertRefused("unsupported backup location", Map.of("lightraft.backup.to", "ftp://b"));
        assertRefused(
                "interval-seconds is 0", Map.of("lightraft.backup.to", "b", "lightraft.backup.interval-seconds", "0"));
        assertRefused("keep-days is -1", Map.of("lightraft.backup.to", "b", "lightraft.backup.keep-days", "-1"));
    }
}
