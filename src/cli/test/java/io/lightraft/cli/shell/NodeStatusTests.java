package io.lightraft.cli.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.lightraft.cli.remote.NodeFinder;
import io.lightraft.cli.remote.RemoteCommand;
import java.io.IOException;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The server stands for a proxy in front of a node. */
class NodeStatusTests {

    private HttpServer proxy;

    @BeforeEach
    void start() throws IOException {
        proxy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        answer("/actuator/raft", 200, "{\"nodeId\":0,\"role\":\"FOLLOWER\",\"members\":[]}");
        proxy.start();
    }

    @AfterEach
    void stop() {
        proxy.stop(0);
    }

    @Test
    void stoppedNodeSaysWhy() throws IOException {
        answer("/livez", 503, "[+]node stopped: the disk failed");

        assertThat(NodeStatus.fetch(connection()).failure()).isEqualTo("the disk failed");
    }

    @Test
    void errorOfAProxyIsNotTakenForTheNodes() throws IOException {
        answer("/livez", 502, "Bad Gateway");

        assertThat(NodeStatus.fetch(connection()).failure()).isNull();
    }

    private void answer(String path, int status, String text) {
        proxy.createContext(path, exchange -> {
            try (exchange) {
                byte[] body = text.getBytes(UTF_8);
                exchange.sendResponseHeaders(status, body.length);
                exchange.getResponseBody().write(body);
            }
        });
    }

    private ClusterConnection connection() throws IOException {
        return new ClusterConnection(
                new Connector().to("127.0.0.1:" + proxy.getAddress().getPort()));
    }

    private static final class Connector extends RemoteCommand {

        NodeFinder to(String url) throws IOException {
            return connect(url);
        }

        @Override
        protected int run() {
            throw new UnsupportedOperationException();
        }
    }
}
