package io.lightraft.common.tomcat;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A port that silent clients have filled still answers others. */
class IdleConnectionsTests {

    private static final String GET = "GET / HTTP/1.1\r\nHost: n\r\n\r\n";
    private static final String WITHOUT_BODY = "POST / HTTP/1.1\r\nHost: n\r\nContent-Length: 9\r\n\r\n";
    private static final int FULL = 16;

    private final List<Socket> clients = new ArrayList<>();
    private final Semaphore slowAnswers = new Semaphore(0);
    private TomcatPort server;

    private void start(int connections, int threads) throws IOException {
        server = new TomcatPort("127.0.0.1", 0, 64 << 10, protocol -> {
            protocol.setMaxConnections(connections);
            protocol.setMaxThreads(threads);
            protocol.setConnectionTimeout(50_000);
        });
        DrainBodyValve.install(server); // as on the http port, so that closing lingers
        server.add("/", new HttpServlet() {
            @Override
            protected void service(HttpServletRequest request, HttpServletResponse response) throws IOException {
                request.getInputStream().readAllBytes();
                if (request.getRequestURI().equals("/slow")) {
                    slowAnswers.acquireUninterruptibly();
                }
            }
        });
        server.start();
    }

    @AfterEach
    void stop() throws IOException {
        slowAnswers.release();
        for (Socket client : clients) {
            client.close();
        }
        server.close();
    }

    private Socket connect(String text) throws IOException {
        Socket client = new Socket("127.0.0.1", server.port());
        clients.add(client);
        client.setSoTimeout(10_000);
        client.getOutputStream().write(text.getBytes(US_ASCII));
        return client;
    }

    private void flood(String text) throws IOException {
        for (int i = 0; i < FULL + 4; i++) {
            connect(text);
        }
    }

    private static String reply(Socket client) throws IOException {
        StringBuilder head = new StringBuilder();
        for (int c; head.indexOf("\r\n\r\n") < 0 && (c = client.getInputStream().read()) >= 0; ) {
            head.append((char) c);
        }
        return head.toString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "GET / HT", GET, WITHOUT_BODY})
    void answersWhenSilentClientsHoldAllConnections(String sent) throws IOException {
        start(FULL, 100);
        flood(sent);

        assertThat(reply(connect(GET))).startsWith("HTTP/1.1 200");
    }

    @Test
    void closesManyConnectionsQuickly() throws IOException {
        start(400, 100);
        for (int i = 0; i < 700; i++) {
            connect("");
        }

        assertThat(reply(connect(GET))).startsWith("HTTP/1.1 200");
    }

    @Test
    void answersWhenSilentClientsHoldAllThreads() throws IOException {
        start(100, FULL);
        flood(WITHOUT_BODY);

        assertThat(reply(connect(GET))).startsWith("HTTP/1.1 200");
    }

    @Test
    void keepsEstablishedConnectionsAndThoseThatWaitForAnAnswer() throws IOException {
        start(FULL, 100);
        Socket pooled = connect(GET);
        reply(pooled);
        Socket waiting = connect(GET.replace("/ ", "/slow "));
        flood("");
        assertThat(reply(connect(GET))).startsWith("HTTP/1.1 200");

        pooled.getOutputStream().write(GET.getBytes(US_ASCII));
        slowAnswers.release();

        assertThat(reply(pooled)).startsWith("HTTP/1.1 200");
        assertThat(reply(waiting)).startsWith("HTTP/1.1 200");
    }
}
