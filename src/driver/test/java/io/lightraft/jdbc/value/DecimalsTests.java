package io.lightraft.jdbc.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DecimalsTests {

    @Test
    void aDecimalOfUpTo15DigitsComesBackFromItsDouble() {
        long seed = Seeds.fresh();
        Random random = new Random(seed);
        for (int i = 0; i < 20_000; i++) {
            BigDecimal decimal = BigDecimal.valueOf(random.nextLong(), random.nextInt(-25, 40))
                    .round(new MathContext(random.nextInt(1, Decimals.DIGITS + 1)))
                    .stripTrailingZeros();
            assertThat(Decimals.shortest(Double.parseDouble(decimal.toString())))
                    .as("seed %d", seed)
                    .isEqualTo(decimal);
        }
    }

    @Test
    void otherDoublesGetTheDigitsThatTheyNeed() {
        assertThat(Decimals.shortest(0.1 + 0.2)).isEqualTo("0.30000000000000004");
        assertThat(Decimals.shortest(2e23)).isEqualTo("2E+23");
        assertThat(Decimals.shortest(-0.0)).isEqualTo("0");
    }
}
