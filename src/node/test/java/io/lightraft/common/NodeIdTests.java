package io.lightraft.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

class NodeIdTests {

    record Ids(NodeId one, List<NodeId> some) {}

    @Test
    void countsFromZeroWhereRaftCountsFromOne() {
        assertThat(NodeId.of(0).raftId()).isEqualTo(1);
        assertThat(NodeId.ofRaftId(3)).isEqualTo(NodeId.of(2));
    }

    @Test
    void isItsIndexInMessages() {
        assertThat(NodeId.names(List.of(NodeId.of(0), NodeId.of(2)))).isEqualTo("node 0, node 2");
        assertThat(NodeId.namesOfRaftIds(List.of(1L, 3L))).isEqualTo("node 0, node 2");
    }

    @Test
    void sortsAsANumber() {
        assertThat(Stream.of(10, 9).map(NodeId::of).sorted()).containsExactly(NodeId.of(9), NodeId.of(10));
    }

    @Test
    void isABareNumberInJson() {
        JsonMapper json = new JsonMapper();
        Ids ids = new Ids(NodeId.of(0), List.of(NodeId.of(1)));
        String text = "{\"one\":0,\"some\":[1]}";

        assertThat(json.writeValueAsString(ids)).isEqualTo(text);
        assertThat(json.readValue(text, Ids.class)).isEqualTo(ids);
    }
}
