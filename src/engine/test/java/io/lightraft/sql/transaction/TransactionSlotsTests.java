package io.lightraft.sql.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.node.api.ReplicaException;
import io.lightraft.sql.transaction.leader.Slot;
import io.lightraft.sql.transaction.protocol.TransactionRequest.Purpose;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TransactionSlotsTests {

    private static final Duration MINUTE = Duration.ofMinutes(1);

    @Test
    void aTransactionBeyondTheLimitGetsTheNextFreeSlot() throws Exception {
        TransactionSlots slots = new TransactionSlots(/* interactiveWait= */ MINUTE);
        List<Slot> all = takeAll(slots);
        FutureTask<Slot> next = new FutureTask<>(() -> slots.take(Purpose.INTERACTIVE, MINUTE));
        Thread client = new Thread(next);
        client.start();
        await().until(() -> client.getState() == Thread.State.TIMED_WAITING);

        all.get(0).free();

        next.get();
        assertThat(slots.taken()).isEqualTo(all.size());
    }

    @Test
    void itIsRefusedAfterTheShorterOfItsTimeoutAndTheWait() {
        TransactionSlots patient = new TransactionSlots(/* interactiveWait= */ Duration.ofDays(1));
        TransactionSlots brief = new TransactionSlots(/* interactiveWait= */ Duration.ofMillis(1));
        takeAll(patient);
        takeAll(brief);

        assertThatThrownBy(() -> patient.take(Purpose.INTERACTIVE, Duration.ofMillis(1)))
                .isInstanceOf(ReplicaException.Busy.class)
                .hasMessageContaining("limit of 256 open transactions");
        assertThatThrownBy(() -> brief.take(Purpose.INTERACTIVE, Duration.ofDays(1)))
                .isInstanceOf(ReplicaException.Busy.class);
    }

    private static List<Slot> takeAll(TransactionSlots slots) {
        return Stream.generate(() -> slots.take(Purpose.INTERACTIVE, MINUTE))
                .limit(256)
                .toList();
    }
}
