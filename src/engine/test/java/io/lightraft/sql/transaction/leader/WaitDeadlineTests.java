package io.lightraft.sql.transaction.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.sql.transaction.protocol.RequestDeadline;
import io.lightraft.sql.transaction.protocol.TransactionRequest.TimeoutScope;
import io.lightraft.sql.transaction.protocol.TransactionTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WaitDeadlineTests {

    private static final RequestDeadline FIRST = new RequestDeadline(TransactionTime.SYSTEM, 1_000);

    @Test
    void workPostponesItByAtMostTheLimitOnWork() {
        WaitDeadline deadline = new WaitDeadline(FIRST, TimeoutScope.WAITS, Duration.ofNanos(500));

        deadline.worked(300);
        assertThat(deadline.get().nanoTime()).isEqualTo(1_300);

        deadline.worked(300);
        assertThat(deadline.get().nanoTime()).isEqualTo(1_500);
    }

    @Test
    void aClientsOwnDeadlineStays() {
        WaitDeadline deadline = new WaitDeadline(FIRST, TimeoutScope.WAITS_AND_WORK, Duration.ofNanos(500));

        deadline.worked(300);

        assertThat(deadline.get()).isEqualTo(FIRST);
    }
}
