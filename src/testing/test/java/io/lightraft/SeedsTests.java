package io.lightraft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class SeedsTests {

    @Test
    void withoutACommitTheyBeginAtOne() {
        assertThat(Seeds.share(4, 100, Optional.empty())).containsExactly(1, 2, 3, 4);
    }

    @Test
    void theSmallestShareIsOneSeed() {
        assertThat(Seeds.share(3, 2, Optional.empty())).containsExactly(1);
    }

    @Test
    void aCommitAlwaysGetsTheSameSeedsAndAnotherGetsOthers() {
        long[] seeds = Seeds.share(2000, 25, Optional.of("efb3f3b6"));

        assertThat(seeds).hasSize(500).isEqualTo(Seeds.share(2000, 25, Optional.of("efb3f3b6")));
        assertThat(Seeds.share(2000, 25, Optional.of("631df082"))).doesNotContain(seeds);
    }
}
