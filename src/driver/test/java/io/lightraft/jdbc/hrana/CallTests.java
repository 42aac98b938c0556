package io.lightraft.jdbc.hrana;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A call may take several requests, as a batch does. */
class CallTests {

    @Test
    void aCancelBetweenTwoRequestsStopsTheSecondAndLeavesTheConnectionOpen() throws Exception {
        AtomicBoolean closed = new AtomicBoolean();
        Call call = new Call(Deadline.NONE);
        call.runsOn(() -> closed.set(true));
        call.markAnswered();

        call.cancel();

        assertThatThrownBy(() -> call.runsOn(() -> closed.set(true))).hasMessage("cancelled");
        assertThat(closed).isFalse();
    }
}
