package io.lightraft.jdbc.value;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests the methods that programs call on a {@code Blob} or {@code Clob}. */
class MemoryLobTests {

    @Test
    void moreThanThereIsGivesTheRest() throws Exception {
        MemoryBlob blob = new MemoryBlob(new byte[] {1, 2, 3});
        MemoryClob clob = new MemoryClob("abc");
        for (int length : new int[] {2, 3, Integer.MAX_VALUE}) {
            assertThat(blob.getBytes(2, length)).containsExactly(2, 3);
            assertThat(clob.getSubString(2, length)).isEqualTo("bc");
        }
        assertThat(blob.getBinaryStream(2, Long.MAX_VALUE)).hasBinaryContent(new byte[] {2, 3});
        assertThat(clob.getCharacterStream(2, Long.MAX_VALUE).read()).isEqualTo('b');
    }
}
