package io.lightraft.jdbc.hrana;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineInputTests {

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5, 100})
    void readsLinesAndBytesWhereverTheBufferEnds(int bufferBytes) throws IOException {
        LineInput in =
                new LineInput(new ByteArrayInputStream("first\r\n\r\nXlast\ncut".getBytes(ISO_8859_1)), bufferBytes);

        assertThat(in.line()).isEqualTo("first");
        assertThat(in.line()).isEmpty();
        assertThat(in.read()).isEqualTo('X');
        assertThat(in.line()).isEqualTo("last");
        assertThatThrownBy(in::line).isInstanceOf(EOFException.class);
    }
}
