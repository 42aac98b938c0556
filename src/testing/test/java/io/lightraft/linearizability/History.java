package io.lightraft.linearizability;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Records operations while clients run them. Its clock is a counter of calls to its methods, so it need not trust the
 * machine's clock. Call {@link #called} before sending the request, and record the outcome after the answer has
 * arrived. Thread-safe.
 */
public final class History<I, O> {

    private record Call<I>(int client, long time, I input) {}

    private final Map<Long, Call<I>> waiting = new TreeMap<>();
    private final List<Operation<I, O>> answered = new ArrayList<>();
    private long now;

    /** Records the call of an operation, and returns the id with which to record its outcome. */
    public synchronized long called(int client, I input) {
        long time = ++now;
        waiting.put(time, new Call<>(client, time, input));
        return time;
    }

    /** Records an operation's answer, which also proves that the operation took effect. */
    public synchronized void returned(long id, O output) {
        Call<I> call = take(id);
        answered.add(Operation.answered(call.client(), call.time(), call.input(), ++now, output));
    }

    /**
     * Records that an operation never took effect and never will, and that its answer says nothing about the object. A
     * timeout or a lost connection does not prove that: record nothing then, and the operation stays open.
     */
    public synchronized void neverHappened(long id) {
        take(id);
    }

    /** Returns all operations in the order of their calls. Those without an outcome so far are open. */
    public synchronized List<Operation<I, O>> operations() {
        Map<Long, Operation<I, O>> byCall = new TreeMap<>();
        answered.forEach(operation -> byCall.put(operation.called(), operation));
        Collection<Call<I>> open = waiting.values();
        open.forEach(call -> byCall.put(call.time(), Operation.open(call.client(), call.time(), call.input())));
        return List.copyOf(byCall.values());
    }

    private Call<I> take(long id) {
        @Nullable Call<I> call = waiting.remove(id);
        if (call == null) {
            throw new IllegalStateException("no operation waits under " + id);
        }
        return call;
    }
}
