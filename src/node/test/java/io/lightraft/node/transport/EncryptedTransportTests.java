package io.lightraft.node.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lightraft.common.HowTo;
import io.lightraft.common.tls.Tls;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes that share a secret, and outsiders that know everything but the secret. */
class EncryptedTransportTests {

    private static final String SECRET = "0123456789abcdef0123456789abcdef";

    @TempDir
    Path directory;

    @Tag("thorough")
    @Test
    void carriesFramesInOrderBetweenNodesWithOneSecret() throws Exception {
        try (TestNode one = TestNode.create(1, directory, Tls.of(SECRET, HowTo.SERVER));
                TestNode two = TestNode.create(2, directory, Tls.of(SECRET, HowTo.SERVER))) {
            TestNode.connect(one, two);
            await().until(() -> one.events.contains("connected 2") && two.events.contains("connected 1"));

            LongStream.range(0, 1000).forEach(number -> one.transport.send(2, TestNode.append(1, 2, number, 3000)));

            await().until(() -> two.received.size() == 1000);
            assertThat(two.received).extracting(TestNode::numberOf).isSorted();
        }
    }

    @Test
    void takesNothingFromANodeWithAnotherSecretOrWithoutOne() throws Exception {
        try (TestNode one = TestNode.create(1, directory, Tls.of(SECRET, HowTo.SERVER));
                TestNode stranger =
                        TestNode.create(2, directory, Tls.of(SECRET.toUpperCase(Locale.ROOT), HowTo.SERVER));
                TestNode open = TestNode.create(2, directory)) {
            one.start(List.of(one.peer(), stranger.peer()));
            stranger.start(List.of(one.peer(), stranger.peer()));
            open.start(List.of(one.peer(), open.peer()));

            await().until(() -> stranger.events.contains("unreachable 1") && open.events.contains("unreachable 1"));

            assertThat(one.events).doesNotContain("connected 2");
            assertThat(one.received).isEmpty();
        }
    }

    @Test
    void answersPlainTextWithNothingOfItsOwn() throws Exception {
        try (TestNode one = TestNode.create(1, directory, Tls.of(SECRET, HowTo.SERVER));
                Socket socket = new Socket("127.0.0.1", one.port())) {
            socket.getOutputStream()
                    .write("POST /raft/stream HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
            assertThat(answer).doesNotContain("lightraft", "cluster").doesNotContain(" 200");
        }
    }
}
