package io.lightraft.node.poison;

import io.lightraft.node.poison.AttemptStore.Attempt;
import io.lightraft.node.poison.StuckEntry.Remedy;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/** Counts attempts to apply an entry, and decides when it is given up. Owned by the apply worker. */
public final class EntryAttempts {

    private static final int MAX_ATTEMPTS = 2;
    private static final String ENDED = "this node's process crashed each time it applied the entry";

    private final AttemptStore store;
    private Attempt last;
    private long givenUp;
    private long aloneUpTo;

    /**
     * The entry that may have ended the previous process; 0 for none. Asking the others first may spare this process.
     */
    private long suspect;

    /**
     * Loads the attempts from before the restart.
     *
     * @param logEnd the last index of the log at startup. If an entry ended the previous process, it is at or before
     *     this index
     */
    public EntryAttempts(AttemptStore store, long logEnd) {
        this.store = store;
        last = store.last();
        givenUp = store.givenUp();
        suspect = last.index();
        aloneUpTo = Math.max(logEnd, givenUp);
    }

    /** Whether the entry needs a transaction of its own, so that it is known which one fails. */
    public boolean isAlone(long index) {
        return index <= aloneUpTo;
    }

    /** Has the entries up to {@code index} applied one by one, because one of them has failed. */
    public void aloneUpTo(long index) {
        aloneUpTo = Math.max(aloneUpTo, index);
    }

    /**
     * Records that an entry is about to be applied on its own.
     *
     * @return why it must not be applied, or null if it may
     */
    public @Nullable StuckEntry begin(long index) {
        if (index == givenUp) {
            return new StuckEntry(index, ENDED + ", or it failed", Remedy.GIVEN_UP);
        }
        if (count(index) >= MAX_ATTEMPTS) {
            return exhausted(index, ENDED, false);
        }
        if (index == suspect && count(index) > 0) {
            suspect = 0;
            return new StuckEntry(index, ENDED, Remedy.TRIES_AGAIN);
        }
        save(new Attempt(index, count(index) + 1));
        return null;
    }

    /** Decides what to do after an attempt has failed and was rolled back: try again, or give up. */
    public StuckEntry failed(long index, String reason) {
        return count(index) < MAX_ATTEMPTS
                ? new StuckEntry(index, reason, Remedy.TRIES_AGAIN)
                : exhausted(index, reason, false);
    }

    /**
     * Takes back the last attempt, which does not count: the node was stopped meanwhile, or its release can't read the
     * entry.
     */
    public void forget(long index) {
        save(new Attempt(index, Math.max(0, count(index) - 1)));
    }

    /**
     * Promises never to apply the entry, unless this node may have applied it before. The promise is on disk when this
     * returns.
     *
     * @param ordered whether an operator has asked for it, and accepts that risk
     */
    public StuckEntry exhausted(long index, String reason, boolean ordered) {
        // the nodes stuck there have applied this entry, and can send their state
        boolean owesAnother = givenUp > index;
        if (owesAnother || !ordered && index <= store.doubtfulUpTo()) {
            return new StuckEntry(index, reason, Remedy.IN_DOUBT);
        }
        try {
            promise(index);
            return new StuckEntry(index, reason, Remedy.GIVEN_UP);
        } catch (UncheckedIOException e) {
            return new StuckEntry(index, reason + "; and " + e.getMessage(), Remedy.TRIES_AGAIN);
        }
    }

    /**
     * Promises never to apply an entry that this node has not reached yet.
     *
     * @return null if it can't make that promise
     */
    public @Nullable StuckEntry giveUpAhead(long index, long appliedIndex, boolean ordered) {
        if (index != givenUp) {
            boolean owesAnother = givenUp > appliedIndex;
            if (index <= appliedIndex || owesAnother || !ordered && index <= store.doubtfulUpTo()) {
                return null;
            }
            try {
                promise(index);
            } catch (UncheckedIOException e) {
                return null; // on a full disk
            }
        }
        return new StuckEntry(index, "", Remedy.GIVEN_UP_AHEAD);
    }

    private void promise(long index) {
        store.giveUp(index);
        givenUp = index;
        aloneUpTo(index);
    }

    private int count(long index) {
        return last.index() == index ? last.count() : 0;
    }

    private void save(Attempt attempt) {
        store.save(attempt);
        last = attempt;
    }
}
