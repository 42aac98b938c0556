package io.lightraft.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.lightraft.common.NodeId;
import io.lightraft.server.ClientWatch;
import io.lightraft.server.access.Login;
import io.lightraft.server.access.Route;
import io.lightraft.server.access.TestUsers;
import io.lightraft.server.access.UserRole;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.web.HttpRequestHandler;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;

class HttpListenerTests {

    private static final Login NOBODY = new Login(TestUsers.of(null));
    private static final HttpRequestHandler NO_CONTENT = (request, response) -> response.setStatus(204);

    @Test
    void servesSqlBeforeTheActuatorIsThereForWhichOthersWait() throws Exception {
        List<Route> sql = List.of(new Route("/db/query*", UserRole.READ, NO_CONTENT));
        BrowserGuard guard = new BrowserGuard(List.of(), List.of("n"), new TestStatus());
        try (ClientWatch clients = new ClientWatch();
                HttpListener listener = new HttpListener(
                        new HttpListener.Binding("127.0.0.1", 0, null), NodeId.of(0), guard, NOBODY, clients, sql)) {
            listener.start();
            RawHttp http = new RawHttp(listener.port());
            assertThat(http.get("/db/query?q=SELECT%201").status()).isEqualTo(204);
            FutureTask<RawHttp.Reply> early = new FutureTask<>(() -> http.get("/actuator/health"));
            AnnotationConfigWebApplicationContext management = new AnnotationConfigWebApplicationContext();
            GenericApplicationContext node = new GenericApplicationContext();
            node.refresh();
            management.setParent(node);
            management.addBeanFactoryPostProcessor(factory -> {
                CompletableFuture.runAsync(early);
                factory.registerSingleton("/actuator/health", NO_CONTENT);
            });

            listener.startManagement(management);

            assertThat(early.get().status()).isEqualTo(204);
        }
    }

    @Test
    void tellsARequestThatRunsThatItsClientHasHungUp() throws Exception {
        CountDownLatch begun = new CountDownLatch(1);
        CompletableFuture<Boolean> noticed = new CompletableFuture<>();
        BrowserGuard guard = new BrowserGuard(List.of(), List.of("n"), new TestStatus());
        try (ClientWatch clients = new ClientWatch()) {
            HttpRequestHandler slow = (request, response) -> {
                CountDownLatch gone = new CountDownLatch(1);
                Runnable answered = clients.watch(request, gone::countDown);
                begun.countDown();
                try {
                    noticed.complete(gone.await(20, TimeUnit.SECONDS));
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                } finally {
                    answered.run();
                }
            };
            try (HttpListener listener = new HttpListener(
                    new HttpListener.Binding("127.0.0.1", 0, null),
                    NodeId.of(0),
                    guard,
                    NOBODY,
                    clients,
                    List.of(new Route("/slow", UserRole.READ, slow)))) {
                listener.start();
                try (Socket client = new Socket(InetAddress.getLoopbackAddress(), listener.port())) {
                    client.getOutputStream()
                            .write("GET /slow HTTP/1.1\r\nHost: n\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                    assertThat(begun.await(20, TimeUnit.SECONDS)).isTrue();
                }

                assertThat(noticed.get(20, TimeUnit.SECONDS)).isTrue();
            }
        }
    }
}
