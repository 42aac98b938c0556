package io.lightraft.sql.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.ChildJvm;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class NativeMemoryTests {
    private static final int MIB = 1 << 20;

    /** Takes 100 MiB in the heap and 100 MiB outside, and prints the growth that it measures. */
    static final class Probe {
        private static final List<ByteBuffer> kept = new ArrayList<>();

        public static void main(String[] args) {
            long before = NativeMemory.bytes();

            for (int i = 0; i < 1600; i++) {
                kept.add(ByteBuffer.allocate(MIB / 16));
                kept.add(ByteBuffer.allocateDirect(MIB / 16));
            }
            System.out.println((NativeMemory.bytes() - before) / MIB);
        }
    }

    @Tag("thorough")
    @ParameterizedTest
    @ValueSource(strings = {"-XX:+UseSerialGC", "-XX:+UseG1GC"})
    void withALargeInitialHeapOnlyGrowthOutsideItCounts(String collector) throws Exception {
        Process probe = new ProcessBuilder(ChildJvm.java(
                        "-XX:-UseSerialGC",
                        collector,
                        "-Xms768m",
                        "-Xmx768m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Probe.class.getName()))
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();

        String grown = new String(probe.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(Integer.parseInt(grown.strip())).isBetween(60, 150);
    }
}
