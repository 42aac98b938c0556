package io.lightraft.node;

import io.lightraft.node.api.WriteLock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/** A write lock that nobody else competes for. */
public final class FreeLock<R> implements WriteLock<R> {

    private final Function<byte[], CompletableFuture<R>> log;
    private volatile boolean over;

    private final LongSupplier lastIndex;

    /** @param log where commands are appended */
    public FreeLock(Function<byte[], CompletableFuture<R>> log, LongSupplier lastIndex) {
        this.log = log;
        this.lastIndex = lastIndex;
    }

    @Override
    public List<CompletableFuture<R>> appendAll(List<LongFunction<byte[]>> commands) {
        return commands.stream()
                .map(command -> append(command.apply(lastIndex.getAsLong()), true))
                .toList();
    }

    @Override
    public long term() {
        return 1;
    }

    @Override
    public CompletableFuture<R> append(byte[] command, boolean last) {
        over |= last;
        return log.apply(command);
    }

    @Override
    public CompletableFuture<Optional<WriteLock<R>>> lockNext() {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public boolean isContended() {
        return false;
    }

    @Override
    public boolean isOver() {
        return over;
    }

    @Override
    public void release() {
        over = true;
    }
}
