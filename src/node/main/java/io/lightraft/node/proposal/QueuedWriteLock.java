package io.lightraft.node.proposal;

import io.lightraft.node.api.LoopDeadline;
import io.lightraft.node.api.WriteLock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * A write lock that waits in the {@link WriteQueue} or was granted. Any thread may call it; the raft loop does the
 * work.
 */
public final class QueuedWriteLock<R> implements WriteLock<R> {

    /** Runs a request on the raft loop, like {@code EventLoop.ask}. */
    public interface Loop<R> {
        CompletableFuture<R> ask(String what, Consumer<CompletableFuture<R>> question);

        /** May run the loop's turn on this thread, so the caller must hold no lock that a callback needs. */
        default CompletableFuture<R> runOrAsk(String what, Consumer<CompletableFuture<R>> question) {
            return ask(what, question);
        }
    }

    /** Carries out the lock's operations. Called on the raft loop. */
    interface Owner<R> {
        void append(
                QueuedWriteLock<R> lock,
                List<LongFunction<byte[]>> commands,
                boolean last,
                List<CompletableFuture<R>> results);

        void release(QueuedWriteLock<R> lock);

        /** Returns whether the next lock has taken the place of the previous one. */
        boolean passOn(QueuedWriteLock<R> previous, QueuedWriteLock<R> next);
    }

    final LoopDeadline deadline;
    private final long term;
    private final CompletableFuture<WriteLock<R>> granted;
    private final Loop<R> loop;
    private final Owner<R> owner;
    private boolean isGranted;
    private volatile boolean contended;
    private volatile boolean over;

    /**
     * Creates a request for the lock.
     *
     * @param term the term of the leader that is asked for the lock
     * @param deadline the time by which the lock must be granted
     */
    QueuedWriteLock(
            long term, LoopDeadline deadline, CompletableFuture<WriteLock<R>> granted, Loop<R> loop, Owner<R> owner) {
        this.term = term;
        this.deadline = deadline;
        this.granted = granted;
        this.loop = loop;
        this.owner = owner;
    }

    /** Grants the lock. Returns false if nobody waits for it any more. */
    boolean grant() {
        isGranted = true;
        return granted.complete(this);
    }

    boolean isGranted() {
        return isGranted;
    }

    void refuse(Exception reason) {
        over = true;
        granted.completeExceptionally(reason);
    }

    void contend() {
        contended = true;
    }

    void end() {
        over = true;
    }

    @Override
    public long term() {
        return term;
    }

    @Override
    public CompletableFuture<R> append(byte[] command, boolean last) {
        return append(List.of(previous -> command), last).get(0);
    }

    @Override
    public List<CompletableFuture<R>> appendAll(List<LongFunction<byte[]>> commands) {
        return append(commands, true);
    }

    private List<CompletableFuture<R>> append(List<LongFunction<byte[]>> commands, boolean last) {
        List<CompletableFuture<R>> results =
                commands.stream().map(command -> new CompletableFuture<R>()).toList();
        loop.runOrAsk("append under the write lock", ignored -> owner.append(this, commands, last, results))
                .exceptionally(stopped -> {
                    results.forEach(result -> result.completeExceptionally(stopped));
                    return null;
                });
        return results;
    }

    @Override
    public CompletableFuture<Optional<WriteLock<R>>> lockNext() {
        CompletableFuture<Optional<WriteLock<R>>> answer = new CompletableFuture<>();
        QueuedWriteLock<R> next =
                new QueuedWriteLock<>(term, LoopDeadline.NEVER, new CompletableFuture<>(), loop, owner);
        loop.runOrAsk(
                        "pass the write lock on",
                        ignored -> answer.complete(owner.passOn(this, next) ? Optional.of(next) : Optional.empty()))
                .exceptionally(stopped -> {
                    answer.complete(Optional.empty());
                    return null;
                });
        return answer;
    }

    @Override
    public boolean isContended() {
        return contended;
    }

    @Override
    public boolean isOver() {
        return over;
    }

    @Override
    public void release() {
        if (!over) {
            loop.ask("release the write lock", ignored -> owner.release(this));
        }
    }
}
