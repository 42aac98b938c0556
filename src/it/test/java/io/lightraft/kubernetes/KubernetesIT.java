package io.lightraft.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import io.lightraft.LongRunning;
import io.lightraft.nemesis.Network;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.core.ConditionEvaluationListener;
import org.awaitility.core.EvaluatedCondition;
import org.awaitility.core.TimeoutEvent;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.springframework.util.FileSystemUtils;

/**
 * Runs the example's own {@code lightraft.toml}, probes and hook in network namespaces, which only root can create.
 * {@code -Dkubernetes.withoutPreStop=true} shows why the hook is needed.
 */
@Tag("thorough")
@ResourceLock(Network.LOCK)
@LongRunning
class KubernetesIT {

    private static final int PODS = 3;
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    /** A timeout below the 30 s for which the JVM would cache an address by default. */
    private static final Duration SECONDS = Duration.ofSeconds(25);
    /** How long it takes until no machine sends clients to a terminating pod. */
    private static final Duration PROPAGATION = Duration.ofSeconds(1);

    /** The pods' directory, where their logs remain after the test. */
    private static final Path DIRECTORY = Path.of("target", "kubernetes").toAbsolutePath();

    private static final List<Pod> PODS_BY_INDEX = new ArrayList<>();
    private static Example example;
    private static PodNetwork network;
    private static ClientService service;

    @BeforeAll
    static void beginsWhenTheNamesAreKnown() throws IOException {
        example = new Example();
        FileSystemUtils.deleteRecursively(DIRECTORY);
        try {
            network = new PodNetwork(PODS + 1);
        } catch (IOException impossible) {
            abort("network namespaces can't be made here: " + impossible.getMessage());
        }
        service = new ClientService(network::address);
        Pod.train();
        for (int i = 0; i < PODS; i++) {
            pod(i).start();
        }
        for (int i = 0; i < PODS; i++) {
            int pod = i;
            until("pod " + i + " lives", TIMEOUT, () -> probe("livenessProbe", pod) == 200);
            assertThat(answerTo("readinessProbe", pod)).isEqualTo(503);
        }
        network.name(0);
        assertThat(answerTo("readinessProbe", 0)).isEqualTo(503);
        assertThat(answerTo("livenessProbe", 0)).isEqualTo(200);
        // From the second name on a cluster may begin: the third pod can call the two others.
        for (int i = 1; i < PODS; i++) {
            network.name(i);
        }
        print("from the last name to a cluster", untilReady(SECONDS));
        assertThat(service.execute(0, "CREATE TABLE t(id INTEGER)")).startsWith("200");
    }

    @AfterAll
    static void end() {
        PODS_BY_INDEX.forEach(Pod::kill);
        if (network != null) {
            network.close();
        }
    }

    @Test
    void allAddressesMayChangeAtOnceAlsoToThoseOfOthers() throws IOException {
        network.rotate();

        print("from new addresses for all to the next write", untilAllWrite());
    }

    /** Packets to the old address are lost. */
    @Test
    void aNodeIsFoundAgainWhoseNameWasUnknownForAWhile() throws IOException {
        for (int pod = 0; pod < PODS; pod++) {
            network.unname(pod);
            network.move(pod, network.free());
            int other = (pod + 1) % PODS;
            until("the others go on", SECONDS, () -> service.takesWrite(other));
            network.name(pod);

            print("from its name to the next write", untilAllWrite());
        }
    }

    @Test
    void allPodsMayBeReplacedAtOnce() throws IOException {
        PODS_BY_INDEX.forEach(Pod::kill);
        network.rotate();
        for (Pod pod : PODS_BY_INDEX) {
            pod.start();
        }

        print("from the start of all", untilReady(TIMEOUT));
        untilAllWrite();
    }

    /** Restarts the pods as {@code roll.sh} does: the last pod first, and each next one when the previous is ready. */
    @Test
    void noReadyNodeRefusesAWriteDuringARollingRestart() throws Exception {
        untilReady(TIMEOUT);
        for (int pod = 0; pod < PODS; pod++) {
            service.add(pod);
        }
        service.write(4);
        for (int pod = PODS - 1; pod >= 0; pod--) {
            replace(pod);
        }
        service.finish();

        System.out.println(service.done() + " writes during the rolling restart, refused: "
                + service.refused().size());
        assertThat(service.refused()).isEmpty();
        assertThat(service.query(0, "SELECT count(DISTINCT id) = " + service.done() + " FROM t WHERE id > 0"))
                .contains("[[1]]");
    }

    /** Simulates {@code kubectl scale --replicas=4} while the file still says three. */
    @Test
    void aFurtherPodIsTakenIn() throws Exception {
        untilReady(TIMEOUT);
        Pod fourth = pod(PODS);
        network.name(PODS);
        fourth.start();
        until("it is ready", TIMEOUT, () -> probe("readinessProbe", PODS) == 200);
        until("it votes", SECONDS, () -> service.members(0).matches(".*\"nodeId\":3,\"role\":\"VOTER\".*"));

        assertThat(service.removeMember(0, PODS)).isEqualTo(200);
        fourth.terminate();
        fourth.start();
        until("it is a member again, with its old volume", TIMEOUT, () -> probe("readinessProbe", PODS) == 200);

        assertThat(service.removeMember(0, PODS)).isEqualTo(200);
        PODS_BY_INDEX.remove(fourth);
        fourth.terminate();
        assertThat(service.members(0)).doesNotContain("\"nodeId\":3");
    }

    @Test
    void whoeverIsLeftAfterALostMajorityTakesInTheOthers() throws Exception {
        untilReady(TIMEOUT);
        assertThat(service.execute(0, "CREATE TABLE kept(id)")).startsWith("200");
        PODS_BY_INDEX.forEach(Pod::kill);
        PODS_BY_INDEX.get(0).recover();
        for (Pod pod : PODS_BY_INDEX) {
            if (pod.index > 0) {
                FileSystemUtils.deleteRecursively(DIRECTORY.resolve("data-" + pod.index));
                Files.createDirectory(DIRECTORY.resolve("data-" + pod.index));
            }
            pod.start();
        }

        untilReady(TIMEOUT);
        until("all vote", SECONDS, () -> service.members(0).split("\"role\":\"VOTER\"", -1).length == PODS + 1);
        assertThat(service.query(2, "SELECT count(*) FROM kept")).contains("[[0]]");
    }

    private static Pod pod(int index) throws IOException {
        Path toml = example.prepare(DIRECTORY.resolve("config-" + index), DIRECTORY.resolve("data-" + index));
        Pod pod = new Pod(index, network.namespace(index), toml, DIRECTORY.resolve(index + ".log"));
        PODS_BY_INDEX.add(pod);
        return pod;
    }

    private static void replace(int pod) throws Exception {
        CompletableFuture.delayedExecutor(PROPAGATION.toMillis(), TimeUnit.MILLISECONDS)
                .execute(() -> service.remove(pod));
        if (!Boolean.getBoolean("kubernetes.withoutPreStop")) {
            List<String> command = ((List<?>) example.container("lifecycle.preStop.exec.command"))
                    .stream().map(String::valueOf).toList();
            assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
        }
        PODS_BY_INDEX.get(pod).terminate();
        network.move(pod, network.free());
        PODS_BY_INDEX.get(pod).start();
        until("pod " + pod + " is ready", TIMEOUT, () -> probe("readinessProbe", pod) == 200);
        service.add(pod);
    }

    private static long untilReady(Duration patience) {
        return until("all pods are ready", patience, () -> {
            for (int pod = 0; pod < PODS; pod++) {
                if (probe("readinessProbe", pod) != 200) {
                    return false;
                }
            }
            return true;
        });
    }

    private static long untilAllWrite() {
        return until("each node takes writes", SECONDS, () -> {
            for (int pod = 0; pod < PODS; pod++) {
                if (!service.takesWrite(pod)) {
                    return false;
                }
            }
            return true;
        });
    }

    private static int probe(String name, int pod) {
        return service.get(pod, String.valueOf(example.container(name + ".httpGet.path")));
    }

    /** Repeats a probe that times out, as Kubernetes does, and returns the status of the first answer. */
    private static int answerTo(String name, int pod) {
        return await("pod " + pod + " answers its " + name)
                .atMost(SECONDS)
                .pollDelay(Duration.ZERO)
                .until(() -> probe(name, pod), status -> status != ClientService.NO_ANSWER);
    }

    private interface Condition {
        boolean holds() throws IOException;
    }

    /** Waits for the condition, and returns how many milliseconds that took. */
    private static long until(String what, Duration patience, Condition condition) {
        long start = System.nanoTime();
        await(what)
                .conditionEvaluationListener(new PrintsPodsOnTimeout())
                .atMost(patience)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .until(() -> {
                    for (Pod pod : PODS_BY_INDEX) {
                        assertThat(pod.runs())
                                .as("pod %d runs: %s", pod.index, pod.said())
                                .isTrue();
                    }
                    try {
                        return condition.holds();
                    } catch (IOException noAnswer) {
                        return false;
                    }
                });
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
    }

    private static final class PrintsPodsOnTimeout implements ConditionEvaluationListener<Object> {
        @Override
        public void conditionEvaluated(EvaluatedCondition<Object> condition) {}

        @Override
        public void onTimeout(TimeoutEvent event) {
            PODS_BY_INDEX.forEach(pod -> System.out.println("The log of pod " + pod.index + ":\n" + pod.said()));
        }
    }

    private static void print(String what, long millis) {
        System.out.println(what + ": " + millis + " ms");
    }
}
