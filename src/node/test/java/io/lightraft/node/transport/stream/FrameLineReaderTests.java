package io.lightraft.node.transport.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.lightraft.Seeds;
import io.lightraft.node.transport.frame.ProtocolException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FrameLineReaderTests {

    @Test
    void givesEveryLineWhateverPiecesTheyComeIn() throws IOException {
        long seed = Seeds.fresh();
        Random random = new Random(seed);
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            int length = random.nextInt(20) == 0 ? random.nextInt(200_000) : random.nextInt(100);
            lines.add(String.valueOf((char) ('a' + i % 26)).repeat(length));
        }
        byte[] text = (String.join("\n", lines) + "\n").getBytes(StandardCharsets.US_ASCII);
        InputStream pieces = new ByteArrayInputStream(text) {
            @Override
            public synchronized int read(byte[] b, int off, int len) {
                return super.read(b, off, Math.min(len, 1 + random.nextInt(20_000)));
            }
        };
        assertThat(read(pieces, 200_000)).as("seed %d", seed).isEqualTo(lines);
    }

    @Test
    void theLongestLineAllowedPassesAndOneByteMoreDoesNot() throws IOException {
        String longest = "x".repeat(1000);
        assertThat(read(stream(longest + "\n\n"), 1000)).containsExactly(longest, "");
        assertThatExceptionOfType(ProtocolException.class)
                .isThrownBy(() -> read(stream(longest + "x\n"), 1000))
                .withMessageContaining("longer than 1000 bytes");
    }

    @Test
    void anEndlessLineIsRefusedWithoutBeingHeld() {
        AtomicLong taken = new AtomicLong();
        InputStream endless = new InputStream() {
            @Override
            public int read() {
                taken.incrementAndGet();
                return 'x';
            }

            @Override
            public int read(byte[] into, int offset, int length) {
                Arrays.fill(into, offset, offset + length, (byte) 'x');
                taken.addAndGet(length);
                return length;
            }
        };
        FrameLineReader lines = new FrameLineReader(endless, 100_000, () -> {});
        assertThatExceptionOfType(ProtocolException.class).isThrownBy(lines::next);
        assertThat(taken).hasValueLessThan(120_000);
    }

    @Test
    void aLastLineWithoutItsEndIsDropped() throws IOException {
        assertThat(read(stream("whole\nhalf"), 100)).containsExactly("whole");
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static List<String> read(InputStream in, int maxLineBytes) throws IOException {
        FrameLineReader lines = new FrameLineReader(in, maxLineBytes, () -> {});
        List<String> read = new ArrayList<>();
        for (byte[] line = lines.next(); line != null; line = lines.next()) {
            read.add(new String(line, StandardCharsets.US_ASCII));
        }
        return read;
    }
}
