package io.lightraft.cli.remote;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.lightraft.common.HostPort;
import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.NodeResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the commands' client sends and receives streams, directly and through a proxy. */
class TransfersTests {

    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<String> proxied = new CopyOnWriteArrayList<>();
    private final List<Integer> clientPorts = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : resources) {
            resource.close();
        }
        threads.shutdownNow();
    }

    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "1, true", "65536, false", "300001, true", "300001, false"})
    void uploadsArriveWholeAndShareAConnection(int length, boolean lengthIsKnown) throws IOException {
        byte[] content = new byte[length];
        new Random(length).nextBytes(content);

        try (Transfers node = plain(echo(HttpServer.create())).transfers()) {
            for (int i = 0; i < 2; i++) {
                try (NodeResponse response =
                        node.upload("/", new ByteArrayInputStream(content), lengthIsKnown ? length : -1)) {
                    assertThat(Transfers.body(response).readAllBytes()).isEqualTo(content);
                }
            }
        }
        assertThat(clientPorts).hasSize(2).containsOnly(clientPorts.get(0));
    }

    @ParameterizedTest
    @ValueSource(ints = {9, 11})
    void anUploadFailsIfTheFileChangesItsSize(int declared) throws IOException {
        try (Transfers node = plain(echo(HttpServer.create())).transfers()) {
            assertThatThrownBy(() -> node.upload("/", new ByteArrayInputStream(new byte[10]), declared))
                    .hasMessageContaining("size changed");
        }
    }

    @Test
    void aFailureOfTheSourceIsReportedAsItIs() throws IOException {
        IOException failure = new IOException("the disk has failed");
        InputStream failing = new InputStream() {
            @Override
            public int read() throws IOException {
                throw failure;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                throw failure;
            }
        };

        try (Transfers node = plain(echo(HttpServer.create())).transfers()) {
            InputStream content = new SequenceInputStream(new ByteArrayInputStream(new byte[10]), failing);
            assertThatThrownBy(() -> node.upload("/", content, -1)).isSameAs(failure);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 4\r\n\r\nabc",
                "Content-Length: 5000000000\r\n\r\nabc",
                "Transfer-Encoding: chunked\r\n\r\n3\r\nabc\r\n",
                "Transfer-Encoding: chunked\r\n\r\n4\r\nabc",
                "Transfer-Encoding: chunked\r\n\r\nxyz\r\n"
            })
    void aDownloadThatBreaksOffFails(String rest) throws IOException {
        int port = serve(client -> {
            readHead(client);
            client.getOutputStream().write(("HTTP/1.1 200 OK\r\n" + rest).getBytes(ISO_8859_1));
        });

        try (Transfers node = plain(port).transfers();
                NodeResponse response = node.download("/")) {
            assertThatThrownBy(() -> response.body().readAllBytes()).isInstanceOf(IOException.class);
        }
    }

    @Test
    void plainRequestsGoToTheProxyWithTheirWholeUrl() throws IOException {
        int port = echo(HttpServer.create());
        useProxyFor(port);

        assertAnswers(plain(port));

        assertThat(proxied)
                .containsExactly(
                        "GET http://127.0.0.1:" + port + "/readyz HTTP/1.1",
                        "POST http://127.0.0.1:" + port + "/db/load HTTP/1.1");
    }

    @Test
    void encryptedRequestsGoThroughATunnel(@TempDir Path directory) throws IOException {
        HeldCertificate certificate = new HeldCertificate.Builder()
                .addSubjectAlternativeName("127.0.0.1")
                .build();
        Path ca = Files.writeString(directory.resolve("ca.pem"), certificate.certificatePem());
        HttpsServer server = HttpsServer.create();
        server.setHttpsConfigurator(new HttpsConfigurator(new HandshakeCertificates.Builder()
                .heldCertificate(certificate)
                .build()
                .sslContext()));
        int port = echo(server);
        useProxyFor(port);

        assertAnswers(new NodeClient(new HostPort("127.0.0.1", port), new Transport(true, ca.toString()), null));

        assertThat(proxied).hasSize(2).containsOnly("CONNECT 127.0.0.1:" + port + " HTTP/1.1");
    }

    /** The first request uses the connection that the shell's statements use. */
    private static void assertAnswers(NodeClient client) throws IOException {
        assertThat(client.get("/readyz", new Call(Deadline.NONE))).isEmpty();
        try (Transfers node = client.transfers();
                NodeResponse response = node.upload("/db/load", new byte[] {7})) {
            assertThat(response.body().readAllBytes()).containsExactly(7);
        }
    }

    private static NodeClient plain(int port) throws IOException {
        return new NodeClient(new HostPort("127.0.0.1", port), new Transport(false, null), null);
    }

    private int echo(HttpServer server) throws IOException {
        server.bind(new InetSocketAddress(LOOPBACK, 0), 0);
        server.createContext("/", this::echo);
        server.start();
        resources.add(() -> server.stop(0));
        return server.getAddress().getPort();
    }

    private void echo(HttpExchange exchange) throws IOException {
        try (exchange) {
            byte[] body = exchange.getRequestBody().readAllBytes();
            clientPorts.add(exchange.getRemoteAddress().getPort());
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(body);
        }
    }

    /** Starts a proxy, and makes Java choose it for this port alone. */
    private void useProxyFor(int port) throws IOException {
        int proxyPort = serve(client -> relay(client, port));
        Proxy proxy = new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved("127.0.0.1", proxyPort));
        ProxySelector usual = ProxySelector.getDefault();
        resources.add(() -> ProxySelector.setDefault(usual));
        ProxySelector.setDefault(new ProxySelector() {
            @Override
            public List<Proxy> select(URI uri) {
                return uri.getPort() == port ? List.of(proxy) : usual.select(uri);
            }

            @Override
            public void connectFailed(URI uri, SocketAddress address, IOException failure) {}
        });
    }

    private void relay(Socket client, int port) throws IOException {
        String head = readHead(client);
        proxied.add(head.lines().findFirst().orElseThrow());
        try (Socket node = new Socket(LOOPBACK, port)) {
            if (head.startsWith("CONNECT")) {
                client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(ISO_8859_1));
            } else {
                node.getOutputStream().write(head.getBytes(ISO_8859_1));
            }
            inBackground(() -> node.getInputStream().transferTo(client.getOutputStream()));
            client.getInputStream().transferTo(node.getOutputStream());
        }
    }

    private static String readHead(Socket client) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) client.getInputStream().readNBytes(1)[0]);
        }
        return head.toString();
    }

    private interface Handler {
        void handle(Socket client) throws IOException;
    }

    private int serve(Handler handler) throws IOException {
        ServerSocket listener = new ServerSocket(0, 0, LOOPBACK);
        resources.add(listener);
        inBackground(() -> {
            while (true) {
                Socket client = listener.accept();
                inBackground(() -> {
                    try (client) {
                        handler.handle(client);
                    }
                    return null;
                });
            }
        });
        return listener.getLocalPort();
    }

    private void inBackground(Callable<?> task) {
        threads.submit(task);
    }
}
