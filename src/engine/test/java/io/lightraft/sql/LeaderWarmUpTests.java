package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeaderWarmUpTests {

    @TempDir
    Path directory;

    @Test
    void commitsItsTransactionsAndLeavesNoFile() throws IOException {
        assertThat(LeaderWarmUp.run(directory)).isPositive();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void leavesNoFileWhenItsNodeStops() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> LeaderWarmUp.run(directory)).isInstanceOf(InterruptedIOException.class);
        } finally {
            Thread.interrupted();
        }
        assertThat(directory).isEmptyDirectory();
    }
}
