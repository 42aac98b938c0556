package io.lightraft.app;

import io.lightraft.app.NodeOptions.Port;
import io.lightraft.app.config.ClusterConfig;
import io.lightraft.app.config.ConfigFile;
import io.lightraft.app.config.NodeConfig;
import io.lightraft.app.config.StartupException;
import io.lightraft.app.start.Preflight;
import io.lightraft.app.start.ServiceLinks;
import io.lightraft.app.start.StartOptions;
import io.lightraft.app.start.StartupFailure;
import io.lightraft.app.start.ThisMachine;
import io.lightraft.backup.save.ContinuousBackup;
import io.lightraft.common.DaemonThreads;
import io.lightraft.common.HowTo;
import io.lightraft.common.NodeId;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.UpgradePolicy;
import io.lightraft.server.RequestMemory;
import io.lightraft.server.console.ConsolePages;
import io.lightraft.server.http.HttpListener;
import io.lightraft.sql.SqlEngine;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.web.context.support.AnnotationConfigWebApplicationContext;

/** Runs this process as a server: starts one {@link Node}, or all nodes of {@code lightraft.toml}, and stops them. */
public final class Launcher {

    private static final Logger log = LoggerFactory.getLogger(Launcher.class);
    private final PrintStream errors;

    private final Queue<Node> running = new ConcurrentLinkedQueue<>();
    private final Queue<ContinuousBackup> stoppedBackups = new ConcurrentLinkedQueue<>();
    private final CountDownLatch stopped = new CountDownLatch(1);
    private volatile boolean stopping;
    private volatile @Nullable ConfigurableApplicationContext process;

    /**
     * Creates a launcher.
     *
     * @param errors where to print the one-line reason if the start fails
     */
    public Launcher(PrintStream errors) {
        this.errors = errors;
    }

    /**
     * Starts the nodes that the command line asks for, and returns when they are fully up. A node serves SQL as soon as
     * it logs "ready", before its actuator is up.
     *
     * @param properties looks up a system property; returns null if it is not set
     * @return false if anything failed to start; then everything is stopped again and the reason is printed
     */
    public boolean start(String[] arguments, UnaryOperator<@Nullable String> properties) {
        try {
            StartOptions options = StartOptions.of(arguments, properties);
            ClusterConfig file = ConfigFile.load(options.config());
            List<NodeConfig> nodes = options.select(file, ThisMachine::find);
            ClusterConfig cluster = file.including(nodes.get(0));
            Preflight.check(cluster, nodes);
            RequestMemory memory = RequestMemory.ofHeap(nodes.size());
            ApplicationContext settings = settings(options.springArguments());
            boolean ready = nodes.stream()
                    .allMatch(
                            node -> !stopping && succeeds(cluster, node, () -> start(node, cluster, memory, settings)));
            boolean started = ready
                    && running.stream().allMatch(node -> succeeds(cluster, node.config(), () -> startManagement(node)));
            if (started) {
                succeeds(cluster, nodes.get(0), () -> nameConsole(cluster, nodes.get(0)));
                stayAlive();
            } else {
                stop();
            }
            return started;
        } catch (StartupException e) {
            errors.println(e.getMessage());
            return false;
        }
    }

    /** Logs the console's address. Called once {@code /admin} is up, because the page would have to wait for it. */
    private static void nameConsole(ClusterConfig cluster, NodeConfig node) {
        String scheme = cluster.security().clientTls() == null ? "http" : "https";
        log.info("web console: {}://{}/", scheme, node.advertisedHttp());
    }

    /**
     * Creates the context with Spring's settings from the command line and {@code application.properties}. This also
     * sets up logging.
     */
    private ApplicationContext settings(List<String> arguments) {
        StandardEnvironment environment = new StandardEnvironment();
        ServiceLinks.hide(environment, service -> true);
        ConfigurableApplicationContext context = new SpringApplicationBuilder(Settings.class)
                .environment(environment)
                .bannerMode(Banner.Mode.OFF)
                .logStartupInfo(false)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .run(arguments.toArray(String[]::new));
        process = context;
        return context;
    }

    /** The beans that the nodes of this process share. */
    @Configuration(proxyBeanMethods = false)
    static class Settings {

        /** The console's pages. An embedded node has them only if its application asks for them. */
        @Bean
        ConsolePages consolePages() {
            return new ConsolePages();
        }
    }

    /** Keeps the process alive, because all threads of the nodes are daemon threads. */
    private void stayAlive() {
        Thread thread = new Thread(
                () -> {
                    try {
                        stopped.await();
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                },
                "lightraft");
        thread.setDaemon(false);
        thread.start();
    }

    /**
     * Stops all nodes in parallel. Returns when they have stopped, or after a timeout. A node that is still starting
     * just ends with the process: it has no clients yet.
     */
    public void stop() {
        stopping = true;
        List<Thread> closers = new ArrayList<>();
        for (Node node = running.poll(); node != null; node = running.poll()) {
            Stream.ofNullable(node.bean(ContinuousBackup.class)).forEach(stoppedBackups::add);
            closers.add(closer(node));
        }
        closers.forEach(Thread::start);
        await(closers);
        stopped.countDown();
        ConfigurableApplicationContext settings = process;
        if (settings != null) {
            settings.close();
        }
    }

    /** Whether {@link #stop} has left acknowledged writes out of the continuous backup. */
    public boolean hasLeftWritesUnsaved() {
        return !stoppedBackups.stream().allMatch(ContinuousBackup::hasFinished);
    }

    /** A node that is still busy at the limit loses no more than in a crash: nothing that was acknowledged. */
    private static void await(List<Thread> closers) {
        Deadline deadline = Deadline.in(StopSchedule.LIMIT);
        for (Thread closer : closers) {
            try {
                // 0 would wait forever.
                closer.join(Math.max(1, deadline.remaining().toMillis()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
            if (closer.isAlive()) {
                log.warn("{} did not finish within {} s", closer.getName(), StopSchedule.LIMIT.toSeconds());
            }
        }
    }

    /**
     * Returns the SQL engine of a node in this process, for Java code in the same JVM. See {@link
     * io.lightraft.sql.SqlSession}.
     *
     * @throws IllegalArgumentException if that node does not run in this process
     */
    public SqlEngine engine(int node) {
        return running.stream()
                .filter(one -> one.config().index() == node)
                .map(one -> one.context().getBean(SqlEngine.class))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("node " + node + " does not run in this process"));
    }

    private void start(NodeConfig node, ClusterConfig cluster, RequestMemory memory, ApplicationContext settings) {
        NodeOptions options = new NodeOptions(
                Runtime.getRuntime().maxMemory(),
                memory,
                Set.of(Port.values()),
                UpgradePolicy.AT_ONCE,
                HowTo.SERVER,
                Map.of(),
                cause -> end(node),
                settings);
        Node starting = new Node(cluster, node, options);
        starting.start();
        running.add(starting);
        log.info(
                "ready: nc {}, http {}, rpc {}, data {}",
                node.client(),
                node.http(),
                node.rpc(),
                cluster.driver().database(node.index()));
    }

    private static void startManagement(Node node) {
        ConfigurableApplicationContext context = node.context();
        AnnotationConfigWebApplicationContext management = new AnnotationConfigWebApplicationContext();
        ServiceLinks.hide(management.getEnvironment(), service -> true);
        management.setParent(context);
        management.register(ManagementConfiguration.class);
        try {
            context.getBean(HttpListener.class).startManagement(management);
        } catch (RuntimeException e) {
            // If the node has failed meanwhile, it has already reported why.
            if (!context.isClosed()) {
                throw e;
            }
        }
    }

    /** Runs a startup step. If it fails, prints the reason and returns false. */
    private boolean succeeds(ClusterConfig cluster, NodeConfig node, Runnable step) {
        MDC.put("node", node.id().toString());
        try {
            step.run();
            return true;
        } catch (RuntimeException | Error e) {
            reportFailure(e, node, cluster.driver().directory());
            return false;
        } finally {
            MDC.remove("node");
        }
    }

    /** Stops a node that has failed. If it was the last one and no stop is under way, exits so that a supervisor notices. */
    private void end(NodeConfig failed) {
        Thread ender = new Thread(
                () -> {
                    running.stream().filter(node -> node.config() == failed).forEach(Node::stop);
                    running.removeIf(node -> node.config() == failed);
                    if (running.isEmpty() && !stopping) {
                        System.exit(1);
                    }
                },
                "node-" + failed.index() + "-end");
        // If this were a daemon thread, the JVM could exit with code 0 as soon as the context's last thread ends.
        ender.setDaemon(false);
        ender.start();
    }

    private void reportFailure(Throwable failure, NodeConfig node, Path data) {
        if (stopping) {
            // Being stopped during startup is not a failure.
            return;
        }
        StartupFailure told = StartupFailure.of(failure, node, data);
        errors.println(told.line());
        if (told.unexpected()) {
            log.error("Startup failed unexpectedly", failure);
        }
    }

    private static Thread closer(Node node) {
        NodeId id = node.config().id();
        return DaemonThreads.create("node-" + id + "-stop", () -> {
            MDC.put("node", id.toString());
            log.info("stopping");
            node.stop();
        });
    }
}
