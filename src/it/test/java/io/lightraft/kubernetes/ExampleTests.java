package io.lightraft.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.ConfigFile;
import io.lightraft.app.config.NodePattern;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** Checks the example files that users start from. {@link KubernetesIT} runs one of them. */
class ExampleTests {

    private static final Path COMPOSE = Path.of("src/cli/main/dist/compose");

    @Test
    void thePodsHaveTheNamesAndPortsOfTheNodes(@TempDir Path directory) throws Exception {
        Example example = new Example();
        ClusterConfig cluster =
                ConfigFile.load(example.prepare(directory.resolve("config"), directory.resolve("data")));

        assertThat(cluster.nodes()).hasSize((int) example.statefulSet("replicas"));
        assertThat(cluster.members())
                .allMatch(node -> node.rpcAddress()
                        .equals("lightraft-" + node.nodeId() + "." + example.statefulSet("serviceName") + ":56453"));
        List<?> ports = (List<?>) example.container("ports");
        assertThat(ports)
                .extracting(port -> (Object) ((Map<?, ?>) port).get("containerPort"))
                .containsExactly(
                        cluster.nodes().get(0).http().port(),
                        cluster.nodes().get(0).client().port(),
                        cluster.nodes().get(0).rpc().port());
    }

    @Test
    void everyNameOfTheServicesAndPodsIsAllowed(@TempDir Path directory) throws Exception {
        ClusterConfig cluster = ConfigFile.load(new Example().prepare(directory, directory));

        for (String name : List.of("lightraft", "lightraft-sql", "lightraft-2.lightraft")) {
            assertThat(cluster.httpHosts())
                    .contains(name, name + ".default", name + ".default.svc", name + ".default.svc.cluster.local");
        }
    }

    /** Only an eviction respects the budget, and only Parallel brings up a cluster whose pods wait for each other. */
    @Test
    void podsStartTogetherButAreOnlyReplacedWithinTheDisruptionBudget() throws Exception {
        Example example = new Example();

        assertThat(example.statefulSet("podManagementPolicy")).isEqualTo("Parallel");
        assertThat(((Map<?, ?>) example.statefulSet("updateStrategy")).get("type"))
                .isEqualTo("OnDelete");
        assertThat(example.find("PodDisruptionBudget", "lightraft").get("spec"))
                .isEqualTo(Map.of("maxUnavailable", 1, "selector", example.statefulSet("selector")));
    }

    @Test
    void eachContainerOfComposeHasTheNameOfANode() throws Exception {
        ClusterConfig cluster = ConfigFile.load(COMPOSE.resolve("lightraft.toml"));
        NodePattern pattern = cluster.pattern();
        assertThat(pattern).isNotNull();
        Map<?, ?> services;
        try (Reader file = Files.newBufferedReader(COMPOSE.resolve("compose.yaml"))) {
            services = (Map<?, ?>) ((Map<?, ?>) new Yaml().load(file)).get("services");
        }

        assertThat(services).hasSize(cluster.nodes().size());
        services.forEach((name, service) -> {
            assertThat(((Map<?, ?>) service).get("hostname")).isEqualTo(name);
            assertThat(cluster.nodes()).contains(pattern.ofMachine(String.valueOf(name)));
        });
    }
}
