package io.lightraft.raft.tracker;

/** How a leader treats one peer's log. */
public enum ProgressState {
    /** It is not known where the logs diverge. The leader sends one append at a time, until one is accepted. */
    PROBE,
    /** The logs match. The leader streams appends without waiting for responses. */
    REPLICATE,
    /** The peer needs entries that were compacted. It gets no appends until its snapshot has arrived or failed. */
    SNAPSHOT
}
