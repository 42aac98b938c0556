package io.lightraft.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringWriter;
import org.junit.jupiter.api.Test;

/** What a command prints can't control a terminal. */
class TerminalStreamTests {

    private final StringWriter terminal = new StringWriter();

    @Test
    void escapesControlCharactersWhereverTheWritesEnd() {
        byte[] bytes = "é\u001b]0;title\u0007 \u009b2J \u202e a\rb\tさ😀\r\n".getBytes(UTF_8);
        TerminalStream out = new TerminalStream(terminal, false);

        for (int split = 0; split <= bytes.length; split++) {
            terminal.getBuffer().setLength(0);
            out.write(bytes, 0, split);
            out.write(bytes, split, bytes.length - split);

            assertThat(terminal)
                    .as("split at %s", split)
                    .hasToString("é\\x1b]0;title\\x07 \\x9b2J \\u202e a\\rb\tさ😀\r\n");
        }
    }

    @Test
    void bytesThatAreNotUtf8CannotStartASequence() {
        new TerminalStream(terminal, false).writeBytes(new byte[] {(byte) 0x9b, '2', 'J'});

        assertThat(terminal).hasToString("\uFFFD2J");
    }

    @Test
    void onlyAProgressLineMayReturnToTheStartOfTheLine() {
        TerminalStream errors = new TerminalStream(terminal, true);

        errors.print("\r5 MiB");
        errors.print(" of a\rb");

        assertThat(terminal).hasToString("\r5 MiB of a\\rb");
    }
}
