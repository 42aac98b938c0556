package io.lightraft.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.app.config.StartupException;
import io.lightraft.cluster.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A failed start is reported in one sentence that names the property to change, and leaves nothing running. */
@Timeout(60)
class StartFailureTests {

    @TempDir
    Path directory;

    private void assertRefused(String words, Map<String, String> properties) {
        Map<String, String> all = new HashMap<>(Map.of("lightraft.directory", directory.toString()));
        all.putAll(properties);
        LightraftProperties bound = BoundProperties.of(all);
        assertThatThrownBy(() -> {
                    try (EmbeddedNode node = new EmbeddedNode(bound, failure -> {})) {
                        node.start();
                    }
                })
                .isInstanceOf(StartupException.class)
                .hasMessageContaining(words)
                .hasMessageNotContaining("\n");
    }

    @Test
    void aPortThatIsTakenIsNamedWithItsProperty() throws IOException {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String port = Integer.toString(taken.getLocalPort());
            assertRefused(port + " on 127.0.0.1 is in use (lightraft.http-port)", Map.of("lightraft.http-port", port));
            assertRefused("in use (lightraft.nc-port)", Map.of("lightraft.nc-port", port));
            assertRefused(
                    "in use (lightraft.nodes)",
                    Map.of("lightraft.nodes", "127.0.0.1:" + port + ",127.0.0.1:1", "lightraft.node", "0"));
        }
    }

    @Test
    void aFolderThatCantBeWrittenToIsNamedWithItsProperty() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        assertRefused("change lightraft.directory", Map.of("lightraft.directory", file.toString()));
    }

    @Test
    void aSecondProcessOnTheSameFolderIsToldSo() {
        LightraftProperties same = LightraftProperties.in(directory);
        try (EmbeddedNode first = new EmbeddedNode(same, failure -> {})) {
            first.start();
            assertRefused("in use", Map.of());
            assertThat(first.status()).isNotNull();
        }
    }

    @Test
    void aSecretOrPasswordThatCantBeReadIsNamedWithItsProperty() throws IOException {
        String file = Files.writeString(directory.resolve("short"), "short\n").toString();
        String nodes = "127.0.0.1:" + Ports.free(1).get(0) + ",127.0.0.1:1";
        assertRefused(
                EmbeddedCluster.HOW_TO.secretSetting() + " can't be used",
                Map.of("lightraft.nodes", nodes, "lightraft.node", "0", "lightraft.secret-file", "nowhere"));
        assertRefused(
                EmbeddedCluster.HOW_TO.secretSetting() + " can't be used",
                Map.of("lightraft.nodes", nodes, "lightraft.node", "0", "lightraft.secret-file", file));
        assertRefused(
                EmbeddedCluster.HOW_TO.passwordSetting(),
                Map.of(
                        "lightraft.http-port",
                        Ports.free(1).get(0).toString(),
                        "lightraft.admin-password-file",
                        "nowhere"));
        assertRefused(
                EmbeddedCluster.HOW_TO.passwordSetting(),
                Map.of("lightraft.nc-port", Ports.free(1).get(0).toString(), "lightraft.admin-password-file", file));
    }

    @Test
    void springBoot3IsToldWhatItNeedsAndThatTheDriverWorks() {
        BootVersionCheck.check("4.1.0");
        BootVersionCheck.check("10.0.0");

        assertThatThrownBy(() -> BootVersionCheck.check("3.5.7"))
                .isInstanceOf(StartupException.class)
                .hasMessageContainingAll("4.1", "3.5.7", "lightraft-jdbc");
    }

    @Test
    void aPropertyOfTheDriverMayBeWrittenAsSpringDoesAndHasToBeThere() {
        assertRefused("lightraft.jdbc: Unknown connection property 'lebel'", Map.of("lightraft.jdbc.lebel", "none"));
        assertRefused("'soon' for property socketTimeout", Map.of("lightraft.jdbc.socket-timeout", "soon"));
        assertRefused("'maybe' for property foreign_keys", Map.of("lightraft.jdbc.foreign.keys", "maybe"));
    }

    @Test
    void aPathThatNeedsAShellIsNamedWithItsProperty() {
        for (String name : List.of("directory", "secret-file", "admin-password-file", "backup.to")) {
            for (String path : List.of("~/db", "${UNSET_FOLDER}/db")) {
                assertRefused("lightraft." + name + " is \"" + path + "\"", Map.of("lightraft." + name, path));
            }
        }
    }
}
