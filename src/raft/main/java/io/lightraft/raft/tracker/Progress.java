package io.lightraft.raft.tracker;

/**
 * The leader's view of one peer (Raft, figure 2: nextIndex and matchIndex), and whether it may send more to it. Invariant:
 * {@code 0 <= matchIndex < nextIndex}.
 *
 * <pre>
 *   PROBE     --accepted-->               REPLICATE
 *   REPLICATE --rejected, unreachable-->  PROBE
 *   any       --behind the log-->         SNAPSHOT
 *   SNAPSHOT  --reported, or caught up--> PROBE (and on to REPLICATE)
 * </pre>
 */
public final class Progress {

    private ProgressState state = ProgressState.PROBE;
    private long matchIndex;
    private long nextIndex;

    /** The highest commit index sent to the peer. It decides whether a newer one is worth a message of its own. */
    private long sentCommit;

    /** The index of the snapshot being sent to the peer; 0 unless {@code state} is SNAPSHOT. */
    private long pendingSnapshot;

    /** Whether the peer was heard from since the last quorum check. */
    private boolean recentActive;

    /**
     * Whether appends are paused, after a probe or because the window is full. A heartbeat response lets one more
     * through.
     */
    private boolean flowPaused;

    private boolean learner;
    private final Inflights inflights;

    /** Creates the progress of a peer whose log is unknown. Probing starts at {@code nextIndex}. */
    public Progress(long nextIndex, Inflights inflights, boolean recentActive) {
        this.nextIndex = nextIndex;
        this.inflights = inflights;
        this.recentActive = recentActive;
    }

    private Progress(Progress other) {
        state = other.state;
        matchIndex = other.matchIndex;
        nextIndex = other.nextIndex;
        sentCommit = other.sentCommit;
        pendingSnapshot = other.pendingSnapshot;
        recentActive = other.recentActive;
        flowPaused = other.flowPaused;
        learner = other.learner;
        inflights = other.inflights;
    }

    /**
     * Returns a copy that shares the in-flight window. That is safe for {@code Configuration}, as only one of the two
     * is used afterwards.
     */
    public Progress copy() {
        return new Progress(this);
    }

    /** Starts probing after the match index, or after the snapshot that was delivered. */
    public void becomeProbe() {
        long next = state == ProgressState.SNAPSHOT ? Math.max(matchIndex, pendingSnapshot) + 1 : matchIndex + 1;
        enter(ProgressState.PROBE);
        nextIndex = next;
        sentCommit = Math.min(sentCommit, nextIndex - 1);
    }

    public void becomeReplicate() {
        enter(ProgressState.REPLICATE);
        nextIndex = matchIndex + 1;
    }

    public void becomeSnapshot(long snapshotIndex) {
        enter(ProgressState.SNAPSHOT);
        pendingSnapshot = snapshotIndex;
        nextIndex = snapshotIndex + 1;
        sentCommit = snapshotIndex;
    }

    /** Resets the progress of a peer that has lost its data. Once it answers, it is probed from the beginning. */
    public void forget() {
        enter(ProgressState.PROBE);
        matchIndex = 0;
        nextIndex = 1;
        sentCommit = 0;
        recentActive = false;
        flowPaused = true;
    }

    private void enter(ProgressState next) {
        state = next;
        flowPaused = false;
        pendingSnapshot = 0;
        inflights.clear();
    }

    /** Records that an append was sent with this many entries, starting at {@code nextIndex}. */
    public void sentEntries(int entries, long payloadBytes) {
        if (state == ProgressState.SNAPSHOT) {
            throw new IllegalStateException("an append was sent to a peer that is waiting for a snapshot");
        }
        if (state == ProgressState.PROBE) {
            // An empty probe does not pause: it may only have carried a commit index.
            flowPaused |= entries > 0;
            return;
        }
        if (entries > 0) {
            nextIndex += entries;
            inflights.add(nextIndex - 1, payloadBytes);
        }
        flowPaused = inflights.isFull();
    }

    public void sentCommit(long commit) {
        sentCommit = commit;
    }

    /**
     * Whether sending this commit index could advance the peer's. It can't if the last one sent already covered all of
     * the peer's entries.
     */
    public boolean canBumpCommit(long commit) {
        return commit > sentCommit && sentCommit < nextIndex - 1;
    }

    /** Records that the peer has acknowledged up to {@code index}. Returns false if that was already known. */
    public boolean maybeUpdate(long index) {
        if (index <= matchIndex) {
            return false;
        }
        matchIndex = index;
        nextIndex = Math.max(nextIndex, index + 1);
        flowPaused = false;
        return true;
    }

    /**
     * Moves {@code nextIndex} back to where the logs may match, after the peer has rejected an append.
     *
     * @param rejected the {@code prevLogIndex} of that append
     * @param matchHint the highest index at which the logs may agree
     * @return false if the rejection is stale (duplicated or out of order)
     */
    public boolean maybeDecrease(long rejected, long matchHint) {
        if (state == ProgressState.REPLICATE) {
            if (rejected <= matchIndex) {
                return false;
            }
            nextIndex = matchIndex + 1;
            sentCommit = Math.min(sentCommit, nextIndex - 1);
            return true;
        }
        // Only one probe is in flight at a time, so a rejection of any other index is stale. A peer that rejects what
        // it has acknowledged is probed again after the next heartbeat. Probing at once would cause a tight loop.
        if (nextIndex - 1 != rejected || rejected == matchIndex) {
            return false;
        }
        nextIndex = Math.max(Math.min(rejected, matchHint + 1), matchIndex + 1);
        sentCommit = Math.min(sentCommit, nextIndex - 1);
        flowPaused = false;
        return true;
    }

    public void freeInflightsUpTo(long index) {
        inflights.freeUpTo(index);
    }

    public boolean isPaused() {
        return state == ProgressState.SNAPSHOT || flowPaused;
    }

    public void pauseFlow() {
        flowPaused = true;
    }

    public void resumeFlow() {
        flowPaused = false;
    }

    /** Forgets a snapshot that was not delivered, so that probing does not continue after it. */
    public void forgetPendingSnapshot() {
        pendingSnapshot = 0;
    }

    public void recentActive(boolean active) {
        recentActive = active;
    }

    public void learner(boolean isLearner) {
        learner = isLearner;
    }

    public ProgressState state() {
        return state;
    }

    public long matchIndex() {
        return matchIndex;
    }

    public long nextIndex() {
        return nextIndex;
    }

    public long pendingSnapshot() {
        return pendingSnapshot;
    }

    public boolean isRecentActive() {
        return recentActive;
    }

    public boolean isLearner() {
        return learner;
    }

    public int inflightMessages() {
        return inflights.count();
    }

    public boolean isInflightFull() {
        return inflights.isFull();
    }
}
