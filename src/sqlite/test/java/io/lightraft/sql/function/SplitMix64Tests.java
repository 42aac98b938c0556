package io.lightraft.sql.function;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SplitMix64Tests {

    /** The expected values come from the authors' own C program. */
    @ParameterizedTest
    @CsvSource({"0, -2152535657050944081, 7960286522194355700", "1234567, 6457827717110365317, 3203168211198807973"})
    void givesTheSequenceThatWasPublished(long seed, long first, long second) {
        SplitMix64 random = new SplitMix64(seed);
        assertThat(random.nextLong()).isEqualTo(first);
        assertThat(random.nextLong()).isEqualTo(second);
    }

    /** Earlier releases used Java 17's SplittableRandom, and their entries must still be applied the same way. */
    @ParameterizedTest
    @ValueSource(longs = {0, 1, -1, Long.MIN_VALUE, 0x123456789ABCDEFL})
    void givesWhatJava17Gives(long seed) {
        SplitMix64 ours = new SplitMix64(seed);
        SplittableRandom java = new SplittableRandom(seed);
        for (int length = 0; length < 40; length++) {
            byte[] blob = new byte[length];
            byte[] wanted = new byte[length];
            ours.nextBytes(blob);
            java.nextBytes(wanted);
            assertThat(blob).isEqualTo(wanted);
            assertThat(ours.nextLong()).isEqualTo(java.nextLong());
        }
    }
}
