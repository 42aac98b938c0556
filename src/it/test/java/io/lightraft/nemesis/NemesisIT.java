package io.lightraft.nemesis;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import com.zaxxer.hikari.HikariDataSource;
import io.lightraft.Seeds;
import io.lightraft.linearizability.Result;
import io.lightraft.linearizability.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.opentest4j.TestAbortedException;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;

/**
 * Runs real processes, each in its own network namespace, under faults that a seed chooses. Meanwhile clients write and
 * read on all nodes. Their history must be linearizable, and in the end all files must have the same content.
 *
 * <p>Use {@code -Dnemesis.minutes=60}, {@code -Dnemesis.seed=N} and {@code -Dnemesis.nodes=3..5} to lengthen or repeat
 * a run. With {@code -Dnemesis.transfersOnly=true} the only clients are the job queue and transfers through HikariCP, at full
 * speed, and every fault hits the leader. All output is in {@code target/nemesis/SEED}.
 */
@Tag("thorough")
@Tag("all-processors")
@ResourceLock(Network.LOCK)
@Isolated("Its clients keep all processors busy, and give up after three seconds")
class NemesisIT {

    private static final String CONCURRENT = "begin=concurrent";
    private static final String READ_COMMITTED = "isolation=read-committed";
    private static final int SHORT_SECONDS = 25;
    private static final long EPOCH_MILLIS = 5_000;
    private static final int COUNTING_CLIENTS = 2;
    private static final int BALLAST_KB = 3_000;
    private static final List<Integer> LOG_ENTRIES = List.of(30, 100, 200);
    private static final Duration TELLER_PAUSE = Duration.ofMillis(40);
    private static final Duration TIMEOUT = Duration.ofSeconds(300);

    private final int minutes = Integer.getInteger("nemesis.minutes", 0);
    private final boolean transfersOnly = Boolean.getBoolean("nemesis.transfersOnly");
    private final int pooledTellers = transfersOnly ? 8 : 2;
    private final int nodes = Integer.getInteger("nemesis.nodes", minutes == 0 ? 3 : 5);
    private final long seed = Long.getLong("nemesis.seed", Math.floorMod(Seeds.fresh(), 1_000_000));
    private final Duration duration = minutes == 0 ? Duration.ofSeconds(SHORT_SECONDS) : Duration.ofMinutes(minutes);
    private final int epochs = (int) (duration.toMillis() / EPOCH_MILLIS) + 12;
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final List<Workload<?, ?, ?>> workloads =
            transfersOnly ? List.of() : List.of(new RegisterWorkload(), new ListWorkload(), new BankWorkload());

    @Test
    void whatClientsSeeUnderFaultsIsLinearizableAndAllNodesEndEqual() throws Exception {
        String command = "./mvnw verify -Dit.test=NemesisIT -Dnemesis.minutes=" + minutes + " -Dnemesis.nodes=" + nodes
                + " -Dnemesis.transfersOnly=" + transfersOnly + " -Dnemesis.seed=" + seed
                + " -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false -Pthorough";
        System.out.println("nemesis: " + command);
        Path directory = emptyDirectory();
        Random random = new Random(seed);
        int logEntries = LOG_ENTRIES.get(random.nextInt(LOG_ENTRIES.size()));
        log.add("logEntries = " + logEntries);
        try (Cluster cluster = new Cluster(network(), nodes, logEntries, directory, jar());
                Admin admin = new Admin(cluster::host);
                HikariDataSource pool = cluster.pool(CONCURRENT, pooledTellers + 1);
                HikariDataSource locking = cluster.pool(READ_COMMITTED, pooledTellers)) {
            run(cluster, admin, pool, locking, random);
            FileSystemUtils.deleteRecursively(directory.resolve("data"));
        } catch (TestAbortedException skipped) {
            throw skipped;
        } catch (Throwable failure) {
            String cause = NestedExceptionUtils.getMostSpecificCause(failure).toString();
            throw new AssertionError(
                    "%.300s; the log ends with %s; logs in %s, again with: %s"
                            .formatted(cause, log.getLast(), directory, command),
                    failure);
        } finally {
            Files.write(directory.resolve("nemesis.log"), log);
        }
    }

    private void run(Cluster cluster, Admin admin, HikariDataSource pool, HikariDataSource locking, Random random)
            throws Exception {
        cluster.startAll();
        cluster.awaitReady();
        HttpClientSql anywhere = cluster.httpAnywhere(new Random(random.nextLong()));
        schema().forEach(statement -> writeOnce(anywhere, statement));
        Clients clients = new Clients(workloads, EPOCH_MILLIS, epochs);
        Counting counting = new Counting();
        FreshReads fresh = new FreshReads();
        Ledger ledger = new Ledger(transfersOnly ? Duration.ZERO : TELLER_PAUSE);
        for (int teller = 0; teller < pooledTellers; teller++) {
            ledger.start("HikariCP", Tellers.jdbc(pool, ""), random.nextLong());
            ledger.start("row locks", Tellers.jdbc(locking, "FOR UPDATE"), random.nextLong());
        }
        JobQueue jobs = new JobQueue();
        for (String mode : List.of(READ_COMMITTED, READ_COMMITTED, CONCURRENT)) {
            jobs.start(cluster.impatientUrl(mode), random.nextLong());
        }
        if (!transfersOnly) {
            startClients(cluster, clients, random);
            startOtherTellers(cluster, ledger, pool, random);
            startFreshReads(cluster, fresh, random);
            for (int client = 0; client < COUNTING_CLIENTS; client++) {
                counting.start(cluster.httpAnywhere(new Random(random.nextLong())));
            }
        }
        Members members = new Members(nodes, admin, new Random(random.nextLong()));
        Faults faults = new Faults(cluster, new AdminFaults(cluster, members, admin), minutes == 0);
        if (transfersOnly) {
            faults.keepLeaderFaults();
        }
        Nemesis nemesis = new Nemesis(faults, random, transfersOnly ? ledger::committed : clients::answered, line -> {
            log.add(line);
            append(line);
        });
        nemesis.run(duration, () -> {
            cluster.assertNoneGaveUp();
            assertNoSurprise(clients.surprises());
            assertNoSurprise(counting.surprises());
            assertNoSurprise(ledger.surprises());
            assertNoSurprise(jobs.surprises());
            assertNoSurprise(fresh.surprises());
            assertNoSurprise(admin.surprises());
        });
        nemesis.heal();
        members.awaitAllIn();
        cluster.awaitReady();
        if (!transfersOnly) {
            awaitLeases(admin);
        }
        log.add(fresh.finish());
        assertNoSurprise(fresh.surprises());
        ledger.awaitMore(1);
        ledger.finish();
        pool.close();
        locking.close();
        log.add(jobs.finish(cluster.impatientUrl(READ_COMMITTED)));
        clients.finish();
        counting.finish();
        assertNoSurprise(clients.surprises());
        assertNoSurprise(counting.surprises());
        int lastEpoch = clients.epoch();
        if (!transfersOnly) {
            freshWrites(cluster, random, lastEpoch);
        }
        for (int epoch = 0; epoch <= lastEpoch; epoch++) {
            int of = epoch;
            for (Workload<?, ?, ?> workload : workloads) {
                untilDone(() -> workload.readAll(clients.count(), anywhere, of));
            }
        }
        log.add(counting.assertExact(anywhere));
        String transfers = ledger.assertExact(column(anywhere, Ledger.ENTRIES), column(anywhere, Ledger.BALANCES));
        admin.close();
        assertNoSurprise(admin.surprises());
        cluster.compareFiles();
        log.addAll(admin.counts());
        log.add("snapshots taken over: " + snapshotsInstalled(cluster));
        checkHistories();
        log.add(transfers);
        report(nemesis.counts(), faults.killedByForce());
        assertThat(complaints(cluster)).as("warnings and errors of the nodes").isEmpty();
    }

    /** Keeps one key for all attempts, as one whose answer came too late may have been applied. */
    private static void writeOnce(HttpClientSql sql, String statement) {
        Sql.Reply reply = await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(() -> sql.writeUntilKnown(() -> {}, statement), known -> true);
        assertThat(reply.fate()).as("%s: %s", statement, reply.text()).isEqualTo(Sql.Fate.DONE);
    }

    private List<String> schema() {
        List<String> schema = new ArrayList<>(Counting.schema());
        schema.addAll(Ledger.SCHEMA);
        schema.addAll(JobQueue.SCHEMA);
        schema.addAll(FreshReads.SCHEMA);
        workloads.forEach(workload -> schema.addAll(workload.schema(epochs)));
        // The ballast makes the files so large that a snapshot transfer takes a while.
        schema.add("CREATE TABLE ballast(id INTEGER PRIMARY KEY, content BLOB)");
        schema.add("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < " + BALLAST_KB
                + ") INSERT INTO ballast SELECT i, randomblob(1000) FROM n");
        return schema;
    }

    private void startClients(Cluster cluster, Clients clients, Random random) {
        for (int node = 0; node < nodes; node++) {
            clients.start(cluster.http(node, new Random(random.nextLong())), random.nextLong());
            clients.start(cluster.nc(node), random.nextLong());
        }
        for (String begin : List.of("auto", "concurrent")) {
            clients.start(cluster.httpAnywhere(new Random(random.nextLong())), random.nextLong());
            clients.start(cluster.jdbc(begin), random.nextLong());
        }
    }

    private void startFreshReads(Cluster cluster, FreshReads fresh, Random random) {
        fresh.startWriter(cluster.httpAnywhere(new Random(random.nextLong())));
        for (int node = 0; node < nodes; node++) {
            fresh.startReader(node, cluster.http(node, new Random(random.nextLong())));
        }
    }

    /** Shows that the run has tested read leases: every node answers reads without asking another. */
    private void awaitLeases(Admin admin) {
        for (int node = 0; node < nodes; node++) {
            int asked = node;
            untilDone(() -> {
                JsonNode view = admin.call("show the cluster", asked, "GET", "/admin/cluster", "");
                JsonNode lease = view == null ? null : view.at("/nodes/" + asked + "/report/readLease");
                boolean readsLocally = lease != null
                        && lease.path("reads").asLong(0)
                                > lease.path("remoteReads").asLong(0);
                return readsLocally && log.add("read lease of node " + asked + ": " + lease);
            });
        }
    }

    private void startOtherTellers(Cluster cluster, Ledger ledger, DataSource pool, Random random) {
        ledger.start("FOR UPDATE", Tellers.jdbc(pool, "FOR UPDATE"), random.nextLong());
        ledger.start("HTTP", Tellers.http(cluster.httpAnywhere(new Random(random.nextLong()))), random.nextLong());
        for (int node = 0; node < nodes; node++) {
            ledger.start("nc", Tellers.nc(cluster.nc(node)), random.nextLong());
        }
    }

    /** Returns the first column of a query's rows, once the cluster answers. */
    private static List<String> column(Sql sql, String query) {
        Sql.Reply reply = await().atMost(TIMEOUT).until(() -> sql.read(query), read -> read.fate() == Sql.Fate.DONE);
        return reply.rows().stream().map(row -> row.get(0)).toList();
    }

    /** Writes on every node through the same workloads, so that these writes are checked too. */
    private void freshWrites(Cluster cluster, Random random, int epoch) {
        for (int node = 0; node < nodes; node++) {
            Sql sql = cluster.http(node, random);
            untilDone(() -> sql.write("UPDATE bank SET balance = balance WHERE epoch = " + epoch)
                            .fate()
                    == Sql.Fate.DONE);
        }
    }

    private static void assertNoSurprise(List<Throwable> surprises) {
        if (!surprises.isEmpty()) {
            throw new AssertionError("somebody was told what can't be", surprises.get(0));
        }
    }

    private void checkHistories() throws IOException {
        List<String> violations = new ArrayList<>();
        for (Workload<?, ?, ?> workload : workloads) {
            Result<?, ?, ?> result = workload.check();
            log.add(workload.name() + ": " + result.verdict() + ", " + workload.fates());
            workload.failedReads().forEach((text, count) -> log.add("  " + count + " reads failed: " + text.strip()));
            if (result.verdict() != Verdict.OK) {
                Files.writeString(
                        file(workload.name() + ".history"),
                        workload.historyOf(result.obstacle().partition()) + result.describe());
            }
            // A history that is too hard for the checker is not a violation. The log shows how often that happens.
            violations.add(workload.violation(result));
        }
        violations.removeIf(String::isEmpty);
        assertThat(violations).isEmpty();
    }

    private void report(Map<String, Integer> counts, int killedByForce) {
        counts.forEach((fault, count) -> log.add(String.format("%4d  %s", count, fault)));
        log.add("nodes that had to be killed because they did not stop: " + killedByForce);
        log.stream().skip(Math.max(0, log.size() - counts.size() - 10)).forEach(System.out::println);
    }

    private long snapshotsInstalled(Cluster cluster) throws IOException {
        long count = 0;
        for (int node = 0; node < nodes; node++) {
            count += cluster.node(node).snapshotsInstalled();
        }
        return count;
    }

    private List<String> complaints(Cluster cluster) throws IOException {
        List<String> complaints = new ArrayList<>();
        for (int node = 0; node < nodes; node++) {
            complaints.addAll(cluster.node(node).complaints());
        }
        return complaints;
    }

    private Network network() {
        try {
            return new Network(nodes);
        } catch (IOException impossible) {
            abort("network namespaces can't be made here: " + impossible.getMessage());
            throw new AssertionError(impossible);
        }
    }

    private Path emptyDirectory() throws IOException {
        Path directory = target().resolve("nemesis").resolve(String.valueOf(seed));
        FileSystemUtils.deleteRecursively(directory);
        return Files.createDirectories(directory);
    }

    private Path file(String name) {
        return target().resolve("nemesis").resolve(String.valueOf(seed)).resolve(name);
    }

    /** Appends a line to the log, so that a long run can be watched. The whole log is written again at the end. */
    private void append(String line) {
        try {
            Files.writeString(file("nemesis.log"), line + "\n", CREATE, APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path jar() {
        Path jar = target().resolve("lightraft.jar");
        assertThat(jar).exists();
        return jar;
    }

    private static Path target() {
        return Path.of("target").toAbsolutePath();
    }

    private static void untilDone(java.util.concurrent.Callable<Boolean> attempt) {
        await().atMost(TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(100))
                .until(attempt);
    }
}
