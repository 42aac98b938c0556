package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.ReplicaException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeaderWarmUpTests {

    @TempDir
    Path directory;

    @Test
    void commitsItsTransactionsAndLeavesNoFile() throws Exception {
        assertThat(LeaderWarmUp.run(directory, 2)).isEqualTo(6);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void leavesNoFileWhenItsNodeStops() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> LeaderWarmUp.run(directory, 2))
                    .isInstanceOfAny(InterruptedException.class, ReplicaException.class);
        } finally {
            Thread.interrupted();
        }
        assertThat(directory).isEmptyDirectory();
    }
}
