package io.lightraft.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;

class ClientWatchTests {

    @Test
    void closingAnswersACheckThatWaitsForTheWatchThread() {
        MockHttpServletRequest request = new MockHttpServletRequest();
        request.setAttribute(ClientWatch.class.getName(), new org.apache.coyote.Request());
        Semaphore poll = new Semaphore(0);
        FutureTask<Boolean> isGone;
        try (ClientWatch clients = new ClientWatch()) {
            clients.watch(request, () -> {}, poll::acquireUninterruptibly);
            await().until(poll::hasQueuedThreads);
            isGone = new FutureTask<>(() -> clients.isGone(request));
            Thread asking = new Thread(isGone);
            asking.setDaemon(true);
            asking.start();
            await().until(() -> asking.getState() == Thread.State.WAITING);
        } finally {
            poll.release();
        }

        assertThat(isGone).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(false);
    }
}
