package io.lightraft.common.tomcat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.lightraft.common.HowTo;
import io.lightraft.common.tls.Authority;
import io.lightraft.common.tls.Tls;
import io.lightraft.common.tls.TlsFiles;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.apache.tomcat.util.threads.ThreadPoolExecutor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests which threads serve the requests of a connection, and which hosts a request may name. */
@Timeout(30)
class StayingProtocolTests {

    private static final int FOR_AS_LONG_AS_THE_TEST = 60_000;

    private @Nullable TomcatPort server;

    @AfterEach
    void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Test
    void theNextRequestOfAConnectionIsServedByTheSameThread() throws IOException {
        start(null, protocol -> protocol.setStayMillis(FOR_AS_LONG_AS_THE_TEST));
        OkHttpClient one = new OkHttpClient();
        OkHttpClient other = new OkHttpClient();

        String threadOfOne = ask(one, "http");
        String threadOfOther = ask(other, "http");

        assertThat(threadOfOther).isNotEqualTo(threadOfOne);
        for (int i = 0; i < 5; i++) {
            assertThat(ask(one, "http")).isEqualTo(threadOfOne);
            assertThat(ask(other, "http")).isEqualTo(threadOfOther);
        }
    }

    @Test
    void soItIsWhenTheConnectionIsEncrypted() throws Exception {
        Tls tls = Tls.of("a secret of at least 16 characters", HowTo.SERVER);
        start(tls, protocol -> protocol.setStayMillis(FOR_AS_LONG_AS_THE_TEST));
        OkHttpClient client = new OkHttpClient.Builder()
                .sslSocketFactory(tls.context().getSocketFactory(), tls.trustManager())
                .hostnameVerifier((host, session) -> true)
                .build();

        String thread = ask(client, "https");

        assertThat(ask(client, "https")).isEqualTo(thread);
    }

    @Test
    void aThreadLeavesAConnectionThatIsSilent() throws IOException {
        start(null, protocol -> protocol.setStayMillis(1));
        OkHttpClient client = new OkHttpClient();

        ask(client, "http");

        await().until(() -> busyThreads() == 0);
        ask(client, "http");
    }

    @Test
    void someThreadsAreLeftToConnectionsThatHaveNone() throws IOException {
        start(null, protocol -> {
            protocol.setStayMillis(FOR_AS_LONG_AS_THE_TEST);
            protocol.setMinSpareThreads(4);
            protocol.setMaxThreads(4);
        });
        List<OkHttpClient> clients =
                Stream.generate(OkHttpClient::new).limit(10).toList();

        for (int round = 0; round < 3; round++) {
            for (OkHttpClient client : clients) {
                assertThat(ask(client, "http")).isNotEmpty();
            }
        }
    }

    @Test
    void aRequestThatComesWhileTheServerStopsIsNotTakenForABadOne() throws Exception {
        start(null, protocol -> protocol.setStayMillis(FOR_AS_LONG_AS_THE_TEST));
        OkHttpClient client =
                new OkHttpClient.Builder().retryOnConnectionFailure(false).build();
        ask(client, "http");

        protocol().pause();

        assertThatThrownBy(() -> ask(client, "http")).isInstanceOf(IOException.class);
    }

    /** Unlike other clients, Java's own just hangs up when it rejects the server's certificate. */
    @Test
    void tellsOfAClientThatLeavesWithTheCertificate(@TempDir Path directory) throws Exception {
        TlsFiles node = new Authority().issue(directory.resolve("node"), UnaryOperator.identity());
        TlsFiles other = new Authority().issue(directory.resolve("other"), UnaryOperator.identity());
        List<IOException> failures = new CopyOnWriteArrayList<>();
        start(Tls.of(node), protocol -> protocol.setFailedHandshakes((client, failure) -> failures.add(failure)));
        new Socket("127.0.0.1", server.port()).close(); // only checks that the port is open
        HttpClient client = HttpClient.newBuilder()
                .sslContext(Tls.trusting(Objects.requireNonNull(other.ca())))
                .build();
        HttpRequest request = HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + server.port()))
                .build();

        assertThatThrownBy(() -> client.send(request, BodyHandlers.discarding()))
                .isInstanceOf(SSLHandshakeException.class);

        await().untilAsserted(() -> assertThat(failures).isNotEmpty());
        assertThat(failures).singleElement().isNotInstanceOf(SSLException.class);
    }

    private StayingProtocol protocol() {
        return server.protocol();
    }

    private int busyThreads() {
        return ((ThreadPoolExecutor) protocol().getExecutor()).getActiveCount();
    }

    @Test
    void aRequestMayNameAHostWithUnderscores() throws IOException {
        start(null, protocol -> {});

        for (String host : List.of("db_1:4001", "_db:1", "db_:1", "shop_db_1.shop_default:4001", "db-1:2", "[::1]:3")) {
            assertThat(hostSeenFor(host)).isEqualTo(host);
        }
        assertThat(hostSeenFor("db_1")).isEqualTo("db_1:80");
        for (String host : List.of("db_1:40_1", "db_1/x", "db_1@x", "db_1..x", "[::_]:1")) {
            assertThat(hostSeenFor(host)).as(host).isEqualTo("status 400");
        }
    }

    private String hostSeenFor(String host) throws IOException {
        Request request = new Request.Builder()
                .url("http://127.0.0.1:" + server.port() + "/")
                .header("Host", host)
                .build();
        try (Response response = new OkHttpClient().newCall(request).execute()) {
            return response.header("Seen-Host", "status " + response.code());
        }
    }

    private void start(@Nullable Tls tls, Consumer<StayingProtocol> settings) throws IOException {
        server = new TomcatPort("127.0.0.1", 0, 64 << 10, settings);
        if (tls != null) {
            tls.install(server.connector(), false);
        }
        server.add("/", new ThreadServlet());
        server.start();
    }

    private String ask(OkHttpClient client, String scheme) throws IOException {
        Request request = new Request.Builder()
                .url(scheme + "://127.0.0.1:" + server.port() + "/")
                .build();
        try (Response response = client.newCall(request).execute()) {
            return response.body().string();
        }
    }

    /** Answers with the thread that serves the request, and the host that it names. */
    private static final class ThreadServlet extends HttpServlet {

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            response.setHeader("Seen-Host", request.getServerName() + ":" + request.getServerPort());
            response.getWriter().write(Thread.currentThread().getName());
        }
    }
}
