package io.lightraft.backup.save;

import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.save.BackupStatus.SavedCopy;
import io.lightraft.backup.save.LogSaver.Progress;
import io.lightraft.backup.store.api.Place;
import io.lightraft.common.DaemonThreads;
import io.lightraft.common.Disks;
import io.lightraft.common.NodeId;
import io.lightraft.common.RepeatedTask;
import io.lightraft.node.Replica;
import io.lightraft.node.api.Deadline;
import io.lightraft.node.api.NodeRole;
import io.lightraft.node.api.PeerCalls;
import io.lightraft.node.api.ReplicaStatus;
import io.lightraft.node.storage.DurableLog;
import io.lightraft.sql.apply.SqliteStateMachine;
import io.lightraft.sql.command.StatementResult;
import io.lightraft.sql.table.LineageTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * A running node's part in the continuous backup. On the leader one thread saves what is due, and another reports the
 * progress to the other nodes. Neither is ever interrupted, as they read the log.
 */
public final class ContinuousBackup implements AutoCloseable {

    /** The path at which a leader reports to other nodes, see {@link #handle}. */
    public static final String REPORT_PATH = "/raft/backup";

    private static final Logger logger = LoggerFactory.getLogger(ContinuousBackup.class);
    private static final long POLL_MILLIS = 1000;
    private static final long RETRY_MILLIS = 500;
    private static final Duration PEER_TIMEOUT = Duration.ofSeconds(2);

    /** With less free disk space than this, unsaved log entries are no longer kept for the backup. */
    private static final long MIN_FREE_BYTES = 2L << 30;

    /** After this long without a report, assume that no node runs the backup. A new leader would report sooner. */
    private static final Duration REPORT_TIMEOUT = Duration.ofSeconds(30);

    /**
     * The leader's report to another node, sent once a second.
     *
     * @param keptIndex the node must keep the log entries after this index
     * @param copy the order for that node
     * @param copying the order for whichever node
     */
    private record LeaderReport(
            long keptIndex,
            BackupStatus status,
            @Nullable CopyOrder copy,
            CopyDispatcher.@Nullable Assignment copying) {}

    private record Answer(@Nullable CopyReport copy) {}

    private final Replica<List<StatementResult>> replica;
    private final SqliteStateMachine state;
    private final BackupLag lag;
    private final Path disk;
    private final NodeId nodeId;
    private final Place place;
    private final PeerCalls peers;
    private final CopyMaker maker;
    private final CopyDispatcher copies;
    private final LogSaver saver;
    private final SavingLeader leader;
    private final long firstApplied;
    private final ScheduledExecutorService saving;
    private final ScheduledExecutorService reporting;

    /** The status in the last report that this node has sent or received. */
    private volatile @Nullable BackupStatus reported;

    private volatile long reportedNanos = System.nanoTime();

    /** The log entries after this index are kept for the backup. */
    private volatile long keptIndex;

    /** Set when this node is stopping and will save the rest of the log, even if another node leads by then. */
    private volatile boolean savesLast;

    private volatile boolean finished;

    /** The node whose log and database are saved. */
    public record Node(
            String cluster,
            NodeId id,
            Replica<List<StatementResult>> replica,
            SqliteStateMachine state,
            DurableLog log,
            PeerCalls peers) {}

    /**
     * Creates a node's part in the backup; {@link #start} starts it.
     *
     * @param directory where copies of the database are made; emptied when the node starts
     * @param restored the file that {@code restore --node} leaves; it need not exist
     */
    public ContinuousBackup(BackupOptions options, Place place, Node node, Path directory, Path restored) {
        this.replica = node.replica();
        this.state = node.state();
        this.place = place;
        this.nodeId = node.id();
        this.peers = node.peers();
        this.disk = directory;
        NodeLog log = new NodeLog(replica, node.log(), state);
        this.lag = new BackupLag(replica, log);
        this.firstApplied = replica.appliedIndex();
        this.copies = new CopyDispatcher(nodeId);
        Supplier<BackupOrigin> origin = () -> BackupOrigin.here(node.cluster(), state.lineage());
        this.maker = new CopyMaker(
                new CopyMaker.Source(state, log, replica::quarantine, origin, () -> new SecondOpinion(replica, nodeId)),
                place,
                options.place(),
                directory,
                nodeId);
        this.saver = new LogSaver(place, log, origin, Instant::now);
        saver.beginWith(
                firstApplied <= EmptyState.INDEX
                        ? new EmptyState(directory, options.limits())
                        : RestoredStart.read(restored));
        this.leader = new SavingLeader(place, options, origin, work(), saver, copies);
        saving = Executors.newSingleThreadScheduledExecutor(new DaemonThreads(nodeId, "backup"));
        reporting = Executors.newSingleThreadScheduledExecutor(new DaemonThreads(nodeId, "backup-tell"));
    }

    private SavingLeader.Work work() {
        return new SavingLeader.Work() {
            @Override
            public long appliedBytes() {
                return replica.maintenance().appliedBytes();
            }

            @Override
            public Duration perEntry() {
                long entries = replica.appliedIndex() - firstApplied;
                return Duration.ofNanos(replica.applies().totalNanos() / Math.max(1, entries));
            }
        };
    }

    public void start() {
        // Keep the whole log until the leader reports how much of it is saved.
        replica.maintenance().keepUnsaved(0);
        RepeatedTask.start(saving, this::saveIfLeading, 0, POLL_MILLIS);
        RepeatedTask.start(reporting, this::reportToAll, 0, POLL_MILLIS);
    }

    private void saveIfLeading() {
        ReplicaStatus status = replica.status();
        if (isSavingLeader(status)) {
            CopyReport report = copies.node().equals(nodeId) ? maker.latest() : copies.takeReport();
            leader.saveAndCopy(Instant.now(), replica.appliedIndex(), status, report);
        } else if (status.role() != NodeRole.LEADER && !savesLast) { // a leader that isn't ready resumes later
            leader.stopLeading();
        }
    }

    private void reportToAll() {
        keepLog();
        ReplicaStatus now = replica.status();
        if (!isSavingLeader(now)) {
            return;
        }
        reportedNanos = System.nanoTime();
        Progress progress = leader.state().progress();
        if (progress != null) {
            keptIndex = progress.matchIndex() - 1;
        }
        CopyOrder own = copies.orderFor(nodeId);
        if (own != null) {
            maker.make(own);
        }
        BackupStatus status = status();
        reported = status; // shown until the next leader reports
        for (ReplicaStatus.MemberStatus member : now.members()) {
            NodeId other = member.member().nodeId();
            if (!other.equals(nodeId) && status != null) {
                send(other, new LeaderReport(keptIndex, status, copies.orderFor(other), copies.assignment()));
            }
        }
    }

    private void send(NodeId other, LeaderReport report) {
        try {
            byte[] reply = peers.call(other, JsonMapper.shared().writeValueAsBytes(report), PEER_TIMEOUT);
            Answer answer = JsonMapper.shared().readValue(reply, Answer.class);
            if (answer.copy() != null) {
                copies.receive(other, answer.copy());
            }
        } catch (IOException | JacksonException e) {
            logger.debug("can't send the backup status to node {}: {}", other, e.getMessage());
        }
    }

    /** Handles the leader's report, and answers with this node's latest {@link CopyReport}. */
    public byte[] handle(NodeId from, byte[] json) throws IOException {
        try {
            LeaderReport report = JsonMapper.shared().readValue(json, LeaderReport.class);
            reported = report.status();
            saver.leaderSavesTo(report.status().branch());
            reportedNanos = System.nanoTime();
            keptIndex = report.keptIndex();
            copies.inherit(report.copying());
            if (report.copy() != null) {
                maker.make(report.copy());
            }
            return JsonMapper.shared().writeValueAsBytes(new Answer(maker.latest()));
        } catch (JacksonException e) {
            throw new IOException("can't parse the backup status sent by the leader", e);
        }
    }

    /** Keeps the entries in the log that aren't saved yet, unless they would fill the disk. */
    private void keepLog() {
        try {
            boolean hasRoom = Disks.freeBytes(disk) > MIN_FREE_BYTES;
            replica.maintenance().keepUnsaved(hasRoom ? keptIndex : Long.MAX_VALUE);
        } catch (IOException e) {
            logger.debug("can't determine the free disk space of {}: {}", disk, e.getMessage());
        }
    }

    /** Returns the state of the backup, or null while no leader has reported it. Thread-safe. */
    public @Nullable BackupStatus status() {
        if (!isSavingLeader()) {
            return isLeaderSilent() ? BackupStatus.silent(place.toString(), reported, silence()) : reported;
        }
        return statusAsLeader();
    }

    private BackupStatus statusAsLeader() {
        boolean knowsCopies = leader.knowsCopies();
        SavingLeader.State now = leader.state();
        Progress progress = now.progress();
        CopySchedule.NewestCopy newest = now.copy();
        SavedCopy copy = newest == null ? null : new SavedCopy(newest.index(), newest.madeAt());
        Instant proven = now.provenMillis() == 0 ? null : Instant.ofEpochMilli(now.provenMillis());
        BackupStatus before = reported;
        if (!knowsCopies && before != null) { // what the previous leader reported still holds
            copy = before.copy();
            proven = before.proven();
        }
        Instant begun = progress == null ? null : progress.branch().begun();
        long savedIndex = progress == null ? 0 : progress.savedIndex();
        return new BackupStatus(
                place.toString(),
                nodeId,
                saver.savesTo(),
                begun,
                savedIndex,
                lag.seconds(now, keptIndex),
                now.failure(),
                now.warning(),
                copy,
                now.copyFailure(),
                proven,
                now.doubt());
    }

    /** Whether this node saves the log now. */
    private boolean isSavingLeader() {
        return isSavingLeader(replica.status());
    }

    private boolean isSavingLeader(ReplicaStatus status) {
        return status.role() == NodeRole.LEADER && status.ready() && !LineageTable.isIncomplete(state.lineage());
    }

    /** Whether this node has had no report from a saving leader for a while. */
    private boolean isLeaderSilent() {
        return silence().compareTo(REPORT_TIMEOUT) > 0;
    }

    private Duration silence() {
        return Duration.ofNanos(System.nanoTime() - reportedNanos);
    }

    /** Whether this node should raise the backup's alarms: it saves the log, or it hears from no node that does. */
    public boolean shouldRaiseAlarms() {
        return isSavingLeader() || isLeaderSilent();
    }

    /** Asks for a copy of the database to be made soon. Has an effect on the leader. */
    public void askForCopy() {
        saving.execute(leader::askForCopy);
    }

    /** Call this when the node is told to stop, before it transfers leadership. */
    public void prepareStop() {
        savesLast = replica.status().role() == NodeRole.LEADER;
    }

    /**
     * Saves the rest of the log when the node stops, and keeps trying until the timeout. A former leader does this even
     * if another node leads by now, because that node may be stopping too. Saving entries twice is harmless.
     */
    public void finish(Duration timeout) {
        NodeId leaderId = replica.status().leaderId();
        boolean isLeftToOthers = leaderId != null && !leaderId.equals(nodeId) && !savesLast;
        if (isLeftToOthers || LineageTable.isIncomplete(state.lineage())) {
            finished = true;
            return;
        }
        Optional<String> failure = saveUntil(Deadline.in(timeout));
        failure.ifPresent(reason -> logger.error(
                "the backup at {} lacks acknowledged writes: {}. Keep the nodes' disks; the writes are saved once the"
                        + " cluster runs again",
                place,
                reason));
        finished = failure.isEmpty();
    }

    /** Returns why the backup is not complete at the deadline. */
    private Optional<String> saveUntil(Deadline deadline) {
        Optional<String> failure = Optional.empty();
        while (!isAllRestorable()) {
            savesLast = true;
            leader.stop();
            try {
                failure = saving.submit(() -> leader.saveLast(Instant.now()))
                        .get(deadline.remaining().toMillis(), TimeUnit.MILLISECONDS);
                if (failure.isEmpty() || deadline.remaining().toMillis() <= RETRY_MILLIS) {
                    return failure;
                }
                Thread.sleep(RETRY_MILLIS);
            } catch (TimeoutException e) {
                return failure.or(() -> Optional.of("saving them takes longer than a stop may"));
            } catch (ExecutionException e) {
                return Optional.of(String.valueOf(e.getCause()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return Optional.of("the stop was interrupted");
            }
        }
        return Optional.empty();
    }

    private boolean isAllRestorable() {
        BackupStatus known = status();
        return known != null
                && known.savedIndex() >= replica.appliedIndex()
                && (known.copy() != null || known.unsavedSeconds() == 0);
    }

    /** Whether {@link #finish} has saved all writes, or has left them to a leader that goes on. Thread-safe. */
    public boolean hasFinished() {
        return finished;
    }

    /** Stops the backup. Call this before the log is closed. */
    @Override
    public void close() {
        leader.stop();
        reporting.shutdown();
        saving.shutdown();
        maker.close();
        place.close();
        try {
            saving.awaitTermination(1, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
