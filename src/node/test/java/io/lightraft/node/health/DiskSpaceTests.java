package io.lightraft.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.TestOutput;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;

@ExtendWith(TestOutput.class)
class DiskSpaceTests {

    private final List<String> reported = new ArrayList<>();
    private final DiskSpace disk = new DiskSpace((shortage, workerWaits) -> reported.add(shortage + " " + workerWaits));

    @Test
    void aWorkerThatTriesAgainAndAgainFillsNoLog(CapturedOutput log) {
        assertThat(disk.awaitDiskSpace("no room to apply entry 7", true)).isTrue();
        for (int i = 0; i < 3; i++) {
            disk.low("disk full");
            disk.low(null);
        }
        assertThat(log).doesNotContain("accepts writes").doesNotContain("refuses writes");
        assertThat(reported).containsExactly("no room to apply entry 7 true");

        disk.low("disk full");
        disk.diskSpaceFound();
        assertThat(log).containsOnlyOnce("disk full. As the leader, this node refuses writes");
        disk.low(null);
        assertThat(log).containsOnlyOnce("disk space is free again");
        assertThat(reported).containsExactly("no room to apply entry 7 true", "disk full false", "null false");
    }
}
