package io.lightraft.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.Deadline;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RequestContextTests {

    private static final Duration WORK = Duration.ofMinutes(5);

    private static Duration commitTime(ReadOptions options) {
        return new RequestContext(new Session(), options, Deadline.in(options.timeout()), WORK).commitTime();
    }

    @Test
    void aCommitMayTakeLongerThanItsStatementUnlessTheClientHasSetTheLimit() {
        assertThat(commitTime(ReadOptions.DEFAULT)).isEqualTo(Duration.ofMinutes(10));
        assertThat(commitTime(new ReadOptions(ReadLevel.LINEARIZABLE, null, WORK)))
                .isEqualTo(WORK);
    }
}
