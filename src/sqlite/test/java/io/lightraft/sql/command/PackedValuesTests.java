package io.lightraft.sql.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PackedValuesTests {
    @Test
    void everyValueComesBackAsItWasGiven() {
        for (long seed : Seeds.upTo(500)) {
            Random random = new Random(seed);
            List<@Nullable Object> given = new ArrayList<>();
            for (int left = random.nextInt(1000); left > 0; left--) {
                given.add(anyValue(random));
            }
            PackedValues.Builder packed = new PackedValues.Builder();
            given.forEach(packed::add);

            assertThat(packed.build()).as("seed %d", seed).isEqualTo(given).hasSameHashCodeAs(given);
        }
    }

    @Test
    void rowsDivideTheValuesEvenly() {
        PackedValues.Builder packed = new PackedValues.Builder();
        Arrays.<@Nullable Object>asList(1L, "a", null, 2.5).forEach(packed::add);

        assertThat(packed.buildRows(2)).isEqualTo(List.of(List.of(1L, "a"), Arrays.asList(null, 2.5)));
        assertThat(new PackedValues.Builder().buildRows(0)).isEmpty();
    }

    private static @Nullable Object anyValue(Random random) {
        return switch (random.nextInt(6)) {
            case 0 -> null;
            case 1 -> ((random.nextBoolean() ? 1L : -1L) << random.nextInt(64)) + random.nextInt(-1, 2);
            case 2 -> Double.longBitsToDouble(random.nextLong() << random.nextInt(64));
            case 3 -> new byte[random.nextInt(3)];
            default ->
                List.of("a", "\0", "é", "€", "😀", "\uD83D")
                        .get(random.nextInt(6))
                        .repeat(random.nextInt(50));
        };
    }
}
