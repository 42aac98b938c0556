package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LargeQueriesTests {

    private static final String SQL = "SELECT * FROM t WHERE id = ?";

    private final LargeQueries queries = new LargeQueries();

    @Test
    void aQueryThatIsGivenUpOnlyNowAndThenLosesNoAttempt() {
        for (int i = 0; i < 3; i++) {
            assertThat(skippedAfterFailure()).isZero();
            queries.succeeded(SQL);
        }
    }

    @Test
    void aQueryThatIsAlwaysGivenUpIsAttemptedEverMoreRarely() {
        assertThat(IntStream.generate(this::skippedAfterFailure).limit(9))
                .containsExactly(0, 1, 3, 7, 15, 31, 63, 100, 100);
    }

    @Test
    void otherQueriesAreNotAffected() {
        queries.gaveUp(SQL);
        queries.gaveUp(SQL);

        assertThat(queries.skips("SELECT 1")).isFalse();
    }

    private int skippedAfterFailure() {
        queries.gaveUp(SQL);
        int skipped = 0;
        while (queries.skips(SQL)) {
            skipped++;
        }
        return skipped;
    }
}
