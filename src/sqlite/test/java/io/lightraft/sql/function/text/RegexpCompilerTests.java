package io.lightraft.sql.function.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegexpCompilerTests {

    /** RE2/J handles these letters correctly on every JDK, so it can be the reference. */
    private static final List<String> PARTS = List.of(
            "a B k ä Ä ж Σ ς 中 \\xe4 \\x{416} \\344 \\w \\d \\pL . ^ $ | * + ? {2} {1,2} { } ( ( ) ) (?: (?i) (?i) (?i: (?-i) (?P<n> [ [ [^ ] ] - а-я [ä-ö] [^äa-c] [-é] []é] [:alpha:] \\Q \\E \\\\ \\- \\]"
                    .split(" "));

    private static final String LETTERS = "aAbBkK\u212AäÄéÉжЖσΣς中1-]^[ ";

    private static String outcome(Function<String, Pattern> compiler, String pattern, String text) {
        try {
            return compiler.apply(pattern).matcher(text).replaceAll("<$0>");
        } catch (PatternSyntaxException e) {
            return "invalid";
        }
    }

    @Tag("thorough")
    @Test
    void keepsTheMeaningOfGeneratedPatterns() {
        Random random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            StringBuilder pattern = new StringBuilder(random.nextBoolean() ? "(?i)" : "");
            random.ints(1 + random.nextInt(6), 0, PARTS.size()).forEach(part -> pattern.append(PARTS.get(part)));
            if (pattern.toString().matches(".*-(中|\\\\Q).*")) {
                continue; // such a range has letters that make the reference loop
            }

            assertThat(outcome(RegexpCompiler::compile, pattern.toString(), LETTERS))
                    .as("seed 1, pattern %s", pattern)
                    .isEqualTo(outcome(Pattern::compile, pattern.toString(), LETTERS));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "(?i)\\x{1c80}, В", // RE2/J alone never returns
        "(?i)[\\x{100}-\\x{ffff}], k",
        "(?i)[[:lower:]é], A",
        "(?i)[[:upper:]é], a",
        "(?i)\\x{2c2f}, \u2C5F", // a pair that JDK 17 doesn't know
        "(?i)\\x{264}, \uA7CB"
    })
    void ignoresCaseByItsOwnTables(String pattern, String text) {
        assertThat(RegexpCompiler.compile(pattern).matches(text)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(a{200}){200}",
                "(?:(?:[)]{50}){50}){50}",
                "(a{200}\\Q)\\E){200}",
                "a{200}(?i){200}",
                "a{200}\\Q\\E{200}",
                "(a{200}|b){1,200}?"
            })
    void refusesNestedRepetitionsThatWouldFillTheHeap(String pattern) {
        assertThatThrownBy(() -> RegexpCompiler.compile(pattern)).hasMessageContaining("too large");
    }
}
