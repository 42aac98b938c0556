package io.lightraft.cli.remote;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.lightraft.common.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The nodes are behind TLS proxies, so they name each other with http:// although they are reached with https://. */
class NodeFinderTests {

    private static final String LOGIN = "Bearer token";

    private final HeldCertificate certificate =
            new HeldCertificate.Builder().addSubjectAlternativeName("127.0.0.1").build();
    private final List<HttpsServer> proxies = new ArrayList<>();
    private final List<HostPort> members = new CopyOnWriteArrayList<>();
    private final List<String> pathsWithLogin = new CopyOnWriteArrayList<>();
    private Transport transport;

    @BeforeEach
    void trust(@TempDir Path directory) throws IOException {
        Path ca = Files.writeString(directory.resolve("ca.pem"), certificate.certificatePem());
        transport = new Transport(true, ca.toString());
    }

    @AfterEach
    void stop() {
        proxies.forEach(proxy -> proxy.stop(0));
    }

    @Test
    void failsOverToAReadyMemberWithTheSchemeOfTheFirst() throws IOException {
        members.addAll(List.of(proxy(200), proxy(503), proxy(200)));
        NodeFinder finder = startAt(members.get(0));

        assertThat(finder.failOver(() -> false)).isTrue();

        assertThat(finder.current().address()).isEqualTo(members.get(2));
        assertThat(finder.current().authorization()).isEqualTo(LOGIN);
        assertThat(pathsWithLogin).as("probes carry no login").containsExactly("/nodes");
    }

    @Test
    void takesAMemberThatIsNotReadyIfNoneIs() throws IOException {
        members.addAll(List.of(proxy(200), proxy(503)));
        NodeFinder finder = startAt(members.get(0));

        assertThat(finder.failOver(() -> false)).isTrue();

        assertThat(finder.current().address()).isEqualTo(members.get(1));
    }

    @Test
    void staysAtATunnelBecauseTheMembersMayBeOfAnotherNetwork() throws IOException {
        members.addAll(List.of(proxy(200), proxy(200)));
        HostPort tunnel = proxy(200);
        NodeFinder finder = startAt(tunnel);

        assertThat(finder.failOver(() -> false)).isFalse();

        assertThat(finder.current().address()).isEqualTo(tunnel);
    }

    private NodeFinder startAt(HostPort address) throws IOException {
        NodeFinder finder = NodeFinder.start(List.of(address), transport, LOGIN);
        finder.learnMembers(Duration.ofMinutes(1));
        return finder;
    }

    private HostPort proxy(int readyStatus) throws IOException {
        HttpsServer proxy = HttpsServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        proxy.setHttpsConfigurator(new HttpsConfigurator(new HandshakeCertificates.Builder()
                .heldCertificate(certificate)
                .build()
                .sslContext()));
        proxy.createContext("/readyz", exchange -> answer(exchange, readyStatus, "state"));
        proxy.createContext("/nodes", exchange -> answer(exchange, 200, membersAsJson()));
        proxy.start();
        proxies.add(proxy);
        return new HostPort("127.0.0.1", proxy.getAddress().getPort());
    }

    private String membersAsJson() {
        return members.stream()
                .map(member -> "{\"api_addr\":\"http://" + member + "\"}")
                .collect(Collectors.joining(",", "{\"nodes\":[", "]}"));
    }

    private void answer(HttpExchange exchange, int status, String body) throws IOException {
        if (exchange.getRequestHeaders().containsKey("Authorization")) {
            pathsWithLogin.add(exchange.getRequestURI().getPath());
        }
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }
}
