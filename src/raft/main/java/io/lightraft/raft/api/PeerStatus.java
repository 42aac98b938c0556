package io.lightraft.raft.api;

/**
 * The leader's view of one member: how far its log matches, and whether it was heard from.
 *
 * @param replicating whether the logs match up to {@code matchIndex}, and entries are sent as they come
 * @param recentActive whether it was heard from since the last quorum check
 */
public record PeerStatus(long matchIndex, boolean replicating, boolean learner, boolean recentActive) {}
