package io.lightraft.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.NodeId;
import io.lightraft.common.tls.Authority;
import io.lightraft.common.tls.Tls;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.Route;
import io.lightraft.server.access.TestUsers;
import io.lightraft.server.access.UserRole;
import io.lightraft.server.parameter.Parameters;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A client that sends its whole request before reading still gets the refusal, whichever layer refuses it. */
@Timeout(60)
class RefusedRequestsTests {

    private static final int BODY_BYTES = 4 << 20;
    private static final String ADMIN = "Authorization: Basic YWRtaW46c2VjcmV0LW9mLWFkbWlu\r\n";

    /** The expected status for each request line with headers. A different part of the server refuses each one. */
    private static final Map<String, Integer> REFUSALS = new LinkedHashMap<>();

    static {
        REFUSALS.put("POST /nowhere HTTP/1.1\r\nHost: n\r\n", 404);
        REFUSALS.put("POST /write HTTP/1.1\r\nHost: n\r\n", 401);
        REFUSALS.put("POST /write HTTP/1.1\r\nHost: n\r\nAuthorization: Basic eDp5\r\n", 401);
        REFUSALS.put("POST /write HTTP/1.1\r\nHost: stranger\r\n", 403);
        REFUSALS.put("POST /write HTTP/1.1\r\nHost: n\r\nOrigin: http://stranger.example\r\n", 403);
        REFUSALS.put("PUT /write HTTP/1.1\r\nHost: n\r\n" + ADMIN, 405);
        REFUSALS.put("POST /write?timeout=x HTTP/1.1\r\nHost: n\r\n" + ADMIN, 400);
        REFUSALS.put("POST /write HTTP/1.1\r\nHost: n\r\nExpect: 100-continue\r\n", 401);
        REFUSALS.put("POST /write HTTP/1.1\r\nHost: n\r\nExpect: nonsense\r\n", 417);
        REFUSALS.put("POST /write HTTP/1.1\r\nHost: a b\r\n", 400);
        REFUSALS.put("POST /%zz HTTP/1.1\r\nHost: n\r\n", 400);
        REFUSALS.put("POST /write HTTP/1.1\r\nHost: n\r\nX: " + "x".repeat(70_000) + "\r\n", 400);
        REFUSALS.put("POST /write HTTP/9.9\r\nHost: n\r\n", 505);
    }

    @TempDir
    private Path directory;

    @Test
    void hearsWhyItsLongBodyIsNotTaken() throws Exception {
        Map<String, Integer> answers = new LinkedHashMap<>();
        Map<String, Integer> expected = new LinkedHashMap<>();
        try (ClientWatch clients = new ClientWatch();
                HttpListener listener = listener(clients, null)) {
            for (Map.Entry<String, Integer> refusal : REFUSALS.entrySet()) {
                for (boolean chunked : new boolean[] {false, true}) {
                    String name = (chunked ? "chunked " : "") + refusal.getKey();
                    expected.put(name, refusal.getValue());
                    answers.put(name, answer(listener, null, refusal.getKey(), chunked));
                }
            }
        }
        assertThat(answers).isEqualTo(expected);
    }

    /** One request is refused by the servlet, the other before it gets there. */
    @Test
    void hearsItWhenTheConnectionIsEncrypted() throws Exception {
        Tls tls = Tls.of(new Authority().issue(directory, UnaryOperator.identity()));
        try (ClientWatch clients = new ClientWatch();
                HttpListener listener = listener(clients, tls)) {
            assertThat(answer(listener, tls, "POST /nowhere HTTP/1.1\r\nHost: n\r\n", false))
                    .isEqualTo(404);
            assertThat(answer(listener, tls, "POST /write HTTP/1.1\r\nHost: n\r\nExpect: nonsense\r\n", true))
                    .isEqualTo(417);
        }
    }

    @Test
    void canUseTheConnectionAgain() throws Exception {
        try (ClientWatch clients = new ClientWatch();
                HttpListener listener = listener(clients, null);
                Socket client = new Socket(InetAddress.getLoopbackAddress(), listener.port())) {
            for (int i = 0; i < 3; i++) {
                send(client, "POST /nowhere HTTP/1.1\r\nHost: n\r\n", i % 2 == 0, 1 << 20);
                assertThat(status(client)).isEqualTo(404);
            }
        }
    }

    /** A client that sends one byte at a time could hold a thread for days. */
    @Test
    void isNotWaitedForWithoutEnd() throws Exception {
        ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
        try (ClientWatch clients = new ClientWatch();
                HttpListener listener = listener(clients, null);
                Socket client = new Socket(InetAddress.getLoopbackAddress(), listener.port())) {
            OutputStream out = client.getOutputStream();
            out.write(ascii("POST /nowhere HTTP/1.1\r\nHost: n\r\nContent-Length: 100000\r\n\r\n"));
            clock.scheduleWithFixedDelay(() -> sendByte(out), 0, 100, TimeUnit.MILLISECONDS);
            assertThat(status(client)).isEqualTo(404);

            assertThat(client.getInputStream().read()).isEqualTo(-1);
        } finally {
            clock.shutdownNow();
        }
    }

    private static void sendByte(OutputStream out) {
        try {
            out.write('x');
        } catch (IOException e) {
            throw new UncheckedIOException(e); // cancels the scheduled task
        }
    }

    /** Sends a request and returns the status, or 0 if the connection broke before the client could read it. */
    private static int answer(HttpListener listener, @Nullable Tls tls, String head, boolean chunked) {
        InetAddress here = InetAddress.getLoopbackAddress();
        try (Socket client = tls == null
                ? new Socket(here, listener.port())
                : tls.context().getSocketFactory().createSocket(here, listener.port())) {
            send(client, head, chunked, tls == null ? BODY_BYTES : BODY_BYTES / 8);
            return status(client);
        } catch (IOException e) {
            return 0;
        }
    }

    private static HttpListener listener(ClientWatch clients, @Nullable Tls tls) throws IOException {
        BrowserGuard guard = new BrowserGuard(List.of(), List.of("n"), new TestStatus());
        Login login = new Login(TestUsers.of("secret-of-admin"));
        ApiHandler write = new ApiHandler(Map.of("POST", Parameters.NONE), (request, query, response) -> {});
        HttpListener listener = new HttpListener(
                new HttpListener.Binding("127.0.0.1", 0, tls),
                NodeId.of(0),
                guard,
                login,
                clients,
                List.of(new Route("/write", UserRole.WRITE, write)));
        listener.start();
        return listener;
    }

    private static void send(Socket client, String head, boolean chunked, int length) throws IOException {
        OutputStream out = client.getOutputStream();
        out.write(ascii(head + (chunked ? "Transfer-Encoding: chunked" : "Content-Length: " + length) + "\r\n\r\n"));
        byte[] part = new byte[64 << 10];
        for (int sent = 0; sent < length; sent += part.length) {
            if (chunked) {
                out.write(ascii(Integer.toHexString(part.length) + "\r\n"));
            }
            out.write(part);
            if (chunked) {
                out.write(ascii("\r\n"));
            }
        }
        if (chunked) {
            out.write(ascii("0\r\n\r\n"));
        }
        out.flush();
    }

    /** Reads a whole response and returns its status. */
    private static int status(Socket client) throws IOException {
        BufferedReader in =
                new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.ISO_8859_1), 1);
        String first = in.readLine();
        int length = 0;
        for (String line = in.readLine(); line != null && !line.isEmpty(); line = in.readLine()) {
            if (line.startsWith("Content-Length: ")) {
                length = Integer.parseInt(line.substring("Content-Length: ".length()));
            }
        }
        while (length-- > 0) {
            in.read();
        }
        if (first == null) {
            throw new IOException("no answer");
        }
        return Integer.parseInt(first.split(" ")[1]);
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
