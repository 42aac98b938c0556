package io.lightraft.server.hrana;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class JsonTests {

    @Test
    void saysThatABodyIsNestedTooDeeply() throws InterruptedException {
        String body = "{\"batch\": {\"steps\": [{\"stmt\": {\"sql\": \"SELECT 1\"}, \"condition\": "
                + "{\"type\": \"not\", \"cond\": ".repeat(3_000)
                + "{\"type\": \"ok\", \"step\": 0}"
                + "}".repeat(3_000)
                + "}]}}";
        AtomicReference<Throwable> refusal = new AtomicReference<>();
        // Use the same kind of thread that handles requests.
        Thread thread = new DaemonThreads(NodeId.of(0), "http")
                .newThread(() ->
                        refusal.set(catchThrowable(() -> Json.readRequest(body.getBytes(StandardCharsets.UTF_8)))));
        thread.start();
        thread.join();
        assertThat(refusal.get())
                .isInstanceOf(HranaException.class)
                .hasMessageStartingWith("the body is nested more than 500 deep");
    }
}
