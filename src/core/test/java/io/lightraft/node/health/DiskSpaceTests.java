package io.lightraft.node.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

@ExtendWith(OutputCaptureExtension.class)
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
        assertThat(log).doesNotContain("takes writes").doesNotContain("takes no writes");
        assertThat(reported).containsExactly("no room to apply entry 7 true");

        disk.low("disk full");
        disk.diskSpaceFound();
        assertThat(log).containsOnlyOnce("disk full. While it leads, this node takes no writes");
        disk.low(null);
        assertThat(log).containsOnlyOnce("there is room on the disk again");
        assertThat(reported).containsExactly("no room to apply entry 7 true", "disk full false", "null false");
    }
}
