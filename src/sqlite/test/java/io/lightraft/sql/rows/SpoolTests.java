package io.lightraft.sql.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.sql.connection.WorkMeter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpoolTests {

    private static final int MIB = 1 << 20;

    @TempDir
    Path directory;

    private static byte[] bytes(int count) {
        byte[] bytes = new byte[count];
        new Random(count).nextBytes(bytes);
        return bytes;
    }

    @Test
    void readsAnyRangeAndKeepsOnlyAMegabyteInTheHeap() throws IOException {
        byte[] all = bytes(3 * MIB + 5);
        int[] edges = {0, 1, MIB, 3 * MIB - 1, 3 * MIB, all.length};
        try (Spool spool = new Spool(directory.resolve("a"), new WorkMeter())) {
            spool.write(all[0]);
            spool.write(all, 1, all.length - 1);

            assertThat(spool.heapBytes()).isEqualTo(MIB);
            for (int from : edges) {
                for (int to : Arrays.stream(edges).filter(edge -> edge >= from).toArray()) {
                    byte[] read = spool.read(from, to - from).readAllBytes();
                    assertThat(Arrays.mismatch(read, 0, read.length, all, from, to))
                            .as("from %d to %d", from, to)
                            .isEqualTo(-1);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 7, MIB, 2 * MIB, 2 * MIB + 3})
    void goesOnFromWhereItWasCutOff(int kept) throws IOException {
        byte[] first = bytes(2 * MIB + 9);
        byte[] second = bytes(MIB + 1);
        byte[] expected = Arrays.copyOf(first, kept + second.length);
        System.arraycopy(second, 0, expected, kept, second.length);
        try (Spool spool = new Spool(directory.resolve("a"), new WorkMeter())) {
            spool.write(first);
            spool.truncate(kept);
            spool.write(second);

            assertThat(Arrays.mismatch(spool.read(0, spool.size()).readAllBytes(), expected))
                    .isEqualTo(-1);
        }
    }

    @Test
    void leavesNoFileAndOpensNoneOnceItIsClosed() throws IOException {
        Spool spool = new Spool(directory.resolve("a"), new WorkMeter());
        spool.write(bytes(MIB + 1));

        spool.close();

        assertThatThrownBy(() -> spool.write(bytes(MIB))).isInstanceOf(IOException.class);
        assertThat(directory).isEmptyDirectory();
    }
}
