package io.lightraft.common;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HttpClientsTests {

    private static final String HANG_UP = "";

    private final OkHttpClient client = HttpClients.builder(Duration.ofSeconds(5))
            .callTimeout(Duration.ofSeconds(10))
            .build();
    private final AtomicInteger requests = new AtomicInteger();
    private ServerSocket node;

    @BeforeEach
    void listen() throws IOException {
        node = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void close() throws IOException {
        node.close();
    }

    @Test
    void doesNotResendAWriteWhoseConnectionBreaks() throws IOException {
        serve("200 OK", HANG_UP);
        assertThat(post()).isEqualTo(200);

        assertThatIOException().isThrownBy(this::post).isNotInstanceOf(ConnectException.class);
        assertThat(requests).hasValue(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"503 Busy\r\nRetry-After: 0", "408 Timeout", "307 Moved\r\nLocation: /other"})
    void doesNotResendAWriteBecauseOfItsResponse(String status) throws IOException {
        serve(status, "200 OK");

        assertThat(post()).isEqualTo(Integer.parseInt(status.substring(0, 3)));
        assertThat(requests).hasValue(1);
    }

    @Test
    void reportsThatNothingWasSentToANodeThatStoppedWhileTheConnectionWasIdle() throws IOException {
        CompletableFuture<Void> served = serve("200 OK");
        assertThat(post()).isEqualTo(200);
        await().pollDelay(Duration.ofMillis(20)).until(served::isDone);
        node.close();

        assertThatIOException().isThrownBy(this::post).isInstanceOf(ConnectException.class);
    }

    @Test
    void reportsEveryFailureToConnectAsAConnectException() {
        for (IOException failure :
                List.of(new UnknownHostException(), new SocketException(), new SocketTimeoutException())) {
            OkHttpClient failing = client.newBuilder()
                    .addInterceptor(chain -> {
                        throw failure;
                    })
                    .build();

            assertThatIOException().isThrownBy(() -> post(failing)).isInstanceOf(ConnectException.class);
        }
    }

    private int post() throws IOException {
        return post(client);
    }

    private int post(OkHttpClient client) throws IOException {
        Request request = new Request.Builder()
                .url("http://127.0.0.1:" + node.getLocalPort())
                .post(HttpClients.body(new ByteArrayInputStream(new byte[] {'$'}), 1))
                .build();
        try (Response response = client.newCall(request).execute()) {
            return response.code();
        }
    }

    /** Answers the requests on one connection with these statuses, and closes it. */
    private CompletableFuture<Void> serve(String... statuses) {
        return CompletableFuture.runAsync(
                () -> {
                    try (Socket socket = node.accept()) {
                        InputStream in = socket.getInputStream();
                        for (String status : List.of(statuses)) {
                            for (int next = in.read(); next != '$'; next = in.read()) {
                                if (next < 0) {
                                    return;
                                }
                            }
                            requests.incrementAndGet();
                            if (!status.equals(HANG_UP)) {
                                socket.getOutputStream()
                                        .write(("HTTP/1.1 " + status + "\r\nContent-Length: 0\r\n\r\n")
                                                .getBytes(UTF_8));
                            }
                        }
                    } catch (IOException e) {
                        // The test has ended.
                    }
                },
                task -> new Thread(task).start());
    }
}
