package io.lightraft.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressLineTests {

    private static void report(PrintStream out) {
        try (ProgressLine line = new ProgressLine(out)) {
            List.of("10 of 30", "2", "30 of 30").forEach(line::show);
        }
        out.flush();
    }

    @Test
    void aFileGetsWholeLinesWithTheFirstAndTheLastText() {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        report(new PrintStream(file, true, UTF_8));

        assertThat(file.toString(UTF_8).replace(System.lineSeparator(), "\n"))
                .doesNotContain("\r")
                .startsWith("10 of 30\n")
                .endsWith("\n30 of 30\n");
    }

    @Test
    void aTerminalGetsOneLineThatEachTextCovers() {
        StringWriter terminal = new StringWriter();
        report(new TerminalStream(terminal, true));

        assertThat(terminal).hasToString("\r10 of 30\r2       \r30 of 30" + System.lineSeparator());
    }
}
