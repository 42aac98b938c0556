package io.lightraft.jdbc.hrana;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonReaderTests {

    /** Reads a value from input that arrives in pieces of the given size. */
    private static @Nullable Object read(byte[] json, int pieceBytes) throws IOException {
        return new JsonReader(new ByteArrayInputStream(json) {
                    @Override
                    public synchronized int read(byte[] bytes, int offset, int length) {
                        return super.read(bytes, offset, Math.min(length, pieceBytes));
                    }
                })
                .value();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 7, Integer.MAX_VALUE})
    void readsWrittenTextWhereverTheInputIsSplit(int pieceBytes) throws IOException {
        String mixed = "a\u00e9\u20ac\uD83D\uDE00\"\\\\\n\0\u001f\u00ff";
        for (String text : List.of("", "plain", "\"", "\u20ac".repeat(1_000), mixed, mixed.repeat(500))) {
            assertThat(read(new JsonWriter().string(text).bytes(), pieceBytes)).isEqualTo(text);
        }
    }

    @Test
    void readsAnEscapedSurrogatePair() throws IOException {
        assertThat(read("\"\\uD83D\\uDE00\"".getBytes(UTF_8), 1)).isEqualTo("\uD83D\uDE00");
    }

    @Test
    void readsIntegersAsLongAndOtherNumbersAsDouble() throws IOException {
        assertThat(read("[0,-12,1.0,1e2,-9e999,100000000000000000000]".getBytes(UTF_8), 3))
                .isEqualTo(List.of(0L, -12L, 1.0, 100.0, Double.NEGATIVE_INFINITY, 1e20));
    }

    @Test
    void readsEveryLongExactly() throws IOException {
        assertThat(read("[9223372036854775807,-9223372036854775808,9223372036854775808]".getBytes(UTF_8), 3))
                .isEqualTo(List.of(Long.MAX_VALUE, Long.MIN_VALUE, 0x1p63));
    }

    @Test
    void reportsAStringThatIsCutOff() {
        assertThatThrownBy(() -> read("\"abc".getBytes(UTF_8), 2)).isInstanceOf(EOFException.class);
    }
}
