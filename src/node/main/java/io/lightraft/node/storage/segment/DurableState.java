package io.lightraft.node.storage.segment;

import io.lightraft.raft.api.HardState;

/** The hard state and the bounds of the log on disk after a batch. Stored in the header of the segment that follows. */
public record DurableState(HardState hardState, LogPoint compacted, LogPoint last) {

    public static final DurableState START = new DurableState(HardState.EMPTY, LogPoint.START, LogPoint.START);
}
