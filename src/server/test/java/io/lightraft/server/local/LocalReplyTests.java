package io.lightraft.server.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.transaction.protocol.TransactionStatus;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class LocalReplyTests {

    @Test
    void interruptedNodeThreadParksUntilTheProgramReadsAndKeepsItsInterrupt() throws Exception {
        LocalReply reply =
                new LocalReply(new LocalStream(null, () -> ReadOptions.DEFAULT), new Call(Deadline.NONE), false);
        reply.handOverInBatches();
        reply.row(new Object[] {new byte[1 << 20]}); // fills a batch
        FutureTask<Boolean> isStillInterrupted = new FutureTask<>(() -> {
            Thread.currentThread().interrupt();
            reply.end(null, TransactionStatus.NONE);
            return Thread.interrupted();
        });
        Thread node = new Thread(isStillInterrupted);
        node.start();
        try {
            await().until(() -> node.getState() == Thread.State.WAITING && !node.isInterrupted());

            reply.awaitBegin();

            assertThat(isStillInterrupted.get(1, TimeUnit.MINUTES)).isTrue();
        } finally {
            reply.cutOff();
        }
    }
}
