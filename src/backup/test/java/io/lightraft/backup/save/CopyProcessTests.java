package io.lightraft.backup.save;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CopyProcessTests {

    private static final long MIB = 1 << 20;

    @Test
    void itTrustsAndReachesWhatTheNodeDoes() {
        List<String> ofNode = List.of(
                "-Xmx8g",
                "-Djavax.net.ssl.trustStore=ours.p12",
                "-Dcom.sun.management.jmxremote.port=9010",
                "-agentlib:jdwp=transport=dt_socket,address=5005");
        assertThat(CopyProcess.inherited(ofNode)).containsExactly("-Djavax.net.ssl.trustStore=ours.p12");
    }

    @Test
    void itTakesHalfOfTheFreeMemoryAtMostAndNoneWhereThereIsTooLittle() {
        assertThat(CopyProcess.heapMib(383 * MIB)).isZero();
        assertThat(CopyProcess.heapMib(400 * MIB)).isEqualTo(200);
        assertThat(CopyProcess.heapMib(Long.MAX_VALUE)).isEqualTo(512);
    }

    @Test
    void whatFilesTakeInAContainerIsFree(@TempDir Path cgroup) throws IOException {
        assertThat(FreeMemory.ofContainer(cgroup)).isEqualTo(Long.MAX_VALUE);
        Files.writeString(cgroup.resolve("memory.max"), "max\n");
        Files.writeString(cgroup.resolve("memory.current"), "900\n");
        Files.writeString(cgroup.resolve("memory.stat"), "anon 100\nfile 600\ninactive_file 500\n");
        assertThat(FreeMemory.ofContainer(cgroup)).isEqualTo(Long.MAX_VALUE);
        Files.writeString(cgroup.resolve("memory.max"), "1000\n");
        assertThat(FreeMemory.ofContainer(cgroup)).isEqualTo(600);
    }
}
