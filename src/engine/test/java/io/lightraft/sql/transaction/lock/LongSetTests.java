package io.lightraft.sql.transaction.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LongSetTests {
    @Test
    void behavesAsAListWithoutDuplicates() {
        for (long seed : Seeds.upTo(200)) {
            Random random = new Random(seed);
            LongSet set = new LongSet();
            List<Long> list = new ArrayList<>();
            int ascending = random.nextInt(100);
            for (int step = 0; step < 500; step++) {
                long value = step < ascending ? step : random.nextInt(300) - 100L;
                if (random.nextInt(4) == 0 && !list.isEmpty()) {
                    assertThat(set.removeLast()).as("seed %d", seed).isEqualTo(list.remove(list.size() - 1));
                } else {
                    assertThat(set.add(value)).as("seed %d", seed).isEqualTo(!list.contains(value) && list.add(value));
                }
                long wanted = random.nextInt(300) - 100L;
                assertThat(set.positionOf(wanted)).as("seed %d", seed).isEqualTo(list.indexOf(wanted));
            }
        }
    }
}
