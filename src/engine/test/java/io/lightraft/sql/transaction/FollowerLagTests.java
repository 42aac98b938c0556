package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.Replicator;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class FollowerLagTests {

    private boolean isLeaderAhead = true;
    private long appliedIndex = 7;

    private final FollowerLag lag = new FollowerLag(
            (Replicator<?>) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {Replicator.class},
                    (proxy, method, arguments) -> isLeaderAhead),
            () -> appliedIndex);

    /** An entry that is applied after some checks, without taking their time. */
    private static final class Entry extends CompletableFuture<Long> {
        private final int slowChecks;
        private int checks;

        Entry(int slowChecks) {
            this.slowChecks = slowChecks;
        }

        @Override
        public Long get(long timeout, TimeUnit unit) throws TimeoutException {
            if (++checks <= slowChecks) {
                throw new TimeoutException();
            }
            return 0L;
        }
    }

    private boolean givesUpOn(Entry entry) {
        return lag.delays(entry, Deadline.in(Duration.ofMinutes(1)));
    }

    @Test
    void aWriteThatIsAsSlowOnTheLeaderIsWaitedFor() {
        isLeaderAhead = false;

        assertThat(givesUpOn(new Entry(3))).isFalse();
    }

    @Test
    void onlyTheFirstWaitHasToFindOutThatTheNodeIsStuck() {
        Entry first = new Entry(3);
        Entry second = new Entry(3);

        assertThat(givesUpOn(first)).isTrue();
        assertThat(givesUpOn(second)).isTrue();

        assertThat(first.checks).isEqualTo(1);
        assertThat(second.checks).isZero();
    }

    @Test
    void aNodeThatAppliesEntriesAgainIsWaitedFor() {
        assertThat(givesUpOn(new Entry(3))).isTrue();

        appliedIndex++;

        assertThat(givesUpOn(new Entry(0))).isFalse();
    }
}
