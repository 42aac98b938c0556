package io.lightraft.server.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.tls.Authority;
import io.lightraft.common.tls.Tls;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class EncryptedSessionTests extends ListenerTestSupport {

    private Tls tls;
    private QueryListener listener;

    @BeforeEach
    void start() throws Exception {
        tls = Tls.of(new Authority().issue(directory.resolve("tls"), UnaryOperator.identity()));
        listener = listen(OPTIONS, NOBODY, tls.context().getSocketFactory());
    }

    @Test
    void goesLikeAPlainOne() throws Exception {
        try (NcClient client = NcClient.connect(listener.port(), tls.context().getSocketFactory())) {
            assertThat(client.ask("SELECT 7 AS a")).contains("| 7 |");
            client.send(".exit\n");
            client.readToEnd();
        }
    }

    @Tag("timing")
    @Test
    void aStopWaitsForNobodyWhoIsSilent() throws Exception {
        try (NcClient silent = NcClient.connect(listener.port(), tls.context().getSocketFactory())) {
            long start = System.nanoTime();
            listener.stop(GRACE);
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(GRACE.dividedBy(2));
            assertThat(silent.socket.isConnected()).isTrue();
        }
    }

    @Test
    void whoComesWithoutEncryptionIsToldHow() throws Exception {
        try (NcClient client = NcClient.dial(listener.port())) {
            client.send("SELECT 1;\n");
            assertThat(client.readToEnd()).contains("this port is encrypted. Connect with ncat --ssl");
        }
    }
}
