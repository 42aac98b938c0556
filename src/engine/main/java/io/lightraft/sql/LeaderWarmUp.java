package io.lightraft.sql;

import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import io.lightraft.common.RepeatedTask;
import io.lightraft.node.api.PeerCalls;
import io.lightraft.node.api.Replicator;
import io.lightraft.sql.api.ReadOptions;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.Command;
import io.lightraft.sql.command.CommandCodec;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.command.Statement;
import io.lightraft.sql.connection.ClusterLimits;
import io.lightraft.sql.transaction.TransactionClient;
import io.lightraft.sql.transaction.TransactionLimits;
import io.lightraft.sql.transaction.TransactionServer;
import io.lightraft.sql.watchdog.Watchdog;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.FileSystemUtils;

/**
 * Runs the leader's code for transactions on a scratch database, once in each process. Otherwise a node that leads for the
 * first time loads hundreds of classes while all writers wait. It uses neither the node's log nor its database.
 */
public final class LeaderWarmUp {

    private static final Logger log = LoggerFactory.getLogger(LeaderWarmUp.class);

    private static final AtomicBoolean hasBegunInProcess = new AtomicBoolean();

    private static final long POLL_MILLIS = 100;

    /** A few rounds also run the code that only a repeated statement takes. */
    private static final int ROUNDS = 3;

    private static final NodeId FOLLOWER = NodeId.of(1);

    private static final PeerCalls NO_PEERS = (peer, json, timeout) -> {
        throw new IOException("a scratch database has no other node");
    };

    private static final List<String> SCHEMA = List.of(
            "CREATE TABLE account(id INTEGER PRIMARY KEY, name TEXT UNIQUE, balance INTEGER DEFAULT 0)",
            "CREATE TABLE payment(id INTEGER PRIMARY KEY, account INTEGER REFERENCES account)",
            "CREATE INDEX payment_account ON payment(account)");

    private static final List<String> BEGINS =
            List.of("BEGIN ISOLATION LEVEL READ COMMITTED WITH LEASE", "BEGIN CONCURRENT", "BEGIN IMMEDIATE");

    /** Each has one parameter, the id of an account. */
    private static final List<String> TRANSACTION = List.of(
            "INSERT INTO account(id, name) VALUES(?, hex(randomblob(8)))",
            "INSERT INTO payment(account) VALUES(?) RETURNING id",
            "INSERT INTO payment(account) VALUES(?)",
            "SELECT balance FROM account WHERE id = ?",
            "UPDATE account SET balance = balance + 1 WHERE id = ?",
            "DELETE FROM payment WHERE account = ?");

    private final Replicator<?> node;
    private final ScheduledExecutorService thread;

    public LeaderWarmUp(NodeId id, Replicator<?> node) {
        this.node = node;
        thread = Executors.newSingleThreadScheduledExecutor(new DaemonThreads(id, "warm-up"));
    }

    /** Returns at once. The warm-up begins when the node is ready, so that it doesn't slow the start down. */
    public void start() {
        RepeatedTask.start(thread, this::runIfReady, POLL_MILLIS, POLL_MILLIS);
    }

    /** Doesn't wait: a running warm-up ends after its statement, and deletes its files. */
    public void stop() {
        thread.shutdownNow();
    }

    private void runIfReady() {
        if (!hasBegunInProcess.get() && !node.status().ready()) {
            return;
        }
        if (hasBegunInProcess.compareAndSet(false, true)) {
            try {
                run(Path.of(System.getProperty("java.io.tmpdir")));
            } catch (IOException | RuntimeException e) {
                if (!thread.isShutdown()) {
                    log.info("The warm-up failed, so this node will be slow when it first leads: {}", e.toString());
                }
            }
        }
        thread.shutdown();
    }

    /**
     * Runs the warm-up in a new folder of that directory, and deletes the folder.
     *
     * @return the number of transactions that were committed
     */
    static int run(Path directory) throws IOException {
        Path folder = Files.createTempDirectory(directory, "lightraft-warm-up-");
        try (SqliteStateMachine machine = SqliteStateMachine.open(
                folder.resolve("scratch.sqlite"), ClusterLimits.DEFAULT.withForeignKeys(true))) {
            return runOn(machine);
        } finally {
            FileSystemUtils.deleteRecursively(folder);
        }
    }

    private static int runOn(SqliteStateMachine machine) throws IOException {
        ScratchLog leader = new ScratchLog(machine);
        leader.propose(CommandCodec.encode(new Command.RaiseRules(Rules.NEWEST.version())), Duration.ZERO)
                .join();
        TransactionLimits limits = TransactionLimits.DEFAULT;
        try (Watchdog watchdog = new Watchdog(machine);
                ReaderPool readers = new ReaderPool(machine, watchdog, 1);
                TransactionServer server = new TransactionServer(leader, machine, NO_PEERS, watchdog, limits, 0)) {
            // As a follower's, its requests and their replies are encoded.
            TransactionClient client = new TransactionClient(
                    FOLLOWER,
                    leader,
                    server,
                    (peer, request, timeout) -> server.handle(FOLLOWER, request),
                    Runnable::run,
                    new LocalTransactionFates(FOLLOWER, readers));
            Database.Cluster cluster = new Database.Cluster(
                    leader, client, NO_PEERS, machine.rules().inForce());
            return commitTransactions(
                    new Database(cluster, readers, limits, new RequestLog(Duration.ZERO, name -> false)));
        }
    }

    private static int commitTransactions(Database database) throws IOException {
        Session session = new Session();
        for (String sql : SCHEMA) {
            execute(database, session, Statement.of(sql));
        }
        int committed = 0;
        for (int round = 0; round < ROUNDS; round++) {
            for (String begin : BEGINS) {
                execute(database, session, Statement.of(begin));
                for (String sql : TRANSACTION) {
                    execute(database, session, new Statement(sql, List.of((long) committed), Map.of()));
                }
                execute(database, session, Statement.of("COMMIT"));
                committed++;
            }
        }
        return committed;
    }

    /** Throws if the statement fails. */
    private static void execute(Database database, Session session, Statement statement) throws IOException {
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("the node is stopping");
        }
        Collector result = new Collector(session);
        database.run(session, statement, ReadOptions.DEFAULT, result);
        result.only();
    }
}
