package io.lightraft.sql.command;

import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;

/**
 * Results that also say how long each statement of their command ran. The times differ from node to node, so they are
 * no part of the list's value: nothing compares, hashes or stores them.
 */
public final class TimedResults extends AbstractList<StatementResult> implements RandomAccess {

    private static final long[] NOT_TIMED = {};

    private final List<StatementResult> results;
    private final long[] nanos;

    /** @param nanos by the positions of the statements, which may be more or fewer than the results */
    public TimedResults(List<StatementResult> results, long[] nanos) {
        this.results = results;
        this.nanos = nanos;
    }

    /** Returns how long each statement ran. Empty if nobody has measured that. */
    public static long[] nanosOf(List<StatementResult> results) {
        return results instanceof TimedResults timed ? timed.nanos : NOT_TIMED;
    }

    /** Removes the first statements, with their times. */
    public static TimedResults skip(List<StatementResult> results, int count) {
        long[] nanos = nanosOf(results);
        return new TimedResults(
                results.subList(count, results.size()),
                Arrays.copyOfRange(nanos, Math.min(count, nanos.length), nanos.length));
    }

    @Override
    public StatementResult get(int index) {
        return results.get(index);
    }

    @Override
    public int size() {
        return results.size();
    }
}
