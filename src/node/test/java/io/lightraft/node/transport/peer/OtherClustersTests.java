package io.lightraft.node.transport.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OtherClustersTests {

    private long nanos = Long.MAX_VALUE - 5;
    private final OtherClusters others = new OtherClusters(() -> nanos);

    @Test
    void namesWhoeverAsksWithDataOfAnotherCluster() {
        assertThat(others.alarm()).isNull();
        others.called(3);
        others.called(1);
        assertThat(others.alarm()).startsWith("node 0, node 2: data from a different cluster");
    }

    @Test
    void forgetsANodeThatHasJoinedOrAsksNoMore() {
        others.called(1);
        others.called(2);
        others.calledFromOwnCluster(1);
        assertThat(others.alarm()).startsWith("node 1: ");
        nanos += TimeUnit.SECONDS.toNanos(61);
        assertThat(others.alarm()).isNull();
    }
}
