package io.lightraft.server.console;

import io.lightraft.common.Disks;
import io.lightraft.node.api.HealthVerdict;
import io.lightraft.node.api.LeaseReport;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.sql.Latencies;
import io.lightraft.sql.command.Rules;
import io.lightraft.sql.connection.SqliteVersion;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Makes this node's {@link NodeReport}. Thread-safe. */
public final class NodeReporter {

    private static final int CERTIFICATE_WARNING_DAYS = 30;
    /** How long to wait for a report in progress. It is as long as the asking node waits for the answer. */
    private static final long REPORT_TIMEOUT_MILLIS = 800;

    /**
     * What other parts of this node know about its state.
     *
     * @param quarantine why the node is in quarantine; null if it is not
     * @param alarms problems that don't stop the node
     * @param certificateDaysLeft the days until the first certificate expires; null if there is no certificate
     * @param unsavedSeconds the age of the oldest write that the backup lacks; null if there is none
     */
    public record Findings(
            @Nullable String quarantine,
            List<String> alarms,
            @Nullable Long certificateDaysLeft,
            @Nullable Double unsavedSeconds) {}

    private final Supplier<ReplicaStatus> status;
    private final Supplier<LeaseReport> readLease;
    private final Supplier<Findings> findings;
    private final WriteRate writes;
    private final Path database;
    private final LongSupplier databaseBytes;
    private final LongSupplier logBytes;
    private final Semaphore reportPermit = new Semaphore(1);

    /**
     * Creates the reporter of a node.
     *
     * @param databaseBytes supplies the size of all pages, which unlike that of the file is the same after any checkpoint
     * @param logBytes supplies the total size of the log's files
     */
    public NodeReporter(
            Supplier<ReplicaStatus> status,
            Supplier<LeaseReport> readLease,
            Supplier<Findings> findings,
            Latencies writes,
            Path database,
            LongSupplier databaseBytes,
            LongSupplier logBytes) {
        this.status = status;
        this.readLease = readLease;
        this.findings = findings;
        this.writes = new WriteRate(writes, System::nanoTime);
        this.database = database;
        this.databaseBytes = databaseBytes;
        this.logBytes = logBytes;
    }

    /**
     * Makes a report. Only one is made at a time, as each would block a thread if the disk hangs.
     *
     * @throws IOException if another report has been in progress for too long
     */
    public NodeReport report() throws IOException {
        try {
            if (!reportPermit.tryAcquire(REPORT_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
                throw new IOException("the previous status report is still in progress");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("this node is shutting down", e);
        }
        try {
            return make();
        } finally {
            reportPermit.release();
        }
    }

    private NodeReport make() {
        ReplicaStatus now = status.get();
        HealthVerdict health = HealthVerdict.of(now);
        Findings known = findings.get();
        WriteRate.Rate rate = writes.sample();
        Double perSecond = rate == null ? null : rate.perSecond();
        Double slowestMillis = rate == null ? null : rate.slowestMillis();
        HealthVerdict.State state = known.quarantine() == null ? health.state() : HealthVerdict.State.DOWN;
        long walBytes = new File(database + "-wal").length();
        File disk = Disks.directoryOf(database).toFile();
        return new NodeReport(
                now.nodeId(),
                NodeReporter.class.getPackage().getImplementationVersion(),
                now.role(),
                now.term(),
                now.leaderId(),
                now.commitIndex(),
                now.lastApplied(),
                now.lastLogIndex(),
                state.name(),
                problems(now, health, known),
                perSecond,
                slowestMillis,
                disk.getTotalSpace(),
                Disks.freeBytesBeside(database),
                Math.max(database.toFile().length(), databaseBytes.getAsLong()) + walBytes,
                walBytes,
                logBytes.getAsLong(),
                known.certificateDaysLeft(),
                known.unsavedSeconds(),
                readLease.get(),
                BuildCommit.ID,
                SqliteVersion.running(),
                Rules.NEWEST.version());
    }

    private static List<String> problems(ReplicaStatus now, HealthVerdict health, Findings known) {
        List<String> problems = new ArrayList<>();
        Stream.of(health.isDown() ? health.reason() : null, known.quarantine(), now.impediment(), now.clocks())
                .filter(Objects::nonNull)
                .forEach(problems::add);
        problems.addAll(known.alarms());
        String reason = health.reason();
        if (problems.isEmpty() && reason != null) {
            problems.add(reason);
        }
        Long daysLeft = known.certificateDaysLeft();
        if (daysLeft != null && daysLeft < CERTIFICATE_WARNING_DAYS) {
            problems.add(
                    daysLeft < 0 ? "the certificate has expired" : "the certificate expires in " + daysLeft + " days");
        }
        return problems;
    }
}
