package io.lightraft.embedded;

import io.lightraft.app.InnerContexts;
import io.lightraft.app.Node;
import io.lightraft.app.NodeOptions;
import io.lightraft.app.config.StartupException;
import io.lightraft.common.HostPort;
import io.lightraft.common.NodeId;
import io.lightraft.jdbc.EmbeddedDataSource;
import io.lightraft.jdbc.hrana.LocalNode;
import io.lightraft.node.Replica;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.Member;
import io.lightraft.node.api.ReplicaException;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.transport.PeerCallServlet.Question;
import io.lightraft.server.RequestMemory;
import io.lightraft.server.admin.AdminApi;
import io.lightraft.server.admin.ClusterAdmin;
import io.lightraft.server.admin.PeerWire;
import io.lightraft.server.console.ConsolePages;
import io.lightraft.server.http.HttpListener;
import io.lightraft.server.local.SqlThreads;
import io.lightraft.sql.Database;
import io.lightraft.sql.SqlEngine;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.connection.SqliteVersion;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/**
 * A node that runs within an application, and its {@code DataSource}:
 *
 * <pre>{@code
 * EmbeddedNode node = new EmbeddedNode(LightraftProperties.in(Path.of("data")), failure -> {});
 * node.start();
 * try (Connection connection = node.dataSource().getConnection()) { … }
 * node.stop();
 * }</pre>
 *
 * <p>With Spring Boot the starter does all of this. Thread-safe.
 */
public final class EmbeddedNode implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(EmbeddedNode.class);
    private static final Duration GROWTH_TIMEOUT = Duration.ofSeconds(20);
    private static final Duration LOG_INTERVAL = Duration.ofSeconds(5);
    private static final Duration POLL = Duration.ofMillis(200);

    private final EmbeddedCluster cluster;
    private final Duration startTimeout;
    private final boolean hasConsole;
    private final NodeId id;
    private final List<Member> members;
    private volatile @Nullable ClusterGrowth growth;
    /** The node's SQL engine, cached because every connection needs it. Null while the node is not running. */
    private volatile @Nullable SqlEngine engine;

    private final Node node;
    private final EmbeddedAdmin admin;
    private final NodeReadiness readiness = new NodeReadiness(this::status);
    private final SqlThreads threads;
    private final EmbeddedDriverNode driverNode;
    private final DataSource dataSource;
    private final AtomicInteger schemaChangers = new AtomicInteger();
    private volatile @Nullable ReplicaStatus last;
    private volatile String applicationName = "";
    /** The lock for schema changes, or null if this is the only instance. */
    private final @Nullable ClusterLock schemaChanges;

    /**
     * Creates the node without starting it.
     *
     * @param onFailure called once if the node fails and can't recover by itself. It must not wait for the node to
     *     stop.
     * @throws StartupException if the properties are invalid. The message is meant for the person who wrote them.
     */
    public EmbeddedNode(LightraftProperties properties, Consumer<Throwable> onFailure) {
        startTimeout = properties.startTimeout();
        hasConsole = properties.console();
        cluster = EmbeddedCluster.of(properties);
        id = cluster.own().id();
        members = cluster.config().members();
        admin = new EmbeddedAdmin(this, members);
        long memory = properties.memoryBytes();
        threads = new SqlThreads(id);
        UpgradeDelay upgrades = new UpgradeDelay(
                properties.upgradeAfter(), this::registry, this::register, threads::run, InstantSource.system());
        node = new Node(
                cluster.config(),
                cluster.own(),
                new NodeOptions(
                        memory,
                        RequestMemory.ofHeap(1, memory),
                        cluster.ports(),
                        upgrades,
                        EmbeddedCluster.HOW_TO,
                        properties.jdbc(),
                        onFailure,
                        parentContext()));
        driverNode =
                new EmbeddedDriverNode(() -> engine, threads, readiness, this::changesSchema, () -> applicationName);
        dataSource = dataSource(properties.jdbc());
        schemaChanges = members.size() == 1
                ? null
                : new ClusterLock(id, this::registry, this::register, ClusterLock.HEARTBEAT_MILLIS, System::nanoTime);
    }

    /**
     * Returns a context with {@link EmbeddedAdmin}, with the receiver of the calls that other instances forward, and
     * with the console's pages if they are wanted.
     */
    private ApplicationContext parentContext() {
        GenericApplicationContext context = new GenericApplicationContext();
        context.registerBean(
                Question.class,
                () -> new Question(PeerWire.PATH, (from, question) -> PeerWire.answer(admin::parts, question)));
        context.registerBean(EmbeddedAdmin.class, () -> admin);
        if (hasConsole) {
            context.registerBean(ConsolePages.class, ConsolePages::new);
        }
        InnerContexts.refresh(context);
        return context;
    }

    /** Returns the cluster's registry: short texts by name. It is empty while the node is not running. */
    Map<String, String> registry() {
        SqliteStateMachine machine = node.bean(SqliteStateMachine.class);
        return machine == null ? Map.of() : machine.registry();
    }

    void register(String name, @Nullable String value, Duration timeout) {
        Database database = node.bean(Database.class);
        if (database == null) {
            throw new ReplicaException.Stopped(LocalNode.NOT_RUNNING);
        }
        database.commands().register(name, value, timeout);
    }

    /**
     * Waits until no other instance of the application is changing the schema, and keeps the others from starting to.
     * {@link #endSchemaChange} must follow. The starter does this for Flyway, Liquibase, Hibernate and SQL scripts.
     */
    public void beginSchemaChange() {
        if (schemaChanges != null) {
            schemaChanges.lock();
        }
        schemaChangers.incrementAndGet();
    }

    /** Sets the name that operators see beside transactions, unless a DataSource has the driver's property for that. */
    void nameApplication(String name) {
        applicationName = name;
    }

    boolean changesSchema() {
        return schemaChangers.get() > 0;
    }

    public void endSchemaChange() {
        schemaChangers.decrementAndGet();
        if (schemaChanges != null) {
            schemaChanges.unlock();
        }
    }

    /**
     * Starts the node, and waits until it has a leader and has caught up.
     *
     * @throws StartupException if the node can't start, or there is no leader in time. The node is stopped then.
     */
    public void start() {
        if (node.bean(SqlEngine.class) == null) {
            StartChecks.check(cluster);
        }
        try {
            node.start();
        } catch (RuntimeException e) {
            throw StartChecks.inWords(e, cluster);
        }
        SqliteVersion.warning().ifPresent(log::warn);
        threads.keepIdle(true);
        try {
            engine = node.bean(SqlEngine.class);
            if (members.size() > 1) {
                growth = new ClusterGrowth(
                        id,
                        node.context().getBean(Replica.class),
                        node.context().getBean(ClusterAdmin.class),
                        members,
                        this::registry);
            }
            HttpListener http = node.bean(HttpListener.class);
            if (http != null && hasConsole) {
                startConsole(http);
            } else if (http != null) {
                http.disableManagement();
            }
            awaitLeader();
            ClusterGrowth growing = growth;
            if (growing != null) {
                growing.await(GROWTH_TIMEOUT);
            }
            last = status();
            log.info(
                    "Lightraft started {}, with its data in {}",
                    members.size() == 1 ? "as a single node" : "as node " + id + " of " + members.size(),
                    cluster.config().driver().directory().toAbsolutePath().normalize());
        } catch (RuntimeException e) {
            stop();
            throw e;
        }
    }

    /** Comes before the wait for a leader, so that the console can show why there is none. */
    private void startConsole(HttpListener http) {
        http.serveOnlyAdmin(new AdminApi(admin.parts()));
        log.info(
                "Lightraft's console: http://{}/",
                new HostPort(cluster.own().advertisedHttp().host(), http.port()));
    }

    private void awaitLeader() {
        StartPatience patience = new StartPatience(startTimeout, lastStatus().lastApplied(), System::nanoTime);
        Deadline nextLog = Deadline.in(LOG_INTERVAL);
        for (String impediment = readiness.await(POLL); impediment != null; impediment = readiness.await(POLL)) {
            ReplicaStatus now = status();
            if (now == null || now.failure() != null) {
                throw new StartupException(impediment);
            } else if (Thread.currentThread().isInterrupted() || isProcessEnding()) {
                throw new StartupException("stopped while waiting for the cluster");
            }
            boolean isCatchingUp = patience.observe(now);
            if (patience.isOver()) {
                throw new StartupException("the cluster is not available after " + startTimeout.toSeconds() + " s: "
                        + impediment + ". To wait longer, raise lightraft.start-timeout");
            } else if (nextLog.hasPassed()) {
                nextLog = Deadline.in(LOG_INTERVAL);
                if (isCatchingUp) {
                    log.info("catching up, at log entry {}: {}", now.lastApplied(), impediment);
                } else {
                    log.info("waiting for the cluster: {}", impediment);
                }
            }
        }
    }

    /** Spring's shutdown hook waits until the start is over, so the start has to notice a SIGTERM itself. */
    private static boolean isProcessEnding() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException shuttingDown) {
            return true;
        }
    }

    /**
     * Returns the node's DataSource, which stays the same object across restarts. While the node is not ready, its
     * connections wait, or fail with the reason.
     */
    public DataSource dataSource() {
        return dataSource;
    }

    /**
     * Returns a DataSource with other driver properties, such as {@code level=none}.
     *
     * @throws StartupException if a property is unknown or has an invalid value
     */
    public DataSource dataSource(Map<String, String> driverProperties) {
        Properties driver = new Properties();
        driver.putAll(driverProperties);
        try {
            return new EmbeddedDataSource(driverNode, driver);
        } catch (SQLException e) {
            throw new StartupException("lightraft.jdbc: " + e.getMessage());
        }
    }

    /**
     * Removes a node from the cluster. It stays out until an operator adds it again.
     *
     * @throws ReplicaException if the removal failed or its outcome is unknown
     */
    public void remove(int nodeId, Duration timeout) {
        admin.run("remove", nodeId, timeout);
    }

    /**
     * Adds a removed node to the cluster again.
     *
     * @throws ReplicaException if the change failed or its outcome is unknown
     */
    public void add(int nodeId, Duration timeout) {
        admin.run("add", nodeId, timeout);
    }

    /**
     * Transfers leadership to the given node.
     *
     * @throws ReplicaException if the transfer failed or its outcome is unknown
     */
    public void lead(int nodeId, Duration timeout) {
        admin.run("leader", nodeId, timeout);
    }

    /** Returns what the node knows about itself and the cluster, or null if it is not running. */
    public @Nullable ReplicaStatus status() {
        Replica<?> replica = node.bean(Replica.class);
        return replica == null ? null : replica.status();
    }

    /**
     * Returns the status for monitoring. If the node is not running, this is the last known status, marked as failed.
     */
    public ReplicaStatus lastStatus() {
        ReplicaStatus now = status();
        if (now != null) {
            last = now;
            return now;
        }
        ReplicaStatus before = last;
        if (before == null) {
            throw new IllegalStateException("the node of this application was never started");
        }
        return before.failed("it was stopped");
    }

    /** Returns the node's component of this type, or null if the node is not running. */
    public <T> @Nullable T part(Class<T> type) {
        return node.bean(type);
    }

    /**
     * Stops the node. It hands over leadership, answers pending requests and releases its files. {@link #start} may be
     * called again.
     */
    public void stop() {
        if (schemaChanges != null && status() != null) {
            schemaChanges.release();
        }
        ClusterGrowth growing = growth;
        if (growing != null) {
            growing.close();
        }
        engine = null;
        node.stop();
        threads.keepIdle(false);
        readiness.invalidate();
    }

    @Override
    public void close() {
        stop();
    }
}
