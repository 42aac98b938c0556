package io.lightraft.backup.save;

import io.lightraft.backup.archive.Archive;
import io.lightraft.backup.archive.BackupOrigin;
import io.lightraft.backup.archive.CopyName;
import io.lightraft.backup.archive.CopyVerdict;
import io.lightraft.backup.store.api.Place;
import io.lightraft.backup.store.api.PlaceSettings;
import io.lightraft.common.DaemonThreads;
import io.lightraft.common.NodeId;
import io.lightraft.sql.apply.DatabaseCopies;
import io.lightraft.sql.apply.SqliteStateMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes copies of this node's state for the backup, one at a time. Thread-safe. */
final class CopyMaker implements AutoCloseable {

    private static final Logger logger = LoggerFactory.getLogger(CopyMaker.class);
    private static final long POLL_MILLIS = 50;

    /** How long this node may take to catch up. If it lags for longer, another node should make the copy. */
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(1);

    /**
     * How long to wait after taking a copy before trusting it. Nodes compare their state once a second, and a
     * difference found in this time is in the copy too.
     */
    private static final long COMPARISON_MILLIS = 2_500;

    /** The parts of this node that are needed to make a copy. */
    record Source(
            SqliteStateMachine state,
            AppliedLog log,
            Supplier<@Nullable String> quarantine,
            Supplier<BackupOrigin> origin,
            Supplier<Supplier<SecondOpinion.Answer>> opinionOnPresentState) {}

    private final Source source;
    private final Place place;
    private final PlaceSettings settings;
    private final Path directory;
    private final DaemonThreads threads;
    private final CountDownLatch closed = new CountDownLatch(1);

    private volatile @Nullable CopyReport latest;
    private volatile @Nullable Process process;
    private volatile boolean hasChildStarted;

    /** The last output line of the child process that wasn't a report. It may say why the process ended. */
    private volatile String lastOutput = "";

    /**
     * @param directory where temporary files go; emptied when the node starts
     */
    CopyMaker(Source source, Place place, PlaceSettings settings, Path directory, NodeId nodeId) {
        this.source = source;
        this.place = place;
        this.settings = settings;
        this.directory = directory;
        threads = new DaemonThreads(nodeId, "backup-copy");
    }

    /** Returns the report on the latest order, or null if there was none since the node started. */
    @Nullable
    CopyReport latest() {
        return latest;
    }

    /** Starts work on an order, unless it is already done or another one is in progress. */
    synchronized void make(CopyOrder order) {
        CopyReport before = latest;
        boolean isNews = before == null || !before.underWay() && before.order() != order.number();
        if (isNews && closed.getCount() > 0) {
            latest = CopyReport.begun(order);
            threads.newThread(() -> run(order)).start();
        }
    }

    private void run(CopyOrder order) {
        Path file = directory.resolve("backup-" + UUID.randomUUID());
        try {
            if (order.provenIndex() > 0) {
                upload(order.folder(), file, 0);
            } else {
                Supplier<SecondOpinion.Answer> opinion =
                        source.opinionOnPresentState().get();
                upload(order.folder(), file, copy(order.leastIndex(), file));
                if (report().doubt() != null) {
                    appealIfRefuted(order, opinion);
                }
            }
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            note(report().failed(String.valueOf(e.getMessage())));
        } finally {
            delete(file);
            delete(CopyProcess.scratchOf(file));
            note(report().ended());
        }
    }

    /** A trial can't tell whether the new copy is damaged or the previous one. The other nodes can, and repair this one. */
    private void appealIfRefuted(CopyOrder order, Supplier<SecondOpinion.Answer> opinion) throws IOException {
        CopyReport made = report();
        Optional<CopyName> refuted = Archive.read(place).find(order.folder()).stream()
                .flatMap(branch -> branch.copies().stream().filter(branch::isRefuted))
                .filter(copy -> copy.index() == made.index())
                .findFirst();
        if (refuted.isEmpty()) {
            return;
        }
        SecondOpinion.Answer answer = opinion.get();
        if (answer == SecondOpinion.Answer.RIGHT) {
            new CopyVerdict(refuted.get(), CopyVerdict.Kind.UPHELD).writeTo(place);
        } else if (answer == SecondOpinion.Answer.REPLACED) { // as a failure, so that the leader orders another copy
            note(CopyReport.begun(order).failed(made.doubt() + " Its node gets new data, and the copy is made again"));
        }
    }

    /** Copies the database to the file, and returns the timestamp of the last write in it. */
    private long copy(long leastIndex, Path file) throws IOException {
        awaitApplied(leastIndex);
        new SpareDiskSpace(directory).checkFor(Files.size(source.state().file()));
        long index = source.state().copyTo(file).index();
        source.state().damage().checkCopy(file);
        note(report().taken(index));
        long clockMillis = source.log().clockMillis(index);
        pause(COMPARISON_MILLIS);
        String wrong = source.quarantine().get();
        if (wrong != null) {
            throw new IOException("this node's database can't be used for a backup: " + wrong);
        }
        return clockMillis > 0 ? clockMillis : System.currentTimeMillis();
    }

    private void awaitApplied(long index) throws IOException {
        long start = System.nanoTime();
        while (source.log().appliedIndex() < index) {
            if (System.nanoTime() - start > CATCH_UP_TIMEOUT.toNanos()) {
                throw new IOException("this node lags behind: it has not applied entry " + index + " yet");
            }
            pause(POLL_MILLIS);
        }
    }

    /**
     * Stores the copy and runs a trial restore, in a child process if there is enough memory.
     *
     * @param clockMillis the timestamp of the last write in the file; 0 if there is no file and only the trial is
     *     wanted
     */
    private void upload(String folder, Path file, long clockMillis) throws IOException {
        BackupOrigin origin = source.origin().get();
        long heapMib = CopyProcess.heapMib(FreeMemory.bytes());
        if (heapMib == 0) {
            if (clockMillis > 0) {
                CopyName name = new CopyUpload(place, origin, folder).store(file, clockMillis);
                note(report().stored(name.index(), name.clockMillis()));
            }
            note(report().failed("the test restore was skipped: not enough free memory on this machine"));
            return;
        }
        CopyProcess.Job job = new CopyProcess.Job(settings, origin, folder, file, clockMillis);
        runChild(heapMib, job);
        if (!hasChildStarted && closed.getCount() > 0) { // as in a WAR file, whose classes aren't on the class path
            logger.info(
                    "can't start a child process; uploading and verifying the database copy in this process: {}",
                    lastOutput);
            try {
                CopyProcess.run(job, place, this::processSaid);
            } catch (IOException e) {
                note(report().failed(String.valueOf(e.getMessage())));
            }
        }
        CopyReport end = report();
        if (end.provenMillis() == 0 && end.failure() == null && end.doubt() == null) {
            note(end.failed("the process that uploads and verifies the database copy exited early: " + lastOutput));
        }
    }

    private void runChild(long heapMib, CopyProcess.Job job) throws IOException {
        lastOutput = "";
        hasChildStarted = false;
        Process started;
        try {
            started = CopyProcess.start(heapMib, job);
        } catch (IOException e) {
            lastOutput = String.valueOf(e.getMessage());
            return;
        }
        process = started;
        if (closed.getCount() == 0) {
            started.destroy();
        }
        CopyProcess.follow(started, this::processSaid);
        process = null;
    }

    private void processSaid(String line) {
        if (line.equals(CopyProcess.STARTED)) {
            hasChildStarted = true;
        } else if (line.startsWith(CopyProcess.STORED)) {
            List<String> words = List.of(line.split(" "));
            note(report().stored(Long.parseLong(words.get(1)), Long.parseLong(words.get(2))));
            logger.info("backed up a database copy at index {}", words.get(1));
        } else if (line.startsWith(CopyProcess.PROVEN)) {
            note(report().proven(Long.parseLong(line.split(" ")[1])));
        } else if (line.startsWith(CopyProcess.FAILED) && hasChildStarted) {
            note(report().failed(line.substring(CopyProcess.FAILED.length())));
        } else {
            lastOutput = line;
            logger.debug("backup upload process: {}", line);
        }
    }

    private CopyReport report() {
        return Objects.requireNonNull(latest);
    }

    private void note(CopyReport report) {
        latest = report;
    }

    private void pause(long millis) throws IOException {
        try {
            if (closed.await(millis, TimeUnit.MILLISECONDS)) {
                throw new IOException("this node is stopping");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("this node is stopping", e);
        }
    }

    private static void delete(Path file) {
        try {
            DatabaseCopies.delete(file);
        } catch (IOException e) {
            logger.warn("can't delete {}: {}", file, e.getMessage());
        }
    }

    @Override
    public void close() {
        closed.countDown();
        Process running = process;
        if (running != null) {
            running.destroy();
        }
    }
}
