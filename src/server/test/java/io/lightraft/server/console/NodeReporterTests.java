package io.lightraft.server.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.common.NodeId;
import io.lightraft.node.api.LeaseReport;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.sql.Latencies;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class NodeReporterTests {

    private static final ReplicaStatus STATUS = new ReplicaStatus(
            NodeId.of(0),
            NodeRole.LEADER,
            7,
            NodeId.of(0),
            40,
            39,
            42,
            10,
            9,
            true,
            null,
            null,
            null,
            ReplicaStatus.Counts.NONE,
            List.of());

    /** A network disk can hang, and each console asks every node once a second. */
    @Test
    void nobodyWaitsForADiskThatHangsButTheFirst() throws Exception {
        CompletableFuture<NodeReporter.Findings> disk = new CompletableFuture<>();
        CountDownLatch hangs = new CountDownLatch(1);
        Supplier<NodeReporter.Findings> surroundings = () -> {
            hangs.countDown();
            return disk.join();
        };
        NodeReporter reporter = new NodeReporter(
                () -> STATUS, () -> LeaseReport.NONE, surroundings, new Latencies(), Path.of("x"), () -> 0, () -> 0);
        CompletableFuture<NodeReport> first = CompletableFuture.supplyAsync(() -> report(reporter));
        hangs.await();
        assertThatThrownBy(reporter::report).isInstanceOf(IOException.class);
        disk.complete(new NodeReporter.Findings(null, List.of(), null, null));
        assertThat(first.join().health()).isEqualTo("UP");
        assertThat(reporter.report().health()).isEqualTo("UP");
    }

    @Test
    void aRoleTravelsByItsNameAndOneOfALaterReleaseDoesNotSpoilTheReport() throws IOException {
        NodeReporter.Findings none = new NodeReporter.Findings(null, List.of(), null, null);
        NodeReporter reporter = new NodeReporter(
                () -> STATUS, () -> LeaseReport.NONE, () -> none, new Latencies(), Path.of("x"), () -> 0, () -> 0);
        JsonMapper json = new JsonMapper();
        String sent = json.writeValueAsString(reporter.report());

        assertThat(sent).contains("\"role\":\"LEADER\"");
        assertThat(json.readValue(sent, NodeReport.class).role()).isEqualTo(NodeRole.LEADER);
        NodeReport later = json.readValue(sent.replace("LEADER", "WITNESS"), NodeReport.class);
        assertThat(later.role()).isNull();
        assertThat(later.isUp()).isTrue();
    }

    private static NodeReport report(NodeReporter reporter) {
        try {
            return reporter.report();
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
