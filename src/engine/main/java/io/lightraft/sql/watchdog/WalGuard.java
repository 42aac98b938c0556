package io.lightraft.sql.watchdog;

import io.lightraft.sql.connection.WalRestart;
import io.lightraft.sql.connection.WalRestart.Outcome;
import io.lightraft.sql.watchdog.WalPolicy.Phase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Bounds the write-ahead log beside readers that overlap. It holds new ones back as {@link WalPolicy} decides, restarts the
 * log, and names a reader that prevents that. The watchdog's thread drives it; its public methods are thread-safe.
 */
public final class WalGuard {

    private static final Logger log = LoggerFactory.getLogger(WalGuard.class);

    /** A client's own timeout keeps the other three quarters for its work. */
    private static final int SHARE_OF_TIMEOUT = 4;

    private static final long QUESTION_INTERVAL_MILLIS = 200;

    private static final OpenSnapshot UNKNOWN_READER = new OpenSnapshot(
            OpenSnapshot.Kind.QUERY,
            () -> "a backup, a snapshot, a comparison of the nodes, or another program that has the file open");

    private final WalRestart wal;
    private final Executor background;
    private final WalPolicy policy = new WalPolicy();

    private volatile CompletableFuture<Void> queriesMayGo = CompletableFuture.completedFuture(null);
    private volatile CompletableFuture<Void> transactionsMayGo = CompletableFuture.completedFuture(null);

    private @Nullable CompletableFuture<Outcome> attempt;

    /** The reader that keeps the log growing, and its name once that is known. */
    private record Culprit(OpenSnapshot snapshot, CompletableFuture<String> name) {}

    private volatile @Nullable Culprit culprit;

    private volatile BooleanSupplier isLockHolderIdle = () -> false;

    /** The question to {@link #isLockHolderIdle} that is under way. Guarded by this, like the following fields. */
    private @Nullable CompletableFuture<Boolean> question;

    private long sinceQuestionMillis;
    private boolean letsReadersPass;
    private boolean closed;

    WalGuard(WalRestart wal, Executor background) {
        this.wal = wal;
        this.background = background;
    }

    /**
     * Sets who knows whether a transaction has the cluster's write lock, and has been idle for a while. Its client may be
     * waiting for a read, and the log doesn't grow meanwhile. The question may block.
     */
    public void letReadersPassWhile(BooleanSupplier condition) {
        isLockHolderIdle = condition;
    }

    /** Whether a new reader of this kind should {@linkplain #turnOf wait for its turn}. */
    public boolean holdsBack(OpenSnapshot.Kind kind) {
        return !mayGo(kind).isDone();
    }

    /**
     * Completes when a new reader may take its snapshot. It never fails: once its time is up, the reader goes ahead.
     *
     * @param timeout how long its request may wait
     * @param endsWork whether that timeout also has to cover its work
     */
    public CompletableFuture<Void> turnOf(OpenSnapshot.Kind kind, Duration timeout, boolean endsWork) {
        long millis = timeout.toMillis() / (endsWork ? SHARE_OF_TIMEOUT : 1);
        return mayGo(kind).copy().completeOnTimeout(null, millis, TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<Void> mayGo(OpenSnapshot.Kind kind) {
        return kind == OpenSnapshot.Kind.QUERY ? queriesMayGo : transactionsMayGo;
    }

    /** Says which reader keeps the log growing, if one does. */
    public Optional<String> alarm() {
        return Optional.ofNullable(culprit)
                .map(known -> known.name.getNow("a reader"))
                .map(this::alarmAbout);
    }

    private String alarmAbout(String reader) {
        return "the write-ahead log has grown to " + (wal.fileBytes() >> 20)
                + " MiB, and grows until this reader ends: " + reader;
    }

    synchronized void tick(long intervalMillis, List<OpenSnapshot> open) {
        if (closed) {
            return;
        }
        if (attempt != null && attempt.isDone()) {
            policy.attempted(attempt.join());
            attempt = null;
        }
        Phase phase = policy.tick(intervalMillis, wal.isDue(), open);
        followLockHolder(intervalMillis, phase);
        enter(letsReadersPass ? Phase.OPEN : phase);
        if (phase == Phase.RESTARTING && attempt == null) {
            attempt = CompletableFuture.supplyAsync(wal::attempt, background).exceptionally(failure -> {
                log.warn("Can't restart the write-ahead log", failure);
                return Outcome.NOT_NOW;
            });
        }
        blame(policy.overstayer().orElse(policy.hasUnknownReader() ? UNKNOWN_READER : null));
    }

    private void followLockHolder(long intervalMillis, Phase phase) {
        sinceQuestionMillis += intervalMillis;
        if (phase == Phase.OPEN) {
            letsReadersPass = false;
            question = null;
        } else if (question != null && question.isDone()) {
            letsReadersPass = question.join();
            question = null;
        } else if (question == null && sinceQuestionMillis >= QUESTION_INTERVAL_MILLIS) {
            sinceQuestionMillis = 0;
            question = CompletableFuture.supplyAsync(isLockHolderIdle::getAsBoolean, background)
                    .exceptionally(failure -> false);
        }
    }

    private void enter(Phase phase) {
        queriesMayGo = switched(queriesMayGo, phase != Phase.OPEN);
        transactionsMayGo = switched(transactionsMayGo, phase == Phase.ALL_WAIT || phase == Phase.RESTARTING);
    }

    private static CompletableFuture<Void> switched(CompletableFuture<Void> mayGo, boolean holds) {
        if (holds) {
            return mayGo.isDone() ? new CompletableFuture<>() : mayGo;
        }
        mayGo.complete(null);
        return mayGo;
    }

    private void blame(@Nullable OpenSnapshot snapshot) {
        Culprit before = culprit;
        if (snapshot == null) {
            culprit = null;
        } else if (before == null || before.snapshot != snapshot) {
            Supplier<String> logged = () -> {
                String name = snapshot.reader.get();
                log.warn("A long read: {}", alarmAbout(name));
                return name;
            };
            culprit = new Culprit(
                    snapshot, CompletableFuture.supplyAsync(logged, background).exceptionally(failure -> "a reader"));
        }
    }

    synchronized void close() {
        closed = true;
        enter(Phase.OPEN);
    }
}
