package io.lightraft.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.TestOutput;
import io.lightraft.common.HowTo;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Member;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;

@ExtendWith(TestOutput.class)
class FileComparisonTests {

    private static final int TIMEOUT_TICKS = 5;

    private final List<Member> file = List.of(at(0), at(1), at(2));
    private final Members members = new Members(file, file.subList(0, 2), HowTo.SERVER);
    private final FileComparison comparison = new FileComparison(members, 1, TIMEOUT_TICKS);

    private static Member at(int node) {
        return new Member(NodeId.of(node), "host:1" + node, "host:2" + node, "host:3" + node);
    }

    private void ticks(int count) {
        for (int i = 0; i < count; i++) {
            comparison.tick();
        }
    }

    @Test
    void whatStaysDifferentIsToldOnce(CapturedOutput output) {
        ticks(3 * TIMEOUT_TICKS);
        assertThat(output).containsOnlyOnce("node 2 is configured but is not a member");
    }

    /** Embedded nodes are added automatically, one after another, so a brief difference is normal. */
    @Test
    void whatIsSettledSoonIsNot(CapturedOutput output) {
        ticks(TIMEOUT_TICKS - 1);
        members.replaced(file);
        ticks(3 * TIMEOUT_TICKS);
        assertThat(output).doesNotContain("differs from the cluster");
    }
}
