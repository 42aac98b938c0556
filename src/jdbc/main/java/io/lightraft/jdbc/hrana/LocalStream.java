package io.lightraft.jdbc.hrana;

import io.lightraft.jdbc.hrana.NodeException.Reason;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A stream on a node in this process. There is no other node to switch to, so it waits until this one is ready. */
final class LocalStream implements HranaStream {

    /** How long migrations wait for a leader. They don't retry, so a failure keeps the application from starting. */
    private static final long MIGRATION_NO_LEADER_TIMEOUT_MILLIS = 60_000;

    private final LocalNode node;
    private final String level;
    private volatile LocalNode.@Nullable Session session;
    private volatile @Nullable LocalReply reply;
    private boolean ready;
    private boolean left;

    LocalStream(LocalNode node, String level) {
        this.node = node;
        this.level = level;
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
        String impediment = node.awaitReady(left, Deadline.in(leaderlessMillis).or(call.deadline()));
        if (impediment != null) {
            throw new NodeException(Reason.NOT_SENT, impediment, null);
        }
        left = false;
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

    private LocalNode.Session session() throws NodeException {
        LocalNode.Session now = session;
        if (now == null) {
            now = node.open();
            session = now;
        }
        if (now == null) {
            ready = false;
            throw new NodeException(Reason.NOT_SENT, LocalNode.NOT_RUNNING, null);
        }
        return now;
    }

    @Override
    public ReplyReader run(List<Step> steps, boolean whole, @Nullable String key, Call call) throws IOException {
        LocalNode.Session now = session();
        LocalReply answer = begin(call, whole);
        now.run(steps, level, timeoutMillis(call), key, answer);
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

    private static long timeoutMillis(Call call) {
        return call.deadline().isNone() ? 0 : Math.max(1, call.deadline().remainingMillis());
    }

    @Override
    public List<Column> describe(String sql, Call call) throws IOException {
        LocalNode.Session now = session();
        LocalReply answer = begin(call, true);
        now.describe(sql, level, timeoutMillis(call), answer);
        answer.nextStep();
        ServerError error = answer.error();
        List<Column> columns = answer.columns();
        while (answer.nextStep()) {
            // There is only one step.
        }
        if (error != null) {
            throw new RefusedException(error);
        }
        return columns;
    }

    @Override
    public void store(int id, String sql, Call call) throws IOException {
        session().store(id, sql);
    }

    @Override
    public void end(Call call) throws IOException {
        LocalNode.Session now = session;
        session = null;
        if (now != null) {
            try {
                now.end().get(call.deadline().remainingMillis(), TimeUnit.MILLISECONDS);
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
        LocalNode.Session now = session;
        if (running != null) {
            running.cutOff();
        }
        if (now != null) {
            now.cancel();
        }
    }

    @Override
    public void failOver() {
        close();
        left = true;
        ready = false;
    }

    @Override
    public void close() {
        cancel();
        LocalNode.Session now = session;
        session = null;
        if (now != null) {
            now.end();
        }
    }
}
