package io.lightraft.common.tomcat;

import jakarta.servlet.Servlet;
import jakarta.servlet.ServletRegistration;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.LifecycleState;
import org.apache.catalina.connector.Connector;
import org.apache.catalina.core.StandardContext;
import org.apache.catalina.core.StandardServer;
import org.apache.catalina.core.StandardWrapper;
import org.apache.catalina.session.StandardManager;
import org.apache.catalina.startup.Tomcat;
import org.apache.catalina.util.StandardSessionIdGenerator;
import org.apache.tomcat.util.modeler.Registry;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A port on which an embedded Tomcat serves some servlets. It doesn't use Spring Boot's Tomcat, which is an application's
 * web server and keeps the process alive.
 */
public final class TomcatPort implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(TomcatPort.class);
    private static final int KEEP_ALIVE_MILLIS = 60_000;
    private static final int MAX_CONNECTIONS = 8192;

    private static final int UNLIMITED_REQUESTS = -1;
    private static final int BACKLOG = 1024;
    private static final int POLL_MILLIS = 50;
    private static final AtomicInteger NUMBER = new AtomicInteger();

    private final Tomcat tomcat = new Tomcat();
    private final StayingProtocol protocol = new StayingProtocol();
    private final Connector connector = new Connector(protocol);
    private final StandardContext context;

    /**
     * Configures the port, but does not listen yet.
     *
     * @param port 0 for any free port
     * @param heapBytesPerConnection twice the memory of a connection whose client stalls in the handshake or the
     *     request headers. Connections are limited so that all of them fit in the heap
     * @param settings applies the settings that are specific to this port
     */
    public TomcatPort(String host, int port, int heapBytesPerConnection, Consumer<StayingProtocol> settings)
            throws IOException {
        Registry.disableRegistry(); // without MBeans Tomcat starts in half the time
        // Nothing is written there, but Tomcat requires a directory.
        String directory = System.getProperty("java.io.tmpdir");
        configureServer(directory);
        protocol.setAddress(InetAddress.getByName(host));
        configureConnections(heapBytesPerConnection);
        settings.accept(protocol);
        connector.setPort(port);
        connector.setThrowOnFailure(true);
        connector.setProperty("bindOnInit", "false"); // so that the port is free once the connector has stopped
        tomcat.setConnector(connector);
        context = addContext(directory);
    }

    private void configureServer(String directory) {
        tomcat.setBaseDir(directory);
        // Tomcat logs under this name, which distinguishes it from other instances in the process.
        String name = "lightraft-" + NUMBER.incrementAndGet();
        tomcat.getService().setName(name);
        tomcat.getEngine().setName(name);
        ((StandardServer) tomcat.getServer()).setUtilityThreadsAsDaemon(true); // or a batch job would never exit
    }

    private void configureConnections(int heapBytesPerConnection) {
        long fitInHeap = Runtime.getRuntime().maxMemory() / heapBytesPerConnection;
        protocol.setMaxConnections((int) Math.min(MAX_CONNECTIONS, fitInHeap));
        protocol.setAcceptCount(BACKLOG);
        // A client may keep its connection for as long as it likes; the default hangs up after 100 requests.
        protocol.setMaxKeepAliveRequests(UNLIMITED_REQUESTS);
        protocol.setKeepAliveTimeout(KEEP_ALIVE_MILLIS);
        // Otherwise a client gets "100 Continue" before anything has checked its request.
        protocol.setContinueResponseTiming("onRead");
    }

    private StandardContext addContext(String directory) {
        StandardContext root = (StandardContext) tomcat.addContext("", null);
        root.setWorkDir(directory);
        root.addServletContainerInitializer(
                (types, starting) -> starting.setAttribute(UpgradedConnections.ATTRIBUTE, protocol.upgraded()),
                Set.of());
        root.setParentClassLoader(TomcatPort.class.getClassLoader());
        root.setDelegate(true);
        // These checks look for leaks of applications that are redeployed, which never happens here.
        root.setClearReferencesRmiTargets(false);
        root.setClearReferencesThreadLocals(false);
        StandardManager sessions = new StandardManager();
        sessions.setPathname(null);
        sessions.setSessionIdGenerator(new NoSessions());
        root.setManager(sessions);
        return root;
    }

    /**
     * A session id generator that skips initialization. No sessions are created, and Tomcat's own generator would
     * gather entropy at startup.
     */
    private static final class NoSessions extends StandardSessionIdGenerator {

        @Override
        protected void startInternal() throws LifecycleException {
            setState(LifecycleState.STARTING);
        }
    }

    /** Tomcat's connector, to add encryption. */
    public Connector connector() {
        return connector;
    }

    /** Tomcat's context, to add valves and error pages. */
    public StandardContext context() {
        return context;
    }

    public StayingProtocol protocol() {
        return protocol;
    }

    /**
     * Adds a servlet.
     *
     * @param path the servlet's mapping
     */
    public void add(String path, Servlet servlet) {
        context.addServletContainerInitializer(
                (types, starting) -> {
                    ServletRegistration.Dynamic registration = starting.addServlet(path, servlet);
                    registration.addMapping(path);
                    registration.setAsyncSupported(true);
                    registration.setLoadOnStartup(0);
                },
                Set.of());
    }

    /** Begins to listen. */
    public void start() throws IOException {
        try {
            tomcat.start();
        } catch (LifecycleException e) {
            close();
            throw new IOException("cannot open port " + connector.getPort(), e);
        }
    }

    /** The port that it listens on. */
    public int port() {
        return connector.getLocalPort();
    }

    /** Stops accepting requests, and waits for those in progress. */
    public void drain(Duration timeout) throws InterruptedException {
        connector.pause();
        protocol.closeServerSocketGraceful();
        long deadline = System.nanoTime() + timeout.toNanos();
        while (isBusy() && System.nanoTime() - deadline < 0) {
            Thread.sleep(POLL_MILLIS);
        }
    }

    private boolean isBusy() {
        return context.getInProgressAsyncCount() > 0
                || protocol.upgraded().isAnswering()
                || Stream.of(context.findChildren())
                        .anyMatch(servlet ->
                                servlet instanceof StandardWrapper wrapper && wrapper.getCountAllocated() > 0);
    }

    @Override
    public void close() {
        try {
            // Remove the connector first, so that no request waits for a response that will never come.
            tomcat.getService().removeConnector(connector);
            tomcat.stop();
            tomcat.destroy();
        } catch (LifecycleException e) {
            log.debug("failed to close a port", e);
        } finally {
            protocol.upgraded().destroyAll();
        }
    }
}
