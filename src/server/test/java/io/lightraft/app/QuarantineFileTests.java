package io.lightraft.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.health.StateRecord;
import io.lightraft.node.snapshot.SnapshotFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class QuarantineFileTests {

    @TempDir
    Path directory;

    @Test
    void theReasonOutlivesTheProcess() throws IOException {
        Path file = directory.resolve("lightraft-0.quarantine");
        StateRecord record = StateRecord.in(SnapshotFiles.open(directory.resolve("snapshots")));
        assertThat(QuarantineFile.open(file, record).reason()).isNull();
        QuarantineFile.keep(file, "its state differs");

        assertThat(QuarantineFile.open(file, record).reason()).isEqualTo("its state differs");
        assertThat(directory).isDirectoryNotContaining("glob:**.part");

        Files.writeString(file, ""); // as older releases may have left it
        assertThat(QuarantineFile.open(file, record).reason()).contains("not recorded");
    }
}
