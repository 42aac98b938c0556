package io.lightraft.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lightraft.node.api.ReplicaException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestMemoryTests {

    private static final int MIB = 1 << 20;

    private final RequestMemory memory = new RequestMemory(10 * MIB);

    @Test
    void aLongRequestWaitsUntilThereIsRoomAndNoLongerThanItsTimeout() throws Exception {
        try (RequestMemory.Share second = memory.share(Duration.ofMinutes(1))) {
            CompletableFuture<Void> waiting;
            try (RequestMemory.Share first = memory.share(Duration.ZERO)) {
                first.growTo(6 * MIB);
                try (RequestMemory.Share hasty = memory.share(Duration.ofMillis(10))) {
                    assertThatThrownBy(() -> hasty.growTo(6 * MIB)).isInstanceOf(ReplicaException.Busy.class);
                }
                waiting = CompletableFuture.runAsync(() -> second.growTo(6 * MIB));
                assertThat(waiting).isNotDone();
            }
            waiting.get(10, TimeUnit.SECONDS);
        }
        assertAllIsFree();
    }

    @Test
    void aRequestThatGrowsTakesOnlyWhatIsNew() {
        try (RequestMemory.Share growing = memory.share(Duration.ZERO)) {
            growing.growTo(4 * MIB);
            growing.growTo(10 * MIB);
            growing.growTo(5 * MIB);
        }
        assertAllIsFree();
    }

    @Test
    void twoRequestsThatGrowDoNotWaitForEachOther() throws Exception {
        Duration patience = Duration.ofMinutes(1);
        RequestMemory.Share first = memory.share(patience);
        RequestMemory.Share second = memory.share(patience);
        first.growTo(5 * MIB);
        second.growTo(5 * MIB);
        CompletableFuture<Void> one = CompletableFuture.runAsync(() -> growAndEnd(first));
        CompletableFuture<Void> other = CompletableFuture.runAsync(() -> growAndEnd(second));

        assertThat(Stream.of(one, other).filter(RequestMemoryTests::isDone)).hasSize(1);
        assertAllIsFree();
    }

    private static void growAndEnd(RequestMemory.Share share) {
        try (share) {
            share.growTo(8 * MIB);
        }
    }

    /** Waits for the request. Returns false if it was refused as busy. */
    private static boolean isDone(CompletableFuture<Void> request) {
        try {
            request.get(10, TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException busy) {
            assertThat(busy).hasCauseInstanceOf(ReplicaException.Busy.class);
            return false;
        } catch (InterruptedException | TimeoutException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void buffersOfUnknownLengthAreLimitedAndThenTakeTurns() {
        try (RequestMemory.Share many = memory.share(Duration.ZERO);
                RequestMemory.Share next = memory.share(Duration.ZERO);
                RequestMemory.Share last = memory.share(Duration.ZERO)) {
            many.bufferUpTo(40 * MIB);
            assertAllIsFree();

            next.bufferUpTo(MIB);
            next.growTo(10 * MIB);

            assertThatThrownBy(() -> last.bufferUpTo(MIB)).isInstanceOf(ReplicaException.Busy.class);
        }
        assertAllIsFree();
    }

    @Test
    void shortRequestsNeverWait() {
        try (RequestMemory.Share all = memory.share(Duration.ZERO);
                RequestMemory.Share small = memory.share(Duration.ZERO)) {
            all.growTo(10 * MIB);
            assertThatCode(() -> small.growTo(10_000)).doesNotThrowAnyException();
        }
    }

    @Test
    void aRequestThatNeverFitsIsToldSoAtOnce() {
        try (RequestMemory.Share huge = memory.share(Duration.ofMinutes(1))) {
            assertThatThrownBy(() -> huge.growTo(11 * MIB)).isInstanceOf(ReplicaException.Rejected.class);
        }
        assertAllIsFree();
    }

    private void assertAllIsFree() {
        try (RequestMemory.Share all = memory.share(Duration.ZERO)) {
            assertThatCode(() -> all.growTo(10 * MIB)).doesNotThrowAnyException();
        }
    }
}
