package io.lightraft.raft.api;

/** The index and term of the last entry in a snapshot, and the membership as of that entry. */
public record SnapshotMetadata(ConfState confState, long index, long term) {

    public static final SnapshotMetadata EMPTY = new SnapshotMetadata(ConfState.EMPTY, 0, 0);
}
