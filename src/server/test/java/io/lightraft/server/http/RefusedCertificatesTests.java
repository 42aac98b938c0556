package io.lightraft.server.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.TestOutput;
import io.lightraft.common.NodeId;
import io.lightraft.common.tls.Authority;
import io.lightraft.common.tls.Tls;
import io.lightraft.common.tls.TlsFiles;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.TestUsers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;

@ExtendWith(TestOutput.class)
class RefusedCertificatesTests {

    @TempDir
    private Path directory;

    /** A client that keeps retrying must not fill the log. But each port in the same process logs its own line. */
    @Test
    void aClientThatDoesNotTakeTheCertificateLeavesOneLineForEachPort(CapturedOutput log) throws Exception {
        TlsFiles node = new Authority().issue(directory.resolve("node"), UnaryOperator.identity());
        TlsFiles other = new Authority().issue(directory.resolve("other"), UnaryOperator.identity());
        SSLContext client = Tls.trusting(Objects.requireNonNull(other.ca()));
        for (int ports = 1; ports <= 2; ports++) {
            refuseFiveTimes(node, client, log, ports);
        }
    }

    /** A Kubernetes probe without {@code scheme: HTTPS} makes this mistake. */
    @Test
    void whoForgetsToEncryptIsToldSoAndLeavesNothingInTheLog(CapturedOutput log) throws Exception {
        TlsFiles files = new Authority().issue(directory, UnaryOperator.identity());
        try (ClientWatch clients = new ClientWatch();
                HttpListener listener = listener(files, clients)) {
            listener.start();
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), listener.port())) {
                socket.getOutputStream().write("GET /readyz HTTP/1.1\r\nHost: n\r\n\r\n".getBytes(US_ASCII));
                assertThat(new String(socket.getInputStream().readAllBytes(), US_ASCII))
                        .startsWith("HTTP/1.1 400 ")
                        .contains("requires TLS");
            }
        }
        assertThat(log).doesNotContain("WARN", "ERROR");
    }

    private static HttpListener listener(TlsFiles files, ClientWatch clients) throws Exception {
        BrowserGuard guard = new BrowserGuard(List.of(), List.of(), new TestStatus());
        return new HttpListener(
                new HttpListener.Binding("127.0.0.1", 0, Tls.of(files)),
                NodeId.of(0),
                guard,
                new Login(TestUsers.of(null)),
                clients,
                List.of());
    }

    private static void refuseFiveTimes(TlsFiles node, SSLContext client, CapturedOutput log, int lines)
            throws Exception {
        String line = "127.0.0.1 rejected this node's certificate";
        try (ClientWatch clients = new ClientWatch();
                HttpListener listener = listener(node, clients)) {
            listener.start();
            for (int i = 0; i < 5; i++) {
                assertThatThrownBy(() -> connect(client, listener.port())).isInstanceOf(IOException.class);
            }
            await().untilAsserted(
                            () -> assertThat(log.toString().split(line, -1)).hasSize(lines + 1));
        }
        assertThat(log.toString().split(line, -1)).hasSize(lines + 1);
    }

    private static void connect(SSLContext client, int port) throws IOException {
        try (Socket socket = client.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(1);
        }
    }
}
