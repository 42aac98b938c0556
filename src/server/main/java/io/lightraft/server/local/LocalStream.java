package io.lightraft.server.local;

import io.lightraft.jdbc.hrana.Call;
import io.lightraft.jdbc.hrana.Column;
import io.lightraft.jdbc.hrana.Deadline;
import io.lightraft.jdbc.hrana.HranaStream;
import io.lightraft.jdbc.hrana.LocalNode;
import io.lightraft.jdbc.hrana.NodeException;
import io.lightraft.jdbc.hrana.NodeException.Reason;
import io.lightraft.jdbc.hrana.RefusedException;
import io.lightraft.jdbc.hrana.ReplyReader;
import io.lightraft.jdbc.hrana.Step;
import io.lightraft.sql.api.ReadOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A stream on a node in this process. There is no other node to switch to, so it waits until this one is ready. */
public final class LocalStream implements HranaStream {

    /** The node, as one user of the driver sees it. */
    public interface Host {

        /** Opens a session, or returns null if the node is not running. */
        @Nullable
        LocalSession open();

        /**
         * Waits until the node is ready. Returns null if it is, otherwise the reason why not.
         *
         * @param recheck whether to check again, because the node failed after it last reported ready
         */
        @Nullable
        String awaitReady(boolean recheck, Deadline deadline);

        /** See {@link HranaStream#isStoppedByHungDisk}. */
        boolean isStoppedByHungDisk();
    }

    private final Host node;
    private final Supplier<ReadOptions> options;
    private volatile @Nullable LocalSession session;
    private volatile @Nullable LocalReply reply;
    private boolean ready;
    /** Whether the node has failed since it was last found ready. */
    private boolean failedOver;

    /** @param options supplies those of a call without a deadline */
    public LocalStream(Host node, Supplier<ReadOptions> options) {
        this.node = node;
        this.options = options;
    }

    @Override
    public void connect(boolean continuesTransaction, Call call) throws IOException {
        if (!ready) {
            awaitReady(call);
        }
        call.runsOn(this::cancel);
    }

    private void awaitReady(Call call) throws NodeException {
        String whyNotReady = node.awaitReady(failedOver, call.deadline());
        if (whyNotReady != null) {
            throw new NodeException(Reason.NOT_SENT, whyNotReady, null);
        }
        failedOver = false;
        ready = true;
    }

    @Override
    public boolean isNew() {
        return session == null;
    }

    @Override
    public void check(boolean continuesTransaction, Call call) throws IOException {
        awaitReady(call);
        call.markAnswered();
    }

    private LocalSession session() throws NodeException {
        LocalSession current = session;
        if (current == null) {
            current = node.open();
            session = current;
        }
        if (current == null) {
            ready = false;
            throw new NodeException(Reason.NOT_SENT, LocalNode.NOT_RUNNING, null);
        }
        return current;
    }

    @Override
    public ReplyReader run(List<Step> steps, boolean whole, @Nullable String key, Call call) throws IOException {
        LocalSession current = session();
        LocalReply answer = begin(call, whole);
        current.run(steps, readOptions(call), key, answer);
        answer.awaitBegin();
        return answer;
    }

    private LocalReply begin(Call call, boolean whole) throws IOException {
        LocalReply answer = new LocalReply(this, call, whole);
        reply = answer;
        if (call.isCancelled()) { // cancelled before there was a reply to cut off
            throw failure(new NodeException(Reason.CANCELLED, "cancelled", null), call);
        }
        return answer;
    }

    private ReadOptions readOptions(Call call) {
        Deadline deadline = call.deadline();
        ReadOptions usual = options.get();
        if (deadline.isNone()) {
            return usual;
        }
        Duration timeout = Duration.ofMillis(Math.max(1, deadline.remainingMillis()));
        return new ReadOptions(usual.level(), usual.freshness(), timeout, true);
    }

    @Override
    public List<Column> describe(String sql, Call call) throws IOException {
        LocalSession current = session();
        LocalReply answer = begin(call, true);
        current.describe(sql, readOptions(call), answer);
        return answer.describedColumns();
    }

    @Override
    public void end(Call call) throws IOException {
        cancel(); // the node may be waiting for the program to take more rows
        LocalSession current = session;
        session = null;
        if (current != null) {
            try {
                current.end().get(call.deadline().remainingMillis(), TimeUnit.MILLISECONDS);
            } catch (ExecutionException | TimeoutException e) {
                throw new IOException("the session did not close in time", e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Ends the session as if its connection broke, since nobody knows how far the request got. */
    IOException failure(IOException e, Call call) {
        close();
        return e instanceof RefusedException ? e : call.failure(e);
    }

    private void cancel() {
        LocalReply running = reply;
        LocalSession current = session;
        if (running != null) {
            running.cutOff();
        }
        if (current != null) {
            current.cancel();
        }
    }

    @Override
    public boolean isStoppedByHungDisk() {
        return node.isStoppedByHungDisk();
    }

    @Override
    public void failOver() {
        close();
        failedOver = true;
        ready = false;
    }

    @Override
    public void close() {
        cancel();
        LocalSession current = session;
        session = null;
        if (current != null) {
            current.end();
        }
    }
}
