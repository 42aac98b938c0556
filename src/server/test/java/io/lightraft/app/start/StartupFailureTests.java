package io.lightraft.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.lightraft.app.Node;
import io.lightraft.app.NodeOptions;
import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.app.config.StartupException;
import io.lightraft.app.config.TestCluster;
import io.lightraft.common.HostPort;
import io.lightraft.common.HowTo;
import io.lightraft.server.RequestMemory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.BeanCreationException;

class StartupFailureTests {

    private static final NodeConfig NODE = TestCluster.of(1).nodes().get(0);

    /** Stands for the exceptions that each part of Lightraft defines for itself. */
    private static final class StorageBelongsToOthers extends RuntimeException {
        StorageBelongsToOthers(String message) {
            super(message);
        }
    }

    @Test
    void whatAPartOfLightraftSaysIsToldWithoutSpringsWrapping() {
        Throwable failure = new BeanCreationException(
                "bean x",
                new IllegalStateException("wrapped", new StorageBelongsToOthers("data/x-0.raft belongs to\n  y")));

        assertThat(StartupFailure.of(failure, NODE))
                .isEqualTo(new StartupFailure("node 0 can't start: data/x-0.raft belongs to y", false));
    }

    @Test
    void aStartupExceptionIsToldAsItIs() {
        assertThat(StartupFailure.of(new BeanCreationException("x", new StartupException("no such thing")), NODE))
                .isEqualTo(new StartupFailure("no such thing", false));
    }

    @Test
    void anInputOutputErrorIsToldWithoutAStackTrace() {
        assertThat(StartupFailure.of(new IllegalStateException(new IOException("disk on fire")), NODE))
                .isEqualTo(new StartupFailure("node 0 can't start: disk on fire", false));
    }

    /** The message of these exceptions is only the path. */
    @Test
    void aFileThatCantBeUsedIsToldWithWhatIsWrongWithIt() {
        assertThat(List.of(
                                new AccessDeniedException("x.key"),
                                new NoSuchFileException("x.key"),
                                new NotDirectoryException("x.key"))
                        .stream()
                        .map(failure -> StartupFailure.of(failure, NODE).line()))
                .containsExactly(
                        "node 0 can't start: permission denied: x.key",
                        "node 0 can't start: no such file: x.key",
                        "node 0 can't start: java.nio.file.NotDirectoryException: x.key");
    }

    @Test
    void aDefectIsToldAsOne() {
        assertThat(StartupFailure.of(new IllegalStateException("x", new NullPointerException()), NODE))
                .isEqualTo(new StartupFailure(
                        "node 0 can't start: java.lang.NullPointerException: no reason given", true));
    }

    @Test
    @Tag("thorough")
    void aPortThatIsTakenWhileTheNodeStartsIsNoDefect() throws IOException {
        ClusterConfig cluster = TestCluster.of(1);
        NodeConfig node = cluster.nodes().get(0);
        for (HostPort port : List.of(node.http(), node.rpc())) {
            try (ServerSocket taken = new ServerSocket(port.port(), 1, InetAddress.getByName(port.host()))) {
                NodeOptions options = new NodeOptions(
                        1 << 30,
                        RequestMemory.ofHeap(1),
                        Set.of(NodeOptions.Port.values()),
                        version -> true,
                        HowTo.SERVER,
                        Map.of(),
                        cause -> {},
                        null);
                Throwable failure = catchThrowable(() -> new Node(cluster, node, options).start());

                assertThat(failure)
                        .as("with port %s taken", taken.getLocalPort())
                        .isNotNull();
                StartupFailure reported = StartupFailure.of(failure, node);
                assertThat(reported.line()).contains("a port of node 0 was taken");
                assertThat(reported.unexpected()).isFalse();
            }
        }
    }
}
