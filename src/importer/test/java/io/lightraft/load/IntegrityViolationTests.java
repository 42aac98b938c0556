package io.lightraft.load;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IntegrityViolationTests {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "row 7 missing from index NAME",
                "rowid not at end-of-record for row 7 of index NAME",
                "wrong # of entries in index NAME",
                "non-unique entry in index NAME",
                "index NAME stores an imprecise floating-point value for row 7"
            })
    void findsTheIndexWhateverItsName(String line) {
        for (String name : List.of("i", "row 1", "an index of mine", "two\nlines")) {
            IntegrityViolation violation = IntegrityViolation.parse(line.replace("NAME", name));

            assertThat(violation.index()).isEqualTo(name);
            assertThat(violation.message()).doesNotContain("7");
        }
    }
}
