package io.lightraft.jdbc.spring;

import io.lightraft.jdbc.changes.Changes;
import io.lightraft.jdbc.hrana.ErrorCause;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;

/** Starts and stops an application's {@link OnChange} methods. */
final class ChangeListeners implements SmartLifecycle, DisposableBean {

    /** Below the web server's phases. Migrations run earlier still, while beans are created. */
    private static final int PHASE = DEFAULT_PHASE - 8192;

    /** How long the start waits for an election. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(10);

    private static final long RETRY_PAUSE_MILLIS = 200;
    private static final String NO_SUCH_TABLE = "42S02";
    private static final String SPRING_JDBC_CLASS = "org.springframework.jdbc.datasource.DataSourceUtils";

    private final ConfigurableListableBeanFactory beans;
    private final List<ListenerLoop> loops = new CopyOnWriteArrayList<>();
    private volatile boolean running;

    ChangeListeners(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    @Override
    public void start() {
        loops.clear();
        List<ListenerMethod> methods = ListenerMethod.findAll(beans);
        try {
            for (ListenerMethod method : methods) {
                loops.add(open(method));
            }
        } catch (RuntimeException e) {
            stop();
            throw e;
        }
        // Only now, so that each listener sees what the others write.
        loops.forEach(ListenerLoop::start);
        running = true;
    }

    private ListenerLoop open(ListenerMethod method) {
        long start = System.nanoTime();
        while (true) {
            try {
                DataSource source = dataSource(method);
                Delivery.Target target = target(method, source);
                return new ListenerLoop(target, Objects.requireNonNull(feedOf(source)));
            } catch (SQLException e) {
                String reason = String.valueOf(e.getMessage()).replaceFirst("\\.$", "");
                boolean mayPass = e instanceof SQLTransientException;
                boolean timedOut = System.nanoTime() - start > START_TIMEOUT.toNanos();
                if (!mayPass || timedOut || !pause()) {
                    throw (IllegalStateException)
                            method.invalid(reason + advice(e)).initCause(e);
                }
            }
        }
    }

    private static String advice(SQLException e) {
        if (ErrorCause.READ_ONLY_USER.explains(e)) {
            return ". Watching a table or using a consumer name requires the role write. A listener without a"
                    + " consumer name needs only the role read, if another user has run PRAGMA watch for its tables";
        }
        return NO_SUCH_TABLE.equals(e.getSQLState())
                ? ". Check the name in @OnChange, or create the table in a migration"
                : "";
    }

    /** Returns false if the thread was interrupted. */
    private static boolean pause() {
        try {
            Thread.sleep(RETRY_PAUSE_MILLIS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Only a consumer has a position to store in a transaction, and joining one takes spring-jdbc. */
    private Delivery.Target target(ListenerMethod method, DataSource source) {
        if (method.consumer == null
                || !ClassUtils.isPresent(SPRING_JDBC_CLASS, getClass().getClassLoader())) {
            return new Delivery.Target(method, source, null, null);
        }
        ListenerTransaction ofResets = resetTransaction(method, source);
        return new Delivery.Target(method, source, ListenerTransaction.of(method, source, beans), ofResets);
    }

    /** Returns the transaction of the first reset method for the listener's tables that has one, or null. */
    private @Nullable ListenerTransaction resetTransaction(ListenerMethod method, DataSource source) {
        return method.resetMethods.stream()
                .filter(reset -> method.tables.stream().anyMatch(reset::covers))
                .flatMap(reset -> Stream.ofNullable(ListenerTransaction.of(reset, source, beans)))
                .findFirst()
                .orElse(null);
    }

    /** Returns the primary DataSource if it is Lightraft's, and otherwise the only one that is. */
    private DataSource dataSource(ListenerMethod method) throws SQLException {
        DataSource primary = beans.getBeanProvider(DataSource.class).getIfUnique();
        if (primary != null && feedOf(primary) != null) {
            return primary;
        }
        List<DataSource> ours = new ArrayList<>();
        for (DataSource source : beans.getBeansOfType(DataSource.class).values()) {
            if (feedOf(source) != null) {
                ours.add(source);
            }
        }
        if (ours.size() != 1) {
            throw method.invalid(
                    ours.isEmpty()
                            ? "no DataSource bean connects to Lightraft. Check spring.datasource.url"
                            : "several DataSource beans connect to Lightraft. Mark one as @Primary");
        }
        return ours.get(0);
    }

    private static @Nullable Changes feedOf(DataSource source) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return connection.isWrapperFor(Changes.class) ? connection.unwrap(Changes.class) : null;
        }
    }

    boolean isEmpty() {
        return loops.isEmpty();
    }

    /** Returns what each listener that is stuck has failed at, by its name. */
    Map<String, String> problems() {
        Map<String, String> problems = new LinkedHashMap<>();
        for (ListenerLoop loop : loops) {
            String problem = loop.problem();
            if (problem != null) {
                problems.put(loop.method.toString(), problem);
            }
        }
        return problems;
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Stops on another thread, so that Spring's shutdown timeout applies to a listener that doesn't return. */
    @Override
    public void stop(Runnable done) {
        Thread stopper = new Thread(
                () -> {
                    stop();
                    done.run();
                },
                "lightraft-changes-stop");
        stopper.setDaemon(true);
        stopper.start();
    }

    @Override
    public void stop() {
        running = false;
        List<ListenerLoop> stopping = List.copyOf(loops);
        stopping.forEach(ListenerLoop::requestStop);
        try {
            for (ListenerLoop loop : stopping) {
                loop.awaitStop();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Interrupts the listeners that have outlasted the shutdown timeout. */
    @Override
    public void destroy() {
        loops.forEach(ListenerLoop::requestStop);
        loops.forEach(ListenerLoop::interrupt);
    }
}
