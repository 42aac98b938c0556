package io.lightraft.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.common.NodeId;
import io.lightraft.load.DiskSpaceOnNodes.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The load is 3 MiB and can't be compressed, so it needs 9 MiB: in the log, in the database, and unpacked. */
class DiskSpaceOnNodesTests {

    private static final long MIB = 1 << 20;
    private static final Disk SELF = new Disk(NodeId.of(0), true, null);
    private static final Disk LARGE = new Disk(NodeId.of(1), true, 1000 * MIB);
    private static final Disk SMALL = new Disk(NodeId.of(2), true, 20 * MIB);

    @TempDir
    Path directory;

    private Path file;

    @BeforeEach
    void write() throws IOException {
        byte[] content = new byte[(int) (3 * MIB)];
        new Random(1).nextBytes(content);
        file = Files.write(directory.resolve("app.sqlite"), content);
    }

    private List<String> check(Disk... members) throws IOException {
        return new DiskSpaceOnNodes(() -> List.of(members)).check(file);
    }

    @Test
    void nodesWithoutRoomAreNamedWhileAMajorityGoesOn() throws Exception {
        assertThat(check(SELF, LARGE, SMALL))
                .singleElement()
                .asString()
                .contains("needs 9 MiB", "node 2 has too little free space", "no reads or writes");
        assertThat(check(SELF, LARGE, new Disk(NodeId.of(2), true, 30 * MIB))).isEmpty();
    }

    @Test
    void aLoadThatWouldEndAllWritesIsRefused() {
        assertThatThrownBy(() -> check(SELF, new Disk(NodeId.of(1), true, 0L), SMALL))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("the disk of node 1, node 2 has too little free space. Nothing was changed");
        assertThatThrownBy(() -> check(SELF, SMALL)).isInstanceOf(IOException.class);
    }

    @Test
    void learnersAndSilentMembersKeepNobodyFromLoading() throws Exception {
        assertThat(check(SELF, new Disk(NodeId.of(1), false, 0L), new Disk(NodeId.of(2), false, 0L)))
                .hasSize(1);
        assertThat(check(SELF, new Disk(NodeId.of(1), true, null), new Disk(NodeId.of(2), true, null)))
                .isEmpty();
    }

    @Test
    void whatCanBePackedNeedsLess() throws Exception {
        Files.write(file, new byte[(int) (3 * MIB)]);
        assertThat(check(SELF, LARGE, SMALL)).isEmpty();
    }
}
