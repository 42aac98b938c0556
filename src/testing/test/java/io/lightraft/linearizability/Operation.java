package io.lightraft.linearizability;

import org.jspecify.annotations.Nullable;

/**
 * One client's request and its answer.
 *
 * <p>Times may have any unit, as long as all times of a history come from one clock. Two operations are concurrent if
 * neither returned before the other was called; equal times count as concurrent.
 *
 * @param client only for people who read the history; the checker uses only the times
 * @param called when the client sent the request
 * @param returned when the client had the answer; {@link #NEVER} if the outcome is unknown
 * @param output the answer; null if and only if the outcome is unknown
 */
public record Operation<I, O>(
        int client,
        long called,
        I input,
        long returned,
        @Nullable O output) {

    /** The return time of an open operation, later than any other time. */
    public static final long NEVER = Long.MAX_VALUE;

    public Operation {
        if ((output == null) != (returned == NEVER)) {
            throw new IllegalArgumentException("an answer and the time of the answer come together");
        }
        if (returned < called) {
            throw new IllegalArgumentException("returned at " + returned + ", before it was called at " + called);
        }
    }

    /** An operation with an answer: it took effect once, between call and return. */
    public static <I, O> Operation<I, O> answered(int client, long called, I input, long returned, O output) {
        return new Operation<>(client, called, input, returned, output);
    }

    /** An operation without an answer: it takes effect at any time after the call, or never. */
    public static <I, O> Operation<I, O> open(int client, long called, I input) {
        return new Operation<>(client, called, input, NEVER, null);
    }

    /** Returns whether the outcome is unknown. */
    public boolean isOpen() {
        return output == null;
    }

    /** Returns this operation as it looked before its answer was known. */
    Operation<I, O> asOpen() {
        return open(client, called, input);
    }

    @Override
    public String toString() {
        String times = "[" + called + ", " + (isOpen() ? "?" : returned) + "]";
        return "client " + client + " " + times + " " + input + " -> " + (isOpen() ? "?" : output);
    }
}
