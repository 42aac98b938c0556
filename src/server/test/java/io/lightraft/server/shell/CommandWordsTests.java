package io.lightraft.server.shell;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandWordsTests {

    private static final int LENGTH = 200_000;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            "  | a     | a
            "  | \\"   | "
            "  | a\\\\ | a\\
            '  | a"    | a"
            `` | a     | a
            """)
    void aWordMayBeLong(String quote, String typed, String meant) {
        assertThat(CommandWords.of("set " + quote + typed.repeat(LENGTH) + quote + " end"))
                .containsExactly("set", meant.repeat(LENGTH), "end");
    }
}
