package io.lightraft.sql.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What saves memory on a long text gives the same answers as reading all of it. */
class LongTextTests {
    private static final List<String> PIECES =
            List.of("a", " ", ",", "(", ")", ";", "1.5", "'x;'", "x'00'", "[;]", "?1", ":n", "-", "--;\n", "/*;*/");

    @Test
    void tokensAreTheSameInAnyOrderOfAccess() {
        for (long seed : Seeds.upTo(100)) {
            Random random = new Random(seed);
            String text = anyText(random, 10_000);
            List<Token> expected = SqlLexer.tokens(text, 0, Integer.MAX_VALUE);

            List<Token> tokens = SqlLexer.tokens(text);

            assertThat(tokens).as("seed %d", seed).isInstanceOf(TokenList.class).isEqualTo(expected);
            assertThat(random.ints(500, 0, expected.size()))
                    .as("seed %d", seed)
                    .allMatch(at -> tokens.get(at).equals(expected.get(at)));
        }
    }

    @Test
    void statementsAreCountedAsTheyAreSplit() {
        for (long seed : Seeds.upTo(2000)) {
            String text = anyText(new Random(seed), 60);

            assertThat(StatementScanner.count(text))
                    .as("seed %d", seed)
                    .isEqualTo(Math.max(1, StatementScanner.split(text).size()));
        }
    }

    private static String anyText(Random random, int pieces) {
        return random.ints(pieces, 0, PIECES.size()).mapToObj(PIECES::get).collect(Collectors.joining());
    }
}
