package io.lightraft.server.hrana;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.common.NodeId;
import io.lightraft.sql.SingleNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClientStreamsTests {

    @Test
    void aStreamThatStoresTooMuchEndsNoOthers(@TempDir Path directory) {
        try (SingleNode node = new SingleNode(directory, 1);
                ClientStreams streams = new ClientStreams(node.database, NodeId.of(0))) {
            ClientStream modest = streams.take(null);
            streams.keep("modest", modest);
            ClientStream greedy = streams.take(null);
            greedy.store(1, " ".repeat(33 << 20));

            streams.keep("greedy", greedy);

            assertThat(streams.take("modest")).isSameAs(modest);
            assertThatThrownBy(() -> streams.take("greedy")).isInstanceOf(HranaException.class);
        }
    }
}
