package io.lightraft.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.ConfigFile;
import io.lightraft.backup.store.api.PlaceSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Renders the Helm chart. Needs {@code helm}, but no cluster. */
class ChartTests {

    private static final String CHART = Example.DIST.resolve("helm/lightraft").toString();
    private static final String ALL_FEATURES = "--values=src/it/test/resources/kubernetes/all-features.yaml";

    @ParameterizedTest
    @CsvSource({
        "lightraft.yaml, --set=rollOnUpgrade=false",
        "maintenance.yaml, --set=maintenanceNode=0 --show-only=templates/maintenance.yaml"
    })
    void thePlainManifestsAreGeneratedFromTheChart(String name, String options) throws Exception {
        Path file = Example.DIST.resolve("kubernetes").resolve(name);
        String rendered = render("default", options.split(" "));
        if (Boolean.getBoolean("chart.write")) {
            Files.writeString(file, rendered);
        }

        assertThat(new Example(Files.readString(file)).objects)
                .as("%s; regenerate it by running this test with -Dchart.write=true", file)
                .containsExactlyInAnyOrderElementsOf(new Example(rendered).objects);
    }

    @Test
    void allFeaturesTogetherMakeAValidConfiguration(@TempDir Path directory) throws Exception {
        helm(List.of("lint", "--strict", CHART, ALL_FEATURES));
        Example example = new Example(render("shop", ALL_FEATURES));
        ClusterConfig cluster = ConfigFile.load(example.prepare(directory, directory));

        assertThat(example.statefulSet("replicas")).isEqualTo(5);
        assertThat(cluster.nodes()).hasSize(3);
        assertThat(cluster.pattern().isReadReplica(3)).isTrue();
        assertThat(cluster.httpHosts()).contains("lightraft-4.lightraft.shop.svc.corp.internal", "db.example.com");
        assertThat(cluster.driver().foreignKeys()).isTrue();
        assertThat(cluster.backup().keepDays()).isZero();
        assertThat(cluster.backup().place())
                .isEqualTo(
                        new PlaceSettings("s3://backups/shop", null, "eu-central-1", directory.resolve("backup.key")));
        assertThat(example.container("readinessProbe.httpGet.scheme")).isEqualTo("HTTPS");
        assertThat(example.objects)
                .extracting(object -> object.get("kind"))
                .contains("NetworkPolicy", "ServiceMonitor");
        assertThat(example.find("Job", "lightraft-users").toString()).contains("shop-login", "prometheus-login");
    }

    @Test
    void thePortsNameTheirProtocolsForAServiceMesh() throws Exception {
        assertThat(new Example().find("Service", "lightraft-sql").toString())
                .contains("name=http, appProtocol=http,", "name=nc, appProtocol=tcp,");
        assertThat(new Example(render("shop", ALL_FEATURES))
                        .find("Service", "lightraft-sql")
                        .toString())
                .contains("name=http, appProtocol=https,", "name=nc, appProtocol=tcp,");
    }

    /** With three voters, the pods that are only waiting for a majority must not be evicted too. */
    @ParameterizedTest
    @CsvSource({"1, 0, true", "1, 2, true", "2, 0, true", "3, 0, false"})
    void aBrokenPodCanAlwaysBeEvictedIfItTakesTheMajorityWithIt(int voters, int readers, boolean isAllowed)
            throws Exception {
        Example example = new Example(render("default", "--set=replicas=" + voters + ",readReplicas=" + readers));

        assertThat(example.find("PodDisruptionBudget", "lightraft")
                        .toString()
                        .contains("unhealthyPodEvictionPolicy=AlwaysAllow"))
                .isEqualTo(isAllowed);
    }

    @Test
    void argoCdRunsAllJobsWithoutWaitingForHealthyPodsAndEachJobEnds() throws Exception {
        assertThat(new Example(render("shop", ALL_FEATURES)).objects)
                .filteredOn(object -> object.get("kind").equals("Job"))
                .hasSize(2)
                .allSatisfy(job -> assertThat(job.toString())
                        .contains(
                                "argocd.argoproj.io/hook=Sync",
                                "argocd.argoproj.io/sync-wave=0",
                                "activeDeadlineSeconds="));
    }

    @Test
    void aChangedSettingReplacesThePodsButScalingDoesNot() throws Exception {
        Object pod = new Example().statefulSet("template");

        assertThat(new Example(render("default", "--set=replicas=5,readReplicas=1")).statefulSet("template"))
                .isEqualTo(pod);
        assertThat(new Example(render("default", "--set=config.limits.sessions=9")).statefulSet("template"))
                .isNotEqualTo(pod);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "replica=5 | replica",
                "backup.encrypt=true | no location",
                "backup.to=s3://bucket,backup.claim=nfs | cannot be combined",
                "serviceMonitor.enabled=true | serviceMonitor.secret"
            })
    void refusesMistakesInTheValues(String values, String message) throws Exception {
        helm(List.of("version"));

        assertThatThrownBy(() -> render("default", "--set=" + values)).hasMessageContaining(message);
    }

    private static String render(String namespace, String... options) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("template", "lightraft", CHART, "--namespace=" + namespace));
        arguments.addAll(List.of(options));
        return helm(arguments);
    }

    private static String helm(List<String> arguments) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("helm");
        builder.command().addAll(arguments);
        Process helm;
        try {
            helm = builder.start();
        } catch (IOException e) {
            return abort("helm is not installed");
        }
        String output = new String(helm.getInputStream().readAllBytes(), UTF_8);
        String errors = new String(helm.getErrorStream().readAllBytes(), UTF_8);
        if (helm.waitFor() != 0) {
            throw new IOException(errors + output);
        }
        return output;
    }
}
