package io.lightraft.common;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LargeFilesTests {

    @TempDir
    Path directory;

    @Test
    void aCopyHasEveryByteAndReplacesNothing() throws IOException {
        byte[] content = new byte[(17 << 20) + 1];
        new Random(1).nextBytes(content);
        Path file = directory.resolve("copy");

        LargeFiles.copy(new ByteArrayInputStream(content), file);

        assertThatThrownBy(() -> LargeFiles.create(file)).isInstanceOf(FileAlreadyExistsException.class);
        assertThat(Files.readAllBytes(file)).isEqualTo(content);
    }

    @Test
    void emptyingLeavesNothingAndCreatesNoFile() throws IOException {
        Path file = Files.write(directory.resolve("copy"), new byte[(33 << 20) + 1]);
        Path missing = directory.resolve("missing");

        LargeFiles.empty(file);
        LargeFiles.empty(missing);

        assertThat(file).isEmptyFile();
        assertThat(missing).doesNotExist();
    }

    @Test
    void aFileIsSyncedOnceInSixteenMebibytes() {
        Path missing = directory.resolve("missing");

        assertThatCode(() -> LargeFiles.syncIfDue(missing, 16 << 20, (32 << 20) - 1))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> LargeFiles.syncIfDue(missing, (32 << 20) - 1, 32 << 20))
                .isInstanceOf(NoSuchFileException.class);
    }
}
