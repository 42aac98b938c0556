package io.lightraft.embedded;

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
import io.lightraft.server.access.ApplicationName;
import io.lightraft.sql.api.ReadLevel;
import io.lightraft.sql.api.ReadOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A stream on a node in this process. There is no other node to switch to, so it waits until this one is ready. */
final class LocalStream implements HranaStream {

    /** How long migrations wait for a leader. They don't retry, so a failure keeps the application from starting. */
    private static final long MIGRATION_NO_LEADER_TIMEOUT_MILLIS = 60_000;

    private final EmbeddedDriverNode node;
    private final ReadLevel level;
    private final ApplicationName application;
    private volatile @Nullable LocalSession session;
    private volatile @Nullable LocalReply reply;
    private boolean ready;
    /** Whether the node has failed since it was last found ready. */
    private boolean failedOver;

    LocalStream(EmbeddedDriverNode node, String level, ApplicationName application) {
        this.application = application;
        this.node = node;
        this.level = ReadLevel.valueOf(level.toUpperCase(Locale.ROOT));
    }

    @Override
    public void connect(boolean continuesTransaction, Call call) throws IOException {
        if (!ready) {
            awaitReady(call);
        }
        call.runsOn(this::cancel);
    }

    private void awaitReady(Call call) throws NodeException {
        long leaderlessMillis = node.changesSchema() ? MIGRATION_NO_LEADER_TIMEOUT_MILLIS : NO_LEADER_TIMEOUT_MILLIS;
        String whyNotReady =
                node.awaitReady(failedOver, Deadline.in(leaderlessMillis).or(call.deadline()));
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
            current = node.open(application);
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
        return deadline.isNone()
                ? new ReadOptions(level, null, ReadOptions.DEFAULT.timeout(), false)
                : new ReadOptions(level, null, Duration.ofMillis(Math.max(1, deadline.remainingMillis())), true);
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
        return node.readiness().isStoppedByHungDisk();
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
