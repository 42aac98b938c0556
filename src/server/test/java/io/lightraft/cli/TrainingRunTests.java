package io.lightraft.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrainingRunTests {

    @ParameterizedTest
    @ValueSource(strings = {"abc", "", "1.5", "99999999999999999999"})
    void secondsThatAreNotANumberAreRefusedInOneLine(String seconds) throws IOException {
        ByteArrayOutputStream errors = new ByteArrayOutputStream();

        assertThat(new TrainingRun(new PrintStream(errors, true, UTF_8), List.of(seconds)).run())
                .isEqualTo(1);

        assertThat(errors.toString(UTF_8).lines())
                .containsExactly("train takes a number of seconds, but got \"" + seconds + "\"");
    }
}
