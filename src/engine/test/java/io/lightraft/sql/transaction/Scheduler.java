package io.lightraft.sql.transaction;

import io.lightraft.sql.transaction.report.TransactionReport;
import io.lightraft.sql.transaction.report.WaitReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Runs a {@link ScriptedLeader} one step at a time, so that a seed decides all that happens. A request runs until it
 * waits or is answered. The log and the shared writer work only between requests.
 *
 * <p>A request that has got its turn or its entry continues first, so answers come in the order of their effects. Those
 * that waited for a row continue last, in the order that the seed chooses.
 */
final class Scheduler implements ScriptedTime.Turns, AutoCloseable {

    private static final long PATIENCE_SECONDS = 60;

    /** A request, on a thread of its own. */
    private static final class Task {
        final String client;
        final Semaphore turn = new Semaphore(0);
        CompletableFuture<?> woken = new CompletableFuture<>();
        boolean waitsForRow;

        Task(String client) {
            this.client = client;
        }
    }

    private final ScriptedLeader leader;
    private final Random random;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Task> waiting = new ArrayList<>();

    /** Gets a permit when the running request waits or is answered. */
    private final Semaphore stopped = new Semaphore(0);

    private volatile Task running;

    Scheduler(ScriptedLeader leader, long seed) {
        this.leader = leader;
        random = new Random(seed);
        leader.stopThreads();
        leader.time.handTo(this);
    }

    /** Runs a request until it waits or is answered. The name is that of its session's user. */
    <T> CompletableFuture<T> start(String client, Supplier<T> request) {
        leader.time.advance(Duration.ofNanos(1)); // so that no two transactions have the same age
        running = new Task(client);
        CompletableFuture<T> answer = new CompletableFuture<>();
        answer.whenComplete((result, failure) -> stopped.release());
        answer.completeAsync(request, threads);
        awaitStop();
        return answer;
    }

    /** Does what the leader's timer does. */
    void endOverdue() {
        leader.server.endOverdue();
    }

    /** Takes the next step. Returns false if all requests are answered, or wait for a client that is doing nothing. */
    boolean step() {
        return resumeOneOf(woken(false))
                || leader.log.step()
                || leader.server.sharedWriter().runNextHere()
                || resumeOneOf(woken(true));
    }

    /** Whether a request may have taken effect without being answered yet. */
    boolean isAnswerDue() {
        return !woken(false).isEmpty();
    }

    Optional<TransactionReport.Transaction> transactionOf(String client) {
        return leader.server.report().open().stream()
                .filter(one -> one.client().equals(client))
                .findFirst();
    }

    private List<Task> woken(boolean fromWaitForRow) {
        return waiting.stream()
                .filter(task -> task.woken.isDone() && task.waitsForRow == fromWaitForRow)
                .toList();
    }

    private boolean resumeOneOf(List<Task> tasks) {
        if (tasks.isEmpty()) {
            return false;
        }
        running = tasks.get(random.nextInt(tasks.size()));
        waiting.remove(running);
        running.turn.release();
        awaitStop();
        return true;
    }

    private void awaitStop() {
        try {
            if (!stopped.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS)) {
                throw new AssertionError("session %s waits where the scheduler can't see it: %s"
                        .formatted(running.client, leader.server.report().open()));
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void yieldUntil(CompletableFuture<?> woken) throws InterruptedException {
        Task task = running;
        task.woken = woken;
        task.waitsForRow = transactionOf(task.client)
                .map(TransactionReport.Transaction::waitsFor)
                .filter(wait -> wait.reason() == WaitReason.ROW_LOCK)
                .isPresent();
        waiting.add(task);
        stopped.release();
        task.turn.acquire();
    }

    @Override
    public long nextSeed() {
        return random.nextLong();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
